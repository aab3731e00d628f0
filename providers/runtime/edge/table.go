package edge

import (
	"context"
	"encoding/json"
	"net"
	"slices"
	"strconv"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/gate/route"
	"github.com/steading-dev/steading/providers/internal/ensure"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/runtime/gateconfig"
	"github.com/steading-dev/steading/providers/runtime/signingkey"
)

// longestMark is the maximum size in bytes of the visit marker that a tenant's gate can put into the status.
const longestMark = 100

var serviceKind = corev1.SchemeGroupVersion.WithKind("Service")

// table returns an empty ConfigMap that has only the name and namespace of an environment's route table. The provider and the gate exchange
// the environment's state through that ConfigMap.
func table(namespace string) *corev1.ConfigMap {
	return &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: names.GateNamespace, Name: namespace}}
}

// observeTable plans the gate's configuration for the environment, and reads the annotations that the gate has written.
func (e *external) observeTable(ctx context.Context, mg *v1alpha1.Edge, pl *targetNamespace, g *gateUsage, services []backend, in *namespaceState) error {
	p, want := mg.Spec.ForProvider, table(mg.Spec.ForProvider.Namespace)
	r, err := e.describe(ctx, mg, g, services)
	if err != nil {
		return err
	}
	var backends []change
	if r.Hosts, backends, err = observeHosts(ctx, p, pl, services); err != nil {
		return err
	}
	raw, err := json.Marshal(r)
	if err != nil {
		return errors.Wrap(err, "cannot encode the auth proxy's route")
	}
	have, exists, err := ensure.Find(ctx, pl.provider, want)
	if err != nil {
		return err
	}
	want.Labels, want.Data = map[string]string{names.LabelGateRoute: "true"}, map[string]string{route.Field: string(raw)}
	stampInside(want, p.Identity)
	switch {
	case !exists:
		in.todo = append(in.todo, change{as: pl.provider, want: want})
	case ensure.Differs(want, have):
		// Use a patch, which unlike an update cannot conflict with the gate's writes to the annotations.
		patched := ensure.Merge(want, have)
		gateconfig.ForgetHeld(patched.GetAnnotations(), r.Restore)
		in.todo = append(in.todo, change{as: pl.provider, have: patched, patch: client.MergeFrom(have)})
	}
	if in.todo = append(in.todo, backends...); len(backends) > 0 {
		in.awaited = exposing
	}
	in.closed = gateconfig.Held(have.Annotations, r.Restore, g.pods)
	mark := strings.TrimSpace(have.Annotations[route.AnnotationWake] + " " + have.Annotations[route.AnnotationUsed])
	if mark = strings.ToValidUTF8(mark[:min(len(mark), longestMark)], ""); mark != "" && (in.visit == nil || in.visit.Mark != mark) {
		in.visit = &v1alpha1.Visit{Mark: mark, SeenAt: *framework.Now(e.o.Clock)}
	}
	return nil
}

// describe builds the gate's route configuration, except for its hosts.
func (e *external) describe(ctx context.Context, mg *v1alpha1.Edge, g *gateUsage, services []backend) (route.Route, error) {
	p := mg.Spec.ForProvider
	env := gateconfig.Environment{Gate: p.Gate, Invited: p.Invited, Task: g.task}
	if err := e.cache.Get(ctx, client.ObjectKeyFromObject(mg), &env.Placement); client.IgnoreNotFound(err) != nil {
		return route.Route{}, errors.Wrap(err, "cannot read the environment's Placement")
	}
	releases, err := e.releases(ctx, p.Identity)
	if err != nil {
		return route.Route{}, err
	}
	env.Releases = slices.DeleteFunc(releases, func(r v1alpha1.Release) bool {
		return !slices.ContainsFunc(everyBackend(services), func(s backend) bool { return s.servedBy(r.Spec.ForProvider) })
	})
	r := env.Route()
	r.Tenant, r.Environment, r.UID = p.Identity.Tenant, p.Identity.Environment, string(p.Identity.UID)
	if p.Gate.NeedsLogin() {
		r.Login = g.loginURL
		r.PublicKey, err = signingkey.Public(ctx, e.system, e.control, names.TicketKey)
	}
	return r, err
}

// observeHosts returns the hosts with the IP address and port of their backends, and plans the backend Services that provide these
// addresses.
func observeHosts(ctx context.Context, p v1alpha1.EdgeParameters, pl *targetNamespace, services []backend) ([]route.Host, []change, error) {
	own := &unstructured.UnstructuredList{}
	own.SetGroupVersionKind(serviceKind)
	if err := pl.deployer.List(ctx, own, client.InNamespace(p.Namespace)); err != nil {
		return nil, nil, errors.Wrapf(err, "cannot list the Services in namespace %s", p.Namespace)
	}
	left := map[string]*unstructured.Unstructured{}
	for i := range own.Items {
		// Select the backend Services by name instead of by identity labels, so that an adopted environment takes them over.
		if name := own.Items[i].GetName(); gateconfig.IsBackend(name) {
			left[name] = &own.Items[i]
		}
	}
	addresses, todo := map[string][]string{}, []change{}
	for _, s := range everyBackend(services) {
		if s.found == nil {
			continue
		}
		want, err := gateconfig.Backend(s.key(), s.found, s.port)
		if err != nil {
			return nil, nil, err
		}
		stampInside(want, p.Identity)
		have := left[want.GetName()]
		delete(left, want.GetName())
		if have == nil {
			todo = append(todo, change{as: pl.deployer, want: want})
			continue
		}
		// Compare the selector's length too. ensure.Differs allows extra labels, but in a selector they would exclude the Service's current
		// pods.
		if selector, _, _ := unstructured.NestedMap(have.Object, "spec", "selector"); ensure.Differs(want, have) || len(selector) != len(s.found.Spec.Selector) {
			todo = append(todo, change{as: pl.deployer, want: want, have: have})
		}
		if ip, _, _ := unstructured.NestedString(have.Object, "spec", "clusterIP"); net.ParseIP(ip) != nil {
			addresses[s.key()] = []string{net.JoinHostPort(ip, strconv.Itoa(gateconfig.PortHTTP))}
		}
	}
	for _, have := range left {
		todo = append(todo, change{as: pl.deployer, have: have})
	}
	hosts := make([]route.Host, len(services))
	for i, s := range services {
		hosts[i] = hostAtGate(p, s, addresses)
	}
	return hosts, todo, nil
}

// findAtGate lists the objects that an Edge created for the gate. The ConfigMap with the gate's route table is deleted last, because the
// other objects are only searched for while that ConfigMap exists.
func findAtGate(ctx context.Context, r v1alpha1.EdgeRemainderSpec, pl *targetNamespace, l *leftovers) error {
	have, exists, err := ensure.Find(ctx, pl.provider, table(r.Namespace))
	if kerrors.IsForbidden(err) {
		return nil // A credential without this permission created nothing in the gate's namespace.
	}
	if id, _ := framework.IdentityOf(have); err != nil || !exists || id != r.Identity {
		return err
	}
	before, mine := len(l.words), madeInside(r.Identity)
	for _, kind := range []schema.GroupVersionKind{ingressKind, httpRouteKind, secretKind} {
		if err := list(ctx, pl.provider, kind, names.GateNamespace, mine, func(o client.Object) { l.add(pl.provider, o) }); err != nil {
			return err
		}
	}
	if pl.deployer != nil && pl.namespace.DeletionTimestamp == nil {
		if err := list(ctx, pl.deployer, serviceKind, r.Namespace, mine, func(o client.Object) { l.add(pl.deployer, o) }); err != nil {
			return err
		}
	}
	if len(l.words) > before {
		l.describe(have)
	} else {
		l.add(pl.provider, have)
	}
	return nil
}
