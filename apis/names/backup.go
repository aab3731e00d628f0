package names

import (
	"fmt"
	"path"
	"strings"
	"time"
)

const (
	// ProviderBackup is the provider of exports and restores.
	ProviderBackup = "provider-backup"
	// BackupSecretsRole is the ClusterRole that a [BackupSecrets] binds.
	BackupSecretsRole = "steading:backup-secrets"
	// OrderType is the type of an [Order].
	OrderType = "steading.dev/task-order"
	// OrderKey is its entry that the mover reads.
	OrderKey = "order"
	// ChartSecretsType is the type of [FoundSecrets], [SavedSecrets] and [OriginSecrets].
	ChartSecretsType = "steading.dev/chart-secrets" //nolint:gosec // A type, not a secret.
	// StepVolume is where a step's pod has the volume that it copies.
	StepVolume = "/volume"
	// LabelRehearsal on a scratch Environment names the environment whose bundle it tries.
	LabelRehearsal = "steading.dev/rehearsal"
	// LabelStep on the Job, pod and Secret of a step has its ID.
	LabelStep = "steading.dev/step"
	// AnnotationBeforeHold on a workload has what a hold replaced, as JSON: its replicas, or whether it was suspended.
	AnnotationBeforeHold = "steading.dev/before-hold"
	// AnnotationSizeAccepted on a TenantExport says that its bundle is smaller than those before it on purpose.
	AnnotationSizeAccepted = "steading.dev/size-accepted"
	// AnnotationReplaces on a volume claim is the UID of the lost one whose data a restore has put into it.
	AnnotationReplaces = "steading.dev/replaces"
	// AnnotationRestoredFrom on a home's volume claim names the bundle that the environment was restored from.
	AnnotationRestoredFrom = "steading.dev/restored-from"
	// AnnotationSkipFinalExport on an Environment, set to true, lets it be deleted, expire or lose components without an export.
	AnnotationSkipFinalExport = "steading.dev/skip-final-export"
	// AnnotationProtected on an Environment, set to true, makes the API server refuse its deletion.
	AnnotationProtected = "steading.dev/protected"
	// AnnotationPurgeVolumes on an Environment lists the UIDs of kept volumes to delete, separated by commas.
	AnnotationPurgeVolumes = "steading.dev/purge-volumes"
	// LabelKept marks the volume claims and Secrets that a removed component has left.
	LabelKept = "steading.dev/kept"
	// LabelFinalExport on a TenantExport has the UID and generation of the FinalExport that it serves.
	LabelFinalExport = "steading.dev/final-export"
	// AnnotationAcceptRestore on an Environment starts it on the data of a restore that has failed. The claim's message names the value.
	AnnotationAcceptRestore = "steading.dev/accept-restore"
	// HookLog is the ConfigMap, in an environment's namespace, with the end of the output of the last hook that has failed. The output
	// is under [FailedLogKey].
	HookLog = "steading.hook-log"
	// KitSecrets is the RoleBinding in a tenant's namespace by which provider-backup reads what goes into a recovery kit. No
	// environment has a dot in its name, so it is no [BackupSecrets].
	KitSecrets = "steading-backup-recovery.kit"
	// Kits is the folder in the bucket with the recovery kits. No tenant has an underscore in its name.
	Kits = "recovery_kits"
	// IdentityKey is the entry with age private keys in the Secret of a keySecretRef.
	IdentityKey = "identity"
)

// BackupSecrets is the RoleBinding in a tenant's namespace by which provider-backup reads and restores what a claim names.
func BackupSecrets(environment string) string { return "steading-backup-" + environment }

// Order is the Secret in steading-system with the order of a step.
func Order(task, step string) string { return task + ".order-" + step }

// RevisedOrder is the Secret with a later revision of that order. Revision 0 is the [Order] itself.
func RevisedOrder(task, step string, revision int32) string {
	if revision == 0 {
		return Order(task, step)
	}
	return fmt.Sprintf("%s-%d", Order(task, step), revision)
}

// FoundSecrets is the Secret in steading-system with the Secrets of an environment's components, as the Task with this UID found them.
func FoundSecrets(task, uid string) string { return fmt.Sprintf("%s.found-%.8s", task, uid) }

// SavedSecrets is the Secret in steading-system with those of a bundle, for the Task with this UID to put back.
func SavedSecrets(task, uid string) string { return fmt.Sprintf("%s.saved-%.8s", task, uid) }

// OriginSecrets is the Secret in steading-system with those of a bundle, for the new environment whose composite has this UID.
func OriginSecrets(uid string) string { return "origin-secrets." + uid }

// Step is the Job and the Secret of a step in an environment.
func Step(tenant, step string) string { return Release(tenant) + "-step-" + step }

// StepEgress is the NetworkPolicy that lets a step out of an isolated environment.
func StepEgress(step string) string { return "steading-step-" + step }

// DockerClaim is the volume claim of a runtime's docker daemon.
func DockerClaim(tenant string) string { return Release(tenant) + "-docker" }

// UnitImage is the image that is published with a runtime chart, <path>/charts/runtime or, in a flat registry,
// <path>/runtime-chart.
func UnitImage(chart, version string) string {
	top := path.Dir(chart)
	if path.Base(chart) != "runtime-chart" || path.Base(top) == "charts" {
		top = path.Dir(top)
	}
	return path.Join(top, "unit") + ":" + strings.ReplaceAll(version, "+", "_")
}

// ScheduledExport is the TenantExport of an environment that is due at a time.
func ScheduledExport(environment string, due time.Time) string {
	return environment + due.UTC().Format("-20060102-1504")
}

// Scratch is the Environment of a rehearsal.
func Scratch(random string) string { return fmt.Sprintf("rehearsal-%.8s", strings.ToLower(random)) }

// SafetyExport is the export that precedes the TenantRestore with this name and UID.
func SafetyExport(restore, uid string) string { return fmt.Sprintf("before-%s-%.5s", restore, uid) }

// FinalExport is a TenantExport that precedes a deletion in an environment.
func FinalExport(environment string, at time.Time) string {
	return environment + at.UTC().Format("-final-20060102-150405")
}

// RequestedExport is a TenantExport that an owner asks for without naming it.
func RequestedExport(environment string, at time.Time) string {
	return environment + at.UTC().Format("-20060102-150405")
}

// Downloads is the folder in the bucket with the files that a tenant's owners have asked for. No tenant has an underscore in its name.
func Downloads(tenant string) string { return "owners_downloads/" + tenant }

const kitLayout = Kits + "/kit-20060102T150405Z.age"

// Kit is the key of the recovery kit that was written at a time. Keys sort by time.
func Kit(at time.Time) string { return at.UTC().Format(kitLayout) }

// KitOf returns the time in a [Kit]. It is false for any other key.
func KitOf(key string) (time.Time, bool) {
	at, err := time.Parse(kitLayout, key)
	return at, err == nil
}

// Bundle is the folder of a bundle. The UID of what writes it keeps exports of the same name apart.
func Bundle(tenant, export, environment string, at time.Time, uid string) string {
	return fmt.Sprintf("%s/%s/%s.%s-%.8s", tenant, export, environment, at.UTC().Format("20060102T150405Z"), uid)
}

// BundleOf splits the folder of a bundle. Stamps sort by time.
func BundleOf(id string) (export, environment, stamp string) {
	environment, stamp, _ = strings.Cut(path.Base(id), ".")
	return path.Base(path.Dir(id)), environment, stamp
}
