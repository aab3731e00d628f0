package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// A Ledger records a tenant's grants, with one entry for each Placement. It has the same name as the tenant. Admission writes each decision
// to the Ledger first, using the resourceVersion that it read. If two writers race, one gets a conflict and evaluates its request again.
//
// +kubebuilder:object:root=true
// +kubebuilder:resource:scope=Namespaced,categories={steading,runtime}
// +kubebuilder:printcolumn:name="AGE",type="date",JSONPath=".metadata.creationTimestamp"
type Ledger struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// Entries by Placement UID.
	// +optional
	// +listType=map
	// +listMapKey=uid
	Entries []LedgerEntry `json:"entries,omitempty"`
}

// A LedgerEntry is one grant.
type LedgerEntry struct {
	// UID of the Placement.
	UID types.UID `json:"uid"`
	// Placement is the name of the Placement.
	Placement string `json:"placement"`
	// Grant that the Placement holds.
	Grant Grant `json:"grant"`
	// Reserved is set after the grant's caps are lowered. It counts toward the tenant's total in place of the caps, until the cluster
	// reports that the usage fits the new caps. If it is absent, the caps are counted.
	// +optional
	Reserved *steading.Resources `json:"reserved,omitempty"`
	// Request for which the grant was issued. A Placement that repeats the same request is not evaluated again.
	// +optional
	Request *Request `json:"request,omitempty"`
}

// LedgerList is a list of ledgers.
//
// +kubebuilder:object:root=true
type LedgerList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []Ledger `json:"items"`
}

func init() { SchemeBuilder.Register(&Ledger{}, &LedgerList{}) }
