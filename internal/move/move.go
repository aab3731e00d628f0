// Package move holds the rules of a move that the plugin and provider-backup share. It does no I/O.
//
// A move stops an environment, backs it up, deletes it, and creates it again on another context. Its whole state is in the API server:
// first on the stopped claim, and then on the backup's TenantExport.
package move

import (
	"encoding/json"
	"slices"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/datagaps"
)

// ReasonChecked is the reason of an export with [names.AnnotationCheckOnly] that has reached the bucket and listed its omissions.
const ReasonChecked xpv2.ConditionReason = "Checked"

// A Record is the value of [names.AnnotationMove]. On an Environment, it has only the state.
type Record struct {
	// State is spec.state from before the move.
	State steading.EnvironmentState `json:"state"`
	// UID and Generation identify the stopped claim. A start changes the generation, so the backup has all data while they match.
	UID        types.UID `json:"uid,omitempty"`
	Generation int64     `json:"generation,omitempty"`
	// The remaining fields hold the parts of the claim that a backup does not save.
	Labels      map[string]string `json:"labels,omitempty"`
	Annotations map[string]string `json:"annotations,omitempty"`
	ExpireAt    *metav1.Time      `json:"expireAt,omitempty"`
}

// RecordOf returns the record on an Environment or a TenantExport, or nil.
func RecordOf(obj metav1.Object) *Record {
	r := &Record{}
	if json.Unmarshal([]byte(obj.GetAnnotations()[names.AnnotationMove]), r) != nil || r.State == "" {
		return nil
	}
	return r
}

// String returns the value of the annotation.
func (r *Record) String() string {
	text, _ := json.Marshal(r) //nolint:errchkjson // Strings, numbers and times always encode.
	return string(text)
}

// Matches reports whether a claim is the original, and has not been started or changed since the move's backup was requested.
func (r *Record) Matches(e *steading.Environment) bool {
	generation := e.Generation
	if e.DeletionTimestamp != nil { // The start of a deletion increments the generation.
		generation--
	}
	return e.UID == r.UID && generation == r.Generation && e.Spec.State == steading.StateStopped
}

// IsTarget reports whether a claim starts from the named backup of an earlier environment with its name.
func IsTarget(e *steading.Environment, export string) bool {
	from := e.Spec.From
	return from != nil && from.Export == export && from.Environment == e.Name
}

// HasAllData reports whether a claim has been restored from its spec.from without gaps.
func HasAllData(e *steading.Environment) bool {
	return e.Status.GetCondition(steading.ConditionRestored).Status == corev1.ConditionTrue && datagaps.Of(e) == ""
}

// harmless lists the reasons of the omissions that lose no data if a stopped environment is deleted. The files are copied instead of a
// dump, or the data does not exist once the pods are gone. Every other reason, including a future one, prevents a move.
var harmless = []string{"StoreInvalid", "SharedVolume", "EphemeralVolume", "NotFound"}

// Losses returns the omissions whose data a move would lose. stopped is true if the environment was stopped when they were listed.
func Losses(omitted []runtimev1.Omission, stopped bool) []runtimev1.Omission {
	return slices.DeleteFunc(slices.Clone(omitted), func(o runtimev1.Omission) bool {
		return slices.Contains(harmless, o.Reason) || stopped && o.Reason == datagaps.NoVolume
	})
}
