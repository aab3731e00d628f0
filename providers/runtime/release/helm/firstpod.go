package helm

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"helm.sh/helm/v3/pkg/kube"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/fields"

	"github.com/steading-dev/steading/apis/names"
)

// All pods of a stack mount the home volume, which is provisioned when the first pod is scheduled. The scheduler updates an unbound claim
// for each pod. Those updates conflict with one another and with the provisioner, and a conflict delays a pod and its other volumes by one
// to two seconds. An install therefore lets one pod bind the home before it creates the other Deployments.

// homeTimeout limits the wait for the home volume. By then, a slow provisioner has stopped updating the claim, so that conflicts are rare.
const homeTimeout = time.Second

// createStack creates the objects of the runtime's release.
func (c kubeClient) createStack(l kube.ResourceList) (*kube.Result, error) {
	later := laterDeployments(l, names.HomeClaim(c.helm.identity.Tenant))
	if len(later) == 0 {
		return c.Client.Create(l)
	}
	if result, err := c.Client.Create(l.Difference(later)); err != nil {
		return result, err
	}
	c.helm.awaitHome()
	if result, err := c.Client.Create(later); err != nil {
		return result, err
	}
	return &kube.Result{Created: l}, nil
}

// A homeUser is a Deployment whose pod mounts the home volume.
type homeUser struct {
	// index is the position in the list of objects.
	index int
	// dependencies is the number of Deployments that must start before this one.
	dependencies   int
	hasOtherClaims bool
}

// laterDeployments returns the running Deployments that mount the home volume, except for the one whose pod should bind it.
//
// The scheduler needs at least a second for a pod with an unbound claim. A pod with other claims loses that second anyway, so the earliest
// such pod in the start order is the best choice. Otherwise, the last pod in the start order is.
func laterDeployments(l kube.ResourceList, home string) (later kube.ResourceList) {
	users := homeUsers(l, home)
	if len(users) == 0 {
		return nil
	}
	startOrder := func(a, b homeUser) int { return cmp.Compare(a.dependencies, b.dependencies) }
	first := slices.MaxFunc(users, startOrder)
	if withClaims := slices.DeleteFunc(slices.Clone(users), func(u homeUser) bool { return !u.hasOtherClaims }); len(withClaims) > 0 {
		first = slices.MinFunc(withClaims, startOrder)
	}
	for _, u := range users {
		if u.index != first.index {
			later = append(later, l[u.index])
		}
	}
	return later
}

func homeUsers(l kube.ResourceList, home string) (all []homeUser) {
	for i, info := range l {
		obj, ok := info.Object.(*unstructured.Unstructured)
		if !ok || obj.GetKind() != kindDeployment || isScaledToZero(obj) {
			continue
		}
		if claims := claimsOf(obj); slices.Contains(claims, home) {
			all = append(all, homeUser{index: i, dependencies: len(strings.Fields(obj.GetAnnotations()[names.AnnotationNeeds])), hasOtherClaims: len(claims) > 1})
		}
	}
	return all
}

// awaitHome waits until the home volume is bound. It ignores errors, because the wait only saves time.
func (c *Client) awaitHome() {
	ctx, cancel := context.WithTimeout(c.detached, homeTimeout)
	defer cancel()
	home := fields.OneTermEqualSelector(metav1.ObjectNameField, names.HomeClaim(c.identity.Tenant))
	w, err := c.cluster.CoreV1().PersistentVolumeClaims(c.namespace).Watch(ctx, metav1.ListOptions{FieldSelector: home.String()})
	if err != nil {
		return
	}
	defer w.Stop()
	for event := range w.ResultChan() {
		if claim, ok := event.Object.(*corev1.PersistentVolumeClaim); ok && claim.Status.Phase == corev1.ClaimBound {
			return
		}
	}
}
