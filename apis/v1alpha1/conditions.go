package v1alpha1

import xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

// Condition types of an Environment, besides Crossplane's Ready and Synced.
const (
	// ConditionAdmitted is true when the tenant's quota has room for the environment as requested.
	ConditionAdmitted xpv2.ConditionType = "Admitted"
	// ConditionPlaced is true when a context was chosen.
	ConditionPlaced xpv2.ConditionType = "Placed"
	// ConditionBoundaryReady is true when the namespace and its policies, quota and limits exist.
	ConditionBoundaryReady xpv2.ConditionType = "BoundaryReady"
	// ConditionDeployed is true when the runtime is rolled out at the requested version.
	ConditionDeployed xpv2.ConditionType = "Deployed"
	// ConditionComponentsDeployed is true when every component is rolled out as requested. An environment without components does not have
	// this condition.
	ConditionComponentsDeployed xpv2.ConditionType = "ComponentsDeployed"
	// ConditionScheduled is false when the environment's spec.hours or spec.stopAfterIdle cannot be applied. The condition is absent if
	// that has never happened.
	ConditionScheduled xpv2.ConditionType = "Scheduled"
	// ConditionVariablesCurrent is false while changed environment variables wait for a restart to take effect. The condition is absent if
	// that has never happened.
	ConditionVariablesCurrent xpv2.ConditionType = "VariablesCurrent"
	// ConditionRepositoryCurrent is false when the repository's ref was not checked out. It is absent if that never happened.
	ConditionRepositoryCurrent xpv2.ConditionType = "RepositoryCurrent"
	// ConditionDataKept is false when files that users would expect to persist across a stop would be lost, or were lost. It is absent if
	// that never happened.
	ConditionDataKept xpv2.ConditionType = "DataKept"
	// ConditionVolumesGrown is false while a volume is smaller than the claim requests. It is absent if that never happened.
	ConditionVolumesGrown xpv2.ConditionType = "VolumesGrown"
	// ConditionListening is true when every port of spec.runtime.ports accepts connections. It is absent until that is known.
	ConditionListening xpv2.ConditionType = "Listening"
	// ConditionObserved is always true. Its message contains a digest of the spec that the status reflects; see [ObservedMessage].
	ConditionObserved xpv2.ConditionType = "Observed"
	// ConditionExposed is true when the exposed services have a hostname and a route.
	ConditionExposed xpv2.ConditionType = "Exposed"
	// ConditionGateReady reports whether the gate is serving the exposed services. It is absent if they never needed the gate.
	ConditionGateReady xpv2.ConditionType = "GateReady"
	// ConditionEgressReady is true when the allowlist of hosts is in effect as requested. It is absent if the environment never had an
	// allowlist, and none of its entries was ever denied.
	ConditionEgressReady xpv2.ConditionType = "EgressReady"
	// ConditionCertificateReady is true when the exposed services have a certificate.
	ConditionCertificateReady xpv2.ConditionType = "CertificateReady"
	// ConditionDeletionBlocked is true when deletion waits for something that will not go away by itself.
	ConditionDeletionBlocked xpv2.ConditionType = "DeletionBlocked"
	// ConditionDefinitionsCurrent is false while a definition on the control plane is missing, or older than the software that writes
	// objects of that kind. The software then stops writing, so that no fields are lost. All kinds of claims and managed resources may have
	// this condition. It is absent if there never was a problem.
	ConditionDefinitionsCurrent xpv2.ConditionType = "DefinitionsCurrent"
)

// Conditions of backups, and their reasons.
const (
	// ConditionPaused is true while an export or a restore pauses an environment.
	ConditionPaused xpv2.ConditionType = "Paused"
	// ConditionRestored reports whether an environment has the data that its spec.from names.
	ConditionRestored xpv2.ConditionType = "Restored"
	// ConditionSourceDiffers is true after a restore of data from an environment with another URL, or from versions that were not compared.
	// It is absent otherwise.
	ConditionSourceDiffers xpv2.ConditionType = "SourceDiffers"
	// ConditionBackedUp reports whether a tenant's scheduled exports succeed.
	ConditionBackedUp xpv2.ConditionType = "BackedUp"
	// ConditionDeletionSaved is false while a deletion waits for its final export. The condition is absent if that has never happened.
	ConditionDeletionSaved xpv2.ConditionType = "DeletionSaved"

	ReasonHeld              xpv2.ConditionReason = "Held"
	ReasonResumed           xpv2.ConditionReason = "Resumed"
	ReasonExporting         xpv2.ConditionReason = "Exporting"
	ReasonNoDestination     xpv2.ConditionReason = "NoDestination"
	ReasonBundleRefused     xpv2.ConditionReason = "BundleRefused"
	ReasonRestoring         xpv2.ConditionReason = "Restoring"
	ReasonRestored          xpv2.ConditionReason = "Restored"
	ReasonPartiallyRestored xpv2.ConditionReason = "PartiallyRestored"
	ReasonDataKept          xpv2.ConditionReason = "DataKept"
	ReasonRestoreFailed     xpv2.ConditionReason = "RestoreFailed"
	ReasonOnSchedule        xpv2.ConditionReason = "OnSchedule"
	ReasonExportFailed      xpv2.ConditionReason = "ExportFailed"
	ReasonWindowMissed      xpv2.ConditionReason = "WindowMissed"
	ReasonRehearsalFailed   xpv2.ConditionReason = "RehearsalFailed"
	ReasonBundleShrunk      xpv2.ConditionReason = "BundleShrunk"
	ReasonDataOmitted       xpv2.ConditionReason = "DataOmitted"
	ReasonBackupHeld        xpv2.ConditionReason = "BackupHeld"
	ReasonBackupsOverdue    xpv2.ConditionReason = "BackupsOverdue"
	ReasonBackupInFuture    xpv2.ConditionReason = "BackupInFuture"
	ReasonStoreNearlyFull   xpv2.ConditionReason = "StoreNearlyFull"
	ReasonNoSchedule        xpv2.ConditionReason = "NoSchedule"
	ReasonServerBroken      xpv2.ConditionReason = "ServerBroken"
	ReasonHookFailed        xpv2.ConditionReason = "HookFailed"
	ReasonOtherAddress      xpv2.ConditionReason = "OtherAddress"
	ReasonVersionsUnknown   xpv2.ConditionReason = "VersionsUnknown"
	ReasonOlderVersion      xpv2.ConditionReason = "OlderVersion"
	ReasonOtherMajorVersion xpv2.ConditionReason = "OtherMajorVersion"
	ReasonDataCheckFailed   xpv2.ConditionReason = "DataCheckFailed"
)

// The condition of updates, and its reasons.
const (
	// ConditionUpdated is false while an update is in progress, after an update has failed, and while it is unknown whether an update is
	// available. The condition is absent if the environment never had an update policy.
	ConditionUpdated xpv2.ConditionType = "Updated"

	ReasonUpdateAvailable xpv2.ConditionReason = "UpdateAvailable"
	ReasonUpdating        xpv2.ConditionReason = "Updating"
	ReasonUpdateFailed    xpv2.ConditionReason = "UpdateFailed"
	ReasonUpdatesUnknown  xpv2.ConditionReason = "UpdatesUnknown"
)

// Condition types of a Tenant and a Context, besides those above.
const (
	// ConditionHomeReady is true when the tenant's namespace and its quota and role bindings exist.
	ConditionHomeReady xpv2.ConditionType = "HomeReady"
	// ConditionReachable is true when the context's API server answers with the credential given.
	ConditionReachable xpv2.ConditionType = "Reachable"
	// ConditionGuarded is true when the admission policies are installed on the context's cluster.
	ConditionGuarded xpv2.ConditionType = "Guarded"
	// ConditionCredentialCurrent is false when the context's token or certificate expires soon. It is absent if that never happened.
	ConditionCredentialCurrent xpv2.ConditionType = "CredentialCurrent" //nolint:gosec // A condition type, not a credential.
)

// Condition types of a RunnerPool, besides those above.
const (
	// ConditionQueueWatched is true when the last poll of the server's queue succeeded.
	ConditionQueueWatched xpv2.ConditionType = "QueueWatched"
	// ConditionRunnersMade is true when nothing except maxRunners prevents the pool from creating the runners that its queue needs.
	ConditionRunnersMade xpv2.ConditionType = "RunnersMade"
)

// Reasons of QueueWatched and RunnersMade.
const (
	ReasonPolled               xpv2.ConditionReason = "Polled"
	ReasonTokenMissing         xpv2.ConditionReason = "TokenMissing"
	ReasonTokenRefused         xpv2.ConditionReason = "TokenRefused"
	ReasonScopeGone            xpv2.ConditionReason = "ScopeGone"
	ReasonServerUnreachable    xpv2.ConditionReason = "ServerUnreachable"
	ReasonServerUnsupported    xpv2.ConditionReason = "ServerUnsupported"
	ReasonWaitingForQueue      xpv2.ConditionReason = "WaitingForQueue"
	ReasonMaking               xpv2.ConditionReason = "Making"
	ReasonBackingOff           xpv2.ConditionReason = "BackingOff"
	ReasonSuspended            xpv2.ConditionReason = "Suspended"
	ReasonJobNamespaceRefused  xpv2.ConditionReason = "JobNamespaceRefused"
	ReasonTemplateRefused      xpv2.ConditionReason = "TemplateRefused"
	ReasonScheduleRefused      xpv2.ConditionReason = "ScheduleRefused"
	ReasonRunnerImageMissing   xpv2.ConditionReason = "RunnerImageMissing"
	ReasonKubeVirtMissing      xpv2.ConditionReason = "KubeVirtMissing"
	ReasonEngineGroupRefused   xpv2.ConditionReason = "EngineGroupRefused"
	ReasonGuardRailsNotWritten xpv2.ConditionReason = "GuardRailsNotWritten"
)

// Reasons of Admitted=False and Placed=False, in the order in which they are checked.
const (
	ReasonUnknownContext      xpv2.ConditionReason = "UnknownContext"
	ReasonContextNotRunning   xpv2.ConditionReason = "ContextNotRunning"
	ReasonContextFull         xpv2.ConditionReason = "ContextFull"
	ReasonPlatformDenied      xpv2.ConditionReason = "PlatformClusterDenied"
	ReasonNoContextRunning    xpv2.ConditionReason = "NoContextRunning"
	ReasonAllContextsFull     xpv2.ConditionReason = "AllContextsFull"
	ReasonEnvironmentLimit    xpv2.ConditionReason = "EnvironmentLimitReached"
	ReasonPersonLimit         xpv2.ConditionReason = "PersonLimitReached"
	ReasonLastBackupExists    xpv2.ConditionReason = "LastBackupExists"
	ReasonNeedsCluster        xpv2.ConditionReason = "NeedsCluster"
	ReasonDockerDenied        xpv2.ConditionReason = "DockerDenied"
	ReasonBuildsDenied        xpv2.ConditionReason = "BuildsDenied"
	ReasonImageDenied         xpv2.ConditionReason = "ImageDenied"
	ReasonHomeCannotShrink    xpv2.ConditionReason = "HomeCannotShrink"
	ReasonServicesInvalid     xpv2.ConditionReason = "ServicesInvalid"
	ReasonBelowFloor          xpv2.ConditionReason = "BelowFloor"
	ReasonOverEnvironmentCap  xpv2.ConditionReason = "OverEnvironmentCap"
	ReasonOverTenantTotal     xpv2.ConditionReason = "OverTenantTotal"
	ReasonOverMachineSize     xpv2.ConditionReason = "OverMachineSize"
	ReasonContextImmutable    xpv2.ConditionReason = "ContextImmutable"
	ReasonTenantNotReady      xpv2.ConditionReason = "TenantNotReady"
	ReasonChartNotResolved    xpv2.ConditionReason = "ChartNotResolved"
	ReasonComponentRefused    xpv2.ConditionReason = "ComponentRefused"
	ReasonWaitingForBuilder   xpv2.ConditionReason = "WaitingForBuilder"
	ReasonPendingDecision     xpv2.ConditionReason = "PendingDecision"
	ReasonWaitingForPlacement xpv2.ConditionReason = "WaitingForPlacement"
	ReasonWaitingForBoundary  xpv2.ConditionReason = "WaitingForBoundary"
)

// Reasons of Admitted=False and Placed=False for an environment's class.
const (
	ReasonClassDenied       xpv2.ConditionReason = "ClassDenied"
	ReasonClassUnavailable  xpv2.ConditionReason = "ClassUnavailable"
	ReasonClassCannotChange xpv2.ConditionReason = "ClassCannotChange"
)

// Reasons of conditions that are true.
const (
	ReasonReachable xpv2.ConditionReason = "Reachable"
	ReasonGuarded   xpv2.ConditionReason = "Guarded"
	ReasonExposed   xpv2.ConditionReason = "Exposed"
	ReasonIssued    xpv2.ConditionReason = "Issued"
	ReasonGranted   xpv2.ConditionReason = "Granted"
	ReasonPlaced    xpv2.ConditionReason = "Placed"
	ReasonStands    xpv2.ConditionReason = "Stands"
	ReasonDeployed  xpv2.ConditionReason = "Deployed"
	ReasonStopped   xpv2.ConditionReason = "Stopped"
	ReasonRecord    xpv2.ConditionReason = "Record"
	ReasonPlanned   xpv2.ConditionReason = "Planned"

	ReasonNoComponents xpv2.ConditionReason = "NoComponents"
)

// Reasons of Exposed=False, CertificateReady=False, Reachable=False and Guarded=False.
const (
	ReasonNotExposed        xpv2.ConditionReason = "NotExposed"
	ReasonExposing          xpv2.ConditionReason = "Exposing"
	ReasonHostTaken         xpv2.ConditionReason = "HostTaken"
	ReasonNoCertificate     xpv2.ConditionReason = "NoCertificate"
	ReasonNameRefused       xpv2.ConditionReason = "NameRefused"
	ReasonNotOurs           xpv2.ConditionReason = "NotOurs"
	ReasonOperatorMissing   xpv2.ConditionReason = "OperatorMissing"
	ReasonRouteRefused      xpv2.ConditionReason = "RouteRefused"
	ReasonServiceMissing    xpv2.ConditionReason = "ServiceMissing"
	ReasonIssuing           xpv2.ConditionReason = "Issuing"
	ReasonIssueFailed       xpv2.ConditionReason = "IssueFailed"
	ReasonNotGuarded        xpv2.ConditionReason = "NotGuarded"
	ReasonCredentialMissing xpv2.ConditionReason = "CredentialMissing" //nolint:gosec // A reason, not a credential.
	ReasonCredentialPending xpv2.ConditionReason = "CredentialPending" //nolint:gosec // A reason, not a credential.
	ReasonCredentialRefused xpv2.ConditionReason = "CredentialRefused" //nolint:gosec // A reason, not a credential.
	ReasonCiphertextRefused xpv2.ConditionReason = "CiphertextRefused"
	ReasonCAMismatch        xpv2.ConditionReason = "CAMismatch"
	ReasonAddressRefused    xpv2.ConditionReason = "AddressRefused"
	ReasonWrongAnswer       xpv2.ConditionReason = "WrongAnswer"
)

// ReasonCredentialExpiring is the reason of CredentialCurrent=False.
const ReasonCredentialExpiring xpv2.ConditionReason = "CredentialExpiring" //nolint:gosec // A reason, not a credential.

// Reasons of GateReady. For an environment that requires sign-in, Exposed is false for the same reasons.
const (
	ReasonGated       xpv2.ConditionReason = "Gated"
	ReasonGateMissing xpv2.ConditionReason = "GateMissing"
	ReasonGateDown    xpv2.ConditionReason = "GateDown"
	ReasonSideDoor    xpv2.ConditionReason = "SideDoor"
)

// Reasons of Deployed=False and ComponentsDeployed=False.
const (
	ReasonRollingOut           xpv2.ConditionReason = "RollingOut"
	ReasonDeployFailed         xpv2.ConditionReason = "DeployFailed"
	ReasonRolledBack           xpv2.ConditionReason = "RolledBack"
	ReasonImagePull            xpv2.ConditionReason = "ImagePull"
	ReasonContainerCrashing    xpv2.ConditionReason = "ContainerCrashing"
	ReasonSettingUp            xpv2.ConditionReason = "SettingUp"
	ReasonCheckFailing         xpv2.ConditionReason = "CheckFailing"
	ReasonQuotaExceeded        xpv2.ConditionReason = "QuotaExceeded"
	ReasonUnschedulable        xpv2.ConditionReason = "Unschedulable"
	ReasonVolumeUnbound        xpv2.ConditionReason = "VolumeUnbound"
	ReasonChartRefused         xpv2.ConditionReason = "ChartRefused"
	ReasonValuesUnusable       xpv2.ConditionReason = "ValuesUnusable"
	ReasonNotAdmitted          xpv2.ConditionReason = "NotAdmitted"
	ReasonTargetUnreachable    xpv2.ConditionReason = "TargetUnreachable"
	ReasonForeignNamespace     xpv2.ConditionReason = "ForeignNamespace"
	ReasonForeignRelease       xpv2.ConditionReason = "ForeignRelease"
	ReasonNamespaceBlocked     xpv2.ConditionReason = "NamespaceBlocked"
	ReasonWaitingForDependents xpv2.ConditionReason = "WaitingForDependents"
)

// Reasons of Scheduled=False, VariablesCurrent=False and RepositoryCurrent=False, and of an expired environment's conditions.
const (
	ReasonUseUnknown    xpv2.ConditionReason = "UseUnknown"
	ReasonInUse         xpv2.ConditionReason = "InUse"
	ReasonNotCheckedOut xpv2.ConditionReason = "NotCheckedOut"
	ReasonExpired       xpv2.ConditionReason = "Expired"
)

// Reasons of DataKept and Listening.
const (
	ReasonKept         xpv2.ConditionReason = "Kept"
	ReasonNotKept      xpv2.ConditionReason = "NotKept"
	ReasonListening    xpv2.ConditionReason = "Listening"
	ReasonNotListening xpv2.ConditionReason = "NotListening"
)

// Reasons of DataKept=False and VolumesGrown=False. A backup also reports VolumeDeleting or VolumeLost for a volume that it could not
// include.
const (
	ReasonVolumeDeleting xpv2.ConditionReason = "VolumeDeleting"
	ReasonVolumeLost     xpv2.ConditionReason = "VolumeLost"
	ReasonResizing       xpv2.ConditionReason = "Resizing"
	ReasonResizeFailed   xpv2.ConditionReason = "ResizeFailed"
)

// The condition of the file systems on volumes, and its reasons.
const (
	// ConditionVolumesHealthy is false while an environment's volume is nearly full, out of inodes or read-only. On a Tenant, it is false
	// while a disk that volumes share is in such a state. It is absent if that never happened.
	ConditionVolumesHealthy xpv2.ConditionType = "VolumesHealthy"

	ReasonVolumeNearlyFull  xpv2.ConditionReason = "VolumeNearlyFull"
	ReasonVolumeOutOfInodes xpv2.ConditionReason = "VolumeOutOfInodes"
	ReasonVolumeFull        xpv2.ConditionReason = "VolumeFull"
	ReasonVolumeReadOnly    xpv2.ConditionReason = "VolumeReadOnly"
	ReasonSharedDiskFailing xpv2.ConditionReason = "SharedDiskFailing"
)

// Reasons for a Redis server that cannot save its keys: of Scheduled=False while it runs, and of DataKept=False after it was stopped.
const (
	ReasonSaveFailing xpv2.ConditionReason = "SaveFailing"
	ReasonKeysLost    xpv2.ConditionReason = "KeysLost"
)

// ReasonRestoreUnfinished is a reason of DataKept=False and Deployed=False, and of the defect of a backup that was taken in that state.
const ReasonRestoreUnfinished xpv2.ConditionReason = "RestoreUnfinished"

// Reasons of EgressReady, and of claims whose network cannot be restricted as their Tenant requires.
const (
	ReasonEnforcing           xpv2.ConditionReason = "Enforcing"
	ReasonAuditing            xpv2.ConditionReason = "Auditing"
	ReasonNoAllowlist         xpv2.ConditionReason = "NoAllowlist"
	ReasonEgressProxyStarting xpv2.ConditionReason = "EgressProxyStarting"
	ReasonEgressProxyDown     xpv2.ConditionReason = "EgressProxyDown"
	ReasonDestinationDenied   xpv2.ConditionReason = "DestinationDenied"
	ReasonHostSecretUnusable  xpv2.ConditionReason = "HostSecretUnusable"
	ReasonCannotRestrict      xpv2.ConditionReason = "CannotRestrict"
)

// Reasons of DefinitionsCurrent.
const (
	ReasonDefinitionsOutdated xpv2.ConditionReason = "DefinitionsOutdated"
	ReasonDefinitionsNotReady xpv2.ConditionReason = "DefinitionsNotReady"
	ReasonCurrent             xpv2.ConditionReason = "Current"
)

// The condition of changes that the platform does not process, and its reason.
const (
	// ConditionProcessed is false while a provider has not processed a change of the claim for two minutes. All kinds of claims may have this
	// condition. It is absent if that never happened.
	ConditionProcessed xpv2.ConditionType = "Processed"

	ReasonNotProcessed xpv2.ConditionReason = "NotProcessed"
)

// The condition of notifications, and its reasons.
const (
	// ConditionNotified reports whether a tenant's notifications and heartbeats are delivered. It is absent if the Tenant never had
	// spec.notifications.
	ConditionNotified xpv2.ConditionType = "Notified"

	ReasonDelivered        xpv2.ConditionReason = "Delivered"
	ReasonDeliveryFailed   xpv2.ConditionReason = "DeliveryFailed"
	ReasonReceiversInvalid xpv2.ConditionReason = "ReceiversInvalid"
	ReasonNoReceivers      xpv2.ConditionReason = "NoReceivers"
)
