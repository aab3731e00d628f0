package edge

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/ensure"
	"github.com/steading-dev/steading/providers/internal/framework"
)

// A namespaceState is the observed state of an Edge in the environment's namespace.
type namespaceState struct {
	todo []change
	// problem is set if the namespace or a route is unusable or not ready.
	problem *problem
	// missing names the Services and ports that do not exist. While they are being created, awaited is set instead.
	missing, awaited *problem
	// hosts are the routed hosts.
	hosts []string
	// copied is true if the certificate's Secret exists in the namespace.
	copied bool
	// uncopied explains why the copy of the certificate's Secret cannot be written.
	uncopied *problem
	// certificate is the Secret to copy, or nil.
	certificate *corev1.Secret

	// gate, closed and visit are copied to the status.
	gate   *v1alpha1.Verdict
	closed bool
	visit  *v1alpha1.Visit
}

// unchanged returns the state that the status retains while the namespace cannot be observed.
func unchanged(mg *v1alpha1.Edge, services []v1alpha1.ExposedService) *namespaceState {
	in := &namespaceState{hosts: held(mg, services), gate: mg.Status.AtProvider.Gate}
	if mg.Spec.ForProvider.Gate != nil {
		in.visit = mg.Status.AtProvider.LastVisit
	}
	return in
}

// observeInside plans the changes in the environment's namespace. The parameter source is the certificate's Secret. If source is nil, an
// existing copy of the Secret is retained.
func (e *external) observeInside(ctx context.Context, mg *v1alpha1.Edge, pl *targetNamespace, services []v1alpha1.ExposedService, source *corev1.Secret) (*namespaceState, error) {
	p := mg.Spec.ForProvider
	in := unchanged(mg, services)
	in.certificate = source
	var err error
	if in.problem, err = e.refusePlace(ctx, p, pl); in.problem != nil || err != nil {
		return in, err
	}
	if suffix := suffixOf(p); pl.namespace.GetAnnotations()[names.AnnotationHostSuffix] != suffix {
		in.todo = append(in.todo, annotate(pl, suffix))
		// Plan no routes yet: the admission policy rejects them until it sees the annotation.
		in.problem = exposing
		return in, nil
	}
	if pl.namespace.Labels[names.LabelBehindLogin] == "true" && !p.Gate.NeedsLogin() {
		in.problem = exposing // Wait: the admission policy rejects direct routes until the Boundary changes the label.
		return in, nil
	}
	if err := e.observeCopy(ctx, p, pl, source, in); err != nil {
		return nil, err
	}
	backends, err := e.observeBackends(ctx, p, pl, services, in)
	if err != nil {
		return nil, err
	}
	return in, e.observeRouting(ctx, mg, pl, backends, in)
}

// held returns the services' hosts that the status lists as routed. These hosts stay reserved for the Edge while its routes are unreadable
// or being repaired.
func held(mg *v1alpha1.Edge, services []v1alpha1.ExposedService) []string {
	var hosts []string
	for _, s := range services {
		if slices.Contains(mg.Status.AtProvider.Hosts, s.Host) {
			hosts = append(hosts, s.Host)
		}
	}
	return hosts
}

// refusePlace returns why the namespace is unusable, or nil.
func (e *external) refusePlace(ctx context.Context, p v1alpha1.EdgeParameters, pl *targetNamespace) (*problem, error) {
	if pl.namespace == nil || framework.LeftByPredecessor(pl.namespace, p.Identity) {
		return problemf(steading.ReasonExposing, "namespace %s is not ready yet", p.Namespace), nil
	}
	if err := e.ours(ctx, pl.namespace, p); err != nil {
		pr, err := asProblem(err)
		if pr != nil && pr.reason == steading.ReasonNotOurs {
			pr.reason = steading.ReasonForeignNamespace
		}
		return pr, err
	}
	if pl.namespace.DeletionTimestamp != nil {
		return problemf(steading.ReasonNamespaceBlocked, "namespace %s is being deleted", p.Namespace), nil
	}
	if pl.deployer == nil {
		return problemf(steading.ReasonExposing, "namespace %s does not yet have the ServiceAccount %s, which creates the routes", p.Namespace, names.Deployer), nil
	}
	return nil, nil //nolint:nilnil // Nil means that no problem was found.
}

// annotate returns a patch that sets the namespace's host suffix, or removes it if suffix is empty.
func annotate(pl *targetNamespace, suffix string) change {
	var value *string
	if suffix != "" {
		value = &suffix
	}
	// The UID makes the patch fail if the namespace was replaced.
	raw, _ := json.Marshal(map[string]any{"metadata": map[string]any{ //nolint:errchkjson // Strings always encode.
		"uid": pl.namespace.UID, "annotations": map[string]*string{names.AnnotationHostSuffix: value},
	}})
	return change{as: pl.provider, have: pl.namespace, patch: client.RawPatch(types.MergePatchType, raw)}
}

func (e *external) observeCopy(ctx context.Context, p v1alpha1.EdgeParameters, pl *targetNamespace, source *corev1.Secret, in *namespaceState) error {
	shape := source
	if shape == nil {
		shape = &corev1.Secret{}
	}
	want := secretCopy(p, shape)
	have, exists, err := ensure.Find(ctx, pl.deployer, want)
	if err != nil {
		return err
	}
	if exists {
		if err := e.ours(ctx, have, p); err != nil {
			in.uncopied, err = asProblem(err)
			return err
		}
	}
	switch {
	case source == nil:
		in.copied = exists
	case !exists:
		in.todo = append(in.todo, change{as: pl.deployer, want: want})
	case have.Type != want.Type:
		// A Secret's type is immutable, so delete the Secret and let the next reconcile recreate it.
		in.todo = append(in.todo, change{as: pl.deployer, have: have})
	case ensure.Differs(want, have):
		in.todo, in.copied = append(in.todo, change{as: pl.deployer, want: want, have: have}), true
	default:
		in.copied = true
	}
	return nil
}

// observeRoutes plans changes to the routes and records the routed hosts. It also checks the status of each HTTPRoute, because a Gateway
// may reject even an up-to-date route.
func (e *external) observeRoutes(ctx context.Context, p v1alpha1.EdgeParameters, pl *targetNamespace, services []backend, in *namespaceState) error {
	wanted, err := routes(p, services, in.copied || p.Exposure.Flat())
	if err != nil {
		return errors.Wrap(err, "cannot write the routes")
	}
	standing, err := routesOf(ctx, pl, p)
	if err != nil {
		return err
	}
	if p.Exposure.Ingress.GatewayRef != nil && !standing.gateways && len(wanted) > 0 {
		pl.refresh()
		in.problem = problemf(steading.ReasonOperatorMissing, "the cluster of context %s does not serve HTTPRoutes (%s): install the Gateway API there, or give the context an ingress class", p.Context, httpRouteKind.GroupVersion())
		wanted = nil
	}
	stays, held := map[string]bool{}, in.hosts
	in.hosts = nil
	for _, want := range wanted {
		applyIngressSettings(want, p.Exposure.Ingress)
		stays[ensure.Describe(want)] = true
		pr, err := e.observeRoute(ctx, p, pl, want, in)
		if err != nil {
			return err
		}
		in.problem = first(in.problem, pr)
		for _, h := range routedBy(want) {
			// A host stays reserved while its route is repaired.
			if pr == nil || pr.reason == steading.ReasonExposing && slices.Contains(held, h) {
				in.hosts = append(in.hosts, h)
			}
		}
	}
	for i := range standing.items {
		if o := &standing.items[i]; !stays[ensure.Describe(o)] {
			in.todo = append(in.todo, change{as: pl.deployer, have: o})
		}
	}
	return nil
}

func (e *external) observeRoute(ctx context.Context, p v1alpha1.EdgeParameters, pl *targetNamespace, want *unstructured.Unstructured, in *namespaceState) (*problem, error) {
	have, exists, err := ensure.Find(ctx, pl.deployer, want)
	if err != nil {
		return nil, err
	}
	if !exists {
		in.todo = append(in.todo, change{as: pl.deployer, want: want})
		return exposing, nil
	}
	if err := e.ours(ctx, have, p); err != nil {
		return asProblem(err)
	}
	if dropped := dropGiven(have, want); dropped || ensure.Differs(want, have) {
		in.todo = append(in.todo, change{as: pl.deployer, want: want, have: have})
		if !slices.Equal(routedBy(want), routedBy(have)) {
			return exposing, nil
		}
	}
	if want.GroupVersionKind() == httpRouteKind {
		pr := accepted(have, *p.Exposure.Ingress.GatewayRef)
		if pr != nil && pr.reason == steading.ReasonExposing && e.fresh(have) {
			pr = exposing
		}
		return pr, nil
	}
	return nil, nil //nolint:nilnil // Nil means that no problem was found.
}

// accepted returns a problem if the Gateway has not processed the route, rejects it, or cannot resolve its backend.
func accepted(route *unstructured.Unstructured, gateway steading.GatewayReference) *problem {
	parents, _, _ := unstructured.NestedSlice(route.Object, "status", "parents")
	seen := false
	for _, parent := range parents {
		m, ok := parent.(map[string]any)
		if !ok {
			continue
		}
		seen = true
		for _, c := range conditionsOf(m) {
			if (c.kind == "Accepted" || c.kind == "ResolvedRefs") && c.status == "False" {
				return problemf(steading.ReasonRouteRefused, "Gateway %s/%s reports for %s: %s: %s", gateway.Namespace, gateway.Name, ensure.Describe(route), c.reason, c.message)
			}
		}
	}
	if !seen {
		return problemf(steading.ReasonExposing, "Gateway %s/%s has not accepted %s yet: check that the Gateway exists and allows routes from this namespace", gateway.Namespace, gateway.Name, ensure.Describe(route))
	}
	return nil
}

// routedBy returns the hosts of an Ingress or HTTPRoute.
func routedBy(route *unstructured.Unstructured) []string {
	if hosts, ok, _ := unstructured.NestedStringSlice(route.Object, "spec", "hostnames"); ok {
		return hosts
	}
	rules, _, _ := unstructured.NestedSlice(route.Object, "spec", "rules")
	hosts := make([]string, 0, len(rules))
	for _, r := range rules {
		if m, ok := r.(map[string]any); ok {
			hosts = append(hosts, fmt.Sprint(m["host"]))
		}
	}
	return hosts
}

// ownRoutes holds the routes in a namespace that carry the environment's identity labels.
type ownRoutes struct {
	items []unstructured.Unstructured
	// gateways is true if the cluster serves the kind HTTPRoute.
	gateways bool
}

func routesOf(ctx context.Context, pl *targetNamespace, p v1alpha1.EdgeParameters) (ownRoutes, error) {
	out := ownRoutes{}
	for _, kind := range []schema.GroupVersionKind{ingressKind, httpRouteKind} {
		l := &unstructured.UnstructuredList{}
		l.SetGroupVersionKind(kind)
		err := pl.deployer.List(ctx, l, client.InNamespace(p.Namespace), madeInside(p.Identity))
		if notServed(err) {
			continue
		}
		if err != nil {
			return out, errors.Wrapf(err, "cannot list the routes in namespace %s", p.Namespace)
		}
		out.items = append(out.items, l.Items...)
		out.gateways = out.gateways || kind == httpRouteKind
	}
	return out, nil
}

// madeInside returns the label selector for the objects that an Edge created in an environment's namespace.
func madeInside(id v1alpha1.Identity) client.MatchingLabels {
	l := framework.Labels(id)
	l[names.LabelManagedBy] = managedInside
	return l
}
