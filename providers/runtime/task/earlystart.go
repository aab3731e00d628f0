package task

import (
	"context"
	"slices"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/providers/runtime/earlystart"
)

// This file restores a clone's volumes while the pods of package earlystart wait.

// earlyStartTimeout is how long those pods may wait. They might be why the restore does not finish, for example by filling their node.
const earlyStartTimeout = 30 * time.Second

// startsEarly reports whether a Deployment's pod waits for this Task. Such a workload counts as stopped.
func (e *external) startsEarly(d *appsv1.Deployment) bool {
	return earlystart.AwaitsData(d) && componentOf(d) == names.RuntimeContainer && e.want.HeldBy().Kind == backupv1.OriginKind
}

func (w workload) isEarly() bool { return w.early }

// awaitEarlyPods waits until the early pods have a node, where the steps then run. It cancels the early start if that does not work, or if
// the restore has to run a service.
func (e *external) awaitEarlyPods(ctx context.Context, all workloads) (string, error) {
	early := all.where(workload.isEarly)
	if len(early) == 0 || e.want.Hold == nil {
		return "", nil
	}
	running, err := e.runningPods(ctx)
	if err != nil {
		return "", err
	}
	scheduled := true
	cancel := len(e.want.Hold.Up) > 0
	for _, w := range early {
		own := slices.DeleteFunc(slices.Clone(running), func(p corev1.Pod) bool { return !w.owns(p) })
		hasStarted := slices.ContainsFunc(own, func(p corev1.Pod) bool { return p.Status.Phase != corev1.PodPending })
		cancel = cancel || hasStarted || e.now.Sub(w.GetCreationTimestamp().Time) > earlyStartTimeout
		if len(own) == 1 && own[0].Spec.NodeName != "" {
			e.earlyNode = own[0].Spec.NodeName
		} else {
			scheduled = false
		}
	}
	switch {
	case cancel:
		return pausing, e.cancelEarlyStart(ctx, early)
	case !scheduled:
		return "waiting for the services' pods to be scheduled", nil
	default:
		return "", nil
	}
}

func (e *external) cancelEarlyStart(ctx context.Context, early workloads) error {
	for _, w := range early {
		if d, ok := w.Object.(*appsv1.Deployment); ok {
			patch := client.MergeFrom(d.DeepCopy())
			earlystart.Cancel(d)
			if err := e.deployer.Patch(ctx, d, patch); err != nil {
				return errors.Wrapf(err, "cannot stop %s", w.ref())
			}
		}
	}
	return nil
}

// onNode returns an affinity for one node. Unlike an affinity for the early pods, it still works after they have been stopped.
func onNode(name string) *corev1.Affinity {
	node := corev1.NodeSelectorRequirement{Key: metav1.ObjectNameField, Operator: corev1.NodeSelectorOpIn, Values: []string{name}}
	return &corev1.Affinity{NodeAffinity: &corev1.NodeAffinity{RequiredDuringSchedulingIgnoredDuringExecution: &corev1.NodeSelector{
		NodeSelectorTerms: []corev1.NodeSelectorTerm{{MatchFields: []corev1.NodeSelectorRequirement{node}}},
	}}}
}
