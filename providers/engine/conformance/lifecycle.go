package conformance

import (
	"context"
	"errors"
	"fmt"
	"net/netip"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"k8s.io/apimachinery/pkg/util/uuid"

	"github.com/steading-dev/steading/providers/engine"
)

func describesItself(ctx context.Context, t *trial) {
	t.must(t.Engine.Ping(ctx))
	n, err := t.Engine.Node(ctx)
	if err != nil || n.Type == "" || n.Version == "" || n.CPUs < 1 || n.Memory < 1<<20 {
		t.Errorf("got %+v, %v", n, err)
	}
}

func lifecycle(ctx context.Context, t *trial) {
	e, spec := t.Engine, t.spec("sleep")
	spec.Once = false
	w := t.create(ctx, spec)
	seen := t.inspect(ctx, w)
	if seen.ID != w.id || seen.State != engine.Stopped || seen.Revision != spec.Revision || !seen.Limits.Equal(t.limits(1)) || !seen.StartedAt.IsZero() {
		t.Errorf("a new workload: %+v", seen)
	}
	t.fails("creating the workload again", errOf(e.Create(ctx, w.ref, spec, t.limits(1))), engine.ErrConflict)
	namesake := engine.Ref{Namespace: w.ref.Namespace, Name: w.ref.Name, UID: string(uuid.NewUUID())}
	if _, err := e.Inspect(ctx, namesake); !errors.Is(err, engine.ErrNotFound) { // Not found is fine too: names need not be unique on a node.
		t.fails("a namesake", err, engine.ErrNotOurs)
	}
	t.must(e.Remove(ctx, namesake, engine.RemoveOptions{Force: true}))

	if finder, ok := e.(engine.Finder); ok {
		uid, err := finder.FindUID(ctx, w.ref.Namespace, w.ref.Name)
		t.must(err)
		equal(t, "the UID by its name", uid, w.ref.UID)
		t.fails("that name in another namespace", errOf(finder.FindUID(ctx, "other", w.ref.Name)), engine.ErrNotFound)
	}
	step := func(what string, err error, want engine.State) {
		t.Helper()
		t.must(err)
		seen = t.inspect(ctx, w)
		equal(t, "state after "+what, seen.State, want)
	}
	step("a redundant stop", e.Stop(ctx, w.id, 0), engine.Stopped)
	step("start", e.Start(ctx, w.id), engine.Running)
	began, larger := seen.StartedAt, t.limits(2)
	t.offers(Raw, errOf(e.Raw(ctx, w.id, "vm-get-vnc-port", nil)))
	t.fails("removing a running workload", e.Remove(ctx, w.ref, engine.RemoveOptions{}), engine.ErrConflict)
	step("a redundant start", e.Start(ctx, w.id), engine.Running)
	step("resizing", e.SetLimits(ctx, w.id, larger), engine.Running)
	step("suspend", e.Suspend(ctx, w.id), engine.Suspended)
	step("resume", e.Resume(ctx, w.id), engine.Running)
	equal(t, "the start time is unchanged", !began.IsZero() && seen.StartedAt.Equal(began), true)
	t.must(e.Suspend(ctx, w.id))
	step("a stop while suspended", e.Stop(ctx, w.id, time.Second), engine.Stopped)
	step("a second start", e.Start(ctx, w.id), engine.Running)
	equal(t, "limits after the second start", fmt.Sprint(seen.Limits), fmt.Sprint(larger))
	t.must(e.Suspend(ctx, w.id))
	t.must(e.Remove(ctx, w.ref, engine.RemoveOptions{Force: true}))
	t.fails("starting a removed workload", e.Start(ctx, w.id), engine.ErrNotFound)
}

func restarts(ctx context.Context, t *trial) {
	spec := t.spec("exit", "0")
	spec.Once = false
	w := t.start(ctx, spec)
	t.await(ctx, "the workload is restarted after a clean exit", func() bool { return t.inspect(ctx, w).Restarts > 0 })
	t.must(t.Engine.Stop(ctx, w.id, 0))
	t.await(ctx, "the workload is stopped", func() bool { return t.inspect(ctx, w).State == engine.Stopped })
}

func restartsOnFailure(ctx context.Context, t *trial) {
	start := func(code string) workload {
		spec := t.spec("exit", code)
		spec.Once = false
		spec.UntilSuccess = true
		return t.start(ctx, spec)
	}
	succeeds, fails := start("0"), start("1")
	t.await(ctx, "the failing workload is restarted", func() bool { return t.inspect(ctx, fails).Restarts > 0 })
	t.await(ctx, "the successful workload is stopped", func() bool { return t.inspect(ctx, succeeds).State == engine.Stopped })
	equal(t, "restarts after a success", t.inspect(ctx, succeeds).Restarts, 0)
}

func exitCode(ctx context.Context, t *trial) {
	w := t.create(ctx, t.spec("exit", "7"))
	var watching, reported atomic.Bool
	watch, stop := context.WithCancel(ctx)
	defer stop()
	ended := make(chan error, 1)
	go func() {
		ended <- t.Engine.Watch(watch, func() { watching.Store(true) }, func(ref engine.Ref) { reported.CompareAndSwap(false, ref == w.ref) })
	}()
	t.await(ctx, "the watch starts", watching.Load)
	t.must(t.Engine.Start(ctx, w.id))
	equal(t, "exit code", t.wait(ctx, w), 7)
	if seen := t.inspect(ctx, w); seen.State != engine.Stopped || seen.ExitCode != 7 || seen.StartedAt.IsZero() || seen.Restarts != 0 {
		t.Errorf("after its run: %+v", seen)
	}
	t.await(ctx, "the watch reports the workload", reported.Load)
	stop()
	t.fails("the watch", <-ended, context.Canceled)

	var stdout, stderr strings.Builder
	t.must(t.Engine.Logs(ctx, w.id, engine.LogOptions{}, &stdout, &stderr))
	t.bothStreams(stdout.String(), stderr.String())
	t.fails("a command in a stopped workload", errOf(t.Engine.Exec(ctx, w.id, engine.Command{Args: argv("echo")}, engine.Streams{})), engine.ErrConflict)
}

func networks(ctx context.Context, t *trial) {
	all, err := t.Engine.ListNetworks(ctx)
	if !t.offers(Networks, err) {
		return
	}
	i := slices.IndexFunc(all, func(n engine.Network) bool { return n.Name == t.Network && len(n.Subnets) > 0 })
	if i < 0 {
		t.Fatalf("network %s is not among %v", t.Network, all)
	}
	w, at := t.start(ctx, t.spec("sleep")), all[i].Subnets[0].Addr().Next().Next().Next()
	t.fails("an unknown network", t.Engine.Connect(ctx, w.id, "absent", netip.Addr{}), engine.ErrNotFound)
	t.must(t.Engine.Connect(ctx, w.id, t.Network, at))
	equal(t, "address", t.inspect(ctx, w).Networks[t.Network], at)
	t.must(t.Engine.Disconnect(ctx, w.id, t.Network))
	equal(t, "networks after leaving", len(t.inspect(ctx, w).Networks), 0)
}
