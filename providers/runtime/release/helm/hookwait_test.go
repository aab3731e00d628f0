package helm

import (
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/kubernetes/fake"
	"k8s.io/client-go/rest"

	"github.com/steading-dev/steading/providers/runtime/release/internal/fixture"
)

func TestAFailedHookReportsTheEndOfItsLog(t *testing.T) {
	const ended = ": container c ended with exit code 1"
	pod := fixture.Pod("job", corev1.PodStatus{ContainerStatuses: []corev1.ContainerStatus{{
		Name: "c", State: corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{ExitCode: 1}},
	}}})
	for name, tc := range map[string]struct{ log, want string }{
		"Short":   {"connecting\nno such table\n", ended + ": connecting\nno such table"},
		"Long":    {strings.Repeat("x", 1000) + "\nno such table\n", ended + ": no such table"},
		"TooLong": {strings.Repeat("x", 1<<20), ended},
	} {
		t.Run(name, func(t *testing.T) {
			mux := http.NewServeMux()
			mux.HandleFunc("/api/v1/namespaces/acme-dev/pods/job-pod/log", func(w http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(w, tc.log) })
			api := httptest.NewServer(mux)
			defer api.Close()
			j := hookJob{cluster: kubernetes.NewForConfigOrDie(&rest.Config{Host: api.URL}), namespace: "acme-dev", pods: []corev1.Pod{pod}}
			if got := j.lastOutput(t.Context()); got != tc.want {
				t.Errorf("got %.200q, want %q", got, tc.want)
			}
		})
	}
}

func TestAHookEndsWithItsOwnContainer(t *testing.T) {
	for code, want := range []string{"<nil>", "the Job failed, and cannot be retried because of the injected container proxy: container c ended with exit code 1: no such table"} {
		job := &batchv1.Job{ObjectMeta: metav1.ObjectMeta{Namespace: "acme-dev", Name: "job"}}
		job.Spec.Selector, job.Spec.Template.Spec.Containers = &metav1.LabelSelector{MatchLabels: map[string]string{"of": "job"}}, []corev1.Container{{Name: "c"}}
		pod := fixture.Pod("job", corev1.PodStatus{ContainerStatuses: []corev1.ContainerStatus{
			{Name: "proxy", State: corev1.ContainerState{Running: &corev1.ContainerStateRunning{}}},
			{Name: "c", State: corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{ExitCode: int32(code), Message: "no such table"}}},
		}})
		pod.Namespace, pod.Labels = job.Namespace, job.Spec.Selector.MatchLabels
		pod.Spec = corev1.PodSpec{RestartPolicy: corev1.RestartPolicyNever, Containers: []corev1.Container{{Name: "proxy"}, {Name: "c"}}}
		j := hookJob{HookWait: HookWait{Timeout: time.Second}, cluster: fake.NewClientset(job, &pod), namespace: job.Namespace, name: job.Name}
		if got := fmt.Sprint(j.await(t.Context())); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
		if _, err := j.cluster.BatchV1().Jobs(job.Namespace).Get(t.Context(), job.Name, metav1.GetOptions{}); err == nil {
			t.Error("the Job is left, and its pod holds the quota")
		}
	}
}
