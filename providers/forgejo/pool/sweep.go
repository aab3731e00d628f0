package pool

import (
	"context"
	"maps"
	"slices"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	kmeta "k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	forgejov1 "github.com/steading-dev/steading/apis/forgejo/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/providers/forgejo/runnerobjects"
	"github.com/steading-dev/steading/providers/forgejo/serverpoll"
)

// sweepInterval is the time between sweeps of the job namespaces. Runners clean up after themselves, so a sweep only finds leftovers of a
// RunnerInstance that was removed without its cleanup.
const sweepInterval = 10 * time.Minute

// swept lists the kinds that a sweep checks. For a released runner, the sweep deletes the Secret, but keeps the child as history.
var swept = []schema.GroupVersionKind{
	runnerobjects.Job, runnerobjects.VirtualMachine, runnerobjects.Workload,
	corev1.SchemeGroupVersion.WithKind("Secret"),
}

// sweep removes the pool's leftovers: registrations after each poll, and objects in the job namespaces at sweepInterval. One
// failure does not stop the rest.
func (p *reconciliation) sweep(ctx context.Context) error {
	var errs []error
	listing, id := p.listing()
	if listing != nil && p.memory.swept.listing != id {
		err := p.sweepRegistrations(ctx, listing)
		if err == nil {
			p.memory.swept.listing = id
		}
		errs = append(errs, err)
	}
	if p.now.Sub(p.memory.swept.children) >= sweepInterval {
		err := p.sweepNamespaces(ctx)
		if err == nil {
			p.memory.swept.children = p.now
		}
		errs = append(errs, err)
	}
	return errors.Join(append(errs, p.sweepCaches(ctx), p.sweepRestrictions(ctx))...)
}

// sweepNamespaces sweeps the pool's namespaces, and forgets those that are empty and unused.
func (p *reconciliation) sweepNamespaces(ctx context.Context) error {
	var errs []error
	for _, namespace := range p.namespaces() {
		left, err := p.sweepNamespace(ctx, namespace)
		if err == nil && left == 0 && !p.uses(namespace) {
			delete(p.memory.namespaces, namespace)
		}
		errs = append(errs, err)
	}
	return errors.Join(errs...)
}

// noteNamespaces collects the namespaces that may hold the pool's objects, from its status, runners and settings.
func (p *reconciliation) noteNamespaces() {
	if p.memory.namespaces == nil {
		p.memory.namespaces = map[string]bool{}
		for _, n := range p.pool.Status.Namespaces {
			p.memory.namespaces[n] = true
		}
	}
	for n := range p.instances {
		p.memory.namespaces[p.instances[n].Spec.ForProvider.Config.JobNamespace] = true
	}
	p.memory.namespaces[p.pool.Spec.ForProvider.Settings.JobNamespace] = true
}

func (p *reconciliation) namespaces() []string { return slices.Sorted(maps.Keys(p.memory.namespaces)) }

// uses reports whether the pool's settings or one of its runners name the namespace.
func (p *reconciliation) uses(namespace string) bool {
	return namespace == p.pool.Spec.ForProvider.Settings.JobNamespace ||
		slices.ContainsFunc(p.instances, func(i forgejov1.RunnerInstance) bool { return i.Spec.ForProvider.Config.JobNamespace == namespace })
}

// sweepRegistrations removes leftover registrations whose description has this pool's mark. It cannot remove the registration of a new
// runner, because a RunnerInstance is created before its registration.
func (p *reconciliation) sweepRegistrations(ctx context.Context, listing *serverpoll.Listing) error {
	var errs []error
	for _, id := range slices.Sorted(maps.Keys(listing.Runners)) {
		uid, name, ok := names.RegistrationOf(listing.Runners[id].Description)
		if ok && uid == string(p.pool.Spec.ForProvider.Identity.UID) {
			errs = append(errs, p.sweepRegistration(ctx, id, name))
		}
	}
	return errors.Join(errs...)
}

func (p *reconciliation) sweepRegistration(ctx context.Context, id int64, name string) error {
	left, err := p.isLeft(ctx, name)
	if err != nil || !left {
		return err
	}
	if err := p.session.Client().Deregister(ctx, id); err != nil {
		return errors.Wrapf(err, "cannot delete the orphaned registration of runner %s", name)
	}
	p.log.Info("Deleted an orphaned registration that has no RunnerInstance", "pool", p.key.Name, "runner", name, "id", id)
	return nil
}

// isLeft reports whether a runner's resources are leftovers: its RunnerInstance is gone or released.
func (p *reconciliation) isLeft(ctx context.Context, name string) (bool, error) {
	for n := range p.instances {
		if i := &p.instances[n]; i.Name == name {
			return hasResult(i) && i.Status.AtProvider.Released, nil
		}
	}
	err := p.uncached.Get(ctx, client.ObjectKey{Namespace: names.SystemNamespace, Name: name}, &forgejov1.RunnerInstance{})
	return kerrors.IsNotFound(err), errors.Wrapf(client.IgnoreNotFound(err), "cannot look up RunnerInstance %s", name)
}

// sweepNamespace deletes the pool's leftovers in a namespace, and returns how many of the pool's objects it found.
func (p *reconciliation) sweepNamespace(ctx context.Context, namespace string) (found int, err error) {
	var errs []error
	for _, kind := range swept {
		l := &metav1.PartialObjectMetadataList{}
		l.SetGroupVersionKind(kind.GroupVersion().WithKind(kind.Kind + "List"))
		err := p.uncached.List(ctx, l, client.InNamespace(namespace), client.MatchingLabels{names.LabelPool: p.key.Name})
		if kmeta.IsNoMatchError(err) || kerrors.IsNotFound(err) || kerrors.IsForbidden(err) {
			// Skip the kind. Either it is not served, or the provider has no permissions in this namespace and therefore no objects.
			continue
		}
		errs = append(errs, errors.Wrapf(err, "cannot list %s objects in namespace %s", kind.Kind, namespace))
		for n := range l.Items {
			if l.Items[n].Labels[names.LabelComposite] == string(p.pool.Spec.ForProvider.Identity.UID) {
				found++
				p.noteCache(&l.Items[n])
				p.noteProxy(&l.Items[n])
			}
			errs = append(errs, p.sweepObject(ctx, kind, &l.Items[n]))
		}
	}
	return found, errors.Join(errs...)
}

// sweepObject deletes an object unless a RunnerInstance accounts for it.
func (p *reconciliation) sweepObject(ctx context.Context, kind schema.GroupVersionKind, o *metav1.PartialObjectMetadata) error {
	name := o.Labels[names.LabelRunner]
	if name == "" || o.Labels[names.LabelComposite] != string(p.pool.Spec.ForProvider.Identity.UID) || o.DeletionTimestamp != nil {
		return nil
	}
	left, err := p.isLeft(ctx, name)
	if err != nil || !left {
		return err
	}
	if kind.Kind != "Secret" && p.onRecord(name) {
		return nil
	}
	o.SetGroupVersionKind(kind)
	err = p.client.Delete(ctx, o, client.Preconditions{UID: &o.UID}, client.PropagationPolicy(metav1.DeletePropagationBackground))
	if client.IgnoreNotFound(err) != nil {
		return errors.Wrapf(err, "cannot delete the orphaned %s %s/%s", kind.Kind, o.Namespace, o.Name)
	}
	p.log.Info("Deleted an orphaned object that has no RunnerInstance", "pool", p.key.Name, "runner", name, "kind", kind.Kind)
	return nil
}

func (p *reconciliation) onRecord(name string) bool {
	for n := range p.instances {
		if p.instances[n].Name == name {
			return true
		}
	}
	return false
}
