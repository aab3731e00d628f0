package v1alpha1

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// A BackupSource names a bundle in the platform's bucket.
type BackupSource struct {
	// Export names the TenantExport that created the backup. The TenantExport object does not have to exist anymore. Default: the newest
	// backup of the environment that is complete and has no defect. For a copy of another existing environment, see spec.backup.files of
	// that environment.
	// +kubebuilder:validation:MaxLength=100
	// +kubebuilder:validation:XValidation:rule="self.matches('^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$')",message="write the name of a TenantExport"
	// +optional
	Export string `json:"export,omitempty"`
	// Environment names the environment that was exported. Default: the name of the environment that is being restored.
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:XValidation:rule="self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')",message="write the name of an Environment"
	// +optional
	Environment string `json:"environment,omitempty"`
	// Tenant names the tenant that owned the exported environment. To allow restores from another tenant's backups, an operator sets the
	// annotation steading.dev/adopt-from on the restoring Tenant. Default: the restoring tenant.
	// +kubebuilder:validation:MaxLength=20
	// +kubebuilder:validation:XValidation:rule="self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')",message="write the name of a Tenant"
	// +optional
	Tenant string `json:"tenant,omitempty"`
	// KeySecretRef names a Secret in the tenant's namespace that contains an age private key under the key "identity". It is needed for a
	// backup that the platform cannot decrypt. The Secret may be deleted after the restore. Default: the platform's keys.
	// +optional
	KeySecretRef *LocalSecretReference `json:"keySecretRef,omitempty"`
	// SkipVersionCheck allows restoring data to a chart or image that is older than the one that wrote the data. Default false: such a
	// restore is rejected.
	// +optional
	SkipVersionCheck bool `json:"skipVersionCheck,omitempty"`
	// RestoreExternalBuckets also restores external S3 buckets, which are the stores that have the recipe s3 and the option endpoint. The
	// objects under each store's prefix are replaced. Default false: external buckets are left unchanged.
	// +optional
	RestoreExternalBuckets bool `json:"restoreExternalBuckets,omitempty"`
	// RestorePersonalSecrets also recreates deleted personal Secrets and ConfigMaps that belong to users other than the environment's
	// spec.person. It has no effect if a member requests the restore. Default false: a restore into a new environment that needs such an
	// object is rejected.
	// +optional
	RestorePersonalSecrets bool `json:"restorePersonalSecrets,omitempty"`
	// SkipSafetyCopy replaces the data without backing it up first, so the restore cannot be undone. The restore then needs no free space
	// in the bucket. Default false.
	// +optional
	SkipSafetyCopy bool `json:"skipSafetyCopy,omitempty"`
	// Requester identifies the user who requests the restore. Members of the tenant must set it, and can restore only the backups that they
	// have access to. Default: none, which is how an owner requests a restore.
	// +optional
	Requester *Requester `json:"requester,omitempty"`
}

// The values that turn off a default of [TenantBackup].
const (
	// NoBackupSchedule is the value of schedule that turns off the nightly backups.
	NoBackupSchedule = "none"
	// NoLastBackup is the value of keepDeleted that turns off the backup before a deletion.
	NoLastBackup Period = "none"
	// KeepForever is the value of keepObsolete that retains obsolete backups until an operator deletes them.
	KeepForever Period = "forever"
)

// TenantBackup specifies when a tenant's environments are backed up, and how long their bundles are retained.
// +kubebuilder:validation:XValidation:rule="!self.?recipientsOnly.orValue(false) || size(self.?recipients.orValue([])) > 0",message="recipientsOnly needs at least one entry in recipients"
type TenantBackup struct {
	// Schedule as a cron expression. With "none", only environments that set their own spec.backup.schedule are backed up. The schedule
	// skips previews and the environments of coding agents. Default: "0 3 * * *", which also skips clusters that cannot reach the store.
	// +kubebuilder:validation:MaxLength=128
	// +optional
	Schedule string `json:"schedule,omitempty"`
	// TimeZone of all schedules and of retention, by its name in the IANA database. Default UTC.
	// +kubebuilder:validation:MaxLength=64
	// +optional
	TimeZone string `json:"timeZone,omitempty"`
	// Window is how long after its scheduled time an export may start. An export that has not started by then counts as missed, so that a
	// delayed nightly backup does not pause an environment during the day. Default 4h.
	// +kubebuilder:default="4h"
	// +optional
	Window Period `json:"window,omitempty"`
	// MinInterval is the shortest time that an environment's own schedule may leave between two exports. Default 12h.
	// +kubebuilder:default="12h"
	// +optional
	MinInterval Period `json:"minInterval,omitempty"`
	// Keep specifies which scheduled backups of each environment are retained. The newest is always retained. Default: 7 daily and 4
	// weekly. Lowering the numbers deletes backups immediately. Backups from before v0.11.0 are deleted only while spec.backup.schedule is
	// set to a cron expression.
	// +kubebuilder:default={daily: 7, weekly: 4}
	// +optional
	Keep *Retention `json:"keep,omitempty"`
	// Rehearse is the cron schedule of test restores. Each test restores the newest backup of one environment into a temporary environment,
	// which needs room in the tenant's quota. The restore must finish within spec.backup.window. Default: never.
	// +optional
	// +kubebuilder:validation:MaxLength=128
	Rehearse string `json:"rehearse,omitempty"`
	// Recipients are age public keys of the tenant that can decrypt its new bundles, in addition to the platform's keys. Default: none.
	// +listType=set
	// +kubebuilder:validation:MaxItems=8
	// +kubebuilder:validation:items:MaxLength=2048
	// +kubebuilder:validation:items:XValidation:rule="self.startsWith('age1')",message="write an age public key, which begins with age1"
	// +optional
	Recipients []string `json:"recipients,omitempty"`
	// RecipientsOnly encrypts the data of new backups only to the keys in spec.backup.recipients, and not to the platform's keys. The
	// platform then verifies these backups only by their digests, runs no test restores of them, and needs an owner's key to restore them.
	// Default false.
	// +optional
	RecipientsOnly bool `json:"recipientsOnly,omitempty"`
	// KeepDeleted is how long the last backup is retained, which is taken before an environment is deleted, before it expires, and before
	// one of its components is removed. With "none", no such backup is taken. Default: 30d, and none for previews, for the environments of
	// coding agents, and on clusters that cannot reach the store.
	// +kubebuilder:validation:Schemaless
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule="self.matches('^([1-9][0-9]{0,3}[smhd]|none)$')",message="write one number up to 9999 followed by the unit s, m, h or d, such as 30d; to take no backup before a deletion, write none"
	// +optional
	KeepDeleted Period `json:"keepDeleted,omitempty"`
	// KeepObsolete is how long a backup that no user requested is retained after its purpose has ended. For scheduled backups, the period
	// starts when their environment is deleted or expires. For safety copies, TenantRestores and failed TenantExports, it starts when they
	// finish. With "forever", they are retained until an operator deletes them. Backups that were taken without a period never get one,
	// and a shorter period applies only to new backups. Default: 30d, and forever for backups and Secrets from before v0.11.0.
	// +kubebuilder:validation:Schemaless
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule="self.matches('^([1-9][0-9]{0,3}[smhd]|forever)$')",message="write one number up to 9999 followed by the unit s, m, h or d, such as 30d; for no limit, write forever"
	// +optional
	KeepObsolete Period `json:"keepObsolete,omitempty"`
}

// A BackupSkipReason is the reason why the platform's default backups skip an environment.
// +kubebuilder:validation:Enum=Preview;Agent;StoreUnreachable
type BackupSkipReason string

// Reasons for skipping an environment.
const (
	SkippedPreview          BackupSkipReason = "Preview"
	SkippedAgent            BackupSkipReason = "Agent"
	SkippedStoreUnreachable BackupSkipReason = "StoreUnreachable"
)

// Retention is a retention policy. A bundle is retained if any of the fields selects it.
type Retention struct {
	// Last retains this many of the newest backups. Default 0.
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=1000
	// +optional
	Last int32 `json:"last,omitempty"`
	// Daily retains the newest backup of each day, for this many days. Default 0.
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=1000
	// +optional
	Daily int32 `json:"daily,omitempty"`
	// Weekly retains the newest backup of each week, for this many weeks. Default 0.
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=1000
	// +optional
	Weekly int32 `json:"weekly,omitempty"`
	// Monthly retains the newest backup of each month, for this many months. Default 0.
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=1000
	// +optional
	Monthly int32 `json:"monthly,omitempty"`
	// Yearly retains the newest backup of each year, for this many years. Default 0.
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=1000
	// +optional
	Yearly int32 `json:"yearly,omitempty"`
}

// EnvironmentBackup holds an environment's own settings for backups.
type EnvironmentBackup struct {
	// Schedule as a cron expression in the tenant's time zone. The tenant's schedule applies instead if the expression is invalid, or if it
	// is more frequent than spec.backup.minInterval of the Tenant allows. Default: the tenant's schedule.
	// +kubebuilder:validation:MaxLength=128
	// +optional
	Schedule string `json:"schedule,omitempty"`
	// Files makes scheduled backups and the backups for clones copy the volumes of databases instead of dumping the databases, as spec.files
	// of a TenantExport does. If the newest backup that a user requested has files, copies of this environment then get that backup
	// instead of a newer scheduled one. Backups before an update or a deletion still contain dumps. Default false.
	// +optional
	Files bool `json:"files,omitempty"`
}

// GetSchedule returns the schedule, or "" if b is nil.
func (b *EnvironmentBackup) GetSchedule() string {
	if b == nil {
		return ""
	}
	return b.Schedule
}

// GetFiles reports whether b is not nil and sets Files.
func (b *EnvironmentBackup) GetFiles() bool { return b != nil && b.Files }

// BackupStatus sums up the newest bundles of the environments that have a schedule.
type BackupStatus struct {
	// LastSuccess is the start time of the least recent of the environments' newest backups. Only each environment's newest backup is
	// considered.
	// +optional
	LastSuccess *metav1.Time `json:"lastSuccess,omitempty"`
	// Verified is when the backup that lastSuccess refers to was read back and verified.
	// +optional
	Verified *metav1.Time `json:"verified,omitempty"`
	// Size is the human-readable total size of the newest bundles, such as 1.2Gi.
	// +optional
	Size string `json:"size,omitempty"`
	// Next is when the next export is due.
	// +optional
	Next *metav1.Time `json:"next,omitempty"`
	// Rehearsal is the last finished test restore.
	// +optional
	Rehearsal *Rehearsal `json:"rehearsal,omitempty"`
	// Problems lists all current problems of the scheduled backups. The condition BackedUp has the reason of the first, and describes each.
	// +optional
	// +listType=atomic
	Problems *[]BackupProblem `json:"problems,omitempty"` // A pointer keeps the struct comparable.
}

// A BackupProblem is a problem of a tenant's scheduled backups.
type BackupProblem struct {
	// Environment that has the problem. Absent if the problem affects the whole tenant.
	// +optional
	Environment string `json:"environment,omitempty"`
	// Reason is one of the reasons of the condition BackedUp, such as ExportFailed.
	Reason string `json:"reason"`
}

// A Rehearsal is a test restore into a scratch environment.
type Rehearsal struct {
	// Environment whose bundle was restored.
	Environment string `json:"environment"`
	// StartedAt is when the rehearsal began.
	StartedAt metav1.Time `json:"startedAt"`
	// Passed is true if every store was restored, and every dumped database responded.
	Passed bool `json:"passed"`
	// Message names the export, or describes the failure.
	Message string `json:"message"`
}

// A Store specifies how to back up a component's data: with a recipe, or with a pair of commands in the component's image.
type Store struct {
	// Name of the store within the component.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name"`
	// Recipe names a built-in backup method, such as postgres or mariadb. Default: none, and the fields dump and restore are required.
	// +kubebuilder:validation:MaxLength=253
	// +optional
	Recipe string `json:"recipe,omitempty"`
	// Options of the recipe. Default: none.
	// +kubebuilder:validation:MaxProperties=16
	// +optional
	Options map[string]string `json:"options,omitempty"`
	// Dump is a command that writes the data to its standard output.
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=32
	// +kubebuilder:validation:items:MaxLength=4096
	// +optional
	Dump []string `json:"dump,omitempty"`
	// Restore is a command that replaces the data with its standard input.
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=32
	// +kubebuilder:validation:items:MaxLength=4096
	// +optional
	Restore []string `json:"restore,omitempty"`
	// Check is a command that fails unless the restored store works. Default: none.
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=32
	// +kubebuilder:validation:items:MaxLength=4096
	// +optional
	Check []string `json:"check,omitempty"`
	// Workload names the Deployment or StatefulSet that holds the data. The placeholder {release} is replaced with the name of the Helm
	// release. Default: the component's only workload.
	// +kubebuilder:validation:MaxLength=253
	// +optional
	Workload string `json:"workload,omitempty"`
	// Container names the container whose image, variables and user the commands run with. Default: the first container of the pod.
	// +kubebuilder:validation:MaxLength=253
	// +optional
	Container string `json:"container,omitempty"`
	// Service names the Kubernetes Service through which the commands reach the workload. Default: a Service that selects the workload's
	// pods.
	// +kubebuilder:validation:MaxLength=253
	// +optional
	Service string `json:"service,omitempty"`
	// Volumes names the pod's volumes whose data this store covers, so that they are not copied separately. Default: all of the pod's
	// volumes.
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=32
	// +kubebuilder:validation:items:MaxLength=4096
	// +optional
	Volumes []string `json:"volumes,omitempty"`
	// Down runs the commands on the workload's volumes while the workload is scaled to zero. Default false: the workload keeps running.
	// +optional
	Down bool `json:"down,omitempty"`
}

// External reports whether the store is a bucket outside the environment. For such a store, the workload only provides environment
// variables.
func (s Store) External() bool { return s.Options["endpoint"] != "" }

// ServesStore reports whether the service itself holds the data of any store.
func (s Service) ServesStore() bool {
	return slices.ContainsFunc(s.Stores, func(store Store) bool { return !store.External() })
}

// A Holder is a backup or a restore that pauses an environment.
type Holder struct {
	// Kind is TenantExport, TenantRestore or Origin.
	Kind string `json:"kind"`
	// Name of the TenantExport, TenantRestore or Origin.
	Name string `json:"name"`
}

// String returns the kind and the name.
func (h Holder) String() string { return h.Kind + " " + h.Name }

// AwaitsRestore reports whether the environment is kept stopped until the restore of its spec.from ends.
func (e *Environment) AwaitsRestore() bool {
	switch restored := e.Status.GetCondition(ConditionRestored); {
	case restored.Status == corev1.ConditionTrue, restored.Reason == ReasonDataKept:
		return false
	default:
		return e.Spec.From != nil || restored.Status == corev1.ConditionFalse
	}
}
