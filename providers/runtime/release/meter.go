package release

import (
	"context"
	"encoding/json"
	"sync"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/steading-dev/steading/agent/activity"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/release/rollout"
)

// longestGap is the maximum interval between two comparable samples. Activity in a longer gap is unknown, so the gap counts as activity.
const longestGap = 5 * time.Minute

// longestJob is how long a background process that only writes output counts as activity after the last user has disconnected. Without this
// limit, a forgotten server that writes a log would prevent idle stops forever.
const longestJob = 8 * time.Hour

// A meter holds the last sample of a pod, and how long the pod had been unused at that time.
type meter struct {
	pod    types.UID
	at     time.Time
	sample activity.Sample
	// samples is used instead of sample for an environment with services, and is keyed by pod UID. The field pod then holds the
	// concatenation of all pod UIDs.
	samples map[types.UID]activity.Sample
	unused  time.Duration
	// unattended is how long there has been no session and no connection.
	unattended time.Duration
	seen       sightings
	// problem is the reason why there is no sample.
	problem string
	// saveFailure is the result of [external.saveFailure] for this sample, or nil.
	saveFailure *string
}

// meters holds each Release's meter in memory, so that measuring causes no API writes. After a provider restart, the idle time is counted
// from zero.
type meters struct{ byRelease sync.Map }

func (m *meters) forget(release types.NamespacedName) { m.byRelease.Delete(release) }

// measure takes a sample of the runtime's pod if one is due, and returns its meter.
func (e *external) measure(ctx context.Context, mg *v1alpha1.Release, r *rollout.Progress, every time.Duration) meter {
	if len(r.Running) > 0 {
		return e.measureAll(ctx, mg, r.Running, every)
	}
	pod := r.Pod
	m := meter{pod: pod.UID, at: e.o.Clock.Now()}
	if m.problem = unmeasurable(mg, pod); m.problem != "" {
		return m
	}
	stored, _ := e.meters.byRelease.Load(keyOf(mg))
	before, _ := stored.(meter)
	elapsed := m.at.Sub(before.at)
	if before.pod == m.pod && elapsed < every {
		return before
	}
	var err error
	m.sample, err = e.cluster.sample(ctx, pod, names.RuntimeContainer, activity.InternalTraffic{})
	switch {
	case err != nil:
		m.problem = notSampled
		if before.problem == "" {
			e.o.Claims.Event(ctx, claimOf(mg), event.Warning("UseUnknown", err))
		}
	case m.follows(before):
		m.count(before, m.sample.UseSince(before.sample, elapsed, checkOf(runtimeCheck(mg.Spec.ForProvider.Workspace))))
	}
	e.meters.byRelease.Store(keyOf(mg), m)
	return m
}

// notSampled is the message for a failed sample. It is a fixed text, because the underlying error varies between attempts and would cause
// repeated status writes.
const notSampled = "activity cannot be measured, because the provider cannot run a command in the runtime; check whether kubectl exec works"

// unmeasurable returns the reason why a pod's activity cannot be measured, or "".
func unmeasurable(mg *v1alpha1.Release, pod *corev1.Pod) string {
	if mg.Spec.ForProvider.Docker {
		return "activity in the docker sidecar cannot be measured"
	}
	return foreignSidecar(pod)
}

// follows reports whether the sample of m can be compared with the sample of an earlier meter.
func (m *meter) follows(before meter) bool {
	return before.pod == m.pod && before.problem == "" && m.problem == "" && m.at.Sub(before.at) <= longestGap
}

// count accounts for the activity since the previous meter.
func (m *meter) count(before meter, use activity.Use) {
	if !use.Sessions && !use.Connections {
		m.unattended = before.unattended + m.at.Sub(before.at)
	}
	use.Jobs = use.Jobs && m.unattended <= longestJob
	if use == (activity.Use{}) {
		m.unused = before.unused + m.at.Sub(before.at)
	}
	m.seen = before.seen
	m.seen.note(use, m.at)
}

func (c connectedCluster) sample(ctx context.Context, pod *corev1.Pod, container string, inside activity.InternalTraffic) (activity.Sample, error) {
	s := activity.Sample{}
	out, err := c.Exec(ctx, pod.Namespace, pod.Name, container, inside.Command())
	if err != nil {
		return s, err
	}
	err = json.Unmarshal(out, &s)
	return s, errors.Wrap(err, "cannot read the agent's activity sample")
}
