package names

import (
	"crypto/sha256"
	"fmt"
	"path"
	"strings"
	"time"
)

const (
	// ProviderBackup is the provider of exports and restores.
	ProviderBackup = "provider-backup"
	// BackupSecretsRole is the ClusterRole that a [BackupSecrets] RoleBinding binds.
	BackupSecretsRole = "steading:backup-secrets"
	// OrderType is the Secret type of an [Order].
	OrderType = "steading.dev/task-order"
	// OrderKey is the key in an [Order] Secret that is read by the mover, the binary that copies backup data.
	OrderKey = "order"
	// ChartSecretsType is the Secret type of [FoundSecrets], [SavedSecrets] and [OriginSecrets].
	ChartSecretsType = "steading.dev/chart-secrets" //nolint:gosec // A type, not a secret.
	// ReferenceCopyType is the Secret type of a [ReferenceCopy].
	ReferenceCopyType = "steading.dev/reference-copy"
	// StepVolume is the path at which the pod of a Task's step mounts the volume that it copies.
	StepVolume = "/volume"
	// LabelRehearsal on the temporary Environment of a test restore names the environment whose backup is being restored.
	LabelRehearsal = "steading.dev/rehearsal"
	// LabelStep on the Job, pod and Secret of a Task's step contains the step's ID.
	LabelStep = "steading.dev/step"
	// AnnotationBeforeHold on a workload that a Task has paused records the original setting, as JSON: the number of replicas, or whether
	// the workload was suspended.
	AnnotationBeforeHold = "steading.dev/before-hold"
	// AnnotationSizeAccepted on a TenantExport confirms that its bundle intentionally has less data than earlier bundles.
	AnnotationSizeAccepted = "steading.dev/size-accepted"
	// AnnotationReplaces on a PersistentVolumeClaim is the UID of the lost PersistentVolumeClaim whose data was restored into it.
	AnnotationReplaces = "steading.dev/replaces"
	// AnnotationRestoredFrom on a home's PersistentVolumeClaim names the backup bundle that the environment was restored from.
	AnnotationRestoredFrom = "steading.dev/restored-from"
	// AnnotationUnfinishedRestore on a home's PersistentVolumeClaim describes, as JSON, a restore that has changed the data of an existing
	// environment and has not completed.
	AnnotationUnfinishedRestore = "steading.dev/unfinished-restore"
	// AnnotationSkipFinalExport on an Environment, set to true, lets it be deleted, expire or lose components without an export.
	AnnotationSkipFinalExport = "steading.dev/skip-final-export"
	// AnnotationProtected on an Environment, set to true, causes the API server to reject its deletion. Such an environment expires only
	// at its Tenant's maxAge.
	AnnotationProtected = "steading.dev/protected"
	// AnnotationStartEmpty on a new Environment names the last backup of a deleted environment with the same name. The new environment
	// then starts without that backup's data.
	AnnotationStartEmpty = "steading.dev/start-empty"
	// AnnotationPurgeVolumes on an Environment lists the UIDs of kept volumes to delete, separated by commas.
	AnnotationPurgeVolumes = "steading.dev/purge-volumes"
	// LabelKept marks retained volume claims and Secrets. Its value is "true" if their component was removed, or [KeptUnused].
	LabelKept = "steading.dev/kept"
	// KeptUnused is the value of [LabelKept] on an object that the installed version of its chart no longer uses.
	KeptUnused = "unused"
	// LabelFinalExport on a TenantExport contains the UID and generation of the FinalExport that it serves.
	LabelFinalExport = "steading.dev/final-export"
	// AnnotationAcceptRestore on an Environment lets the environment start with the data that a failed restore left behind. The
	// Environment's status message shows the value to set.
	AnnotationAcceptRestore = "steading.dev/accept-restore"
	// HookLog is the ConfigMap, in an environment's namespace, that contains the tail of the output of the last failed hook. The output is
	// under the key [FailedLogKey].
	HookLog = "steading.hook-log"
	// KitSecrets is the RoleBinding in a tenant's namespace that lets provider-backup read the objects for a recovery kit. Environment
	// names contain no dot, so it cannot collide with a [BackupSecrets].
	KitSecrets = "steading-backup-recovery.kit"
	// Kits is the folder in the bucket that contains the recovery kits. Tenant names contain no underscore, so it cannot collide with a
	// tenant's folder.
	Kits = "recovery_kits"
	// IdentityKey is the key that holds the age private keys in a Secret that a keySecretRef field references.
	IdentityKey = "identity"
)

// BackupSecrets names the RoleBinding in a tenant's namespace that lets provider-backup read and restore the objects that a claim
// references.
func BackupSecrets(environment string) string { return "steading-backup-" + environment }

// ReferenceReader names the RoleBinding in a tenant's namespace that lets provider-backup watch the objects that a claim references.
func ReferenceReader(environment string) string { return BackupSecrets(environment) + ".references" }

// ReferenceCopy names the Secret in steading-system that contains a copy of a Secret or ConfigMap that an Environment references. The last
// backup uses the copy if the object was deleted together with the Environment.
func ReferenceCopy(tenant, environment, kind, name string) string {
	return fmt.Sprintf("%s.copy-%.8x", Environment(tenant, environment), sha256.Sum256([]byte(kind+"/"+name)))
}

// Order names the Secret in steading-system that contains the instructions for one step of a Task. The mover, the binary that copies backup
// data, reads them.
func Order(task, step string) string { return task + ".order-" + step }

// RevisedOrder names the Secret that contains a later revision of a step's instructions. Revision 0 is the [Order] itself.
func RevisedOrder(task, step string, revision int32) string {
	if revision == 0 {
		return Order(task, step)
	}
	return fmt.Sprintf("%s-%d", Order(task, step), revision)
}

// FoundSecrets names the Secret in steading-system that contains the Secrets of an environment's components, as collected by the Task with
// this UID.
func FoundSecrets(task, uid string) string { return fmt.Sprintf("%s.found-%.8s", task, uid) }

// SavedSecrets names the Secret in steading-system that contains a bundle's component Secrets, for the Task with this UID to restore.
func SavedSecrets(task, uid string) string { return fmt.Sprintf("%s.saved-%.8s", task, uid) }

// OriginSecrets names the Secret in steading-system that contains a bundle's component Secrets, for the new environment whose composite has
// this UID.
func OriginSecrets(uid string) string { return "origin-secrets." + uid }

// Step returns the name of the Job and the Secret of a Task's step in an environment's namespace.
func Step(tenant, step string) string { return Release(tenant) + "-step-" + step }

// StepEgress names the NetworkPolicy that allows a step's egress from an isolated environment.
func StepEgress(step string) string { return "steading-step-" + step }

// DockerClaim returns the name of the PersistentVolumeClaim of a runtime's docker daemon.
func DockerClaim(tenant string) string { return Release(tenant) + "-docker" }

// UnitImage returns the reference of the image "unit" that is published with a runtime chart. The chart's repository is
// <path>/charts/runtime, or <path>/runtime-chart in a flat registry.
func UnitImage(chart, version string) string {
	top := path.Dir(chart)
	if path.Base(chart) != "runtime-chart" || path.Base(top) == "charts" {
		top = path.Dir(top)
	}
	return path.Join(top, "unit") + ":" + strings.ReplaceAll(version, "+", "_")
}

// ScheduledExport returns the name of an environment's scheduled TenantExport that is due at the given time.
func ScheduledExport(environment string, due time.Time) string {
	return environment + due.UTC().Format("-20060102-1504")
}

// Scratch returns the name of the temporary Environment of a rehearsal (a test restore).
func Scratch(random string) string { return fmt.Sprintf("rehearsal-%.8s", strings.ToLower(random)) }

// SafetyExport returns the name of the export that is taken before the TenantRestore with the given name and UID.
func SafetyExport(restore, uid string) string { return fmt.Sprintf("before-%s-%.5s", restore, uid) }

// FinalExport returns the name of a TenantExport that is taken before an environment's data is deleted.
func FinalExport(environment string, at time.Time) string {
	return environment + at.UTC().Format("-final-20060102-150405")
}

// RequestedExport returns the default name of a TenantExport that an owner requests.
func RequestedExport(environment string, at time.Time) string {
	return environment + at.UTC().Format("-20060102-150405")
}

// Downloads returns the folder in the bucket for the files that a tenant's owners have requested. Tenant names contain no underscore, so it
// cannot collide with a tenant's folder.
func Downloads(tenant string) string { return "owners_downloads/" + tenant }

const kitLayout = Kits + "/kit-20060102T150405Z.age"

// Kit returns the object key of the recovery kit that was written at the given time. The keys sort chronologically.
func Kit(at time.Time) string { return at.UTC().Format(kitLayout) }

// KitOf returns the time in a [Kit] key. It returns false for any other key.
func KitOf(key string) (time.Time, bool) {
	at, err := time.Parse(kitLayout, key)
	return at, err == nil
}

// Bundle returns the folder of a bundle. The UID of the object that writes the bundle distinguishes exports of the same name.
func Bundle(tenant, export, environment string, at time.Time, uid string) string {
	return fmt.Sprintf("%s/%s/%s.%s-%.8s", tenant, export, environment, at.UTC().Format("20060102T150405Z"), uid)
}

// BundleOf splits a folder name that [Bundle] returned into its parts. The returned stamps sort chronologically.
func BundleOf(id string) (export, environment, stamp string) {
	environment, stamp, _ = strings.Cut(path.Base(id), ".")
	return path.Base(path.Dir(id)), environment, stamp
}
