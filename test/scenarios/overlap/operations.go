package overlap

import (
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/local"
	"github.com/steading-dev/steading/test/harness"
	"github.com/steading-dev/steading/test/scenarios/overlap/recorder"
)

// recordsPerWrite is the number of records that the step "write" sends.
const recordsPerWrite = 4

// execute starts a step. It returns false if there is no pod, transfer or backup that the step can act on.
func (r *run) execute(step Step) bool {
	switch step.verb {
	case write:
		for range recordsPerWrite {
			r.poll()
		}
	case change, crash, stop, start, addVolume, removeVolume, resize:
		r.changeClaim(step)
	case backup:
		r.transfers.backUp()
	case restore:
		return r.withBackup(step.argument, r.transfers.restore)
	case clone:
		return r.withBackup(step.argument, r.clones.add)
	case rename:
		r.renamed = new(r.rename())
	case cancel:
		return r.transfers.cancel()
	case deletePod:
		return r.deletePods(recorder.Role(step.argument))
	case deleteProvider:
		r.deleteProvider("provider-" + step.argument)
	case await:
		r.await(step.argument)
	case check:
		r.check()
	}
	return true
}

func (r *run) await(stage string) {
	if stage == "ready" {
		r.pollUntil(r.quiet)
		return
	}
	r.pollUntil(func() error { return r.transfers.reached(stage) })
}

func (r *run) changeClaim(step Step) {
	r.stack.edit(step)
	spec, err := r.stack.spec(r.image)
	must(r.t, err)
	harness.Change(r.t, r.suite, r.claim, func(e *steading.Environment) { e.Spec = *spec.DeepCopy() })
	for _, x := range r.transfers.unfinished {
		x.rolledBack = false
	}
}

func (r *run) withBackup(which string, use func(*savedState)) bool {
	r.pollUntil(func() error {
		if len(r.transfers.good) > 0 {
			return nil
		}
		return r.transfers.reached("finished")
	})
	switch good := r.transfers.good; {
	case len(good) == 0:
		return false
	case which == "oldest":
		use(good[0])
	default:
		use(good[len(good)-1])
	}
	return true
}

// deletePods deletes pods gracefully, as an eviction does.
func (r *run) deletePods(role recorder.Role) bool {
	if role == recorder.App {
		_, _ = r.post("/linger", writeTimeout) // A frozen or crashing application does not respond.
	}
	pods := r.pods(podsOf(role))
	for i := range pods {
		r.suite.Delete(r.t, &pods[i])
		for _, x := range r.transfers.unfinished {
			x.mayFail = true
		}
	}
	return len(pods) > 0
}

func (r *run) deleteProvider(name string) {
	pods := &corev1.PodList{}
	must(r.t, r.suite.Admin.List(r.t.Context(), pods, client.InNamespace(local.CrossplaneNamespace), client.MatchingLabels{"app.kubernetes.io/name": name}))
	if len(pods.Items) == 0 {
		r.t.Fatalf("%s has no pod", name)
	}
	for i := range pods.Items {
		r.suite.Delete(r.t, &pods.Items[i])
	}
}
