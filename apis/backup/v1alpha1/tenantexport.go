package v1alpha1

import (
	"slices"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// A TenantExport backs up environments once, each into its own encrypted bundle. It is created in the tenant's namespace. Deleting it stops
// the export, but deletes no bundle.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:shortName=texp,categories=steading
// +kubebuilder:validation:XValidation:rule="size(self.metadata.name) <= 100",message="the name has more than 100 characters; choose a shorter one"
// +kubebuilder:printcolumn:name="PHASE",type="string",JSONPath=".status.phase"
// +kubebuilder:printcolumn:name="TRIGGER",type="string",JSONPath=".spec.trigger"
// +kubebuilder:printcolumn:name="SIZE",type="string",JSONPath=".status.size"
// +kubebuilder:printcolumn:name="MESSAGE",type="string",JSONPath=".status.message"
// +kubebuilder:printcolumn:name="AGE",type="date",JSONPath=".metadata.creationTimestamp"
type TenantExport struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// +optional
	// +kubebuilder:default={}
	// +kubebuilder:validation:XValidation:rule="self == oldSelf",message="an export cannot be changed; create another TenantExport"
	Spec   TenantExportSpec   `json:"spec"`
	Status TenantExportStatus `json:"status,omitempty"`
}

// TenantExportSpec specifies what to back up.
type TenantExportSpec struct {
	// Environments to export, by name. They are exported one after the other. Default: all of the tenant's environments.
	// +listType=set
	// +kubebuilder:validation:MaxItems=256
	// +kubebuilder:validation:items:MaxLength=63
	// +optional
	Environments []string `json:"environments,omitempty"`
	// Trigger is the reason for the export. An export that a user creates has Request. Only the platform sets Schedule, Deletion and Found.
	// Found marks backup bundles that were discovered in the bucket without a TenantExport.
	// +kubebuilder:default=Request
	// +optional
	Trigger Trigger `json:"trigger,omitempty"`
	// KeepFor is how long the bundles are retained, such as 7d. Default: until an operator deletes them.
	// +optional
	KeepFor steading.Period `json:"keepFor,omitempty"`
	// Files copies the volumes of databases instead of dumping the databases. Such a backup is much faster to restore or clone, but only
	// into the same major version of the database, and with the same passwords. Servers whose files may be missing data, such as Redis,
	// are still dumped. Default false.
	// +optional
	Files bool `json:"files,omitempty"`
	// Encryption encrypts the backups so that the platform cannot decrypt their data. Default: as set in the Tenant's spec.backup.
	// +optional
	Encryption *Encryption `json:"encryption,omitempty"`
	// Requester identifies the user who requests the export. Members of the tenant must set it, and environments in which the member may
	// not work are skipped. Default: none, which is how an owner requests an export.
	// +optional
	Requester *steading.Requester `json:"requester,omitempty"`
}

// AnnotationStartBy on a TenantExport is a deadline in RFC 3339 format. After the deadline, the export fails instead of pausing an
// environment.
const AnnotationStartBy = "backup.steading.dev/start-by"

// AnnotationForClone marks a TenantExport that a client created only to clone its environment. Such a backup does not replace the backup
// that a user requested for a seed.
const AnnotationForClone = "backup.steading.dev/for-clone"

// Trigger is the reason why a TenantExport was created.
// +kubebuilder:validation:Enum=Request;Schedule;Found;Deletion
type Trigger string

// Triggers of exports.
const (
	TriggerRequest  Trigger = "Request"
	TriggerSchedule Trigger = "Schedule"
	TriggerFound    Trigger = "Found"
	TriggerDeletion Trigger = "Deletion"
)

// TenantExportStatus is the progress of an export.
type TenantExportStatus struct {
	xpv2.ConditionedStatus `json:",inline"`

	// Phase is Pending, Running, Complete, or Failed if any environment failed. Complete changes to Failed if files disappear from the
	// bucket.
	// +optional
	Phase Phase `json:"phase,omitempty"`
	// Message describes the current activity, or the failure.
	// +optional
	Message string `json:"message,omitempty"`
	// Size is the human-readable total size of all bundles, such as 1.2Gi.
	// +optional
	Size string `json:"size,omitempty"`
	// Environments lists the progress and the backup bundle of each exported environment.
	// +listType=atomic
	// +optional
	Environments []EnvironmentExport `json:"environments,omitempty"`
	// Sequence is the object's first observed resourceVersion. It orders requests that were created in the same second.
	// +optional
	Sequence string `json:"sequence,omitempty"`
}

// EnvironmentExport is the export of one environment.
type EnvironmentExport struct {
	// Name of the environment.
	Name string `json:"name"`
	// UID of the Environment.
	// +optional
	UID types.UID `json:"uid,omitempty"`

	Progress `json:",inline"`

	// Defect explains why the backup is defective. A defective backup has the phase Failed, except when all data is present and the defect
	// is a broken database. Absent if the export produced no bundle.
	// +optional
	Defect *Defect `json:"defect,omitempty"`
	// Scheduled is true if the retention policy for scheduled backups applies to the bundle.
	// +optional
	Scheduled bool `json:"scheduled,omitempty"`
	// Size of the bundle in bytes.
	// +optional
	Size int64 `json:"size,omitempty"`
	// WholeSize is the estimated size in bytes that the backup would have as a full copy, without references to earlier backups.
	// +optional
	WholeSize int64 `json:"wholeSize,omitempty"`
	// DataAt is the point in time of the bundle's data, which is when the environment was paused.
	// +optional
	DataAt *metav1.Time `json:"dataAt,omitempty"`
	// FrozenMilliseconds is how long the processes of the runtime and the services were frozen.
	// +optional
	FrozenMilliseconds int64 `json:"frozenMilliseconds,omitempty"`
	// Restarted explains which workloads were restarted instead of frozen, and why. Absent if none was restarted.
	// +optional
	Restarted string `json:"restarted,omitempty"`
	// LockTimeouts is how often the export resumed the environment and started again, because a dump was waiting for a database lock.
	// These tries are not counted in attempts.
	// +optional
	LockTimeouts int32 `json:"lockTimeouts,omitempty"`
	// VerifiedAt is when the whole backup was read back from the bucket and verified.
	// +optional
	VerifiedAt *metav1.Time `json:"verifiedAt,omitempty"`
	// ExpiresAt is when the bundle will be deleted, unless notice.until or hold.until is later. If it is absent, the retention policy or
	// an operator deletes the bundle.
	// +optional
	ExpiresAt *metav1.Time `json:"expiresAt,omitempty"`
	// Obsolescence records when the Tenant's spec.backup.keepObsolete deletes a scheduled backup or a safety copy. Absent for other
	// backups, and for backups that were taken before v0.9.0.
	// +optional
	Obsolescence *Obsolescence `json:"obsolescence,omitempty"`
	// Notice postpones every automatic deletion of a backup that was imported, rediscovered in the bucket, or found overdue.
	// +optional
	Notice *Notice `json:"notice,omitempty"`
	// Hold postpones every automatic deletion of a backup that has data which later backups do not have, or that had a date before its
	// environment was recreated.
	// +optional
	Hold Hold `json:"hold,omitzero"`
	// MoveEndedAt is when the move that took this backup was finished or given up. The backup is held until seven days later. Absent
	// while the move is unfinished, and for other backups.
	// +optional
	MoveEndedAt *metav1.Time `json:"moveEndedAt,omitempty"`
	// MissingSince is when files of the backup were first missing from the bucket. The files may only be late, so this entry and the full
	// backups that it depends on are retained for seven more days.
	// +optional
	MissingSince *metav1.Time `json:"missingSince,omitempty"`
	// Lineage holds the UID of the composite of the Environment that was backed up, followed by the UIDs of the deleted environments that
	// it was recreated from.
	// +listType=atomic
	// +optional
	Lineage []types.UID `json:"lineage,omitempty"`
	// InheritedUntil maps a deleted environment in lineage to the start time of the newest backup that was inherited from it. Later backups
	// of that environment keep their dates. Absent for backups that were taken before v0.11.0.
	// +optional
	InheritedUntil map[types.UID]metav1.Time `json:"inheritedUntil,omitempty"`
	// Objects lists the tenant's Secrets and ConfigMaps that the backup contains. Absent for backups that were taken before v0.11.0.
	// +listType=atomic
	// +optional
	Objects []SavedObject `json:"objects,omitempty"`
	// SafetyOf is set for a safety copy. It names the TenantRestore that took this backup before replacing the environment's data.
	// +optional
	SafetyOf string `json:"safetyOf,omitempty"`
	// Encryption is set if the platform cannot decrypt the bundle's data. The bundle was then verified only by its digests.
	// +optional
	Encryption *Encryption `json:"encryption,omitempty"`
	// Claim is the manifest of the Environment at the time of the export, with spec.from added, as YAML that can be applied. It is omitted
	// once the manifests in one TenantExport exceed 512 KiB in total.
	// +optional
	Claim string `json:"claim,omitempty"`
}

// Good reports whether the backup is complete and can be restored.
func (e *EnvironmentExport) Good() bool { return e.Phase == Complete && e.Defect == nil }

// OmissionFilesChanged is the reason of an entry in notIncluded for a volume whose files changed while they were copied. The backup has the
// volume, but its files are not from a single point in time.
const OmissionFilesChanged = "FilesChanged"

// Consistent reports whether each volume of the backup is from a single point in time.
func (e *EnvironmentExport) Consistent() bool {
	return !slices.ContainsFunc(e.NotIncluded, func(o runtimev1.Omission) bool { return o.Reason == OmissionFilesChanged })
}

// Sealed reports whether the export finished and produced a bundle, even a defective one.
func (e *EnvironmentExport) Sealed() bool { return e.Phase == Complete || e.Defect != nil }

// End returns when the bundle will be deleted. It returns zero if no time is set yet.
func (e *EnvironmentExport) End() time.Time {
	var end time.Time
	switch o := e.Obsolescence; {
	case e.ExpiresAt != nil:
		end = e.ExpiresAt.Time
	case o != nil && o.Since != nil && o.Period != "":
		end = o.Since.Add(o.Period.Duration())
	default:
		return end
	}
	if e.Hold.Until != nil && e.Hold.Until.After(end) {
		end = e.Hold.Until.Time
	}
	if e.Notice != nil && e.Notice.Until.After(end) {
		return e.Notice.Until.Time
	}
	return end
}

// A Notice gives users time to react before a backup is deleted. A backup gets one notice for each of its dates.
type Notice struct {
	// Until is the earliest time of an automatic deletion.
	Until metav1.Time `json:"until"`
	// Withdrawn is the previous value of until, if the platform's clock has moved back since then. It applies again if the clock returns.
	// +optional
	Withdrawn *metav1.Time `json:"withdrawn,omitempty"`
	// Overdue is true if the notice was given because the backup should already have been deleted.
	// +optional
	Overdue bool `json:"overdue,omitempty"`
}

// A Hold retains a backup for longer than its date or the retention policy would.
type Hold struct {
	// Until is the earliest time of an automatic deletion. It is set only on the last backup before a loss, on an inherited backup, and on
	// the backup of a move.
	// +optional
	Until *metav1.Time `json:"until,omitempty"`
	// Losses lists the data that the backup has, and that a later backup does not have.
	// +listType=atomic
	// +optional
	Losses []Loss `json:"losses,omitempty"`
}

// A Loss names data that is missing from a later backup.
type Loss struct {
	// Name of the volume, database, Secret or omission.
	Name string `json:"name"`
	// Reason is Omitted, Removed, Shrunk or Emptied.
	Reason LossReason `json:"reason"`
	// Reported is true if the Tenant's condition BackedUp reports the loss, for as long as the hold lasts and the data has not returned.
	// +optional
	Reported bool `json:"reported,omitempty"`
}

// A LossReason describes how data is missing from a later backup.
type LossReason string

// Reasons of losses.
const (
	// LossOmitted means that the later backup should have had the data, and lists it as not included.
	LossOmitted LossReason = "Omitted"
	// LossRemoved means that the environment no longer has the store, or no longer refers to the Secret.
	LossRemoved LossReason = "Removed"
	// LossShrunk means that a store has at most half of its size, or that a Secret has lost a key.
	LossShrunk LossReason = "Shrunk"
	// LossEmptied means that a store has at most a tenth of its size, or that a Secret has no keys left.
	LossEmptied LossReason = "Emptied"
)

// A SavedObject describes a Secret or ConfigMap in a backup. It contains nothing that is derived from the values.
type SavedObject struct {
	// Name is the object's kind and name, such as "Secret app-key".
	Name string `json:"name"`
	// Keys holds a short digest of the name of each key.
	// +listType=atomic
	// +optional
	Keys []string `json:"keys,omitempty"`
}

// Obsolescence is the state of a backup that no user requested. It is separate from expiresAt, because its period can be cancelled, and
// releases before v0.9.0 delete a bundle at expiresAt unconditionally.
type Obsolescence struct {
	// TenantUID is the UID of the composite of the Tenant that took the backup. No other Tenant starts the period.
	TenantUID types.UID `json:"tenantUID"`
	// CompositeUID is the UID of the composite of the Environment that the backup belongs to. It changes when a deleted environment is
	// recreated from its backups.
	CompositeUID types.UID `json:"compositeUID"`
	// MinPeriod is the longest value that spec.backup.keepObsolete has had since the backup was taken. If the field was not set at that
	// time, minPeriod is absent, and the backup gets no period.
	// +kubebuilder:validation:Schemaless
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:MaxLength=32
	// +optional
	MinPeriod steading.Period `json:"minPeriod,omitempty"`
	// Period is how long the backup is retained once it is obsolete: the longer of minPeriod and spec.backup.keepObsolete. Absent if either
	// is not set, or if another Tenant took the backup.
	// +kubebuilder:validation:Schemaless
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:MaxLength=32
	// +optional
	Period steading.Period `json:"period,omitempty"`
	// DefaultsApply is true if the platform's backup defaults may delete the backup. It is false for backups from before v0.11.0.
	// +optional
	DefaultsApply bool `json:"defaultsApply,omitempty"`
	// Since is when the period started. Absent while the backup still has a purpose.
	// +optional
	Since *metav1.Time `json:"since,omitempty"`

	// The periods are plain strings in the schema. In an unbounded list, the CEL rule of their type exceeds the API server's cost budget.
}

// A Defect is a problem that makes a backup incomplete or unusable.
type Defect struct {
	// Reason is the machine-readable cause. If a volume or database is missing from the backup, it is the reason for that omission, such as
	// ServerBroken. If the backup's files in the bucket are missing or have changed, it is BundleNotFound, BundleIncomplete or
	// BundleDamaged.
	Reason xpv2.ConditionReason `json:"reason"`
	// Message is a human-readable explanation.
	Message string `json:"message"`
}

// TenantExportList is a list of TenantExports.
//
// +kubebuilder:object:root=true
type TenantExportList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []TenantExport `json:"items"`
}

func init() { SchemeBuilder.Register(&TenantExport{}, &TenantExportList{}) }
