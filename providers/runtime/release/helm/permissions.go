package helm

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	authorizationv1 "k8s.io/api/authorization/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

const kindRoleBinding = "RoleBinding"

// permissions holds the deployer's permissions in its namespace. The API server enforces them. This package uses them only to explain a
// rejection before anything is applied.
type permissions []authorizationv1.ResourceRule

// permissions queries the API server for the deployer's permissions, which an operator may have extended. It returns nil for the runtime,
// because the runtime chart is trusted and skipping the query saves a request per environment.
func (c *Client) permissions(ctx context.Context) (permissions, error) {
	if c.component == "" || c.cluster == nil {
		return nil, nil
	}
	question := &authorizationv1.SelfSubjectRulesReview{Spec: authorizationv1.SelfSubjectRulesReviewSpec{Namespace: c.namespace}}
	answer, err := c.cluster.AuthorizationV1().SelfSubjectRulesReviews().Create(ctx, question, metav1.CreateOptions{})
	if err != nil {
		return nil, errors.Wrap(err, "cannot query the permissions of the deployer ServiceAccount")
	}
	// Ignore a response that does not allow listing Secrets. It must be incomplete, because the deployer has just listed Helm's Secrets.
	if r := permissions(answer.Status.ResourceRules); r.allow("list", secrets.GroupResource()) {
		return r, nil
	}
	return nil, nil
}

func (r permissions) allow(verb string, resource schema.GroupResource) bool {
	has := func(all []string, one string) bool { return slices.Contains(all, one) || slices.Contains(all, "*") }
	return slices.ContainsFunc(r, func(rule authorizationv1.ResourceRule) bool {
		return has(rule.Verbs, verb) && has(rule.APIGroups, resource.Group) && has(rule.Resources, resource.Resource)
	})
}

// permitted rejects an object that the deployer may not create, or that grants permissions that the deployer does not have.
func (c *Client) permitted(ctx context.Context, r permissions, obj *unstructured.Unstructured) error {
	const instead = "look for a value such as rbac.create or rbac.rules"
	if r == nil {
		return nil
	}
	kind := obj.GroupVersionKind()
	mapping, err := c.mapper.RESTMapping(kind.GroupKind(), kind.Version)
	if err != nil {
		return errors.Wrapf(err, "cannot look up the kind of %s", describe(obj))
	}
	switch resource := mapping.Resource.GroupResource(); {
	case !r.allow("create", resource):
		return refuse("the chart contains %s, a kind that an environment's charts may not create: look for a chart value that disables the object", describe(obj))
	case resource == rbacv1.Resource("roles") && !r.allow("escalate", resource):
		if beyond := r.missing(obj); len(beyond) > 0 {
			return refuse("the chart contains %s with permissions that charts may not grant (%s): %s", describe(obj), strings.Join(beyond, "; "), instead)
		}
	case resource == rbacv1.Resource("rolebindings"):
		to, _, _ := unstructured.NestedStringMap(obj.Object, "roleRef")
		if to["kind"] == "ClusterRole" && strings.Contains(c.forbidden(ctx, obj), "not currently held") {
			return refuse("the chart contains %s for ClusterRole %s, with permissions that charts may not grant: %s", describe(obj), to["name"], instead)
		}
	}
	return nil
}

// missing lists the first few permissions of a Role that r does not include. It stops early, because a rule can have a huge number of
// combinations of API group, resource and verb.
func (r permissions) missing(obj *unstructured.Unstructured) (beyond []string) {
	const most = 4
	role := rbacv1.Role{}
	_ = runtime.DefaultUnstructuredConverter.FromUnstructured(obj.Object, &role) // Ignore the error: the API server rejects a malformed Role when it is applied.
	for _, rule := range role.Rules {
		wanted, resources := distinct(rule.Verbs), distinct(rule.Resources)
		if len(wanted) == 0 {
			continue
		}
		for _, group := range distinct(rule.APIGroups) {
			for _, name := range resources {
				resource := schema.GroupResource{Group: group, Resource: name}
				verbs := slices.DeleteFunc(slices.Clone(wanted), func(verb string) bool { return r.allow(verb, resource) })
				if len(verbs) == 0 {
					continue
				}
				if len(beyond) == most {
					return append(beyond, "and more")
				}
				beyond = append(beyond, fmt.Sprintf("%s %s", strings.Join(verbs, ", "), resource))
			}
		}
	}
	return beyond
}

// danglingBindings returns the RoleBindings that reference a Role which is named after the release, but is neither rendered nor present in
// the cluster. Such RoleBindings would grant nothing, and only an administrator may create them. A RoleBinding to a Role with any other
// name is not returned, because another component may still create that Role.
func (c *Client) danglingBindings(ctx context.Context, rendered []*unstructured.Unstructured) map[*unstructured.Unstructured]bool {
	roles, idle := map[string]bool{}, map[*unstructured.Unstructured]bool{}
	for _, obj := range rendered {
		if obj.GetKind() == "Role" {
			roles[obj.GetName()] = true
		}
	}
	for _, obj := range rendered {
		to, _, _ := unstructured.NestedStringMap(obj.Object, "roleRef")
		unrendered := obj.GetKind() == kindRoleBinding && to["kind"] == "Role" && strings.HasPrefix(to["name"], c.name) && !roles[to["name"]]
		if unrendered && kerrors.IsNotFound(c.dryRun(ctx, obj)) {
			idle[obj] = true
		}
	}
	return idle
}
