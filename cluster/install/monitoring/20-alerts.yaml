# Steading's alerts. docs/reference/metrics.md has the same list.
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: steading
  namespace: steading-system
  labels: {app.kubernetes.io/part-of: steading}
spec:
  groups:
  - name: steading
    rules:
    - alert: SteadingDeletionBlocked
      expr: >-
        sum(steading_environments{phase="DeletionBlocked"}) > 0
      for: 1h
      labels: {severity: warning}
      annotations:
        summary: "The deletion of environments is blocked."
        description: >-
          {{ $value }} environments are waiting for their namespaces to be deleted. Their status messages give the cause: kubectl get environments.steading.dev -A
    - alert: SteadingEnvironmentFailed
      expr: >-
        sum(steading_environments{phase="Failed"}) > 0
      for: 10m
      labels: {severity: warning}
      annotations:
        summary: "An environment has failed to start."
        description: >-
          {{ $value }} environments are Failed. The first deployment or the restore of a clone has failed, or a volume is lost. Their status messages give the cause: kubectl get environments.steading.dev -A
    - alert: SteadingVolumeLost
      expr: >-
        sum by (tenant) (steading_lost_volumes) > 0
      for: 5m
      labels: {severity: critical}
      annotations:
        summary: "A volume of an environment was deleted."
        description: >-
          {{ $value }} volumes are affected. A pod that still runs may have the last copy of the files. The environments' status messages give the recovery steps: kubectl get environments.steading.dev -n tenant-{{ $labels.tenant }}
    - alert: SteadingTargetUnreachable
      expr: >-
        max by (target) (steading_target_breakers_open) > 0
      for: 10m
      labels: {severity: warning}
      annotations:
        summary: "A cluster that environments run on is unreachable."
        description: >-
          Requests to {{ $value }} clusters of kind {{ $labels.target }} are suspended, because the clusters did not respond. See the status of their Contexts.
    - alert: SteadingEdgeRemainders
      expr: >-
        max(steading_edge_remainders) > 0
      for: 1h
      labels: {severity: warning}
      annotations:
        summary: "DNS records or certificates of deleted environments could not be removed."
        description: >-
          {{ $value }} EdgeRemainders are waiting for cleanup: kubectl get edgeremainders -n steading-system
    - alert: SteadingLedgerConflicts
      expr: >-
        sum(rate(steading_ledger_conflicts_total[5m])) > 0
      for: 10m
      labels: {severity: critical}
      annotations:
        summary: "Two provider-runtime instances are active: leader election is not working."
        description: >-
          Writes to tenants' Ledgers are conflicting. Quota grants remain correct, because each write checks the resourceVersion. Look for a second provider-runtime instance.
    - alert: SteadingRegistryErrors
      expr: >-
        sum by (operation, outcome) (rate(steading_registry_operations_total{outcome!="ok",outcome!="missing"}[10m])) > 0
      for: 10m
      labels: {severity: warning}
      annotations:
        summary: "A registry returns errors or rejects the credential."
        description: >-
          Requests of kind {{ $labels.operation }} are failing with the outcome {{ $labels.outcome }}.
    - alert: SteadingQueueNotWatched
      expr: >-
        max by (tenant, pool) (steading_runners_poll_age_seconds) > 3900
      for: 5m
      labels: {severity: warning}
      annotations:
        summary: "The queue of a runner pool has not been polled successfully for more than an hour."
        description: >-
          Pool {{ $labels.pool }} of tenant {{ $labels.tenant }} cannot poll its server. The RunnerPool's condition QueueWatched gives the cause.
    - alert: SteadingRunnersFail
      expr: >-
        sum by (tenant, pool) (increase(steading_runners_verdicts_total{reason=~"StartupTimeout|RunnerExited|RegistrationLost|CredentialsLost|CreateFailed"}[1h])) > 2
      for: 10m
      labels: {severity: warning}
      annotations:
        summary: "A pool's runners are failing before they run a job, so the pool is backing off."
        description: >-
          {{ $value }} runners of pool {{ $labels.pool }} of tenant {{ $labels.tenant }} failed within an hour. The RunnerPool's condition RunnersMade and its status.recent give the cause.
    - alert: SteadingJobsWait
      expr: >-
        max by (tenant, pool) (last_over_time(steading_runners_oldest_wait_seconds[5m])) > 1800
      for: 10m
      labels: {severity: warning}
      annotations:
        summary: "A job has waited for a runner for half an hour."
        description: >-
          The job is queued for pool {{ $labels.pool }} of tenant {{ $labels.tenant }}. The RunnerPool's status.reasons gives the cause.
    - alert: SteadingBackupsFail
      expr: >-
        max by (tenant) (steading_backup_failing_environments) > 0
      for: 15m
      labels: {severity: warning}
      annotations:
        summary: "A scheduled backup failed or was missed."
        description: >-
          {{ $value }} environments of tenant {{ $labels.tenant }} are missing their scheduled backup. The Tenant's condition BackedUp gives the cause.
    - alert: SteadingBackupsOld
      expr: >-
        time() - max by (tenant) (last_over_time(steading_backup_last_success_timestamp_seconds[1h])) > 8 * 86400
      for: 2h
      labels: {severity: critical}
      annotations:
        summary: "An environment has had no successful backup for eight days."
        description: >-
          The environment belongs to tenant {{ $labels.tenant }}. The Tenant's status.backup shows the last successful backup.
    - alert: SteadingBackupsShrank
      expr: >-
        max by (tenant) (steading_backup_shrunk_environments) > 0
      for: 15m
      labels: {severity: warning}
      annotations:
        summary: "A backup has shrunk by half, or has an emptied store, so data may be lost."
        description: >-
          Earlier backups of the affected environment of tenant {{ $labels.tenant }} are kept. The Tenant's condition BackedUp names the TenantExport to annotate with steading.dev/size-accepted=true.
    - alert: SteadingRehearsalFailed
      expr: >-
        max by (tenant) (steading_backup_rehearsal_failed) > 0
      for: 15m
      labels: {severity: warning}
      annotations:
        summary: "A backup could not be restored into a temporary test environment."
        description: >-
          status.backup.rehearsal of Tenant {{ $labels.tenant }} shows which restore test failed, and why.
    - alert: SteadingRecoveryKitLate
      expr: >-
        time() - (max(last_over_time(steading_backup_kit_due_timestamp_seconds[1h])) > 0) > 0
      for: 1h
      labels: {severity: critical}
      annotations:
        summary: "The platform has not backed up its own state on schedule."
        description: >-
          A recovery kit is an hour overdue. kubectl steading doctor reports the cause and the age of the newest kit.
    - alert: SteadingComponentFailed
      expr: >-
        sum by (tenant) (steading_components{state=~"Failed|RolledBack"}) > 0
      for: 30m
      labels: {severity: warning}
      annotations:
        summary: "A component is not running as its Environment specifies."
        description: >-
          {{ $value }} components of tenant {{ $labels.tenant }} have failed or were rolled back. status.components of its Environments gives the cause.
    - alert: SteadingUpdateFailed
      expr: >-
        sum by (tenant) (steading_updates{state=~"Failed|Unknown"}) > 0
      for: 1h
      labels: {severity: warning}
      annotations:
        summary: "An automatic update has failed, or its registry cannot be read."
        description: >-
          {{ $value }} images or charts of tenant {{ $labels.tenant }} are not updated. status.updates of its Environments gives the cause.
    - alert: SteadingExternalSecretFails
      expr: >-
        sum by (tenant) (steading_external_secrets{state!="synced"}) > 0
      for: 15m
      labels: {severity: warning}
      annotations:
        summary: "A Context's credential cannot be fetched from its secret store."
        description: >-
          The Contexts of tenant {{ $labels.tenant }} report the cause. They keep using the last credential that worked, until it expires.
    - alert: SteadingCredentialOld
      expr: >-
        max by (tenant) (steading_credential_age_seconds) > 335 * 86400
      for: 1h
      labels: {severity: warning}
      annotations:
        summary: "A Context's credential is eleven months old."
        description: >-
          Certificates and tokens often expire after a year. Rotate the oldest credential of tenant {{ $labels.tenant }}.
    - alert: SteadingExportsFail
      expr: >-
        sum by (tenant) (increase(steading_backup_exports_total{outcome="failed"}[6h])) >= 2
      for: 15m
      labels: {severity: warning}
      annotations:
        summary: "Backups of a tenant keep failing."
        description: >-
          The count includes manual backups and backups before an update or a deletion. The TenantExports give the cause: kubectl get tenantexports -n tenant-{{ $labels.tenant }}
    - alert: SteadingExportsPauseLong
      expr: >-
        histogram_quantile(1, sum by (tenant, le) (increase(steading_backup_pause_seconds_bucket[6h]))) > 300
      for: 15m
      labels: {severity: warning}
      annotations:
        summary: "A backup has paused an environment for more than five minutes."
        description: >-
          A backup fails when its pause reaches maxPause. The TenantExports of tenant {{ $labels.tenant }} record each pause in pausedSeconds.
    - alert: SteadingGateDown
      expr: >-
        sum by (tenant) (steading_gated_environments{reason="GateDown"}) > 0
      for: 5m
      labels: {severity: critical}
      annotations:
        summary: "The auth proxy (gate) has no ready pod."
        description: >-
          URLs that require sign-in are unavailable, and requests do not start stopped environments. The condition GateReady of {{ $value }} environments of tenant {{ $labels.tenant }} names the cluster.
    - alert: SteadingGateCannotWrite
      expr: >-
        sum(rate(steading_gate_failed_writes_total[5m])) > 0
      for: 10m
      labels: {severity: warning}
      annotations:
        summary: "The auth proxy (gate) cannot write to the API server."
        description: >-
          Requests do not start stopped environments and do not count as activity. The proxy's log has the cause: kubectl logs -n steading-gate deployment/steading-gate
    - alert: SteadingGateOverflows
      expr: >-
        sum(rate(steading_gate_overflows_total[5m])) > 0
      for: 10m
      labels: {severity: warning}
      annotations:
        summary: "The auth proxy (gate) is rejecting requests because too many are waiting."
        description: >-
          An environment with many visitors does not start, or its app does not listen: kubectl get environments.steading.dev -A
    - alert: SteadingLoginDown
      expr: >-
        max(up{job="steading-system/steading-login"}) == 0
      for: 5m
      labels: {severity: critical}
      annotations:
        summary: "No pod of the login service is responding."
        description: >-
          Nobody can sign in at the identity provider. Look at the Deployment steading-login in the namespace steading-system.
    - alert: SteadingSignInsFail
      expr: >-
        sum(increase(steading_login_sign_ins_total{outcome="failed"}[30m])) >= 3
        unless sum(increase(steading_login_sign_ins_total{outcome="ok"}[30m])) > 0
      for: 5m
      labels: {severity: warning}
      annotations:
        summary: "Sign-ins fail, and none has succeeded for half an hour."
        description: >-
          The identity provider may be unavailable, or the client secret may have expired: kubectl logs -n steading-system deployment/steading-login
    - alert: SteadingProviderBehind
      expr: >-
        max by (name) (deriv(workqueue_depth{job=~"steading-system/steading-provider-.*"}[10m])) > 0
      for: 10m
      labels: {severity: warning}
      annotations:
        summary: "A provider is falling behind."
        description: >-
          The work queue of controller {{ $labels.name }} is growing.
    - alert: SteadingSharedEnvironmentFailed
      expr: >-
        sum by (tenant) (steading_problems{problem="EnvironmentFailed"}) > 0
      for: 10m
      labels: {severity: warning}
      annotations:
        summary: "A shared environment that was running has failed."
        description: >-
          {{ $value }} environments of tenant {{ $labels.tenant }} without spec.person have failed. Their status messages give the cause: kubectl get environments.steading.dev -n tenant-{{ $labels.tenant }}
    - alert: SteadingEnvironmentExpiring
      expr: >-
        sum by (tenant) (steading_problems{problem="EnvironmentExpiring"}) > 0
      for: 5m
      labels: {severity: warning}
      annotations:
        summary: "An environment expires within three days, with its data."
        description: >-
          {{ $value }} environments of tenant {{ $labels.tenant }} are affected. kubectl steading doctor prints the command that postpones each expiry.
    - alert: SteadingRestoreInterrupted
      expr: >-
        sum by (tenant) (steading_problems{problem="RestoreInterrupted"}) > 0
      for: 5m
      labels: {severity: critical}
      annotations:
        summary: "A restore was interrupted, so an environment's data may be inconsistent."
        description: >-
          {{ $value }} environments of tenant {{ $labels.tenant }} are affected. Their condition DataKept gives the recovery steps.
    - alert: SteadingVolumeFailing
      expr: >-
        sum by (tenant) (steading_problems{problem=~"VolumeFailing|SharedDiskFailing|KeysLost"}) > 0
      for: 5m
      labels: {severity: warning}
      annotations:
        summary: "A volume is nearly full or read-only."
        description: >-
          Volumes of tenant {{ $labels.tenant }} reject writes, or soon will. kubectl steading status names the volumes.
    - alert: SteadingBackupsBlocked
      expr: >-
        sum by (tenant) (steading_problems{problem=~"BackupsBlocked|FinalBackupFailed"}) > 0
      for: 15m
      labels: {severity: warning}
      annotations:
        summary: "Backups cannot run as scheduled, or the backup before a deletion has failed."
        description: >-
          The condition BackedUp of Tenant {{ $labels.tenant }}, or the condition DeletionSaved of one of its Environments, gives the cause.
    - alert: SteadingClaimDeletionBlocked
      expr: >-
        sum by (tenant) (steading_problems{problem="DeletionBlocked"}) > 0
        unless on () sum(steading_problems{problem="DeletionBlocked"}) <= sum(steading_environments{phase="DeletionBlocked"})
      for: 1h
      labels: {severity: warning}
      annotations:
        summary: "The deletion of a claim is blocked."
        description: >-
          {{ $value }} claims of tenant {{ $labels.tenant }} are affected. Their status messages give the cause.
    - alert: SteadingContextUnreachable
      expr: >-
        sum by (tenant) (steading_problems{problem="ContextUnreachable"}) > 0
      for: 10m
      labels: {severity: warning}
      annotations:
        summary: "The platform cannot connect to the cluster or machine of a Context."
        description: >-
          {{ $value }} Contexts of tenant {{ $labels.tenant }} are affected. Their condition Reachable gives the cause.
    - alert: SteadingPoolBlocked
      expr: >-
        sum by (tenant) (steading_problems{problem="PoolBlocked"}) > 0
      for: 10m
      labels: {severity: warning}
      annotations:
        summary: "A runner pool cannot start runners."
        description: >-
          {{ $value }} pools of tenant {{ $labels.tenant }} are affected. Their conditions QueueWatched and RunnersMade give the cause.
    - alert: SteadingCredentialExpiring
      expr: >-
        sum by (tenant) (steading_problems{problem=~"CredentialExpiring|InvitationExpiring"}) > 0
      for: 1h
      labels: {severity: warning}
      annotations:
        summary: "A Context's credential or a CI invitation expires within 30 days, or has expired."
        description: >-
          {{ $value }} credentials of tenant {{ $labels.tenant }} are affected. kubectl steading doctor lists them, with the remedy.
    - alert: SteadingStoreNearlyFull
      expr: >-
        max by (tenant) (steading_backup_store_tenant_bytes) > 0
        and on () max(steading_backup_store_free_bytes) <= 0.2 * max(steading_backup_store_capacity_bytes)
        or on () max(steading_backup_store_free_bytes) <= 0.2 * max(steading_backup_store_capacity_bytes)
      for: 15m
      labels: {severity: warning}
      annotations:
        summary: "The built-in object store is at least 80% full."
        description: >-
          The store refuses backups that do not fit. kubectl steading doctor prints the command that frees up space.
