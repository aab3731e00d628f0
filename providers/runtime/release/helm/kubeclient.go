package helm

import (
	"io"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"helm.sh/helm/v3/pkg/kube"
	helmrelease "helm.sh/helm/v3/pkg/release"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

const (
	kindDeployment = "Deployment"
	kindJob        = "Job"
	kindSecret     = "Secret"
	kindClaim      = "PersistentVolumeClaim"
)

// A kubeClient overrides how Helm's client handles hooks and Jobs.
type kubeClient struct {
	*kube.Client
	helm *Client
	// await blocks until a Job ends.
	await func(job string) error
}

// IsReachable always returns nil, which saves a request. The cluster is known to be reachable, because every operation has already read the
// release's records.
func (kubeClient) IsReachable() error { return nil }

// Build disables client-side validation and leaves it to the API server. Otherwise Helm would download the cluster's schemas for hooks.
func (c kubeClient) Build(r io.Reader, _ bool) (kube.ResourceList, error) {
	text, err := io.ReadAll(r)
	if err != nil {
		return nil, err
	}
	objs, err := c.helm.manifests.asJSON(string(text))
	if err != nil {
		return nil, err
	}
	return c.Client.Build(objs, false)
}

// hookIn returns the hook object if l consists of a single hook, and nil otherwise.
func hookIn(l kube.ResourceList) *unstructured.Unstructured {
	if len(l) == 1 {
		if obj, ok := l[0].Object.(*unstructured.Unstructured); ok && obj.GetAnnotations()[helmrelease.HookAnnotation] != "" {
			return obj
		}
	}
	return nil
}

// keeps reports whether a hook's object is retained once it exists.
func (c kubeClient) keeps(hook *unstructured.Unstructured) bool {
	return hook.GetKind() == kindClaim || hook.GetKind() == kindSecret && c.helm.keepSecrets
}

// Create creates the objects. If a hook's object exists from an earlier run, Create replaces it regardless of the hook's delete policy,
// because users do not have permission to delete it.
func (c kubeClient) Create(l kube.ResourceList) (*kube.Result, error) {
	hook := hookIn(l)
	if hook == nil && c.helm.component == "" {
		return c.createStack(l)
	}
	if hook == nil {
		return c.Client.Create(l)
	}
	if c.keeps(hook) {
		if kept, err := c.helm.owns(hook); kept || err != nil {
			return &kube.Result{}, err
		}
	} else if err := c.remove(l); err != nil {
		return nil, err
	}
	return c.Client.Create(l)
}

// Delete skips hook objects that are retained or that belong to another release.
func (c kubeClient) Delete(l kube.ResourceList) (*kube.Result, []error) {
	hook := hookIn(l)
	if hook == nil {
		return c.Client.Delete(l)
	}
	if !c.keeps(hook) {
		if err := c.remove(l); err != nil {
			return nil, []error{err}
		}
	}
	return &kube.Result{}, nil
}

// WaitForDelete does nothing, because Delete has already waited.
func (kubeClient) WaitForDelete(kube.ResourceList, time.Duration) error { return nil }

// remove deletes an object that the release owns and waits until it is gone. A Job's pods are deleted first, so that two migrations
// never overlap.
func (c kubeClient) remove(one kube.ResourceList) error {
	obj, _ := one[0].Object.(*unstructured.Unstructured)
	if has, err := c.helm.owns(obj); !has {
		return err
	}
	policy := metav1.DeletePropagationBackground
	if obj.GetKind() == kindJob {
		policy = metav1.DeletePropagationForeground
	}
	if _, errs := c.DeleteWithPropagationPolicy(one, policy); len(errs) > 0 {
		return errors.Join(errs...)
	}
	for waited := range polls() {
		if has, err := c.helm.owns(obj); !has {
			return err
		}
		if waited > OperationTimeout {
			break
		}
	}
	return errors.Errorf("%s still exists %s after its deletion: check its finalizers", describe(obj), OperationTimeout)
}

// WatchUntilReady waits for a hook. Helm preserves only the text of the error, so the error is also stored in the Client.
func (c kubeClient) WatchUntilReady(l kube.ResourceList, _ time.Duration) error {
	if hook := hookIn(l); hook != nil && hook.GetKind() == kindJob {
		if err := c.await(hook.GetName()); err != nil {
			c.helm.failedHook = &HookError{errors.Wrapf(err, "hook %s failed", describe(hook))}
			return c.helm.failedHook
		}
	}
	return nil
}

// Update updates the objects, with three additions to Helm's behavior. It replaces each Job whose pod template changes, because Kubernetes
// cannot update that template. It removes the fields that a restore added to Deployments. During a stop, it tolerates rejected volumes.
func (c kubeClient) Update(original, target kube.ResourceList, force bool) (*kube.Result, error) {
	if first := c.helm.beforeUpdate; first != nil {
		if err := first(); err != nil {
			return &kube.Result{}, err
		}
		c.helm.rereads.invalidate()
	}
	for _, now := range target {
		before := original.Get(now)
		if before == nil || now.Mapping.GroupVersionKind.Kind != kindJob || equality.Semantic.DeepEqual(templateOf(before.Object), templateOf(now.Object)) {
			continue
		}
		if err := c.remove(kube.ResourceList{now}); err != nil {
			return &kube.Result{}, err
		}
	}
	if c.helm.component == "" {
		if err := includeUndone(original); err != nil {
			return &kube.Result{}, err
		}
	}
	if c.helm.stopping {
		tried, err := c.tryVolumeChanges(original, target)
		if err != nil {
			return &kube.Result{}, err
		}
		original, target = original.Difference(tried), target.Difference(tried)
	}
	return c.Client.Update(original, target, force)
}

func templateOf(job any) (template any) {
	if obj, ok := job.(*unstructured.Unstructured); ok {
		template, _, _ = unstructured.NestedFieldNoCopy(obj.Object, "spec", "template")
	}
	return template
}
