package trace

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	kerrors "k8s.io/apimachinery/pkg/api/errors"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/gitops"
)

// A chainBuilder is a Chain under construction.
type chainBuilder struct {
	Chain
	caller *client.Client
	depth  depth
}

// Read returns the chain of a claim. It records read errors in the chain's Notes, and returns an error only when ctx is done.
func Read(ctx context.Context, c *client.Client, claim client.Claim) (*Chain, error) {
	ctx, cache := client.WithCache(ctx)
	defer cache.Close()
	return &read(ctx, c, claim, fullChain).Chain, ctx.Err()
}

// A depth selects the parts of a chain that are read.
type depth int

const (
	// fullChain includes everything that the caller may read.
	fullChain depth = iota
	// progressOnly omits what a progress line does not need: the composite with its managed resources, the claim's events and the quota.
	progressOnly
)

// read builds a chain. ctx must have a [client.Cache].
func read(ctx context.Context, c *client.Client, claim client.Claim, d depth) *chainBuilder {
	c.Prefetch(ctx, sourcesOf(claim, d)...)
	chain, conditions := newChain(claim)
	r := &chainBuilder{Chain: chain, caller: c, depth: d}
	if d == fullChain {
		r.Root.Parts = r.composites(ctx)
	}
	if len(r.Root.Parts) == 0 {
		r.Root.Parts = slices.Clone(conditions)
	}
	if tool := gitops.ToolOf(claim); tool != gitops.None {
		r.fact("Managed by", "git, through "+string(tool))
	}
	switch claim := claim.(type) {
	case *steading.Environment:
		r.environment(ctx, claim)
	case *steading.RunnerPool:
		r.poolFacts(claim, r.limitFor(ctx, claim.Status.Egress))
	case *steading.Context:
		r.contextFacts(claim)
	case *steading.Tenant:
		r.tenantFacts(claim)
	}
	if d == fullChain {
		r.events(ctx, eventsOf(claim))
	}
	r.explain(conditions)
	return r
}

// list reads objects for the chain. It returns nil if the caller does not have permission to list them.
func list[T any](ctx context.Context, r *chainBuilder, ref client.Ref) []T {
	items, _ := listIfAllowed[T](ctx, r, ref)
	return items
}

func listIfAllowed[T any](ctx context.Context, r *chainBuilder, ref client.Ref) (_ []T, allowed bool) {
	items, err := client.List[T](ctx, r.caller, ref)
	if kerrors.IsForbidden(err) {
		return nil, false
	}
	if err != nil {
		r.Notes = append(r.Notes, fmt.Sprintf("Cannot read %s: %v", ref.Resource.Resource, err))
	}
	return items, true
}

// followPause returns the minimum interval between two chains when objects other than the claim change. It grows with a stack, because each
// chain decodes all pods and events. A change to the claim itself is shown immediately, because the claim's status holds the result that
// the caller waits for. The pause is shorter during a short change of a stack, because the pods may hold that result: see [Replacement].
func (r *chainBuilder) followPause() time.Duration {
	const shortest, perService = 400 * time.Millisecond, 40 * time.Millisecond
	pause := max(shortest, time.Duration(len(r.Services))*perService)
	if r.depth == progressOnly && len(r.Services) > 0 && !isInitialRollout(r.Claim) {
		return pause / 10
	}
	return pause
}

// Follow calls show with a claim's chain, at once and whenever it may have changed, until show returns true or the context ends. It reads
// each object once, and then watches it. It returns the API's NotFound error when the claim is gone.
func Follow(ctx context.Context, c *client.Client, ref client.Ref, show func(*Chain) (done bool)) error {
	return follow(ctx, c, ref, time.Time{}, show)
}

// follow implements [Follow]. Until the time slowAt, it reads only the progress of an environment that has not failed.
func follow(ctx context.Context, c *client.Client, ref client.Ref, slowAt time.Time, show func(*Chain) (done bool)) error {
	claimCtx, claimCache := client.WithCache(ctx)
	defer claimCache.Close()
	partsCtx, partsCache := client.WithCache(ctx)
	defer partsCache.Close()
	permissions := permissionPoll{cache: partsCache}
	var change changeTimer
	for {
		claim, err := c.Claim(claimCtx, ref)
		if err != nil {
			return err
		}
		behind, err := isBehind(claimCtx, c, ref, claim)
		if err != nil {
			return err
		}
		poll := permissions.update(claim)
		d := fullChain
		var slow <-chan time.Time
		if _, ok := claim.(*steading.Environment); ok && time.Now().Before(slowAt) && Explain(claim).State != Broken {
			d, slow = progressOnly, time.After(time.Until(slowAt))
		}
		r := read(partsCtx, c, claim, d)
		r.Behind = behind
		var overdue <-chan time.Time
		if left := change.update(&r.Chain, time.Now()); left > 0 {
			overdue = time.After(left)
		}
		if err := ctx.Err(); err != nil || show(&r.Chain) {
			return err
		}
		claimChanged, partChanged := claimCache.Changed(), partsCache.Changed()
		select {
		case <-claimChanged:
			continue
		case <-time.After(r.followPause()):
		case <-ctx.Done():
		}
		select {
		case <-claimChanged:
		case <-partChanged:
		case <-poll:
		case <-overdue:
		case <-slow:
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// maxOutage is how long [Until] retries. It is longer than a restart of the API server.
const maxOutage = time.Minute

// usualWait is how long most changes take. A complete chain costs twice as many requests, while the API server is busy with the change.
const usualWait = 5 * time.Second

// Until is like [Follow], but retries for up to maxOutage after errors that may be transient. The chain of an environment is
// complete only after a failure, or after usualWait.
func Until(ctx context.Context, c *client.Client, ref client.Ref, done func(*Chain) bool) error {
	slowAt := time.Now().Add(usualWait)
	var failingSince time.Time
	return client.Poll(ctx, 0, func() (bool, error) {
		err := follow(ctx, c, ref, slowAt, func(now *Chain) bool {
			failingSince = time.Time{}
			return done(now)
		})
		failingSince = cmp.Or(failingSince, time.Now())
		if err == nil || time.Since(failingSince) > maxOutage || kerrors.IsNotFound(err) || kerrors.IsForbidden(err) || kerrors.IsUnauthorized(err) {
			return true, err
		}
		return false, nil
	})
}
