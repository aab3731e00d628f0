package compose

import (
	"fmt"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

func TestChildHasNotReportedUntilARemovedFieldIsGone(t *testing.T) {
	const (
		image   = `"f:image": {}, "f:env": {"k:{\"name\":\"A\"}": {".": {}, "f:name": {}}}`
		command = image + `, "f:command": {}`
	)
	entry := func(manager string, year int, fields string) string {
		return fmt.Sprintf(`{"manager": %q, "time": "%d-01-01T00:00:00Z", "fieldsV1": {"f:spec": {"f:forProvider": {"f:runtime": {%s}}}}}`, manager, year, fields)
	}
	child := func(managedFields, more string) *unstructured.Unstructured {
		u := &unstructured.Unstructured{}
		err := u.UnmarshalJSON(fmt.Appendf(nil, `{"kind": "Release", "metadata": {"generation": 1, "managedFields": [%s]},
			"spec": {"forProvider": {"runtime": {%s "image": "web", "env": [{"name": "A"}]}}},
			"status": {"conditions": [{"type": "Ready", "status": "True", "observedGeneration": 1}]}}`, managedFields, more))
		if err != nil {
			t.Fatal(err)
		}
		return u
	}
	for name, tc := range map[string]struct {
		managedFields string
		want          bool
	}{
		"AppliedByCrossplane":      {entry(composedManager+"a", 2020, command), false},
		"Defaulted":                {entry(composedManager+"a", 2020, image), true},
		"SetByAnotherManager":      {entry(composedManager+"a", 2020, image) + "," + entry("kubectl", 2021, command), true},
		"AppliedForAnOldComposite": {entry(composedManager+"a", 2021, image) + "," + entry(composedManager+"b", 2020, command), true},
	} {
		in := Input{Children: map[string]*unstructured.Unstructured{"release": child(tc.managedFields, `"command": ["old"],`)}}
		got, err := HasReported(in, "release", child("", ""))
		if got != tc.want || err != nil {
			t.Errorf("%s: got %t and the error %v, want %t", name, got, err, tc.want)
		}
	}
}
