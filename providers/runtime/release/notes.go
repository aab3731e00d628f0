package release

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/kit"
)

// notes returns warnings about a deployed release for its status message. It reads the clusters only through caches.
func (e *external) notes(ctx context.Context, mg *v1alpha1.Release, s observation) string {
	p, st := mg.Spec.ForProvider, &mg.Status.AtProvider
	if s.status.Deployed == nil || s.status.Deployed.Version != versionOf(p) {
		st.Digests = nil
	}
	all := []string{e.droppedNulls(ctx, p), e.movedInRegistry(ctx, mg)}
	all = append(all, leftOutNotes(s.history.last().leftOut)...)
	if s.history.last().partlyChecked {
		all = append(all, "values are checked only in part, since values.schema.json refers to documents that are never fetched: bundle them into it")
	}
	pods := &corev1.PodList{}
	if listIn(ctx, e.cache, p, pods) != nil {
		pods.Items = nil
	}
	slices.SortFunc(pods.Items, func(a, b corev1.Pod) int { return a.CreationTimestamp.Compare(b.CreationTimestamp.Time) })
	for _, pod := range pods.Items {
		if pod.Status.Phase != corev1.PodRunning || pod.DeletionTimestamp != nil || pod.Labels[names.LabelComponent] != cmp.Or(p.Component, &v1alpha1.ReleaseComponent{}).Name {
			continue
		}
		for _, c := range pod.Status.ContainerStatuses {
			if why := outOfMemory(pod, c); why != "" {
				all = append(all, fmt.Sprintf("container %s was restarted: %s", c.Name, why))
			}
			all = append(all, movedOnNode(st, c))
		}
	}
	return kit.CleanMessage(strings.Join(slices.DeleteFunc(distinct(all), func(note string) bool { return note == "" }), "; "))
}

// leftOutNotes explains a value of [labelLeftOut].
func leftOutNotes(label string) (notes []string) {
	kinds := strings.FieldsFunc(label, func(r rune) bool { return r == '.' })
	if i := slices.Index(kinds, kindRoleBinding); i >= 0 {
		kinds, notes = slices.Delete(kinds, i, i+1), []string{"a RoleBinding was left out, since the chart does not make its Role"}
	}
	if len(kinds) > 0 {
		notes = append(notes, "left out, since the cluster does not serve the kind or charts may not make it: "+strings.Join(kinds, ", "))
	}
	return notes
}

// outOfMemory returns advice for a container that was last OOM-killed, or "".
func outOfMemory(pod corev1.Pod, c corev1.ContainerStatus) string {
	if t := cmp.Or(c.State.Terminated, c.LastTerminationState.Terminated); t == nil || t.Reason != "OOMKilled" {
		return ""
	}
	if pod.Labels[names.LabelComponent] == "" {
		return "it ran out of memory: with spec.runtime, a larger spec.size.memory gives it more"
	}
	// Cached pods have no spec, and older clusters report no resources in the status.
	limit := cmp.Or(c.Resources, &corev1.ResourceRequirements{}).Limits.Memory()
	for _, spec := range slices.Concat(pod.Spec.InitContainers, pod.Spec.Containers) {
		if spec.Name == c.Name {
			limit = spec.Resources.Limits.Memory()
		}
	}
	if limit.IsZero() {
		return "it ran out of memory: raise a value such as resources.limits.memory"
	}
	return fmt.Sprintf("it ran out of its %s of memory: set a value such as resources.limits.memory: %s", limit, resource.NewQuantity(2*limit.Value(), resource.BinarySI))
}
