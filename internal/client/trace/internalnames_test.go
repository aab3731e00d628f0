package trace

import (
	"testing"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

func TestTheRuntimesContainerIsCalledTheRuntime(t *testing.T) {
	for message, want := range map[string]string{
		"container devops keeps crashing":                      "the runtime keeps crashing",
		"container devops: exit code 3":                        "the runtime: exit code 3",
		"Back-off restarting failed container devops in pod a": "Back-off restarting the failed runtime in pod a",
		"container devops-db keeps crashing":                   "container devops-db keeps crashing",
	} {
		if got := WithoutInternalNames(&steading.Environment{}, message); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
