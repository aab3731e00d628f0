package boundary

import (
	"context"
	"errors"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/metadata"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/runtime/deletionblockers"
)

func TestBoundaryIsRemovedOnceItsNamespaceIsDrained(t *testing.T) {
	discoveryFails := corev1.NamespaceCondition{Type: corev1.NamespaceDeletionDiscoveryFailure, Status: corev1.ConditionTrue}
	podsRemained := corev1.NamespaceCondition{
		Type: corev1.NamespaceDeletionContentFailure, Status: corev1.ConditionTrue,
		Message: "Failed to delete all resource types, 1 remaining: unexpected items still remain in namespace: acme-dev for gvr: /v1, Resource=pods",
	}
	ownFinalizer := func(ns *corev1.Namespace) { ns.Spec.Finalizers = []corev1.FinalizerName{"example.com/hold"} }
	cases := map[string]struct {
		ns         *corev1.Namespace
		left       runtime.Object
		claimStays bool
		noToken    bool
		removed    bool
	}{
		"Empty":               {ns: standing(terminating()), removed: true},
		"OtherObjectsRemain":  {ns: standing(terminating(contentRemains)), left: leftover("v1", "Secret", "generated"), removed: true},
		"PodsWereSlow":        {ns: standing(terminating(podsRemained)), removed: true},
		"NotTerminating":      {ns: standing()},
		"PodRemains":          {ns: standing(terminating()), left: leftover("v1", "Pod", "web")},
		"VolumeRemains":       {ns: standing(terminating()), left: leftover("v1", "PersistentVolumeClaim", "home")},
		"FinalizerOnAnObject": {ns: standing(terminating()), left: leftover("batch/v1", "Job", "hook", "example.com/hold")},
		"FinalizerInTheSpec":  {ns: standing(terminating(), ownFinalizer)},
		"DiscoveryFails":      {ns: standing(terminating(discoveryFails))},
		"ClaimIsNotDeleted":   {ns: standing(terminating()), claimStays: true},
		"NoToken":             {ns: standing(terminating()), noToken: true},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			var left []runtime.Object
			if tc.left != nil {
				left = append(left, tc.left)
			}
			c := claim(claimDeleted)
			if tc.claimStays {
				c = claim()
			}
			w := newWorld(t, left, c, tc.ns)
			if tc.noToken {
				w.e.contents = func(context.Context, string) (metadata.Interface, error) { return nil, errors.New("no token") }
			}
			b := boundary(deleted)
			state, err := w.e.Observe(t.Context(), b)
			must(t, err)
			if removed := state == framework.Missing; removed != tc.removed {
				t.Errorf("removed: got %t, want %t", removed, tc.removed)
			}
			must(t, w.e.Delete(t.Context(), b))
		})
	}
}

func TestVolumesAreDeletedOnlyInATerminatingNamespace(t *testing.T) {
	release := &v1alpha1.Release{ObjectMeta: metav1.ObjectMeta{Namespace: names.SystemNamespace, Name: "acme-dev", Labels: framework.Labels(id)}}
	predecessor := func(ns *corev1.Namespace) {
		framework.Stamp(ns, v1alpha1.Identity{Tenant: "acme", Environment: "dev", UID: "uid-old"})
	}
	cases := map[string]struct {
		objects []client.Object
		want    int
	}{
		"ReleaseRemains":     {[]client.Object{standing(), release}, 1},
		"NamespaceIsActive":  {[]client.Object{standing()}, 1},
		"AnotherEnvironment": {[]client.Object{standing(predecessor, terminating())}, 1},
		"Terminating":        {[]client.Object{standing(terminating())}, 0},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, []runtime.Object{leftover("v1", "PersistentVolumeClaim", "home")}, append(tc.objects, claim(claimDeleted))...)
			b := boundary(deleted)
			_, err := w.e.Observe(t.Context(), b)
			must(t, err)
			must(t, w.e.Delete(t.Context(), b))
			left, err := w.e.metadata.Resource(deletionblockers.VolumeClaims).Namespace("acme-dev").List(t.Context(), metav1.ListOptions{})
			must(t, err)
			if len(left.Items) != tc.want {
				t.Errorf("got %d volume claims, want %d", len(left.Items), tc.want)
			}
		})
	}
}

func TestVolumesOfASuccessorAreNotDeleted(t *testing.T) {
	newer := &metav1.PartialObjectMetadata{
		TypeMeta:   metav1.TypeMeta{APIVersion: "v1", Kind: "PersistentVolumeClaim"},
		ObjectMeta: metav1.ObjectMeta{Namespace: "acme-dev", Name: "home", CreationTimestamp: metav1.NewTime(now)},
	}
	w := newWorld(t, []runtime.Object{newer})
	must(t, w.e.deleteVolumes(t.Context(), standing(terminating())))
	_, err := w.e.metadata.Resource(deletionblockers.VolumeClaims).Namespace("acme-dev").Get(t.Context(), "home", metav1.GetOptions{})
	must(t, err)
}

func TestProxyIsRemovedWithTheBoundaryOfADrainedNamespace(t *testing.T) {
	w := newProxyWorld(t, steading.AllowedHost{Name: "example.com"})
	must(t, w.e.Apply(t.Context(), w.b))
	if len(w.services()) == 0 {
		t.Fatal("the proxy was not created")
	}
	c := claim()
	must(t, w.Get(t.Context(), client.ObjectKeyFromObject(c), c))
	c.Finalizers = []string{"finalizer.apiextensions.crossplane.io"}
	must(t, w.Update(t.Context(), c))
	must(t, w.Delete(t.Context(), c))
	w.b.DeletionTimestamp = new(metav1.Now())

	if !w.e.drained(t.Context(), w.b, standing(terminating())) || len(w.services()) > 0 {
		t.Errorf("want the namespace drained and the proxy removed, but got %d Services", len(w.services()))
	}
}
