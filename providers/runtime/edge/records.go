package edge

import (
	"context"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/ensure"
	"github.com/steading-dev/steading/providers/internal/framework"
)

// dnsGrace is how long external-dns may take for a change. Its default interval is one minute.
const dnsGrace = 150 * time.Second

// observeRecords plans changes to the DNSEndpoint, and returns a problem until external-dns has read it. It cannot check whether the
// records reached the DNS zone, which only the log of external-dns shows.
func (e *external) observeRecords(ctx context.Context, mg *v1alpha1.Edge, services []v1alpha1.ExposedService) ([]change, *problem, error) {
	p := mg.Spec.ForProvider
	installed, err := e.addons.Installed(ctx, dnsEndpointKind)
	if err != nil {
		return nil, nil, err
	}
	switch wildcard := p.Exposure.Ingress.WildcardRecord; {
	case wildcard && installed: // Delete any records from before the zone had a wildcard record.
		todo, err := e.dropOutside(ctx, p, dnsEndpointKind)
		return todo, nil, err
	case wildcard:
		return nil, nil, nil
	case !installed:
		return nil, problemf(steading.ReasonOperatorMissing,
			"external-dns is not installed on the control plane (kind DNSEndpoint of externaldns.k8s.io is not served), so the hosts have no DNS records: ask the operator to install external-dns with --source=crd, or to set ingress.wildcardRecord"), nil
	}
	want := dnsEndpoint(p, services)
	have, exists, err := ensure.Find(ctx, e.system, want)
	if err != nil {
		return nil, nil, err
	}
	if exists {
		if err := e.ours(ctx, have, p); err != nil {
			pr, err := asProblem(err)
			return nil, pr, err
		}
	}
	config, err := framework.ConfigOf[v1alpha1.ProviderConfigSpec](ctx, e.control, mg)
	if client.IgnoreNotFound(err) != nil {
		return nil, nil, err
	}
	if config.DNSPolicy != have.GetAnnotations()[annotationPolicy] {
		want.SetAnnotations(labels.Merge(want.GetAnnotations(), labels.Set{annotationPolicy: config.DNSPolicy}))
	}
	if config.DNSPolicy == v1alpha1.DNSUpsertOnly && exists {
		park(want, have)
	}
	switch empty := len(endpointsOf(want)) == 0; {
	case empty && exists:
		return []change{{as: e.control, have: have}}, nil, nil
	case empty:
		return nil, nil, nil
	case !exists:
		return []change{{as: e.control, want: want}}, exposing, nil
	case ensure.Differs(want, have):
		return []change{{as: e.control, want: want, have: have}}, exposing, nil
	}
	if !observedByExternalDNS(have) {
		if e.before(lastChange(have).Add(dnsGrace)) {
			return nil, exposing, nil
		}
		return nil, problemf(steading.ReasonExposing, "external-dns has not processed %s yet: if this persists, check that external-dns is running and watches namespace %s with --source=crd", ensure.Describe(have), names.EdgeNamespace), nil
	}
	return nil, nil, nil
}

// dropOutside plans to delete the Edge's objects of one kind on the control plane.
func (e *external) dropOutside(ctx context.Context, p v1alpha1.EdgeParameters, kind schema.GroupVersionKind) (todo []change, err error) {
	err = list(ctx, e.system, kind, names.EdgeNamespace, framework.Labels(p.Identity), func(o client.Object) {
		if o.GetDeletionTimestamp() == nil {
			todo = append(todo, change{as: e.control, have: o})
		}
	})
	return todo, err
}

// observedByExternalDNS reports whether external-dns has observed the DNSEndpoint's current generation.
func observedByExternalDNS(u *unstructured.Unstructured) bool {
	seen, _, _ := unstructured.NestedInt64(u.Object, "status", "observedGeneration")
	return seen == u.GetGeneration()
}

func lastChange(obj client.Object) time.Time {
	last := obj.GetCreationTimestamp().Time
	for _, m := range obj.GetManagedFields() {
		if m.Time != nil && m.Time.After(last) {
			last = m.Time.Time
		}
	}
	return last
}
