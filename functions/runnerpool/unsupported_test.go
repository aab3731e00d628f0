package runnerpool

import (
	"strings"
	"testing"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

func TestPoolReportsUnsupportedWorkflows(t *testing.T) {
	docker := &steading.RunnerPod{Docker: &steading.RunnerDocker{}}
	images := []steading.LabelImage{{Label: "a", Image: "node"}}
	for want, spec := range map[string]steading.RunnerPoolSpec{
		"set spec.pod.docker":            {Labels: []string{"a"}, Pod: &steading.RunnerPod{}},
		"use spec.pod.docker or spec.vm": {Labels: []string{"a"}, Engine: &steading.RunnerEngine{}},
		"run on b: set an image":         {Labels: []string{"a", "b"}, Pod: docker, Images: images},
		"":                               {Labels: []string{"a"}, VM: &steading.RunnerVM{}, Images: images},
	} {
		if have := unsupported(spec); !strings.Contains(have, want) || (have == "") != (want == "") {
			t.Errorf("have %q, want %q", have, want)
		}
	}
}
