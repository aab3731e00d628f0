package helm

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/kubernetes/scheme"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/providers/internal/podsecurity"
	"github.com/steading-dev/steading/providers/runtime/render"
)

// monitors lists the Prometheus Operator kinds that are left out if they cannot be created, instead of causing the chart to be rejected.
var monitors = []string{"PodMonitor", "Probe", "PrometheusRule", "ServiceMonitor"}

// A review collects all refusals of a rendered chart before anything is created.
type review struct {
	// objects and hooks hold the objects and hooks that passed the checks, with the identity labels added.
	objects, hooks []*unstructured.Unstructured
	// leftOut lists the kinds of objects that cannot be created, and that the chart can run without.
	leftOut []string
	// closed lists the types of sign-in bypass that were removed.
	closed   []string
	refusals []refusal
	// kept is set by [Client.adapt] to the names of the Deployments that keep their running pods.
	kept []string
}

// A refusal groups the objects that were rejected for one reason. Its message names the first object.
type refusal struct {
	reason, words string
	others        []string
}

func (c *Client) review(ctx context.Context, rendered *render.Rendered) (*review, error) {
	objs, err := rendered.Unstructured()
	if err != nil {
		return nil, err
	}
	hooks, err := rendered.UnstructuredHooks()
	if err != nil {
		return nil, err
	}
	allowed, err := c.permissions(ctx)
	if err != nil {
		return nil, err
	}
	r := &review{}
	if rendered.CRD != "" {
		r.refuse("", fmt.Sprintf("the chart contains a CustomResourceDefinition in %s; an environment's charts may not install CRDs", rendered.CRD))
	}
	if idle := c.danglingBindings(ctx, slices.Concat(objs, hooks)); len(idle) > 0 {
		isIdle := func(obj *unstructured.Unstructured) bool { return idle[obj] }
		objs, hooks, r.leftOut = slices.DeleteFunc(objs, isIdle), slices.DeleteFunc(hooks, isIdle), []string{kindRoleBinding}
	}
	permitted := func(obj *unstructured.Unstructured) error { return c.permitted(ctx, allowed, obj) }
	objs, r.closed = c.removeBypasses(objs)
	r.objects, err = r.filter(objs, c.object, permitted)
	if err != nil {
		return nil, err
	}
	r.hooks, err = r.filter(hooks, c.hook, permitted)
	if err != nil || len(r.refusals) == 0 {
		return r, err
	}
	// The chart is already rejected, so add the rejections that the cluster would probably make too. A prediction alone never rejects a
	// chart, because the cluster may decide otherwise.
	for _, obj := range slices.Concat(r.objects, r.hooks) {
		if why := c.predictRejection(ctx, obj); why != "" {
			r.refuse(describe(obj), fmt.Sprintf("the cluster would refuse %s: %s", describe(obj), why))
		}
	}
	return nil, r.err()
}

// filter returns the objects that pass both checks, and records the other objects in r.
func (r *review) filter(objs []*unstructured.Unstructured, first, second func(*unstructured.Unstructured) error) ([]*unstructured.Unstructured, error) {
	var passed []*unstructured.Unstructured
	for _, obj := range objs {
		err := first(obj)
		// For a DaemonSet, prefer the error of the second check, which may reject the kind itself. Most DaemonSets also mount a hostPath,
		// and advice about that would be misleading.
		if err == nil || obj.GetAPIVersion() == "apps/v1" && obj.GetKind() == "DaemonSet" {
			err = cmp.Or(second(obj), err)
		}
		switch kind := obj.GroupVersionKind(); {
		case err == nil:
			passed = append(passed, obj)
		case !errors.As(err, new(*RefusedError)):
			return nil, err
		case kind.Group == "monitoring.coreos.com" && slices.Contains(monitors, kind.Kind):
			r.leftOut = distinct(append(r.leftOut, kind.Kind))
		default:
			r.refuse(describe(obj), err.Error())
		}
	}
	return passed, nil
}

func (r *review) refuse(object, words string) {
	reason := strings.Replace(words, object, "", 1)
	if i := slices.IndexFunc(r.refusals, func(x refusal) bool { return x.reason == reason }); i >= 0 {
		r.refusals[i].others = append(r.refusals[i].others, object)
		return
	}
	r.refusals = append(r.refusals, refusal{reason: reason, words: words})
}

// err returns an error that lists the refusals. It lists each reason once, so that the text fits into a condition's message.
func (r *review) err() error {
	all := make([]string, len(r.refusals))
	for i, x := range r.refusals {
		switch all[i] = x.words; {
		case len(x.others) == 1:
			all[i] += fmt.Sprintf(" (also applies to %s)", x.others[0])
		case len(x.others) > 1:
			all[i] += fmt.Sprintf(" (also applies to %d more)", len(x.others))
		}
	}
	return refuse("%s", strings.Join(all, ". Also, "))
}

// predictRejection predicts why Pod Security or an admission policy would reject an object, or returns "".
func (c *Client) predictRejection(ctx context.Context, obj *unstructured.Unstructured) string {
	path := []string{"spec", "template"}
	switch obj.GetKind() {
	case "Ingress", "HTTPRoute", "Service":
		_, why, _ := strings.Cut(c.forbidden(ctx, obj), "denied request: ")
		return why
	case "CronJob":
		path = append([]string{"spec", "jobTemplate"}, path...)
	}
	raw, found, _ := unstructured.NestedMap(obj.Object, path...)
	template := corev1.PodTemplateSpec{}
	if !found || c.privileged || runtime.DefaultUnstructuredConverter.FromUnstructured(raw, &template) != nil {
		return ""
	}
	return podsecurity.BeyondBaseline(template)
}

// forbidden returns the API server's message if it forbids an object in a dry run, or "". Other errors are left to the real request.
func (c *Client) forbidden(ctx context.Context, obj *unstructured.Unstructured) string {
	if err := c.dryRun(ctx, obj); kerrors.IsForbidden(err) {
		return err.Error()
	}
	return ""
}

func (c *Client) dryRun(ctx context.Context, obj *unstructured.Unstructured) error {
	if c.rest == nil {
		return nil
	}
	kube, err := client.New(c.rest, client.Options{Scheme: scheme.Scheme, Mapper: c.mapper})
	if err != nil {
		return err
	}
	return client.NewNamespacedClient(kube, c.namespace).Create(ctx, obj.DeepCopy(), client.DryRunAll)
}

func distinct(all []string) []string { return slices.Compact(slices.Sorted(slices.Values(all))) }
