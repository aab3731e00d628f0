package cluster

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/ensure"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/runtime/clusterclient"
)

// A registered cluster gets the same roles and admission policies as the platform's cluster, and the condition Guarded reports on them. All
// Contexts on a cluster share these objects. Each Context adds an annotation with the user name of its credential. The policies exempt
// these users, as they exempt the provider on the platform's cluster. The last Context to be deleted removes the objects.

// A guard manages the roles and admission policies on a registered cluster on behalf of one Context.
type guard struct {
	client  client.Client
	context string // <tenant>-<context>
	user    string // the credential's user name
}

// newGuardClient returns a client with a static REST mapper, which avoids discovery.
func newGuardClient(cfg *rest.Config) (client.Client, error) {
	m := meta.NewDefaultRESTMapper(nil)
	for _, k := range []schema.GroupVersionKind{
		{Group: "rbac.authorization.k8s.io", Version: "v1", Kind: "ClusterRole"},
		{Group: "admissionregistration.k8s.io", Version: "v1", Kind: "ValidatingAdmissionPolicy"},
		{Group: "admissionregistration.k8s.io", Version: "v1", Kind: "ValidatingAdmissionPolicyBinding"},
		{Version: "v1", Kind: "Namespace"},
	} {
		m.Add(k, meta.RESTScopeRoot)
	}
	for _, kind := range []string{"ConfigMap", "Service"} {
		m.Add(schema.GroupVersionKind{Version: "v1", Kind: kind}, meta.RESTScopeNamespace)
	}
	cfg = rest.CopyConfig(cfg)
	cfg.Wrap(clusterclient.Bounded)
	cfg.QPS, cfg.Burst, cfg.Timeout = 50, 50, requestTimeout
	return client.New(cfg, client.Options{Scheme: runtime.NewScheme(), Mapper: m})
}

// faults holds the first error that occurred for a role, and the first error that occurred for an admission policy.
type faults struct{ roles, policies error }

// add records an object's error, which may be nil.
func (f *faults) add(of *unstructured.Unstructured, err error) {
	first := &f.policies
	if of.GetKind() == "ClusterRole" {
		first = &f.roles
	}
	*first = cmp.Or(*first, err)
}

// stale returns the desired form of each missing or outdated role and policy. Errors for objects that cannot be checked are returned in f.
func (g guard) stale(ctx context.Context) (stale []*unstructured.Unstructured, f faults) {
	wanted, err := manifests()
	if err != nil {
		return nil, faults{roles: err, policies: err}
	}
	for _, want := range wanted {
		next, err := g.next(ctx, want)
		if next != nil {
			stale = append(stale, next)
		}
		f.add(want, err)
	}
	return stale, f
}

// read returns the cluster's copy of an object, or nil.
func (g guard) read(ctx context.Context, want *unstructured.Unstructured) (*unstructured.Unstructured, error) {
	have := &unstructured.Unstructured{}
	have.SetGroupVersionKind(want.GroupVersionKind())
	err := g.client.Get(ctx, client.ObjectKeyFromObject(want), have)
	if kerrors.IsNotFound(err) && !unserved(err) {
		return nil, nil //nolint:nilnil // Nil means not found.
	}
	return have, errors.Wrapf(err, "cannot read %s %s", want.GetKind(), want.GetName())
}

// unserved reports whether a NotFound error means that the API server does not serve the kind, rather than that the object is missing.
func unserved(err error) bool {
	var s kerrors.APIStatus
	return errors.As(err, &s) && (s.Status().Details == nil || s.Status().Details.Name == "")
}

// next returns the object to write, or nil if the cluster's copy is current.
func (g guard) next(ctx context.Context, want *unstructured.Unstructured) (*unstructured.Unstructured, error) {
	have, err := g.read(ctx, want)
	if err != nil {
		return nil, err
	}
	if have == nil {
		have = &unstructured.Unstructured{}
	} else if have.GetLabels()[names.LabelManagedBy] != names.ManagedBy {
		return nil, g.foreign(have, want)
	}
	users := usersOf(have)
	users[g.context] = g.user
	next := want.DeepCopy()
	next.SetLabels(merged(have.GetLabels(), want.GetLabels(), map[string]string{names.LabelManagedBy: names.ManagedBy}))
	next.SetAnnotations(merged(have.GetAnnotations(), annotations(users)))
	next.SetResourceVersion(have.GetResourceVersion())
	if err := exempt(next, users); err != nil {
		return nil, err
	}
	if same(have, next) {
		return nil, nil //nolint:nilnil // Nil means that no write is needed.
	}
	return next, nil
}

// foreign checks an existing object that this provider did not install, and returns an error unless its content matches want. For example,
// a Steading installation on that cluster may have created the object.
func (g guard) foreign(have, want *unstructured.Unstructured) error {
	if enforces(have, want) {
		return nil
	}
	remedy := "delete or rename it"
	if want.GetKind() == "ClusterRole" {
		remedy += ". If it belongs to an earlier release of Steading, " + howToUpdate(want)
	}
	return errors.Errorf("%s %s already exists on the cluster with different content, and was not created by Steading: %s", want.GetKind(), want.GetName(), remedy)
}

// howToUpdate returns the remedy for a role that the Context's credential may not update.
func howToUpdate(role *unstructured.Unstructured) string {
	return fmt.Sprintf("have the cluster's administrator run \"kubectl apply -f cluster/install/base/20-clusterrole-%s.yaml\" in the source of the platform's release",
		strings.TrimPrefix(role.GetName(), "steading:"))
}

// enforces reports whether a role or a policy on the cluster has the rules of want. It ignores a policy's messages, so that rewording a
// message causes no conflict with another version of Steading on the same cluster, and needs no permission to update the policy.
func enforces(have, want *unstructured.Unstructured) bool {
	want = want.DeepCopy()
	field, _, _ := unstructured.NestedFieldNoCopy(want.Object, "spec", "validations")
	validations, _ := field.([]any)
	for _, v := range validations {
		if validation, ok := v.(map[string]any); ok {
			delete(validation, "message")
			delete(validation, "messageExpression")
		}
	}
	return ensure.Within(want.Object["spec"], have.Object["spec"]) && ensure.Within(want.Object["rules"], have.Object["rules"])
}

func same(have, next *unstructured.Unstructured) bool {
	return enforces(have, next) && maps.Equal(have.GetLabels(), next.GetLabels()) && maps.Equal(have.GetAnnotations(), next.GetAnnotations())
}

// install writes the stale objects and records errors in f. It reports whether a write conflicted with a concurrent one.
func (g guard) install(ctx context.Context, stale []*unstructured.Unstructured, f *faults) (overtaken bool) {
	for _, u := range stale {
		var err error
		if u.GetResourceVersion() == "" {
			err = g.client.Create(ctx, u)
		} else {
			err = g.client.Update(ctx, u)
		}
		if kerrors.IsConflict(err) || kerrors.IsAlreadyExists(err) {
			return true
		}
		if kerrors.IsForbidden(err) && u.GetKind() == "ClusterRole" && u.GetResourceVersion() != "" {
			// The remedy comes first, because the API server's message lists every rule, and is truncated in a condition.
			f.add(u, errors.Wrapf(err, "the Context's credential may not update ClusterRole %s: %s", u.GetName(), howToUpdate(u)))
			continue
		}
		f.add(u, errors.Wrapf(err, "cannot install %s %s", u.GetKind(), u.GetName()))
	}
	return false
}

// remove removes the context's annotation from each role and policy, and deletes the objects that no other context uses. It handles the
// policies first, so that they cannot block the removal of the roles. It continues after an error, and returns the result of
// [decisive].
func (g guard) remove(ctx context.Context) error {
	wanted, err := manifests()
	if err != nil {
		return err
	}
	slices.Reverse(wanted)
	var errs []error
	for _, want := range wanted {
		have, err := g.read(ctx, want)
		if err == nil && have != nil && have.GetLabels()[names.LabelManagedBy] == names.ManagedBy {
			err = errors.Wrapf(client.IgnoreNotFound(g.withdraw(ctx, have)), "cannot remove %s %s", have.GetKind(), have.GetName())
		}
		errs = append(errs, err)
	}
	return decisive(errs)
}

func (g guard) withdraw(ctx context.Context, have *unstructured.Unstructured) error {
	users := usersOf(have)
	delete(users, g.context)
	if len(users) == 0 {
		uid, version := have.GetUID(), have.GetResourceVersion()
		return g.client.Delete(ctx, have, client.Preconditions{UID: &uid, ResourceVersion: &version})
	}
	a := have.GetAnnotations()
	if _, ok := a[names.AnnotationGuards+g.context]; !ok {
		return nil
	}
	delete(a, names.AnnotationGuards+g.context)
	have.SetAnnotations(a)
	if err := exempt(have, users); err != nil {
		return err
	}
	return g.client.Update(ctx, have)
}

// usersOf reads each context's user from an object's annotations.
func usersOf(u *unstructured.Unstructured) map[string]string {
	users := map[string]string{}
	for k, v := range u.GetAnnotations() {
		if context, ok := strings.CutPrefix(k, names.AnnotationGuards); ok {
			users[context] = v
		}
	}
	return users
}

func annotations(users map[string]string) map[string]string {
	a := make(map[string]string, len(users))
	for context, user := range users {
		a[names.AnnotationGuards+context] = user
	}
	return a
}

// exempt sets the users that a policy treats as Steading's provider.
func exempt(u *unstructured.Unstructured, users map[string]string) error {
	variables, found, err := unstructured.NestedSlice(u.Object, "spec", "variables")
	if err != nil || !found {
		return err
	}
	for _, v := range variables {
		if m, ok := v.(map[string]any); ok && m["name"] == "provider" {
			m["expression"] = "request.userInfo.username in [" + strings.Join(quoted(users), ", ") + "]"
		}
	}
	return unstructured.SetNestedSlice(u.Object, variables, "spec", "variables")
}

// quoted returns the distinct users as sorted CEL literals.
func quoted(users map[string]string) []string {
	var q []string
	for _, u := range slices.Compact(slices.Sorted(maps.Values(users))) {
		q = append(q, strconv.QuoteToASCII(u))
	}
	return q
}

func merged(from ...map[string]string) map[string]string {
	all := map[string]string{}
	for _, m := range from {
		maps.Copy(all, m)
	}
	return all
}

// refused returns the API server's message and true if err means that the request is forbidden or the kind is not served. A kind
// that is missing from the static REST mapper does not count, because the cluster has not received that request.
func refused(err error) (string, bool) {
	if kerrors.IsForbidden(err) || kerrors.IsNotFound(err) {
		return framework.CleanMessage(err.Error()), true
	}
	return "", false
}

// decisive returns the first error that a retry may resolve, or else the first error. A refusal therefore never prevents another step's
// retry.
func decisive(errs []error) error {
	for _, err := range errs {
		if _, final := refused(err); err != nil && !final {
			return err
		}
	}
	return cmp.Or(errs...)
}

func guardOf(mg *v1alpha1.Cluster, l *monitor) (guard, error) {
	c, err := l.client()
	if err != nil {
		return guard{}, fmt.Errorf("cannot set up a client of the cluster: %w", err)
	}
	p := mg.Spec.ForProvider
	return guard{client: c, context: names.Context(p.Identity.Tenant, p.Context), user: l.state().user}, nil
}
