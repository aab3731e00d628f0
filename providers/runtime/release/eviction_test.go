package release

import (
	"context"
	"errors"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/steading-dev/steading/providers/runtime/release/helm"
	"github.com/steading-dev/steading/providers/runtime/release/internal/fixture"
)

func TestEvictedPodsAreDeletedOnceTheirReplicaSetIsScaledDown(t *testing.T) {
	for name, tc := range map[string]struct {
		phase    corev1.PodPhase
		replicas int32
		deleted  bool
	}{
		"Evicted":           {phase: corev1.PodFailed, deleted: true},
		"ExitCodeZero":      {phase: corev1.PodSucceeded, deleted: true},
		"StillRunning":      {phase: corev1.PodRunning},
		"ReplicaSetIsInUse": {phase: corev1.PodFailed, replicas: 1},
	} {
		t.Run(name, func(t *testing.T) {
			rs, pod := fixture.ReplicaSet("old", "0"), fixture.Pod("old", corev1.PodStatus{Phase: tc.phase})
			rs.Spec.Replicas = &tc.replicas
			w := changed(t) // The quiet period of this change must not delay the deletion.
			for _, obj := range []client.Object{&rs, &pod} {
				obj.SetNamespace("acme-dev")
				obj.SetLabels(helm.IdentityLabels(id))
				must(t, w.Create(t.Context(), obj))
			}
			w.pass()
			err := w.Get(t.Context(), client.ObjectKeyFromObject(&pod), &pod)
			must(t, client.IgnoreNotFound(err))
			if deleted := err != nil; deleted != tc.deleted {
				t.Errorf("the pod was deleted: %t, want %t", deleted, tc.deleted)
			}
		})
	}
}

func TestAnEvictedPodThatMayNotBeDeletedIsReported(t *testing.T) {
	for _, forbidden := range []bool{true, false} {
		w := changed(t)
		w.runs(&corev1.PodStatus{Phase: corev1.PodFailed, Reason: "Evicted"})
		rs := fixture.ReplicaSet("new", "1")
		rs.Namespace = "acme-dev"
		must(t, w.Get(t.Context(), client.ObjectKeyFromObject(&rs), &rs))
		rs.Spec.Replicas = new(int32)
		must(t, w.Update(t.Context(), &rs))
		if forbidden {
			w.e.client = interceptor.NewClient(w, interceptor.Funcs{Delete: func(context.Context, client.WithWatch, client.Object, ...client.DeleteOption) error {
				return kerrors.NewForbidden(corev1.Resource("pods"), "", errors.New("no permission"))
			}})
		}
		w.pass()
		if message := w.mg.Status.AtProvider.Message; strings.Contains(message, "may not delete pods") != forbidden {
			t.Errorf("forbidden=%t: got the message %q", forbidden, message)
		}
	}
}
