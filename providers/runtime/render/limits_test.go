package render

import (
	"io"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

func TestCopiedStderrIsCapped(t *testing.T) {
	h := &prefixBuffer{}
	// LimitReader hides WriteTo, so that io.Copy looks for ReadFrom as it does with a pipe.
	if _, err := io.Copy(h, io.LimitReader(strings.NewReader(strings.Repeat("x", 2*maxMessage)), 2*maxMessage)); err != nil {
		t.Fatal(err)
	}
	if got := len(h.String()); got != maxMessage {
		t.Errorf("%d bytes are kept, want %d", got, maxMessage)
	}
}

func TestASizeErrorIsNotReportedAsADepthError(t *testing.T) {
	objs := []*unstructured.Unstructured{{Object: map[string]any{"kind": "Secret"}}}
	const weight = 28
	for budget := range weight {
		r := &Rendered{}
		err := r.take(&r.Objects, objs, &sizeBudget{left: budget}, Limits{}.withDefaults())
		if err == nil || !strings.Contains(err.Error(), "renders more than") {
			t.Errorf("%d bytes over the budget: %v", weight-budget, err)
		}
	}
}
