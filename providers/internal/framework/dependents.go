package framework

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// Dependents finds the managed resources that must be gone before another managed resource is deleted. For example, a Boundary waits for
// its environment's Releases, and a Home waits for all resources of its tenant.
type Dependents struct {
	// Reader must not cache, or it could miss a new dependent.
	Reader client.Reader
	// Kinds lists the kinds to wait for. A kind that the API server does not serve has no objects.
	Kinds []schema.GroupVersionKind
	// ByClaim names dependents after their claims, for users who cannot read steading-system.
	ByClaim bool
}

// Standing lists the dependents in steading-system that still exist and carry the label, as "<kind> <name>", sorted, each once.
// The label is [names.LabelComposite] with the composite's UID, or [names.LabelTenant] with the tenant's name.
func (d Dependents) Standing(ctx context.Context, label, value string) (Standing, error) {
	var s Standing
	err := d.each(ctx, label, value, func(what string, _ *metav1.PartialObjectMetadata) { s = append(s, what) })
	slices.Sort(s)
	return slices.Compact(s), err
}

// StandingBefore is like Standing, for a deleted resource that waits for its dependents. It skips dependents that were created after that
// deletion, unless they are being deleted too. If the resource is deleted without its composite, the composite recreates each deleted
// dependent, and the new dependent depends on the resource's replacement. Timestamps have whole seconds, and a dependent created in the
// same second counts as created after the deletion.
func (d Dependents) StandingBefore(ctx context.Context, waiting metav1.Object, label, value string) (Standing, error) {
	var s Standing
	err := d.each(ctx, label, value, func(what string, o *metav1.PartialObjectMetadata) {
		going := waiting.GetDeletionTimestamp()
		if o.DeletionTimestamp == nil && going != nil && !o.CreationTimestamp.Before(going) {
			return
		}
		s = append(s, what)
	})
	slices.Sort(s)
	return s, err
}

// StandingBy is like Standing, but groups the dependents by the value of another label, such as the composite.
func (d Dependents) StandingBy(ctx context.Context, label, value, by string) (map[string]Standing, error) {
	all := map[string]Standing{}
	err := d.each(ctx, label, value, func(what string, o *metav1.PartialObjectMetadata) {
		key := o.GetLabels()[by]
		all[key] = append(all[key], what)
	})
	for _, s := range all {
		slices.Sort(s)
	}
	return all, err
}

// each calls f with each dependent that exists and carries the label.
func (d Dependents) each(ctx context.Context, label, value string, f func(what string, o *metav1.PartialObjectMetadata)) error {
	for _, kind := range d.Kinds {
		l := &metav1.PartialObjectMetadataList{}
		l.SetGroupVersionKind(kind.GroupVersion().WithKind(kind.Kind + "List"))
		err := d.Reader.List(ctx, l, client.InNamespace(names.SystemNamespace), client.MatchingLabels{label: value})
		if meta.IsNoMatchError(err) {
			continue
		}
		if err != nil {
			return errors.Wrapf(err, "cannot list the kind %s, which must be deleted first", kind.Kind)
		}
		for i := range l.Items {
			f(d.name(kind.Kind, &l.Items[i]), &l.Items[i])
		}
	}
	return nil
}

func (d Dependents) name(kind string, o metav1.Object) string {
	if d.ByClaim {
		if n := o.GetLabels()[names.LabelEnvironment]; n != "" {
			return steading.EnvironmentKind + " " + n
		}
		if n := o.GetLabels()[names.LabelContext]; n != "" {
			return steading.ContextKind + " " + n
		}
	}
	return kind + " " + o.GetName()
}

// Standing names the dependents that still exist.
type Standing []string

// String lists at most three of the dependents.
func (s Standing) String() string {
	const most = 3
	if len(s) <= most {
		return strings.Join(s, ", ")
	}
	return fmt.Sprintf("%s and %d more", strings.Join(s[:most], ", "), len(s)-most)
}
