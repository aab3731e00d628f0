package release

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/agent/redissave/savecheck"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/podselect"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/runtime/release/stoporder"
)

// lostKeysShownFor is how long a release runs before its status no longer reports the loss of keys.
const lostKeysShownFor = 24 * time.Hour

// saveKeys makes the running Redis servers among the containers save their keys. It also reports whether any server has responded.
func (e *external) saveKeys(ctx context.Context, p v1alpha1.ReleaseParameters, containers []steading.Container) (_ savecheck.Failure, responded bool) {
	pods := &corev1.PodList{}
	own := client.MatchingLabels{"app.kubernetes.io/instance": p.ReleaseName}
	if len(savecheck.Servers(containers)) == 0 || e.cache.List(ctx, pods, client.InNamespace(p.Namespace), own) != nil {
		return savecheck.Failure{}, false
	}
	failure := savecheck.Run(ctx, containers, func(ctx context.Context, c steading.Container, command []string) ([]byte, error) {
		container := names.ServiceContainer
		if c.IsRuntime() {
			container = names.RuntimeContainer
		}
		for _, pod := range pods.Items {
			if stoporder.IsPodOf(c, pod) && podselect.Status(&pod, container).State.Running != nil && !podselect.IsSimulated(&pod) {
				out, err := e.cluster.Exec(ctx, pod.Namespace, pod.Name, container, command)
				responded = responded || err == nil && len(out) > 0
				return out, err
			}
		}
		return nil, errors.New("the container is not running")
	})
	return failure, responded
}

// saveFailure returns why an unused environment must keep running, or "". It checks once for each sample of the meter, while the
// environment is unused or the status reports a failure.
func (e *external) saveFailure(ctx context.Context, mg *v1alpha1.Release, s observation, m meter, unused bool) string {
	if before := s.status.Workspace; !unused && (before == nil || before.SaveFailure == "") {
		return ""
	}
	if m.saveFailure == nil {
		m.saveFailure = new("")
		if f, _ := e.saveKeys(ctx, s.parameters, s.parameters.Workspace.Containers()); f.Cause != "" {
			m.saveFailure = new(f.Cause + ": " + f.Remedy)
		}
		e.meters.byRelease.Store(keyOf(mg), m)
	}
	return *m.saveFailure
}

// saveBeforeStop makes the Redis servers save their keys, except for those of the kept Deployments, and records a failure for
// [external.reportLostKeys]. The stop, replacement or deletion of their pods proceeds in any case: the client library has already refused a
// user's command, and an idle timeout does not get here.
func (e *external) saveBeforeStop(ctx context.Context, release types.NamespacedName, p v1alpha1.ReleaseParameters, kept []string) {
	stopped := slices.DeleteFunc(p.Workspace.Containers(), func(c steading.Container) bool { return slices.Contains(kept, stoporder.DeploymentName(p, c)) })
	switch f, responded := e.saveKeys(ctx, p, stopped); {
	case f.Cause != "":
		lost := &v1alpha1.LostKeys{Message: f.Cause, At: metav1.NewTime(e.o.Clock.Now().Truncate(time.Second))}
		e.operations.lostKeys.Store(release, lost)
		warning := event.Warning(event.Reason(steading.ReasonKeysLost), errors.New("the stop discards recent changes: "+f.Cause))
		e.o.Claims.Event(ctx, framework.EnvironmentClaim(p.Claim), warning)
	case responded && p.Power == steading.PowerStopped: // A further change must not remove the report before anyone has read it.
		e.operations.lostKeys.Store(release, (*v1alpha1.LostKeys)(nil))
	}
}

// reportLostKeys writes the result of the last stop to the status, and removes a loss that has been shown for long enough.
func (e *external) reportLostKeys(mg *v1alpha1.Release, s observation) {
	st := &mg.Status.AtProvider
	if stored, found := e.operations.lostKeys.Load(keyOf(mg)); found {
		st.LostKeys, _ = stored.(*v1alpha1.LostKeys)
		if equality.Semantic.DeepEqual(st.LostKeys, s.status.LostKeys) { // The status has been written.
			e.operations.lostKeys.CompareAndDelete(keyOf(mg), stored)
		}
		return
	}
	last := s.history.Last()
	if st.LostKeys != nil && last != nil && last.Power != steading.PowerStopped && s.now.Sub(last.Created) > lostKeysShownFor {
		st.LostKeys = nil
	}
}
