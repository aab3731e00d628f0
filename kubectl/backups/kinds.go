package backups

import (
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// This file repeats the kinds of apis/backup as far as the plugin uses them. Their imports would add 15 MB to it.

var (
	groupVersion = schema.GroupVersion{Group: "backup.steading.dev", Version: "v1alpha1"}
	// Exports is the resource of TenantExports.
	Exports  = groupVersion.WithResource("tenantexports")
	restores = groupVersion.WithResource("tenantrestores")
	requests = groupVersion.WithResource("bundlerequests")
)

// Phases of exports, restores and requests.
const (
	phasePending  = "Pending"
	phaseComplete = "Complete"
	phaseFailed   = "Failed"
	phaseSkipped  = "Skipped"
)

func typeMeta(kind string) metav1.TypeMeta {
	return metav1.TypeMeta{APIVersion: groupVersion.String(), Kind: kind}
}

type progress struct {
	Phase         string               `json:"phase,omitempty"`
	Reason        xpv2.ConditionReason `json:"reason,omitempty"`
	Message       string               `json:"message,omitempty"`
	Bundle        string               `json:"bundle,omitempty"`
	StartedAt     *metav1.Time         `json:"startedAt,omitempty"`
	PausedSeconds int64                `json:"pausedSeconds,omitempty"`
	NotIncluded   []Omission           `json:"notIncluded,omitempty"`
	Notes         []string             `json:"notes,omitempty"`
	Differences   []difference         `json:"differences,omitempty"`
}

type difference struct {
	Message string `json:"message"`
}

func (p progress) final() bool {
	return p.Phase == phaseComplete || p.Phase == phaseFailed || p.Phase == phaseSkipped
}

// An Omission is something that a backup or a restore leaves out.
type Omission struct {
	Name    string `json:"name"`
	Reason  string `json:"reason"`
	Message string `json:"message"`
}

// A Defect is provider-backup's reason why a backup is not good.
type Defect struct {
	Reason  string `json:"reason"`
	Message string `json:"message"`
}

type encryption struct {
	Recipients     []string `json:"recipients"`
	LockedIdentity string   `json:"lockedIdentity,omitempty"`
}

type selection struct {
	Component string `json:"component,omitempty"`
	Volume    string `json:"volume,omitempty"`
	Path      string `json:"path,omitempty"`
}

// An Export is a TenantExport.
type Export struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata"`

	Spec   exportSpec   `json:"spec"`
	Status exportStatus `json:"status,omitzero"`
}

type exportSpec struct {
	Environments []string            `json:"environments,omitempty"`
	Trigger      string              `json:"trigger,omitempty"`
	KeepFor      steading.Period     `json:"keepFor,omitempty"`
	Encryption   *encryption         `json:"encryption,omitempty"`
	Requester    *steading.Requester `json:"requester,omitempty"`
}

type exportStatus struct {
	Environments []environmentExport `json:"environments"`
}

type environmentExport struct {
	progress `json:",inline"`

	Name       string       `json:"name"`
	Defect     *Defect      `json:"defect"`
	Scheduled  bool         `json:"scheduled"`
	Size       int64        `json:"size"`
	DataAt     *metav1.Time `json:"dataAt"`
	ExpiresAt  *metav1.Time `json:"expiresAt"`
	Restarted  string       `json:"restarted"`
	SafetyOf   string       `json:"safetyOf"`
	Encryption *encryption  `json:"encryption"`
	Claim      string       `json:"claim"`
}

type tenantRestore struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata"`

	Spec   restoreSpec   `json:"spec"`
	Status restoreStatus `json:"status,omitzero"`
}

type restoreSpec struct {
	selection `json:",inline"`

	Environment    string                `json:"environment,omitempty"`
	EnvironmentUID types.UID             `json:"environmentUID,omitempty"`
	All            *allEnvironments      `json:"all,omitempty"`
	From           steading.BackupSource `json:"from"`
	Service        string                `json:"service,omitempty"`
	Overwrite      bool                  `json:"overwrite,omitempty"`
}

type allEnvironments struct {
	CreatedBy metav1.Time `json:"createdBy"`
}

type restoreStatus struct {
	progress `json:",inline"`

	SafetyExport string               `json:"safetyExport"`
	Environments []environmentRestore `json:"environments"`
}

type environmentRestore struct {
	Name string `json:"name"`
	// Attempts is zero if the environment was never paused.
	Attempts int32 `json:"attempts"`
}

type bundleRequest struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata"`

	Spec   requestSpec   `json:"spec"`
	Status requestStatus `json:"status,omitzero"`
}

type requestSpec struct {
	selection `json:",inline"`

	Type       string                `json:"type"`
	From       steading.BackupSource `json:"from"`
	Recursive  bool                  `json:"recursive,omitempty"`
	Encryption *encryption           `json:"encryption,omitempty"`
	Recipient  string                `json:"recipient"`
}

type requestStatus struct {
	Phase   string `json:"phase"`
	Message string `json:"message"`
	Answer  []byte `json:"answer"`
}

// A signable object can say which member asks for it.
type signable interface{ sign(who *steading.Requester) }

func (x *Export) sign(who *steading.Requester)        { x.Spec.Requester = who }
func (r *tenantRestore) sign(who *steading.Requester) { r.Spec.From.Requester = who }
func (q *bundleRequest) sign(who *steading.Requester) { q.Spec.From.Requester = who }
