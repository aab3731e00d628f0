package main

import (
	"strings"
	"testing"

	"sigs.k8s.io/yaml"
)

func TestBothSidesDeployTheSameChain(t *testing.T) {
	for on, dependency := range map[side]string{withSteading: `"depends_on":{"s1":{"condition":"service_healthy"}}`, withKubectl: "http://s1:8080/value"} {
		text, err := (&timedStack{shape: chainOfThree, side: on, Image: "10.0.0.1:5000/busybox:1", Namespace: "plain", edition: 7}).render()
		if err != nil {
			t.Fatal(err)
		}
		var all strings.Builder
		for document := range strings.SplitSeq(text, "\n---\n") {
			parsed, err := yaml.YAMLToJSONStrict([]byte(document))
			if err != nil {
				t.Fatalf("%v:\n%s", err, document)
			}
			all.Write(parsed)
		}
		if got := all.String(); strings.Count(got, dependency) != 1 || strings.Count(got, `"edition7"`) != 1 {
			t.Errorf("%s: want one service that waits for s1, and one changed value, got %s", on, got)
		}
	}
}
