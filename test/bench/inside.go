package main

import (
	"context"
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/local/platform"
	"github.com/steading-dev/steading/test/bench/figures"
	"github.com/steading-dev/steading/test/harness"
)

const (
	// tenant contains the environments that are measured, and idleTenant contains the idle environments.
	tenant, idleTenant = "measured", "idle"
	// look is the polling interval, and so the maximum error of a latency.
	look = 20 * time.Millisecond
	// burstPoll replaces look during a burst, in which the API server has no CPU time to spare.
	burstPoll = 250 * time.Millisecond
	// timeout limits each wait of the benchmark.
	timeout = 30 * time.Minute
)

// A bench holds a platform and the number of its idle environments.
type bench struct {
	*platform.Platform
	admin   client.Client
	outside *outside
	floor   *floor
	// burstSize is the number of environments that are created at once.
	burstSize int
	idle      int
	next      int
	// tokens holds the circuit breaker tokens used by each individually created environment since the last report.
	tokens []float64
	// processes is nil before the first reading of the CPU times.
	processes processes
}

func (o *options) newBench(ctx context.Context, p *platform.Platform) (*bench, error) {
	admin, err := harness.Client(p.Plane.Config())
	if err != nil {
		return nil, err
	}
	b := &bench{Platform: p, admin: admin, burstSize: o.Burst}
	if b.outside, err = newOutside(p.Plane.Config(), p.Registry.Host()); err != nil {
		return nil, err
	}
	if b.floor, err = newFloor(ctx, p, admin); err != nil {
		return nil, err
	}
	for _, name := range []string{tenant, idleTenant} {
		if err := makeTenant(ctx, admin, name); err != nil {
			return nil, err
		}
	}
	return b, nil
}

// makeTenant creates a tenant with an ample quota, and waits until it is ready.
func makeTenant(ctx context.Context, admin client.Client, name string) error {
	x := harness.Tenant(name, harness.PublicByDefault(steading.TenantSpec{Quota: steading.Quota{
		MaxEnvironments: ptr.To(int32(10000)), PerEnvironment: steading.MustResources("16", "36Gi", "72Gi"), Total: steading.MustResources("100000", "100000Gi", "100000Gi"),
	}}))
	x.Spec.Backup = nil // Measure the defaults. Earlier releases also reject the values that turn them off.
	if err := admin.Create(ctx, x); err != nil {
		return err
	}
	return eventually(ctx, "tenant "+name+" ready", func(ctx context.Context) (bool, error) {
		err := admin.Get(ctx, client.ObjectKeyFromObject(x), x)
		return x.Status.Phase == steading.TenantReady, err
	})
}

// latencies measures creating and deleting one environment at a time, alternating between the baseline loop and the platform.
func (b *bench) latencies(ctx context.Context, idle, rounds int) (ready, gone figures.Latency, err error) {
	say("one at a time with %d idle environments, %d rounds", idle, rounds)
	type series struct{ inside, outside []time.Duration }
	var up, down series
	for range rounds {
		b.next++
		name := fmt.Sprintf("e%d", b.next)
		for _, step := range []struct {
			to *[]time.Duration
			do func(context.Context, string) error
		}{
			{&up.outside, b.outside.create}, {&up.inside, b.counted}, {&down.outside, b.outside.remove}, {&down.inside, b.remove},
		} {
			start := time.Now()
			if err := step.do(ctx, name); err != nil {
				return ready, gone, err
			}
			*step.to = append(*step.to, time.Since(start))
		}
	}
	ready, gone = figures.LatencyOf(idle, up.inside, up.outside), figures.LatencyOf(idle, down.inside, down.outside)
	say("ready: p95 %.2f s, outside %.2f s; gone: p95 %.2f s, outside %.2f s", ready.Platform.P95, ready.Outside.P95, gone.Platform.P95, gone.Outside.P95)
	return ready, gone, nil
}

// counted calls create, and records the circuit breaker tokens that it uses.
func (b *bench) counted(ctx context.Context, name string) error {
	before, err := b.sum(ctx, "crossplane", compositeTokens, environments)
	if err != nil {
		return err
	}
	if err := b.create(ctx, name); err != nil {
		return err
	}
	after, err := b.sum(ctx, "crossplane", compositeTokens, environments)
	b.tokens = append(b.tokens, after-before)
	return err
}

// spent returns the tokens used per environment since the last call.
func (b *bench) spent(idle int) figures.Tokens {
	t := figures.Tokens{Idle: idle}
	for _, n := range b.tokens {
		t.Mean += n / float64(len(b.tokens))
		t.Max = max(t.Max, n)
	}
	b.tokens = nil
	say("making an environment costs %.0f tokens, at most %.0f", t.Mean, t.Max)
	return t
}

// create creates an environment and waits until it is ready.
func (b *bench) create(ctx context.Context, name string) error {
	e := harness.Environment(tenant, name)
	if err := b.admin.Create(ctx, e); err != nil {
		return err
	}
	return b.waitReady(ctx, e)
}

func (b *bench) waitReady(ctx context.Context, e *steading.Environment) error {
	return eventually(ctx, "environment "+e.Name+" ready", b.isReady(e))
}

func (b *bench) isReady(e *steading.Environment) wait.ConditionWithContextFunc {
	return func(ctx context.Context) (bool, error) {
		err := b.admin.Get(ctx, client.ObjectKeyFromObject(e), e)
		return harness.Ready(e), err
	}
}

// remove deletes an environment and waits until it is gone.
func (b *bench) remove(ctx context.Context, name string) error {
	e := harness.Environment(tenant, name)
	if err := b.admin.Delete(ctx, e); err != nil {
		return err
	}
	return eventually(ctx, "environment "+name+" gone", func(ctx context.Context) (bool, error) {
		err := b.admin.Get(ctx, client.ObjectKeyFromObject(e), e)
		return err != nil, client.IgnoreNotFound(err)
	})
}

// grow creates n more idle environments at once, and waits until they are ready.
func (b *bench) grow(ctx context.Context, n int) error {
	err := together(n, func(i int) error {
		return b.admin.Create(ctx, harness.Environment(idleTenant, fmt.Sprintf("i%d", b.idle+i)))
	})
	if err != nil {
		return err
	}
	// Wait for each one in turn, because listing all of them repeatedly would add significant load to the API server.
	for i := range n {
		e := harness.Environment(idleTenant, fmt.Sprintf("i%d", b.idle+i))
		if err := wait.PollUntilContextTimeout(ctx, burstPoll, timeout, true, b.isReady(e)); err != nil {
			return fmt.Errorf("environment %s did not become ready: %w", e.Name, err)
		}
	}
	b.idle += n
	return nil
}

// fill creates environments until the given number are idle.
func (b *bench) fill(ctx context.Context, idle int) error {
	for b.idle < idle {
		if err := b.grow(ctx, min(idle-b.idle, b.burstSize)); err != nil {
			return err
		}
		say("%d of %d idle environments are ready", b.idle, idle)
	}
	return nil
}

// memory returns the control plane's memory, and the growth of the provider's memory.
func (b *bench) memory(ctx context.Context, base float64) (figures.Memory, error) {
	have, err := b.providerMemory()
	if err != nil {
		return figures.Memory{}, err
	}
	others := map[string]float64{}
	for _, component := range []string{"crossplane", figures.APIServer, "etcd"} {
		resident, err := memoryOf(b.Platform, component)
		if err != nil {
			return figures.Memory{}, err
		}
		others[component] = resident / mebi
	}
	n := 0
	for _, l := range []client.ObjectList{&runtimev1.PlacementList{}, &runtimev1.BoundaryList{}, &runtimev1.ReleaseList{}, &runtimev1.EdgeList{}} {
		if err := b.admin.List(ctx, l, client.InNamespace(names.SystemNamespace)); err != nil {
			return figures.Memory{}, err
		}
		n += count(l)
	}
	return figures.Memory{
		Environments: b.idle, ManagedResources: n, BaseMiB: base / mebi, MiB: have / mebi, KiBEach: (have - base) / 1024 / float64(n), OthersMiB: others,
	}, nil
}

func count(l client.ObjectList) int {
	switch l := l.(type) {
	case *runtimev1.PlacementList:
		return len(l.Items)
	case *runtimev1.BoundaryList:
		return len(l.Items)
	case *runtimev1.ReleaseList:
		return len(l.Items)
	case *runtimev1.EdgeList:
		return len(l.Items)
	default:
		return 0
	}
}

// eventually waits until check returns true.
func eventually(ctx context.Context, what string, check func(context.Context) (bool, error)) error {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	for {
		done, err := check(ctx)
		if done && err == nil {
			return nil
		}
		select {
		case <-ctx.Done():
			return fmt.Errorf("%s: not within %s: %w", what, timeout, ctx.Err())
		case <-time.After(look):
		}
		if err != nil {
			return fmt.Errorf("%s: %w", what, err)
		}
	}
}
