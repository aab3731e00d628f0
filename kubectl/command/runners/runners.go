// Package runners implements the runners command, which lists and kills the runners of a RunnerPool.
package runners

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/util/retry"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
)

// Options holds the options of the runners command.
type Options struct {
	terminal.Streams
	Caller *client.Client
	// Pool is NAME or TENANT/NAME.
	Pool string
	// Kill names the runners to kill. Timeout limits the wait until they are gone.
	Kill    []string
	Timeout time.Duration
	Format  string
}

// Run kills the runners in o.Kill, or else lists the pool's runners.
func (o *Options) Run(ctx context.Context) error {
	if len(o.Kill) > 0 && o.Format != "" {
		return terminal.UsageError("--output is for the list of runners: omit it with --kill")
	}
	pool, err := o.find(ctx)
	switch {
	case err != nil:
		return err
	case len(o.Kill) > 0:
		return o.kill(ctx, pool)
	default:
		return o.list(pool)
	}
}

func (o *Options) find(ctx context.Context) (*steading.RunnerPool, error) {
	name, err := client.ParseName(o.Pool)
	if err != nil {
		return nil, err
	}
	if !name.Resource.Empty() && name.Resource != client.RunnerPools {
		return nil, fmt.Errorf("this command is for runner pools, and %s is not a pool", o.Pool)
	}
	name.Resource = client.RunnerPools
	claim, err := o.Caller.Find(ctx, name)
	pool, _ := claim.(*steading.RunnerPool)
	return pool, err
}

func (o *Options) list(pool *steading.RunnerPool) error {
	runners := pool.Status.Runners
	switch {
	case o.Format != "":
		return terminal.Encode(o.Out, o.Format, struct {
			Items []steading.LiveRunner `json:"items"`
		}{append([]steading.LiveRunner{}, runners...)})
	case len(runners) == 0:
		terminal.Sayf(o.Err, "Pool %s has no unfinished runners. To see the finished ones, run: kubectl steading status pool/%[1]s", nameOf(pool))
		return nil
	}
	screen := terminal.NewScreen(o.Out)
	table := terminal.Rows{{"NAME", "STATE", "AGE", "ACTIVE FOR", "JOB"}}
	for _, r := range runners {
		var active string
		if r.ActiveTime != nil {
			active = screen.Age(r.ActiveTime.Time)
		}
		table.Add(r.Name, string(r.State), screen.Age(r.CreationTime.Time), active, r.Job)
	}
	screen.Block(terminal.Cut, table)
	return screen.Flush()
}

func (o *Options) kill(ctx context.Context, pool *steading.RunnerPool) error {
	for _, name := range o.Kill {
		if !lists(pool, name) {
			return fmt.Errorf("pool %s has no unfinished runner %s: kubectl steading runners %[1]s lists its runners", nameOf(pool), name)
		}
	}
	ref := client.RefOf(pool)
	err := retry.RetryOnConflict(retry.DefaultBackoff, func() error { return o.annotate(ctx, ref) })
	if kerrors.IsForbidden(err) {
		return fmt.Errorf("you may not change pool %s: ask one of the tenant's owners to kill the runner", nameOf(pool))
	} else if err != nil {
		return err
	}
	err = client.Await(ctx, o.Timeout, func(ctx context.Context) (bool, error) {
		now, err := client.Get[steading.RunnerPool](ctx, o.Caller, ref)
		return err == nil && !slices.ContainsFunc(o.Kill, func(name string) bool { return lists(now, name) }), err
	})
	if errors.Is(err, client.ErrTimeout) {
		return fmt.Errorf("the runner still exists after %s, and the platform keeps trying to remove it: run kubectl steading why pool/%s", o.Timeout, nameOf(pool))
	} else if err != nil {
		return err
	}
	for _, name := range o.Kill {
		terminal.Sayf(o.Out, "runner %s killed", name)
	}
	return nil
}

// annotate adds the runners to the pool's annotation. It keeps earlier names only while their runners exist.
func (o *Options) annotate(ctx context.Context, ref client.Ref) error {
	pool, err := client.Get[steading.RunnerPool](ctx, o.Caller, ref)
	if err != nil {
		return err
	}
	earlier := strings.Split(pool.Annotations[names.AnnotationKillRunners], ",")
	all := append(slices.DeleteFunc(earlier, func(name string) bool { return !lists(pool, name) }), o.Kill...)
	slices.Sort(all)
	return o.Caller.Patch(ctx, ref, metav1.PartialObjectMetadata{ObjectMeta: metav1.ObjectMeta{
		ResourceVersion: pool.ResourceVersion, Annotations: map[string]string{names.AnnotationKillRunners: strings.Join(slices.Compact(all), ",")},
	}})
}

func lists(pool *steading.RunnerPool, runner string) bool {
	return slices.ContainsFunc(pool.Status.Runners, func(r steading.LiveRunner) bool { return r.Name == runner })
}

func nameOf(pool *steading.RunnerPool) string { return client.TenantOf(pool) + "/" + pool.Name }
