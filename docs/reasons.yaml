# The meaning, the remedy and the class of each reason in apis/v1alpha1/conditions.go. After a change, run make generate. It writes
# docs/reference/conditions.md, docs/reference/status.md, internal/claimstatus and Argo CD's health check from this file.
#
#   conditions  the condition types that can have the reason
#   do          the remedy, for the manual and for the plugin; docs/remedy.go defines the placeholders, such as {logs}
#   class       failure  a user or an operator has to act (the default)
#               wait     it resolves by itself
#               note     the condition is false, but that is intended or harmless
#               ok       the condition is in its normal state, usually true
#   routine     every new environment can pass through it, so the function does not report it during a first deployment
#   secondary   it only points to another condition, so the plugin never shows it as the cause
#   except      another class for the function, the plugin or argocd, and why
#   external    Crossplane or provider-engine defines it, so it has only a class here
Creating: {external: true, class: wait, routine: true}
Waiting: {external: true, class: wait}
Pulling: {external: true, class: wait}
FatalError: # Crossplane sets it, with the status Unknown, until the function responds again.
  external: true
  class: wait
  except:
    argocd:
      class: failure
      why: No change is applied while the function fails, and the claim's other conditions still describe an earlier state.
Deleting:
  external: true
  class: wait
  except:
    argocd:
      class: failure
      why: A claim that is not being deleted has this reason only if one of its resources was deleted manually.
UnknownContext:
  conditions: [Placed]
  means: The tenant has no such Context.
  do: Choose a Context that the message lists, or create the Context.
ContextNotRunning:
  conditions: [Placed]
  means: The named Context is down, or has `spec.drain`.
  do: Read the Context's message, or choose another Context.
ContextFull:
  conditions: [Placed]
  means: The named Context is full. Environments that are being deleted also count.
  do: Move an environment off that Context, raise its `maxEnvironments`, or choose another Context.
PlatformClusterDenied:
  conditions: [Placed]
  means: The Tenant's `spec.platformCluster` forbids the platform's cluster.
  do: Use a Context, or have the operator allow it.
NoContextRunning:
  conditions: [Placed]
  means: None of the tenant's Contexts is running.
  do: Repair one of the Contexts.
AllContextsFull:
  conditions: [Placed]
  means: Every running Context is full.
  do: Back up and delete an environment, raise a Context's `maxEnvironments`, or add a Context.
EnvironmentLimitReached:
  conditions: [Admitted]
  means: The tenant has reached `spec.quota.maxEnvironments`.
  do: Back up and delete an environment, or have the operator raise the limit.
PersonLimitReached:
  conditions: [Admitted]
  means: The environments of the user in `spec.person` would exceed the Tenant's `spec.quota.perPerson`.
  do: Back up and delete one of that user's environments, reduce the size of one, or have the operator raise the limit.
LastBackupExists:
  conditions: [Admitted]
  means: The claim was applied from a manifest, and the last backup of a deleted environment with the same name still exists. Nothing was created.
  do: "Set `spec.from: {}` in the manifest to restore the data, or set the annotation in the message to start empty."
NeedsCluster:
  conditions: [Admitted]
  means: The claim uses a feature that machines do not support.
  do: Remove the named settings, or create the environment on a cluster.
DockerDenied:
  conditions: [Admitted]
  means: The Tenant does not allow the docker sidecar.
  do: Set `spec.docker.enabled` to false, or have the operator allow it.
CannotRestrict:
  conditions: [Admitted, RunnersMade]
  means: The network has to be restricted, which is not possible with docker, on a machine, in a virtual machine or in a privileged namespace.
  do: Remove the setting that the message names, or have the operator change `spec.network` of the Tenant.
Enforcing:
  conditions: [EgressReady]
  class: ok
  means: The pods reach only the listed hosts.
Auditing:
  conditions: [EgressReady]
  class: ok
  means: Unlisted hosts are allowed, and recorded in `status.egress.refusals`.
NoAllowlist:
  conditions: [EgressReady]
  class: ok
  means: The environment no longer has an allowlist of hosts.
EgressProxyStarting:
  conditions: [EgressReady, RunnersMade]
  class: wait
  routine: true
  means: The egress proxy is starting, or is loading a changed allowlist.
  do: Wait a few seconds.
EgressProxyDown:
  conditions: [EgressReady, RunnersMade]
  means: The egress proxy cannot be created or does not run, so the pods can neither resolve names nor reach hosts.
  do: Have the operator check the Deployment that the message names.
DestinationDenied:
  conditions: [EgressReady, RunnersMade]
  means: An entry of `spec.network` exceeds the Tenant's limit, or is a wildcard for a public suffix, and has no effect. Or the allowlist does not have the host of `spec.repository`.
  do: Add the repository's host, remove the entry, or have the operator add it to `spec.network.limit` of the Tenant.
HostSecretUnusable:
  conditions: [EgressReady]
  means: The Secret with a host's credential is missing or invalid. Requests to the host are sent without the credential.
  do: Create or correct the Secret that the message names.
BuildsDenied:
  conditions: [Admitted]
  means: The environment is a builder, and the Tenant does not allow builds.
  do: Build with `up --builder docker`, or have the operator set `spec.builds` of the Tenant.
ClassDenied:
  conditions: [Admitted]
  means: The operator has no such class, or the Tenant does not allow it.
  do: Choose one that the message lists, or have the operator add it to `spec.classes` of the Tenant.
ClassUnavailable:
  conditions: [Placed]
  means: The cluster does not have the runtime class, the storage class or the nodes that the class requires.
  do: Add what the message names to the cluster, or choose another class or Context.
ClassCannotChange:
  conditions: [Admitted]
  means: The environment is running, or the new class specifies a different storage class than its volumes have.
  do: Stop the environment. For another storage class, create a new environment from a backup.
ImageDenied:
  conditions: [Admitted]
  means: The image is not allowed.
  do: Choose another image, or have the operator add the image to `spec.allowedImages` of the ClusterProviderConfig.
HomeCannotShrink:
  conditions: [Admitted]
  means: The size in `spec.runtime.home` is smaller than the existing volume.
  do: Set the size to that of the volume, or remove the setting.
ServicesInvalid:
  conditions: [Admitted]
  means: A service references a volume or a service that does not exist, has a name that is already in use, or has a circular dependency.
  do: Correct what the message names in `spec.services`.
BelowFloor:
  conditions: [Admitted]
  means: The size is too small for the runtime, services and components.
  do: Raise the named field of `spec.size`. To run the default image with a smaller size, set `spec.runtime` to `{}`.
OverEnvironmentCap:
  conditions: [Admitted]
  means: The size is too large for one environment.
  do: Lower the named field of `spec.size`, or have the operator raise `spec.quota.perEnvironment`.
OverTenantTotal:
  conditions: [Admitted]
  means: The tenant's total quota is used up.
  do: Lower the size, back up and delete an environment, or have the operator raise `spec.quota.total`.
OverMachineSize:
  conditions: [Admitted]
  means: The size is larger than the CPUs or the memory of the environment's machine.
  do: Lower the named field of `spec.size`, or choose a Context with a larger machine.
ContextImmutable:
  conditions: [Placed, Reachable]
  means: An environment, or a Context with environments, cannot move to another cluster or machine.
  do: Revert the change. `kubectl steading move` moves an environment with its data.
TenantNotReady:
  conditions: [Admitted]
  except:
    argocd:
      class: wait
      why: One sync may apply a Tenant together with its environments.
  means: The Tenant is missing, being deleted, or not ready.
  do: See the Tenant's conditions.
ChartNotResolved:
  conditions: [Admitted]
  means: A chart cannot be fetched, or the runtime chart is too old for the claim.
  do: Have the operator check `spec.runtimeChart`, `spec.components` and `spec.pullSecretRef` of the ClusterProviderConfig.
ComponentRefused:
  conditions: [Admitted]
  means: A component's chart is not found or cannot be sized, or its values are too long.
  do: Correct the component, or have the operator publish or allow the chart.
PendingDecision:
  conditions: [Admitted, BackedUp, HomeReady, Notified, Placed, QueueWatched, Reachable, RunnersMade]
  class: wait
  routine: true
  means: Admission has not decided on the claim yet, or a provider has not reported its first result.
NotProcessed:
  conditions: [Processed]
  class: wait
  means: A component of the platform has not processed the claim's last change for two minutes. The change is applied once that component works again.
  do: Ask an operator to run `kubectl steading doctor`, which checks Crossplane, the composition function and the providers.
WaitingForBuilder:
  conditions: [Admitted]
  class: wait
  means: A builder holds the quota that the environment needs, and stops when its build has finished.
  do: Wait, or stop the builder with `kubectl steading stop`.
WaitingForPlacement:
  conditions: [Admitted, BoundaryReady, Exposed]
  class: wait
  routine: true
  secondary: true
  means: The environment is not placed or admitted yet.
  do: See `Placed`, then `Admitted`.
WaitingForBoundary:
  conditions: [ComponentsDeployed, Deployed]
  class: wait
  routine: true
  secondary: true
  means: The namespace is not ready yet.
  do: See `BoundaryReady`.
Reachable:
  conditions: [Reachable]
  class: ok
  means: The cluster responds. If there is a message, it reports that a newer credential does not work.
Guarded:
  conditions: [Guarded]
  class: ok
  means: The admission policies are installed.
Exposed:
  conditions: [Exposed]
  class: ok
  means: The DNS names and routes exist.
Issued:
  conditions: [CertificateReady]
  class: ok
  means: The certificate has been issued and copied to the environment.
Granted:
  conditions: [Admitted]
  class: ok
  means: Admission has granted the environment's request.
Placed:
  conditions: [Placed]
  class: ok
  means: A cluster was chosen. Usually shown as `Requested`, `FirstWithRoom` or `PlatformFallback`.
Stands:
  conditions: [BoundaryReady, HomeReady]
  class: ok
  means: The namespace is ready.
Deployed:
  conditions: [ComponentsDeployed, Deployed]
  class: ok
  means: The requested version is running.
Stopped:
  conditions: [ComponentsDeployed, Deployed]
  class: ok
  means: The environment is scaled to zero, as requested.
Record:
  conditions: [Placed, BoundaryReady, Deployed, ComponentsDeployed, Exposed, CertificateReady]
  class: note
  means: There is nothing to deploy.
NoComponents:
  conditions: [ComponentsDeployed]
  class: ok
  means: All components were removed.
Planned:
  conditions: [Admitted, Placed]
  class: note
  except:
    function:
      class: wait
      why: "`status.message` of a planned environment points to `status.plan`."
  means: Nothing is created. `status.plan` shows what would be created.
NotExposed:
  conditions: [Exposed, CertificateReady]
  class: note
  routine: true
  means: Exposure is disabled, or the cluster has no `ingress` and `zone`. Hostnames under `localhost` get no certificate.
  do: To expose the environment, set both fields.
Exposing:
  conditions: [Exposed, GateReady]
  class: wait
  routine: true
  means: The routes have not been accepted yet, or the auth proxy (gate) is starting.
  do: If this persists, check the ingress controller or Gateway.
HostTaken:
  conditions: [Exposed, CertificateReady]
  means: Another route or tenant already uses the hostname.
  do: Remove the conflicting route, or use another zone.
NoCertificate:
  conditions: [CertificateReady]
  means: There is no issuer, or no Gateway listener with a certificate for the host.
  do: Have the operator set `spec.certificates.issuerRef` of the ClusterProviderConfig, or add the listener.
NameRefused:
  conditions: [Exposed, CertificateReady]
  means: A hostname is too long for DNS.
  do: Use a shorter environment name, service name or zone.
NotOurs:
  conditions: [Exposed, CertificateReady]
  means: An object that does not belong to this claim already has the required name.
  do: Remove or rename that object.
OperatorMissing:
  conditions: [Exposed, CertificateReady]
  means: external-dns, cert-manager or the Gateway API is missing.
  do: Install what the message names. With a wildcard record in DNS, set `ingress.wildcardRecord` instead of installing external-dns.
RouteRefused:
  conditions: [Exposed]
  means: The Gateway refused the route.
  do: Allow the environment's namespace on its listener.
Gated:
  conditions: [GateReady]
  class: ok
  means: Requests pass through the auth proxy (gate), or no longer need it.
GateMissing:
  conditions: [Exposed, GateReady]
  means: The operator has not enabled the auth proxy (gate), or it cannot be installed on the cluster. URLs that require sign-in are not published.
  do: Set `spec.gate` in the ClusterProviderConfig, or give the Context's credential the permission that the message names. Or set `spec.expose.access` to `Public`.
GateDown:
  conditions: [Exposed, GateReady]
  means: No pod of the auth proxy (gate) is ready. URLs that require sign-in stay unreachable, and requests do not start the environment.
  do: Check the pods in the namespace `steading-gate` of the environment's cluster.
SideDoor:
  conditions: [Exposed, GateReady]
  means: A route or a network policy in the environment's namespace bypasses sign-in.
  do: Disable it in the values of the component that created it, or delete it.
ServiceMissing:
  conditions: [Exposed]
  means: The exposed Service or port does not exist.
  do: Correct `spec.expose.services`, or wait until the component is deployed.
Issuing:
  conditions: [CertificateReady]
  class: wait
  routine: true
  means: The certificate is being issued.
  do: If this persists, check the Certificate in `steading-edge`.
IssueFailed:
  conditions: [CertificateReady]
  means: cert-manager failed, and will retry.
  do: Check the issuer.
NotGuarded:
  conditions: [Guarded]
  means: The admission policies could not be installed. Environments are still placed on the cluster.
  do: Use Kubernetes 1.30 or newer, and let the credential manage ValidatingAdmissionPolicies and their bindings.
CredentialMissing:
  conditions: [Reachable]
  means: The credential is missing or in the wrong form, such as a kubeconfig.
  do: Provide the key `token`, or `tls.crt` and `tls.key`.
CredentialPending:
  conditions: [Reachable]
  class: wait
  means: The credential has not been fetched yet.
  do: If this persists, check External Secrets.
CredentialRefused:
  conditions: [DeletionBlocked, Exposed, Reachable]
  means: The credential is invalid, or does not have the required permissions.
  do: Replace the credential, or grant the permissions.
CredentialExpiring:
  conditions: [CredentialCurrent]
  means: The Context's token or certificate expires within 30 days, or has expired.
  do: Put a new credential into the source that `spec.credentials` names.
CiphertextRefused:
  conditions: [Reachable]
  means: The ciphertext is for another platform, tenant, context, server or CA.
  do: Encrypt the credential again.
CAMismatch:
  conditions: [DeletionBlocked, Exposed, Reachable]
  means: The server's certificate cannot be verified.
  do: Correct `caBundle` or `server`.
AddressRefused:
  conditions: [DeletionBlocked, Exposed, QueueWatched, Reachable]
  means: The server has a loopback, link-local or control plane IP address, or uses plain HTTP.
  do: Use another server, or have the operator add it to `allowedTargets` (for Forgejo, `allowedServers`).
WrongAnswer:
  conditions: [DeletionBlocked, Exposed, QueueWatched, Reachable]
  means: The server is not the expected one, responds with a redirect, does not use TLS, or sends too much data.
  do: Check the server's URL and any proxy. If a runner pool's organization or repository was renamed, correct the pool's `scope`.
RollingOut:
  conditions: [ComponentsDeployed, Deployed]
  class: wait
  routine: true
  means: Helm is deploying, or pods are starting.
DeployFailed:
  conditions: [ComponentsDeployed, Deployed]
  means: The Helm operation or the start of a container failed, and will be retried.
  do: Fix the cause in the message. For a component, correct its `values`.
RolledBack:
  conditions: [ComponentsDeployed, Deployed]
  means: The change failed, and the previous version is running.
  do: Fix the cause in the message. To retry the same change, run `kubectl steading up --force-recreate` for a compose project, or the CI job for a preview. Otherwise revert the change first. {failedlog}
ImagePull:
  conditions: [ComponentsDeployed, Deployed]
  means: The image cannot be pulled.
  do: Check {image}, whether its registry requires credentials, and whether the cluster can reach that registry.
ContainerCrashing:
  conditions: [ComponentsDeployed, Deployed]
  means: A container keeps exiting, or cannot start.
  do: "Read the container's log: `{logs}`"
SettingUp:
  conditions: [Deployed]
  class: wait
  means: The steps of `spec.runtime.setup` are running, or the ready check that follows them does not pass yet.
  do: "Follow the output of the set-up steps: `{logs} -f`"
CheckFailing:
  conditions: [Deployed]
  class: wait
  means: The runtime is running, but the check of `spec.runtime.ready` does not pass.
  do: "If {container} should be ready by now, fix {check} or read its log: `{logs}`"
QuotaExceeded:
  conditions: [ComponentsDeployed, Deployed]
  means: A pod or a volume does not fit the environment's quota.
  do: Raise `spec.size` as the message suggests, or remove other pods or retained volumes.
Unschedulable:
  conditions: [ComponentsDeployed, Deployed]
  except:
    argocd:
      class: wait
      why: An autoscaler may add a node. The health is `Degraded` once the deployment has failed.
  means: No node has enough capacity for the pod.
  do: Wait for the autoscaler, add capacity to the cluster, or lower `spec.size`.
VolumeUnbound:
  conditions: [ComponentsDeployed, Deployed]
  means: The cluster has not provisioned a volume of the pod.
  do: Have the cluster's administrator check its default StorageClass with `kubectl steading doctor`.
ValuesUnusable:
  conditions: [ComponentsDeployed, Deployed]
  means: A Secret or ConfigMap that the claim references is missing, malformed or too large.
  do: Create or correct it.
NotAdmitted:
  conditions: [ComponentsDeployed, Placed]
  class: wait
  routine: true
  secondary: true
  means: The environment was not admitted.
  do: See `Admitted`.
ChartRefused:
  conditions: [ComponentsDeployed, Deployed]
  means: The chart does not render, or breaks a rule for charts.
  do: Correct the chart or its values.
TargetUnreachable:
  conditions: [DeletionBlocked, Exposed, Reachable]
  means: The cluster or machine does not respond, or its requests fail.
  do: Fix the cause that the message names, or check that the platform can connect to the cluster or machine. Only if it is permanently lost, have an operator abandon the claim.
ForeignNamespace:
  conditions: [BoundaryReady, CertificateReady, Exposed, HomeReady]
  means: A namespace that does not belong to this claim already has this name.
  do: Remove that namespace, rename the claim, or have an operator set `steading.dev/adopt-from`.
ForeignRelease:
  conditions: [ComponentsDeployed, Deployed]
  means: A Helm release that does not belong to this claim already has this name.
  do: Uninstall that release.
NamespaceBlocked:
  conditions: [DeletionBlocked]
  means: Objects or finalizers block the deletion of the namespace.
  do: Most are removed automatically. If the objects in the message remain for several minutes, remove them.
WaitingForDependents:
  conditions: [DeletionBlocked]
  class: wait
  except:
    plugin:
      class: failure
      why: The plugin points to the resource that delays a deletion.
  means: Other resources still depend on this resource.
  do: Delete the dependent resources, or wait.
DefinitionsOutdated:
  conditions: [DefinitionsCurrent, DeletionBlocked]
  means: A CRD or XRD is older than the software.
  do: Update the named package.
DefinitionsNotReady:
  conditions: [DefinitionsCurrent, DeletionBlocked]
  class: wait
  means: A kind is not installed yet.
  do: If this persists, install the named package.
Current:
  conditions: [CredentialCurrent, DefinitionsCurrent, DeletionSaved, Observed, Processed, RepositoryCurrent, Scheduled, Updated, VariablesCurrent, VolumesGrown, VolumesHealthy]
  class: ok
  means: The subject of the condition is up to date.
UpdateAvailable:
  conditions: [Updated]
  class: ok
  means: A newer version is waiting for its window, for a request, or for the environment to run.
  do: To apply it now, run `kubectl steading update`.
Updating:
  conditions: [ComponentsDeployed, Deployed, Updated]
  class: wait
  means: An update, its backup or its rollback is in progress, or the registry is being queried for the first time.
UpdateFailed:
  conditions: [Deployed, Updated]
  means: A newer version failed, and was rolled back. The message reports what happened to the data.
  do: Deploy a fixed version, or try again with `kubectl steading update`.
UpdatesUnknown:
  conditions: [Updated]
  means: The registry cannot be queried, or `update` cannot be parsed. The running version is not changed.
  do: Fix the cause in the message.
Polled:
  conditions: [QueueWatched]
  class: ok
  means: The last poll succeeded.
TokenMissing:
  conditions: [QueueWatched]
  means: The token's Secret or key is missing.
  do: Create it.
TokenRefused:
  conditions: [QueueWatched]
  means: The server refuses the token.
  do: Store a token with the scope that the message names.
ScopeGone:
  conditions: [QueueWatched]
  means: The organization or repository is missing or hidden, or has Actions disabled.
  do: Check the pool's `scope`, the token's owner, and the Actions setting.
ServerUnreachable:
  conditions: [QueueWatched]
  means: The server returns errors, or does not respond.
  do: Repair the server, or correct `spec.forgejo` or `spec.gitea`.
ServerUnsupported:
  conditions: [QueueWatched]
  means: The server is older than Forgejo 15 or Gitea 1.25, or is not of the kind that the pool names.
  do: Upgrade it, or use the field that the message names.
WaitingForQueue:
  conditions: [RunnersMade]
  class: wait
  secondary: true
  means: The state of the job queue is unknown, so no runners are created. Existing runners continue.
  do: See `QueueWatched`.
Making:
  conditions: [RunnersMade]
  class: ok
  means: Runners are created as needed.
BackingOff:
  conditions: [RunnersMade]
  means: Runners failed without a job, so the pool waits until `status.nextTryTime`.
  do: Fix the cause in the message. New runner settings, or a new token after `CreateFailed`, are tried immediately.
Suspended:
  conditions: [RunnersMade, BackedUp]
  class: note
  except:
    argocd:
      class: failure
      why: The message of a healthy Tenant mentions that its backups have stopped. A suspended RunnerPool is `Healthy`.
  means: A RunnerPool's `spec.suspend` is true, or a Tenant's backups have stopped because the platform's backup storage was removed.
  do: Revert that change.
JobNamespaceRefused:
  conditions: [RunnersMade]
  means: The job namespace is missing, does not belong to this tenant, or has a class that the pool cannot use.
  do: Have an operator create it with the label `steading.dev/runners-for`, or correct its label `steading.dev/class`.
TemplateRefused:
  conditions: [RunnersMade]
  means: The template is invalid, or requests something that is not allowed.
  do: Change the named field.
ScheduleRefused:
  conditions: [BackedUp, RunnersMade, Scheduled]
  means: A cron expression, time zone or time is invalid. A pool ignores that window.
  do: Correct it.
RunnerImageMissing:
  conditions: [RunnersMade]
  means: No `runnerImage` is set.
  do: Set it in the claim or the ClusterProviderConfig.
KubeVirtMissing:
  conditions: [RunnersMade]
  means: The cluster has no KubeVirt.
  do: Install it, or use `spec.pod`.
EngineGroupRefused:
  conditions: [RunnersMade]
  means: provider-engine or the EngineGroup is missing, or the group is closed to the job namespace.
  do: Have an operator open a group to the job namespace, and set `spec.engine.group` to that group.
GuardRailsNotWritten:
  conditions: [RunnersMade]
  means: The job namespace could not be prepared.
  do: Fix the cause in the message.
Held:
  conditions: [Paused]
  class: wait
  means: A backup or a restore has frozen the workloads, or scaled them to zero. The message reports which, and the deadline of the pause.
Resumed:
  conditions: [Paused]
  class: ok
  means: The environment is not paused.
NoDestination:
  conditions: [Restored, BackedUp]
  means: provider-backup has no usable ClusterProviderConfig or bucket.
  do: Have an operator set backups up.
BundleRefused:
  conditions: [Restored]
  means: The backup is missing or damaged, belongs to another tenant, or does not match the claim. Nothing was created.
  do: Correct what the message names, or delete the environment and clone another backup. Without `spec.from`, the environment starts empty.
Restoring:
  conditions: [Restored]
  class: wait
  means: The backup is being verified or copied.
Restored:
  conditions: [Restored]
  class: ok
  means: The backup's data has been restored.
PartiallyRestored:
  conditions: [Restored]
  class: ok
  means: Everything was restored except the data that the message lists, such as a dump that its service can no longer load.
  do: If you need that data, correct the cause in the message, and load the data again with `kubectl steading restore NAME --from BACKUP`, or with `--data-from ENVIRONMENT` for the data of another environment.
DataCheckFailed:
  conditions: [Restored]
  class: ok
  means: A database was restored from files, but its server did not start with them, or rejected the configured password.
  do: Give the database the password and the version that it had in the backup, or restore a backup that has a dump. If you have repaired the database itself, take a backup, which checks it again.
DataKept:
  conditions: [Restored]
  class: note
  means: The environment runs without a finished restore. It was adopted with its data, `spec.from` was removed before the restore began, or a failed restore was accepted.
RestoreFailed:
  conditions: [Restored]
  means: A store could not be restored, a hook has failed, or the clone would share a bucket with its source. The environment stays stopped, even if you remove `spec.from`.
  do: Change the claim to fix the cause in the message. The restore then starts again.
OtherAddress:
  conditions: [SourceDiffers]
  class: ok
  means: The data was written under another URL, and may still refer to that URL.
  do: If the application stores its URL, rewrite it with an `afterRestore` hook.
VersionsUnknown:
  conditions: [SourceDiffers]
  class: ok
  means: The versions that wrote the data cannot be compared with the running versions, or an earlier release created the backup.
  do: Check that the running versions can read the data.
OlderVersion:
  conditions: [SourceDiffers]
  class: ok
  means: The data was written by a newer version than the running one. It was restored because of `skipVersionCheck`, or because it is a safety copy.
  do: Deploy the version that the message names.
OtherMajorVersion:
  conditions: [SourceDiffers]
  class: ok
  means: A database was restored from files that an earlier major version wrote.
  do: If the database does not start, deploy the version that the message names, or restore a backup that has a dump.
OnSchedule:
  conditions: [BackedUp]
  class: ok
  means: No scheduled backup has failed or is overdue.
ExportFailed:
  conditions: [BackedUp, DeletionSaved, DeletionBlocked]
  means: The newest backup of an environment failed.
  do: Fix the cause in the message, and take a new backup. The last backup before a deletion is retried, but a backup that a user requested is not.
Exporting:
  conditions: [DeletionSaved]
  class: wait
  means: A removed component or an expired environment is being backed up before it is deleted.
WindowMissed:
  conditions: [BackedUp]
  means: A backup could not start within `spec.backup.window`.
  do: Check whether provider-backup was running, or raise its `maxConcurrent`. A completed TenantExport clears this reason.
RehearsalFailed:
  conditions: [BackedUp]
  means: The last restore test failed, or did not finish within `spec.backup.window`.
  do: Fix the cause in the message. The next successful restore test clears this reason.
NoSchedule:
  conditions: [BackedUp]
  class: note
  means: The Tenant's `spec.backup.schedule` is `none`, and none of its environments has a schedule, so no backups are scheduled.
  do: Remove that value, or set `spec.backup.schedule` on each Environment that needs backups.
StoreNearlyFull:
  conditions: [BackedUp]
  means: The built-in object store, which all tenants share, is at least 80% full. Backups still succeed while they fit.
  do: Have an operator run `kubectl steading doctor`, which prints the command that frees up space.
ServerBroken:
  conditions: [BackedUp]
  means: A database did not respond during its environment's newest backup, so its files were copied instead of a dump.
  do: Fix the database, or restore an earlier backup. The next backup that dumps the database clears this reason.
HookFailed:
  conditions: [BackedUp]
  means: A `beforeBackup` hook failed during its environment's newest backup, so the data was copied without it.
  do: Fix the hook. The next backup in which it succeeds clears this reason.
BundleShrunk:
  conditions: [BackedUp]
  means: An environment's backup shrank by more than half, or one of its volumes, databases or Secrets was emptied. Earlier backups are kept.
  do: If no data was lost, annotate the TenantExport that the message names with `steading.dev/size-accepted=true`.
DataOmitted:
  conditions: [BackedUp]
  means: An environment's newest backup omits something that an earlier backup has, such as a deleted Secret. The earlier backup is kept.
  do: Fix the cause that the message names, or restore the earlier backup. If the omission is intended, run the command in the message.
BackupHeld:
  conditions: [BackedUp]
  means: A backup is due for deletion, but a refused clone, a lost volume or an interrupted restore still needs it.
  do: Correct or delete the clone, or restore the environment, before the date in the message.
BackupsOverdue:
  conditions: [BackedUp]
  means: Backups that should already have been deleted have got seven more days.
  do: Restore or download the backups that you still need, before the date in the message.
Delivered:
  conditions: [Notified]
  class: ok
  means: Every URL has accepted the last notification or heartbeat.
NoReceivers:
  conditions: [Notified]
  class: ok
  means: The Tenant no longer has `spec.notifications`.
DeliveryFailed:
  conditions: [Notified]
  means: A recipient did not accept a notification or a heartbeat. The delivery is retried, and the other recipients are not affected.
  do: Have an operator check the receiver, and its URL in the Secret that `spec.notifications.secretRef` names.
ReceiversInvalid:
  conditions: [Notified]
  means: The Secret that `spec.notifications.secretRef` names is missing, has no URL, or has an invalid URL. Valid URLs still get notifications.
  do: Have an operator create or correct the Secret.
BackupInFuture:
  conditions: [BackedUp]
  means: A backup is dated in the future, so the platform's clock is wrong now, or was wrong at that time. The schedule and the retention policy ignore that backup, and a restore prefers other backups.
  do: Check the clocks of the nodes. If they are correct, delete the backup with the command in the message.
UseUnknown:
  conditions: [Scheduled]
  means: Activity cannot be measured, so the idle timeout does not stop the environment. Its working hours still apply.
  do: Check the claim's events, and whether `kubectl exec` works in the environment. With the docker sidecar, use working hours instead.
InUse:
  conditions: [VariablesCurrent]
  class: wait
  except:
    argocd:
      class: failure
      why: The message of a healthy environment mentions the pending restart.
  means: The data of `spec.runtime.envFrom` has changed, and the restart waits until the runtime is idle.
  do: Close shells and connections, or stop and start the environment.
NotCheckedOut:
  conditions: [RepositoryCurrent]
  means: Checking out `spec.repository.ref` failed or would have lost work, or the clone is missing submodules, LFS files or attributes.
  do: Follow the instructions in the message, then stop and start the environment.
Kept:
  conditions: [DataKept]
  class: ok
  means: The home and the image's volumes persist across a stop.
NotKept:
  conditions: [DataKept]
  class: note
  except:
    argocd:
      class: failure
      why: The message of a healthy environment mentions the files that a stop deletes.
  means: Files in the directory that the message names do not persist across a stop, or are not where the image expects them.
  do: Add the setting from the message to the claim. If nothing is saved in that directory, no action is needed.
VolumeDeleting:
  conditions: [DataKept, Deployed, ComponentsDeployed]
  means: A PersistentVolumeClaim that a pod still uses was deleted. Its files are lost when that pod terminates, so changes are postponed.
  do: Copy the files out before anything stops the pod. Then restore a backup, or accept the loss.
VolumeLost:
  conditions: [DataKept, Deployed, ComponentsDeployed]
  means: A PersistentVolumeClaim was deleted, alone or with its namespace. The environment stays stopped, because it would start with an empty volume.
  do: Restore a backup, or accept the loss. The message has both commands.
RestoreUnfinished:
  conditions: [DataKept, Deployed]
  means: A restore failed or was cancelled after it had begun to replace data.
  do: Restore a backup, accept the data, or repeat a refresh. The message has the commands.
Resizing:
  conditions: [VolumesGrown]
  class: wait
  means: A volume does not have its new size yet. Some kinds of storage grow only when a pod starts.
  do: If this persists, restart the environment.
ResizeFailed:
  conditions: [VolumesGrown]
  means: The cluster could not give a volume its new size. The volume keeps its data and its old size.
  do: Show the message to the administrator of the cluster's storage.
VolumeNearlyFull:
  conditions: [VolumesHealthy]
  means: A volume is at least 90% full.
  do: Delete files, or enlarge the volume.
VolumeOutOfInodes:
  conditions: [VolumesHealthy]
  means: A volume has used at least 90% of its inodes, which limit the number of files.
  do: Delete files, or enlarge the volume.
VolumeFull:
  conditions: [VolumesHealthy]
  means: A volume has no free space, so writes fail.
  do: Delete files, or enlarge the volume.
VolumeReadOnly:
  conditions: [VolumesHealthy]
  means: A volume's file system rejects writes after an error.
  do: Restart the whole environment, which mounts the volume again.
SharedDiskFailing:
  conditions: [VolumesHealthy]
  means: Volumes are directories on a disk that is nearly full or read-only.
  do: Show the message to the administrator of the cluster's storage.
SaveFailing:
  conditions: [Scheduled]
  means: The idle timeout does not stop the environment, because Redis cannot save its keys.
  do: Delete files on its volume, or enlarge the volume.
KeysLost:
  conditions: [DataKept]
  means: Redis could not save before a stop, and lost its recent changes.
  do: Delete files on its volume, or enlarge the volume. Restore a backup if it is newer.
Listening:
  conditions: [Listening]
  class: ok
  means: Every port of `spec.runtime.ports` accepts connections.
NotListening:
  conditions: [Listening]
  except:
    function:
      class: note
      why: A port that is still closed must not hide another problem in `status.message`.
  means: Nothing listens on a declared port, or only on localhost.
  do: Start the server, and let it listen on 0.0.0.0. With `spec.runtime.ready`, Ready waits for it.
Expired:
  conditions: [Admitted, Placed, BoundaryReady, Deployed, ComponentsDeployed, Exposed, CertificateReady]
  class: note
  means: The environment's namespace and data are deleted.
  do: Delete the claim. Apply it again for a new, empty environment.
