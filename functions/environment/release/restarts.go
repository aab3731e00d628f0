package release

import (
	"fmt"
	"strconv"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// restartsOf returns the restarts, holds and stops that a claim's annotations request for its containers, or nil.
func restartsOf(annotations map[string]string, containers []steading.Container) *runtimev1.Restarts {
	r := &runtimev1.Restarts{Asked: map[string]string{}, Held: map[string]string{}}
	for _, c := range containers {
		if value := annotations[names.AnnotationRestartOf(c.Name)]; value != "" {
			r.Asked[c.Name] = fmt.Sprintf("%.64s", value)
		}
		if value := annotations[names.AnnotationHoldOf(c.Name)]; value != "" {
			r.Held[c.Name] = fmt.Sprintf("%.64s", value)
		}
		// Do not stop a held service, because its one-off command needs a pod.
		if annotations[names.AnnotationStopOf(c.Name)] == "true" && r.Held[c.Name] == "" && !c.IsRuntime() {
			r.Stopped = append(r.Stopped, c.Name)
		}
	}
	if len(r.Asked)+len(r.Held)+len(r.Stopped) == 0 {
		return nil
	}
	return r
}

// rollbackNotBefore returns the time in the annotation, or nil if it is not a valid time.
func rollbackNotBefore(annotations map[string]string) *metav1.Time {
	at, err := time.Parse(time.RFC3339, annotations[names.AnnotationRollbackNotBefore])
	if err != nil {
		return nil
	}
	return &metav1.Time{Time: at}
}

// stopTimeoutOf returns the timeout in the annotation, or nil if it is not valid.
func stopTimeoutOf(annotations map[string]string) *runtimev1.StopTimeout {
	number, request, _ := strings.Cut(annotations[names.AnnotationStopTimeout], " ")
	seconds, err := strconv.ParseInt(number, 10, 32)
	if err != nil || seconds < 0 || seconds > runtimev1.MaxStopSeconds {
		return nil
	}
	return &runtimev1.StopTimeout{Seconds: int32(seconds), Request: fmt.Sprintf("%.64s", request)}
}
