package main

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"net"
	"net/http"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/local"
	"github.com/steading-dev/steading/local/gitea"
	"github.com/steading-dev/steading/local/platform"
	"github.com/steading-dev/steading/test/bench/figures"
	"github.com/steading-dev/steading/test/harness"
)

const (
	// idleRunner is a script that starts a runner with default settings. It sets only the cache's IP address, which the runner would
	// otherwise determine by contacting the internet.
	idleRunner = `cd /tmp; echo '%s' >ca.crt; export SSL_CERT_FILE=/tmp/ca.crt; echo 'cache: {host: 127.0.0.1}' >config.yml
gitea-runner register --no-interactive --instance %s --token %s --name idle --labels idle:host
exec gitea-runner daemon --config config.yml`
	giteaRunners     = "/orgs/" + gitea.Organization + "/actions/runners"
	firstStepTimeout = 5 * time.Minute
)

type forgeOptions struct {
	Rounds int `name:"forge-rounds" default:"15" help:"How often a job is pushed for each kind of runner."`
}

// measureForge measures pools with a real Gitea. If no node can run, it prints a notice and is skipped, unless it is the only requested
// part.
func (o *options) measureForge(ctx context.Context, r *figures.Run) error {
	if o.Forge.Rounds < 1 {
		return fmt.Errorf("cannot measure jobs in %d rounds: give at least one", o.Forge.Rounds)
	}
	progress := func(line string) { say("%s", line) }
	if err := local.CanRunNode(ctx, progress); err != nil {
		if o.Only == onlyForge {
			return err
		}
		say("jobs of a real forge are not measured: %v", err)
		return nil
	}
	p, err := platform.Start(ctx, platform.Options{Name: "forge", Node: local.NodeContainerd, Progress: progress})
	if err != nil {
		return err
	}
	defer p.Stop() //nolint:errcheck // Anything still running exits with this process.
	f, err := startRealForge(ctx, p)
	if err != nil {
		return err
	}
	c, err := circumstances(ctx, p)
	if err != nil {
		return err
	}
	if r.Forge, err = f.measure(ctx, o.Forge.Rounds); err == nil {
		c.Machine.LoadAtEnd = loadAverage()
		r.Forge.Circumstances = c
	}
	return err
}

// A realForge is the setup of `make forge`, plus a second pool that has a spare runner, and a runner that belongs to no pool.
type realForge struct {
	*platform.Forge
	admin client.Client
	// host is the IP address at which pods reach this process.
	host string
	poll time.Duration
}

func startRealForge(ctx context.Context, p *platform.Platform) (*realForge, error) {
	if err := p.StartForge(ctx); err != nil {
		return nil, err
	}
	admin, err := harness.Client(p.Plane.Config())
	if err != nil {
		return nil, err
	}
	pool := &steading.RunnerPool{}
	if err := admin.Get(ctx, client.ObjectKey{Namespace: "tenant-demo", Name: "linux"}, pool); err != nil {
		return nil, err
	}
	f := &realForge{Forge: p.Forge, admin: admin, host: p.Plane.Address(), poll: time.Duration(pool.Spec.PollIntervalSeconds) * time.Second}
	spare := &steading.RunnerPool{ObjectMeta: metav1.ObjectMeta{Namespace: pool.Namespace, Name: "spare"}, Spec: pool.Spec}
	spare.Spec.Labels = []string{"spare"}
	spare.Spec.MinRunners, spare.Spec.MaxRunners = 1, 1
	var registration struct{ Token string }
	if err := f.Call(ctx, http.MethodPost, giteaRunners+"/registration-token", nil, &registration); err != nil {
		return nil, err
	}
	return f, errors.Join(admin.Create(ctx, spare), f.inAPod(ctx, fmt.Sprintf(idleRunner, f.CA, f.URL, registration.Token)))
}

// A launch runs a command by one of the measured methods.
type launch func(ctx context.Context, command string) error

func (f *realForge) inAPod(ctx context.Context, command string) error {
	return f.admin.Create(ctx, &corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{Namespace: metav1.NamespaceDefault, GenerateName: "plain-"},
		Spec: corev1.PodSpec{
			RestartPolicy: corev1.RestartPolicyNever,
			Containers:    []corev1.Container{{Name: "main", Image: f.Image, Command: []string{"sh", "-ec", command}}},
		},
	})
}

func (f *realForge) inAJob(label string) launch {
	return func(ctx context.Context, command string) error {
		return f.Example.PushWorkflow(ctx, fmt.Sprintf("on: push\njobs:\n  first: {runs-on: %s, steps: [{run: %q}]}\n", label, command))
	}
}

// measure alternates between four ways to run a command: an idle runner, a spare runner, a new runner, and a plain pod.
func (f *realForge) measure(ctx context.Context, rounds int) (*figures.Forge, error) {
	all := &figures.Forge{Rounds: rounds, PollSeconds: int(f.poll.Seconds())}
	ways := []struct {
		name   string
		start  launch
		result *figures.Percentiles
	}{
		{"an idle runner", f.inAJob("idle"), &all.Idle},
		{"a spare", f.inAJob("spare"), &all.Spare},
		{"a new runner", f.inAJob("linux"), &all.Fresh},
		{"a plain pod", f.inAPod, &all.Pod},
	}
	times := map[string][]time.Duration{}
	for round := range rounds {
		for _, way := range ways {
			took, err := f.untilTheCommand(ctx, way.start)
			if err != nil {
				return nil, fmt.Errorf("cannot time %s: %w", way.name, err)
			}
			say("round %d of %d: %s took %.2f s", round+1, rounds, way.name, took.Seconds())
			times[way.name] = append(times[way.name], took)
		}
	}
	for _, way := range ways {
		*way.result = figures.PercentilesOf(times[way.name])
	}
	return all, nil
}

// untilTheCommand launches a command that connects to this process, and returns how long that took.
func (f *realForge) untilTheCommand(ctx context.Context, start launch) (time.Duration, error) {
	ctx, cancel := context.WithTimeout(ctx, firstStepTimeout)
	defer cancel()
	l, err := new(net.ListenConfig).Listen(ctx, "tcp", net.JoinHostPort(f.host, "0"))
	if err != nil {
		return 0, err
	}
	context.AfterFunc(ctx, func() { _ = l.Close() })
	if err := wait.PollUntilContextCancel(ctx, 500*time.Millisecond, true, f.atRest); err != nil {
		return 0, fmt.Errorf("the runners do not come to rest: %w", err)
	}
	time.Sleep(rand.N(f.poll)) //nolint:gosec // A push comes at any time between two polls.
	began := time.Now()
	if err := start(ctx, "nc "+strings.Replace(l.Addr().String(), ":", " ", 1)+" </dev/null"); err != nil {
		return 0, err
	}
	conn, err := l.Accept()
	if err != nil {
		return 0, fmt.Errorf("the command has not run: %w", errors.Join(ctx.Err(), err))
	}
	return time.Since(began), conn.Close()
}

// atRest reports whether all jobs have finished, and the idle runner and the spare runner are online and are the only runners.
func (f *realForge) atRest(ctx context.Context) (bool, error) {
	jobs, err := f.Example.Jobs(ctx)
	if err != nil || slices.ContainsFunc(jobs, func(j gitea.Job) bool { return j.Conclusion == "" }) {
		return false, err
	}
	var list struct{ Runners []struct{ Status string } }
	err = f.Call(ctx, http.MethodGet, giteaRunners, nil, &list)
	return len(list.Runners) == 2 && list.Runners[0].Status != "offline" && list.Runners[1].Status != "offline", err
}
