package pool

import (
	"context"
	"strconv"
	"sync"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"golang.org/x/sync/errgroup"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/rand"
	"sigs.k8s.io/controller-runtime/pkg/client"

	forgejov1 "github.com/steading-dev/steading/apis/forgejo/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
)

// suffix is the length of the random part of a runner's name.
const suffix = 8

// act executes the decision. A failed cleanup does not prevent new runners from being created.
func (p *reconciliation) act(ctx context.Context) error {
	err := p.spawn(ctx)
	p.cleanupErr = errors.Join(p.drain(ctx), p.prune(ctx), p.sweep(ctx))
	return err
}

// spawn creates the missing runners. A failed create may still have succeeded, so it is not retried. Instead, spawn requests a new poll,
// after which the RunnerInstances are listed uncached.
func (p *reconciliation) spawn(ctx context.Context) error {
	var (
		mu     sync.Mutex
		failed int
		runs   errgroup.Group
	)
	runs.SetLimit(maxConcurrent)
	for _, w := range p.decision.Spawn {
		runs.Go(func() error {
			i := p.instance(w)
			err := p.client.Create(ctx, i)
			mu.Lock()
			defer mu.Unlock()
			if err != nil {
				failed++
				return err
			}
			p.memory.made[i.Name] = madeRunner{instance: *i, at: p.now}
			p.memory.starting[i.Name] = p.state.Listing.Began
			return nil
		})
	}
	err := runs.Wait()
	if err != nil {
		p.memory.read = false
		p.session.Again()
	}
	return errors.Wrapf(err, "cannot create %d of %d runners", failed, len(p.decision.Spawn))
}

// instance builds a RunnerInstance. It has its finalizer from the start, so no registration can outlive it unnoticed.
func (p *reconciliation) instance(w Want) *forgejov1.RunnerInstance {
	f := p.pool.Spec.ForProvider
	labels := map[string]string{names.LabelTenant: f.Identity.Tenant, names.LabelComposite: string(f.Identity.UID), names.LabelPool: p.key.Name}
	return &forgejov1.RunnerInstance{
		ObjectMeta: metav1.ObjectMeta{
			Namespace: p.key.Namespace, Name: names.RunnerInstance(p.key.Name, rand.String(suffix)), Labels: labels,
			Annotations:     map[string]string{names.AnnotationMadeAt: strconv.FormatInt(p.backoff.Verdicts, 10)},
			Finalizers:      []string{names.Finalizer},
			OwnerReferences: []metav1.OwnerReference{*metav1.NewControllerRef(p.pool, forgejov1.GroupVersion.WithKind(forgejov1.RunnerKind))},
		},
		Spec: forgejov1.RunnerInstanceSpec{
			ManagedResourceSpec: xpv2.ManagedResourceSpec{
				ProviderConfigReference: &xpv2.ProviderConfigReference{Kind: forgejov1.ClusterProviderConfigKind, Name: names.DefaultProviderConfig},
				ManagementPolicies:      xpv2.ManagementPolicies{xpv2.ManagementActionAll},
			},
			ForProvider: forgejov1.RunnerInstanceParameters{
				Identity: f.Identity, Claim: f.Claim, Pool: forgejov1.PoolReference{Name: p.key.Name, UID: p.pool.UID},
				Config: *p.state.Config.DeepCopy(), Job: w.Job,
			},
		},
	}
}

func (p *reconciliation) drain(ctx context.Context) error {
	var errs []error
	for _, i := range p.named(p.decision.Drain) {
		before := i.DeepCopy()
		i.Spec.ForProvider.Drain = true
		if err := p.client.Patch(ctx, i, client.MergeFrom(before)); client.IgnoreNotFound(err) != nil {
			errs = append(errs, errors.Wrapf(err, "cannot drain RunnerInstance %s", i.Name))
		}
	}
	return errors.Join(errs...)
}

// prune deletes excess history, and the runners to kill.
func (p *reconciliation) prune(ctx context.Context) error {
	var errs []error
	for _, i := range p.named(p.decision.Delete) {
		err := p.client.Delete(ctx, i, client.Preconditions{UID: &i.UID})
		if client.IgnoreNotFound(err) != nil {
			errs = append(errs, errors.Wrapf(err, "cannot delete RunnerInstance %s", i.Name))
		}
		if err == nil && !hasResult(i) {
			p.reportKill(ctx, i)
		}
	}
	return errors.Join(errs...)
}

func (p *reconciliation) named(all []string) []*forgejov1.RunnerInstance {
	by := make(map[string]*forgejov1.RunnerInstance, len(p.instances))
	for n := range p.instances {
		by[p.instances[n].Name] = &p.instances[n]
	}
	found := make([]*forgejov1.RunnerInstance, 0, len(all))
	for _, name := range all {
		found = append(found, by[name])
	}
	return found
}
