package edge

import (
	"context"
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/providers/internal/ensure"
)

// annotationPolicy is the annotation on a DNSEndpoint that records the operator's dnsPolicy. The cleanup reads the policy from there,
// because the provider config may be gone by then.
const annotationPolicy = "steading.dev/dns-policy"

// parkingTargets maps record types to reserved targets (RFC 5737, 6666 and 2606). With the policy upsert-only, external-dns never deletes a
// record. Unused names are therefore parked, that is, pointed at these targets, so that they do not resolve to the next owner of the
// ingress's IP address.
var parkingTargets = map[any]string{"A": "192.0.2.1", "AAAA": "100::1", "CNAME": "gone.invalid"}

// park adds to the desired DNSEndpoint the names that only the existing one still contains, and points them at parkingTargets. A parked
// name is dropped once external-dns has processed it.
func park(want, have *unstructured.Unstructured) {
	wanted := endpointsOf(want)
	all := slices.Clone(wanted)
	for _, e := range endpointsOf(have) {
		record, ok := e.(map[string]any)
		if !ok || slices.ContainsFunc(wanted, func(w any) bool { return ensure.Within(map[string]any{"dnsName": record["dnsName"]}, w) }) {
			continue
		}
		parked := maps.Clone(record)
		parked["targets"] = []any{parkingTargets[record["recordType"]]}
		if !ensure.Within(parked, record) || !observedByExternalDNS(have) {
			all = append(all, parked)
		}
	}
	want.Object["spec"] = map[string]any{"endpoints": all}
}

// findParked adds to l a DNSEndpoint whose names must first be pointed at parkingTargets. The DNSEndpoint becomes deletable only after
// external-dns has processed that change.
func (c *cleaner) findParked(ctx context.Context, o client.Object, l *leftovers) error {
	want := newObject(dnsEndpointKind, o.GetNamespace(), o.GetName())
	have, exists, err := ensure.Find(ctx, c.system, want)
	if !exists {
		return err
	}
	if park(want, have); len(endpointsOf(want)) == 0 {
		l.add(c.control, o)
		return nil
	}
	l.words = append(l.words, ensure.Describe(o)+", until external-dns has pointed its DNS records at unroutable targets")
	if ensure.Differs(want, have) {
		l.deletable = append(l.deletable, change{as: c.control, want: want, have: have})
	}
	return nil
}

func endpointsOf(u *unstructured.Unstructured) []any {
	endpoints, _, _ := unstructured.NestedSlice(u.Object, "spec", "endpoints")
	return endpoints
}
