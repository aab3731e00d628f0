package compose

import (
	"bytes"
	"encoding/json"
	"strings"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// Conditioned is a managed resource with conditions.
type Conditioned interface {
	client.Object
	GetCondition(t xpv2.ConditionType) xpv2.Condition
}

// IsReady reports whether a managed resource is Ready at its current generation.
func IsReady(mr Conditioned) bool {
	return mr.GetCondition(xpv2.TypeReady).Status == "True" && !IsStale(mr)
}

// IsStale reports whether the Ready condition of a managed resource refers to an earlier generation.
func IsStale(mr Conditioned) bool {
	reported := mr.GetCondition(xpv2.TypeReady).ObservedGeneration
	return reported != 0 && reported < mr.GetGeneration()
}

// Satisfied reports whether the observed child is ready and already has the desired spec.
func Satisfied(in Input, name string, observed Conditioned, desired client.Object) (bool, error) {
	if !IsReady(observed) {
		return false, nil
	}
	want, err := parametersOf(desired)
	return err == nil && hasParameters(in.Children[name], want), err
}

// HasReported reports whether the observed child has exactly the desired spec, and its provider has reported on that spec. It returns true
// if the child does not exist or is not desired, because there is then nothing to report.
func HasReported(in Input, name string, desired client.Object) (bool, error) {
	observed, exists := in.Children[name]
	if !exists || desired == nil {
		return true, nil
	}
	reported, err := DecodeChild[struct {
		Status xpv2.ConditionedStatus `json:"status"`
	}](in, name)
	if err != nil {
		return false, err
	}
	// A provider may update Synced without updating Ready, so prefer Ready's observed generation. Fall back to Synced if Ready has no
	// generation or the last reconcile failed.
	c, synced := reported.Status.GetCondition(xpv2.TypeReady), reported.Status.GetCondition(xpv2.TypeSynced)
	if c.ObservedGeneration == 0 || synced.Status == "False" {
		c = synced
	}
	if c.ObservedGeneration < observed.GetGeneration() {
		return false, nil
	}
	want, err := parametersOf(desired)
	return err == nil && hasParameters(observed, want) && !awaitsRemoval(observed, want), err
}

// parametersOf returns the spec.forProvider of a desired child.
func parametersOf(desired client.Object) (map[string]any, error) {
	object, err := runtime.DefaultUnstructuredConverter.ToUnstructured(desired)
	parameters, _, _ := unstructured.NestedMap(object, "spec", "forProvider")
	return parameters, err
}

func hasParameters(observed *unstructured.Unstructured, want map[string]any) bool {
	have, _, _ := unstructured.NestedMap(observed.Object, "spec", "forProvider")
	return contains(have, want)
}

// contains reports whether have includes everything in want. have may include more, such as the API server's defaults.
func contains(have, want any) bool {
	w, ok := want.(map[string]any)
	if !ok {
		return equality.Semantic.DeepEqual(have, want) || sameJSON(have, want)
	}
	h, ok := have.(map[string]any)
	if !ok {
		return len(w) == 0 && have == nil
	}
	for k, v := range w {
		if !contains(h[k], v) {
			return false
		}
	}
	return true
}

// sameJSON reports whether two values have the same JSON encoding. It is needed for integers from 2^53 up, which are float64 in observed
// objects, but int64 when decoded from raw JSON.
func sameJSON(a, b any) bool {
	x, errX := json.Marshal(a)
	y, errY := json.Marshal(b)
	return errX == nil && errY == nil && bytes.Equal(x, y)
}

// NotReady returns a False condition with the managed resource's reason and message. A reconcile error takes precedence over the Ready
// condition, unless Ready describes the same error.
func NotReady(t xpv2.ConditionType, mr Conditioned) xpv2.Condition {
	ready := mr.GetCondition(xpv2.TypeReady)
	says := ready.Status == "False" && ready.Reason != ""
	if synced, failed := Failure(mr); failed {
		if says && ready.Message != "" && strings.Contains(synced.Message, ready.Message) {
			return False(t, ready.Reason, ready.Message)
		}
		return False(t, synced.Reason, synced.Message)
	}
	if !says {
		return False(t, xpv2.ReasonCreating, "")
	}
	return False(t, ready.Reason, ready.Message)
}

// Failure returns the Synced condition and whether the last reconcile failed. It strips prefixes such as "observe failed: ", which
// mean nothing to users.
func Failure(mr Conditioned) (synced xpv2.Condition, failed bool) {
	synced = mr.GetCondition(xpv2.TypeSynced)
	for _, step := range []string{"connect", "observe", "create", "update", "delete"} {
		if rest, found := strings.CutPrefix(synced.Message, step+" failed: "); found {
			synced.Message = rest
			break
		}
	}
	return synced, synced.Status == "False"
}

// WarningFor returns a warning event for the False condition in cs that has the given message. It returns nil if there is no such
// condition, or if the condition's reason is PendingDecision.
func WarningFor(message string, cs []xpv2.Condition) *Event {
	for _, c := range cs {
		if c.Status == "False" && c.Message != "" && c.Message == message && c.Reason != steading.ReasonPendingDecision {
			return &Event{Warning: true, Reason: string(c.Reason), Message: message}
		}
	}
	return nil
}
