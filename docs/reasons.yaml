# What each reason of apis/v1alpha1/conditions.go means, by its value, and what to do about it. docs/use/troubleshooting.md is
# made of it: make generate.
UnknownContext:
  conditions: [Placed]
  means: The tenant has no Context of the name that spec.contextRef gives.
  do: Name one that the message lists, or apply it.
ContextNotRunning:
  conditions: [Placed]
  means: The named Context does not run, or is being drained.
  do: See the Context's own message, set its `spec.drain` to false, or name another.
ContextFull:
  conditions: [Placed]
  means: The named Context has as many environments as its `spec.maxEnvironments`. Those being deleted count.
  do: Delete one there, raise `maxEnvironments`, or name another.
PlatformClusterDenied:
  conditions: [Placed]
  means: The environment names the platform's own cluster, or there is no other, and the Tenant's `spec.platformCluster` does not allow it.
  do: Use a Context, or have the operator allow it.
NoContextRunning:
  conditions: [Placed]
  means: The tenant has Contexts and none of them runs. The message says why for each.
  do: Repair one. The environment is placed as soon as it runs.
AllContextsFull:
  conditions: [Placed]
  means: Every Context that runs is full.
  do: Delete an environment, raise a Context's `maxEnvironments`, or add a Context.
EnvironmentLimitReached:
  conditions: [Admitted]
  means: The tenant has as many environments as `spec.quota.maxEnvironments`. Those being deleted do not count.
  do: Delete one, or have the operator raise the limit.
NeedsCluster:
  conditions: [Admitted]
  means: The environment names a machine, and asks for something that only a cluster offers. What runs stays as it is.
  do: Remove the settings that the message names, or create the environment on a cluster.
DockerDenied:
  conditions: [Admitted]
  means: The environment asks for the docker sidecar, which is privileged, and the Tenant's `spec.docker` does not allow it.
  do: Set `spec.docker.enabled` to false, or have the operator allow it.
ImageDenied:
  conditions: [Admitted]
  means: The image in `spec.runtime` is neither in the tenant's registry nor in a place that the operator allows. What runs stays as it is.
  do: Choose another, or have the operator add it to `spec.allowedImages` of the ClusterProviderConfig.
HomeCannotShrink:
  conditions: [Admitted]
  means: The size in `spec.runtime.home` is less than the volume has.
  do: Set it to the size in the message, or remove it.
BelowFloor:
  conditions: [Admitted]
  means: The size is less than the containers and volumes of the runtime and the components need. The message says by how much.
  do: Raise the named field of `spec.size`.
OverEnvironmentCap:
  conditions: [Admitted]
  means: The size is more than one environment of the tenant may have.
  do: Lower the named field of `spec.size`, or have the operator raise `spec.quota.perEnvironment`.
OverTenantTotal:
  conditions: [Admitted]
  means: The sizes of all the tenant's environments together would be more than `spec.quota.total`. Those being deleted count, and so does what is still in use after a size was lowered.
  do: Lower the size, delete an environment, or have the operator raise `spec.quota.total`.
ContextImmutable:
  conditions: [Placed, Reachable]
  means: A placed environment names another Context, or a Context with environments has another `server`, or another cluster behind it.
  do: Change it back, or first delete the environment, or the Context's environments. If their cluster is gone for good, see [deletion](deletion.md).
TenantNotReady:
  conditions: [Admitted]
  means: The Tenant is missing, is being deleted, or has no namespace yet.
  do: See the Tenant's conditions.
ChartNotResolved:
  conditions: [Admitted]
  means: The runtime chart that the operator names could not be found or read in its registry, or is too old for the claim, or a registry could not say whether it has a component's chart. It is tried again.
  do: The operator checks `spec.runtimeChart`, `spec.components` and `spec.pullSecretRef` of the ClusterProviderConfig.
ComponentRefused:
  conditions: [Admitted]
  means: A component's chart is in none of the repositories that the operator allows, or its needs cannot be determined, or its values are too long. The message names the component. What runs stays as it is.
  do: Correct the component, or have the operator publish the chart or allow its repository. It is looked for again every few minutes.
PendingDecision:
  conditions: [Admitted, BackedUp, HomeReady, Placed, QueueWatched, Reachable, RunnersMade]
  means: It was not checked yet, or not completely; the message then says why. This passes within seconds.
  do: If it does not, check that the function and the providers run.
WaitingForPlacement:
  conditions: [Admitted, BoundaryReady, Exposed]
  means: The environment was not placed on a cluster yet, or is not admitted.
  do: See `Placed`, then `Admitted`.
WaitingForBoundary:
  conditions: [ComponentsDeployed, Deployed]
  means: The namespace is not ready yet.
  do: See `BoundaryReady`.
Reachable:
  conditions: [Reachable]
  means: The cluster answers and accepts the credential. A message here is about a newer credential that does not work.
Guarded:
  conditions: [Guarded]
  means: The guard policies are installed on the cluster.
Exposed:
  conditions: [Exposed]
  means: The services have their names and routes.
Issued:
  conditions: [CertificateReady]
  means: The certificate is issued, and its copy is in the environment.
Granted:
  conditions: [Admitted]
  means: The environment has what it asks for.
Placed:
  conditions: [Placed]
  means: A cluster was chosen. If it is known how, the reason is `Requested`, `FirstWithRoom` or `PlatformFallback` instead.
Stands:
  conditions: [BoundaryReady, HomeReady]
  means: The namespace exists, with its quota, policies and roles.
Deployed:
  conditions: [ComponentsDeployed, Deployed]
  means: The requested version runs.
Stopped:
  conditions: [ComponentsDeployed, Deployed]
  means: It is deployed and scaled to zero, as asked.
Record:
  conditions: [Placed, BoundaryReady, Deployed, ComponentsDeployed, Exposed, CertificateReady]
  means: The environment is a record that is not deployed anywhere.
NoComponents:
  conditions: [ComponentsDeployed]
  means: The environment had components and has none now.
Planned:
  conditions: [Admitted, Placed]
  means: Nothing is created. `status.plan` says what would be.
NotExposed:
  conditions: [Exposed, CertificateReady]
  means: Exposure is not asked for, or the Context has no `ingress` and `zone`.
  do: If it should be, set both on the Context.
Exposing:
  conditions: [Exposed]
  means: Names and routes are being created, or the cluster's ingress controller or Gateway has not accepted them yet.
  do: If it stays, see the message, and check the ingress controller on the cluster.
HostTaken:
  conditions: [Exposed, CertificateReady]
  means: Something else on the cluster already has a route for the same host, or the hosts of another tenant's environment are below the same domain. The older one keeps its hosts, but the platform's own zone comes before that of a Context.
  do: Remove it there, or give the Context another zone.
NoCertificate:
  conditions: [CertificateReady]
  means: The platform has no issuer, so services are reached by http; or the Gateway has no listener with a certificate for the host.
  do: The operator sets `spec.certificates.issuerRef` of the ClusterProviderConfig, or adds the listener.
NameRefused:
  conditions: [Exposed, CertificateReady]
  means: A host or the certificate's domain would be longer than DNS allows.
  do: Use a shorter environment name, service name or zone.
NotOurs:
  conditions: [Exposed, CertificateReady]
  means: An object with the needed name exists, but does not belong to this environment. It is left alone.
  do: Remove or rename it.
OperatorMissing:
  conditions: [Exposed, CertificateReady]
  means: The control plane has no external-dns or cert-manager, or the cluster has no Gateway API. The message says which.
  do: Install it, or remove what needs it from the configuration.
RouteRefused:
  conditions: [Exposed]
  means: The Gateway did not accept the route. The message is the Gateway's.
  do: Allow routes from the environment's namespace on the Gateway's listener.
ServiceMissing:
  conditions: [Exposed]
  means: A host leads nowhere, since its Service or port does not exist. The message lists those that do.
  do: Correct `spec.expose.services`, or wait until the component is deployed.
Issuing:
  conditions: [CertificateReady]
  means: The certificate is being issued.
  do: If it stays, see the Certificate in namespace `steading-edge` of the control plane.
IssueFailed:
  conditions: [CertificateReady]
  means: cert-manager could not get the certificate issued. It tries again by itself.
  do: The message is cert-manager's; see the issuer.
NotGuarded:
  conditions: [Guarded]
  means: The guard policies could not be installed. Environments run all the same.
  do: Let the credential read and make ValidatingAdmissionPolicies and their bindings, which Kubernetes has from 1.30 on.
CredentialMissing:
  conditions: [Reachable]
  means: The Secret, its keys or the object that fetches it is missing, or it holds something that is not accepted, such as a kubeconfig.
  do: Provide the key `token`, or `tls.crt` and `tls.key`.
CredentialPending:
  conditions: [Reachable]
  means: The External Secrets operator has not fetched the credential yet.
  do: If it stays, check that the External Secrets operator runs.
CredentialRefused:
  conditions: [DeletionBlocked, Exposed, Reachable]
  means: The cluster does not accept the credential, or the credential lacks rights. The last one that worked stays in use.
  do: Provide a new one, or more rights; the message says which.
CiphertextRefused:
  conditions: [Reachable]
  means: The platform cannot decrypt the age ciphertext, or it was made for another tenant, context, server or CA.
  do: Encrypt the credential again, for this Context.
CAMismatch:
  conditions: [DeletionBlocked, Exposed, Reachable]
  means: The server's certificate was not signed by `spec.caBundle`, or is not for this address.
  do: Correct `caBundle` or `server`. The check cannot be turned off.
AddressRefused:
  conditions: [DeletionBlocked, Exposed, QueueWatched, Reachable]
  means: The address is a loopback, link-local or control plane address, which no Context or RunnerPool may use, or it is that of a Forgejo server without TLS.
  do: Use https, and the address at which other machines reach it. An operator can allow others in `spec.allowedTargets`, and for Forgejo `spec.allowedServers`, of the ClusterProviderConfig.
WrongAnswer:
  conditions: [DeletionBlocked, Exposed, QueueWatched, Reachable]
  means: What answers is not a Kubernetes API server, or another cluster than before, or not a Forgejo. Or it redirects, does not speak TLS, or sends more than the provider keeps in memory for one cluster.
  do: Correct `spec.server`, or `spec.forgejo.url`, and check any proxy in front of it. A cluster that sends too much is tried again every five minutes.
RollingOut:
  conditions: [ComponentsDeployed, Deployed]
  means: Helm is deploying, or pods are starting.
DeployFailed:
  conditions: [ComponentsDeployed, Deployed]
  means: Helm failed. It is tried again.
  do: The message is Helm's.
RolledBack:
  conditions: [ComponentsDeployed, Deployed]
  means: The requested version failed, and the previous one runs again.
  do: Read in the message why it failed. Then set another version, size or state, or for a component another version or other values. To try the same again once what it lacked is there, set the previous one first.
ImagePull:
  conditions: [ComponentsDeployed, Deployed]
  means: The image cannot be pulled. The message is the node's.
  do: Check `spec.version`, the registry and its pull Secret.
ContainerCrashing:
  conditions: [ComponentsDeployed, Deployed]
  means: A container exits again and again, or cannot be started.
  do: See its logs; owners may read them in the environment's namespace.
QuotaExceeded:
  conditions: [ComponentsDeployed, Deployed]
  means: The environment's own ResourceQuota has no room for a pod.
  do: Raise `spec.size` to what the message says, or remove what else runs in the namespace.
Unschedulable:
  conditions: [ComponentsDeployed, Deployed]
  means: No node has room for the pod. The message is the scheduler's. The deployment waits for the operator's `schedulingPatience`, by default 20 minutes, before it fails.
  do: Wait for the autoscaler, add room to the cluster, or lower `spec.size`.
ValuesUnusable:
  conditions: [ComponentsDeployed, Deployed]
  means: A Secret or ConfigMap in `valuesFrom`, `envFrom` or `repository` does not exist, lacks the key, holds what cannot be used, or is too large. What runs keeps running.
  do: Create or correct it; it is deployed as soon as it changes.
NotAdmitted:
  conditions: [ComponentsDeployed, Placed]
  means: The environment, or the component, was not admitted.
  do: See `Admitted`.
ChartRefused:
  conditions: [ComponentsDeployed, Deployed]
  means: The chart cannot be rendered, or has something that an environment's chart may not have, such as a Service of type LoadBalancer, a CRD, a cluster-wide object, an object in another namespace or a volume of a storage server. What runs keeps running.
  do: Correct the chart or its values.
TargetUnreachable:
  conditions: [DeletionBlocked, Exposed, Reachable]
  means: The cluster does not answer, or fails to do what it is asked, as with a broken webhook.
  do: Repair it, and everything goes on by itself. If it is gone for good, see [deletion](deletion.md).
ForeignNamespace:
  conditions: [BoundaryReady, CertificateReady, Exposed, HomeReady]
  means: The namespace exists, but does not belong to this environment or tenant. It is not adopted.
  do: Remove it, use another name, or, after a restore, have the operator annotate the claim with `steading.dev/adopt-from`.
ForeignRelease:
  conditions: [ComponentsDeployed, Deployed]
  means: A Helm release with this name exists in the namespace, but does not belong to this environment.
  do: Uninstall it.
NamespaceBlocked:
  conditions: [DeletionBlocked]
  means: The namespace is being deleted, and something blocks that. The message quotes the namespace's conditions, and names up to three objects with their finalizers.
  do: Remove what blocks it.
WaitingForDependents:
  conditions: [DeletionBlocked]
  means: Something that depends on it still exists. The message names it.
  do: Delete that, or wait for its deletion.
DefinitionsOutdated:
  conditions: [DefinitionsCurrent, DeletionBlocked]
  means: A CRD or XRD on the control plane is older than the function or the provider, and lacks the fields that the message names. Objects that would lose these fields are not written. What runs keeps running.
  do: Update the package or the definition that the message names. Then everything goes on by itself.
DefinitionsNotReady:
  conditions: [DefinitionsCurrent, DeletionBlocked]
  means: The control plane does not serve a kind that the function or the provider writes. This is normal for a moment after the installation.
  do: If it stays, install the package that the message names. Then everything goes on by itself.
Current:
  conditions: [DefinitionsCurrent, RepositoryCurrent, Scheduled, VariablesCurrent]
  means: All is up to date. The condition appears only if it once was not.
Polled:
  conditions: [QueueWatched]
  means: The last poll of the server's queue succeeded.
TokenMissing:
  conditions: [QueueWatched]
  means: The Secret of `spec.forgejo.tokenSecretRef`, or the key in it, does not exist. Existing runners continue.
  do: Create it. The pool then goes on by itself.
TokenRefused:
  conditions: [QueueWatched]
  means: The server does not accept the token, or the token may not see the runners of `spec.forgejo.scope`. Meanwhile no runner is made or judged.
  do: Create a token with the scope that the message names, and put it into the Secret.
ScopeGone:
  conditions: [QueueWatched]
  means: The organization or repository of `spec.forgejo.scope` does not exist, the token's user may not see it, or the repository has Actions switched off; Forgejo does not tell which. Meanwhile no runner is made or judged.
  do: Correct the scope, which is the name as in the URL, put a token of one of its owners into the Secret, or switch Actions on.
ServerUnreachable:
  conditions: [QueueWatched]
  means: The server does not answer, answers with an error of its own, or cannot be reached with these settings in `spec.forgejo`. Meanwhile no runner is made or judged.
  do: Repair the server, or correct the setting that the message names. Then everything goes on by itself.
ServerUnsupported:
  conditions: [QueueWatched]
  means: The server is older than Forgejo 15 and cannot do what runner pools need. The message has its version.
  do: Upgrade it.
WaitingForQueue:
  conditions: [RunnersMade]
  means: The server's queue cannot be read, or was not read yet. Meanwhile no runner is made.
  do: See `QueueWatched`.
Making:
  conditions: [RunnersMade]
  means: Runners are made as the queue needs them, up to `spec.maxRunners`.
BackingOff:
  conditions: [RunnersMade]
  means: The last runners failed without a job, so the pool waits before it makes more. The message says why the last one failed, and until when the pool waits.
  do: Correct what the message says. The pool tries again at once if you change a setting that runners are made with, such as an image, or if you replace the token after a `CreateFailed`. The first runner that completes a job ends the backing off.
Suspended:
  conditions: [RunnersMade, BackedUp]
  means: A RunnerPool's `spec.suspend` is true, or a Tenant's `spec.backup` was removed.
  do: Undo that.
JobNamespaceRefused:
  conditions: [RunnersMade]
  means: The namespace of `spec.jobNamespace` does not exist, is being deleted, or lacks the label `steading.dev/runners-for` with the tenant's name.
  do: Have an operator label a namespace for the tenant's runners, and name that.
TemplateRefused:
  conditions: [RunnersMade]
  means: The template is not that of a pod or virtual machine, has a field or a value that the cluster does not accept, uses a name that runners need themselves, mounts a storage server directly, or asks for more than the Pod Security Standard of the job namespace allows. The message names the field.
  do: Change the field.
ScheduleRefused:
  conditions: [BackedUp, RunnersMade, Scheduled]
  means: A window of `spec.schedule` or `hours` has a start that is no valid cron expression, or an unknown time zone; or the annotation `steading.dev/awake-until` is no time. A pool works on without that window.
  do: Change the field that the message names.
RunnerImageMissing:
  conditions: [RunnersMade]
  means: Neither the claim's `runnerImage` nor the ClusterProviderConfig of provider-forgejo names an image with the runner's program.
  do: Name one in the claim, or have the operator name one for all.
KubeVirtMissing:
  conditions: [RunnersMade]
  means: The claim has `spec.vm`, and the cluster does not serve KubeVirt's kinds. The message names them.
  do: Have an operator install KubeVirt, or use `spec.pod`. It goes on by itself.
EngineGroupRefused:
  conditions: [RunnersMade]
  means: The claim has `spec.engine`, and provider-engine is not installed, or the EngineGroup does not exist or is not open to the job namespace.
  do: Have an operator open a group to the job namespace, and name that in `spec.engine.group`. It goes on by itself.
GuardRailsNotWritten:
  conditions: [RunnersMade]
  means: The quota, network policy or service account of the job namespace could not be written, or the provider may not make runners there. The message says why.
  do: Correct what the message says.
Held:
  conditions: [Paused]
  means: An export or a restore holds the workloads at zero. The message says which, and until when at the latest.
Resumed:
  conditions: [Paused]
  means: Nothing holds the environment.
NoDestination:
  conditions: [Restored, BackedUp]
  means: provider-backup has no usable ClusterProviderConfig, or cannot use its bucket.
  do: Have an operator [set backups up](backups.md#set-up).
BundleRefused:
  conditions: [Restored]
  means: The bundle is missing, damaged, not this tenant's, or does not fit the claim. Nothing was created.
  do: Correct `spec.from`, or what the message names. Remove `spec.from` to start empty.
Restoring:
  conditions: [Restored]
  means: The bundle is being checked or copied. The message says how far that is.
Restored:
  conditions: [Restored]
  means: The bundle's data is in place.
PartiallyRestored:
  conditions: [Restored]
  means: The message names what the bundle has and the environment has no place for. The rest is in place.
  do: Add the component, and create a TenantRestore.
DataKept:
  conditions: [Restored]
  means: The environment was adopted with its data, or `spec.from` was removed, so nothing was restored.
RestoreFailed:
  conditions: [Restored]
  means: A store could not be restored. The environment stays stopped.
  do: Correct what the message says, delete the claim and apply it again.
OnSchedule:
  conditions: [BackedUp]
  means: No scheduled export has failed or is overdue.
ExportFailed:
  conditions: [BackedUp]
  means: The last export of an environment failed.
  do: Correct what the message says. A TenantExport that completes clears it.
WindowMissed:
  conditions: [BackedUp]
  means: An export could not start within `spec.backup.window`.
  do: See whether provider-backup ran, or raise its `maxConcurrent`. A TenantExport that completes clears it.
RehearsalFailed:
  conditions: [BackedUp]
  means: The last restore into a scratch environment failed, or did not end within `spec.backup.window`.
  do: Correct what the message says. The next rehearsal that passes clears it.
BundleShrunk:
  conditions: [BackedUp]
  means: An environment's bundle has less than half of its former size, so none of its bundles expires.
  do: If no data was lost, annotate the TenantExport with `steading.dev/size-accepted=true`.
UseUnknown:
  conditions: [Scheduled]
  means: Use cannot be measured, so idleness does not stop the environment. Its hours hold.
  do: See the claim's events, and whether `kubectl exec` works there. With the docker sidecar, use hours instead.
InUse:
  conditions: [VariablesCurrent]
  means: A Secret or ConfigMap of `spec.runtime.envFrom` has changed, and the restart waits until nobody uses the runtime.
  do: Close shells and connections, or stop and start the environment.
NotCheckedOut:
  conditions: [RepositoryCurrent]
  means: The runtime started with the working tree as it was, because the checkout of `spec.repository.ref` failed or would have lost work.
  do: Do what the message says, then stop and start the environment.
Expired:
  conditions: [Admitted, Placed, BoundaryReady, Deployed, ComponentsDeployed, Exposed, CertificateReady]
  means: The environment has expired. Its namespace and data are deleted.
  do: Delete the claim. Apply it again for a new, empty environment.
