package helm

import (
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"

	"github.com/steading-dev/steading/providers/runtime/release/internal/fixture"
)

func TestLastWordsFromTheLog(t *testing.T) {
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
