package release

import (
	"context"
	"slices"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/steading-dev/steading/agent/activity"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
)

// sampled holds a pod whose activity is sampled in an environment with services, and the settings for sampling it.
type sampled struct {
	pod       *corev1.Pod
	container string
	inside    activity.InternalTraffic
	check     activity.Check
}

// sampledOf returns the pods whose activity counts: all pods except those of one-off services and the pod that only maintains the git
// clone.
func sampledOf(w *v1alpha1.Workspace, running []corev1.Pod) (all []sampled) {
	var addresses []string
	for _, pod := range running {
		for _, ip := range pod.Status.PodIPs {
			addresses = append(addresses, ip.IP)
		}
	}
	containers := w.Containers()
	for _, c := range containers {
		s, label := sampled{container: names.ServiceContainer, inside: activity.InternalTraffic{Pods: addresses}}, c.Name
		if c.Name == names.RuntimeContainer {
			s.container, label = c.Name, ""
		}
		i := slices.IndexFunc(running, func(p corev1.Pod) bool { return p.Labels[names.LabelService] == label })
		if i < 0 || c.Once {
			continue
		}
		s.pod, s.check = &running[i], checkOf(c.Ready)
		for _, other := range containers {
			for _, port := range other.Ports {
				if slices.Contains(c.Localhost, other.Name) {
					s.inside.Forwarded = append(s.inside.Forwarded, uint64(port)) //nolint:gosec // Port numbers are positive.
				}
			}
		}
		all = append(all, s)
	}
	return all
}

// measureAll is like [external.measure], but for an environment with services. Such an environment is in use while any of its pods is in
// use.
func (e *external) measureAll(ctx context.Context, mg *v1alpha1.Release, running []corev1.Pod, every time.Duration) meter {
	m := meter{at: e.o.Clock.Now(), samples: map[types.UID]activity.Sample{}}
	all := sampledOf(mg.Spec.ForProvider.Workspace, running)
	for _, s := range all {
		m.pod += s.pod.UID
		if m.problem = unmeasurable(mg, s.pod); m.problem != "" {
			return m
		}
	}
	stored, _ := e.meters.byRelease.Load(keyOf(mg))
	before, _ := stored.(meter)
	elapsed := m.at.Sub(before.at)
	if before.pod == m.pod && elapsed < every {
		return before
	}
	var used []activity.Pod
	for _, s := range all {
		now, err := e.cluster.sample(ctx, s.pod, s.container, s.inside)
		if err != nil {
			if m.problem = notSampled; before.problem == "" {
				e.o.Claims.Event(ctx, claimOf(mg), event.Warning("UseUnknown", err))
			}
			break
		}
		m.samples[s.pod.UID] = now
		used = append(used, activity.Pod{Before: before.samples[s.pod.UID], Now: now, Check: s.check})
	}
	if m.follows(before) {
		m.count(before, activity.UseOf(used, elapsed))
	}
	e.meters.byRelease.Store(keyOf(mg), m)
	return m
}
