// Package names derives the names of all objects that Steading creates. No other package builds such names.
package names

import "strings"

// Fixed names.
const (
	// SystemNamespace holds the Tenant objects and all managed resources.
	SystemNamespace = "steading-system"
	// ProviderRuntime and ProviderForgejo are the names of providers. Each also names the provider's package, ServiceAccount and Lease, and
	// identifies the provider in its writes.
	ProviderRuntime = "provider-runtime"
	ProviderForgejo = "provider-forgejo"
	// CrossplaneNamespace is the namespace in which Crossplane and its packages run.
	CrossplaneNamespace = "crossplane-system"
	// EdgeNamespace holds DNS records and certificates of exposed services.
	EdgeNamespace = "steading-edge"
	// Deployer is the ServiceAccount in an environment's namespace that Helm uses.
	Deployer = "steading-deployer"
	// Owners names the RoleBinding of a tenant's owners, in its namespace and in its environments.
	Owners = "steading-owners"
	// TenantOwnerRole is the ClusterRole that a tenant's owners have in its namespace.
	TenantOwnerRole = "steading:tenant-owner"
	// EnvironmentOwnerRole is the ClusterRole that a tenant's owners have in its environments.
	EnvironmentOwnerRole = "steading:environment-owner"
	// EnvironmentDeployerRole is the ClusterRole that the [Deployer] ServiceAccount has in an environment's namespace.
	EnvironmentDeployerRole = "steading:environment-deployer"
	// Quota names the ResourceQuota of a namespace that Steading creates.
	Quota = "steading-quota"
	// PriorityQuota names the ResourceQuota of an environment's namespace that rejects pods with the cluster's system priority.
	PriorityQuota = "steading-priority"
	// Limits names the LimitRange of an environment's namespace.
	Limits = "steading-limits"
	// PullSecret names the copy of the tenant's image pull Secret in an environment's namespace.
	PullSecret = "steading-pull"
	// Finalizer is Crossplane's finalizer for managed resources. The composition function includes it in the desired state. A resource
	// therefore cannot be deleted before its controller has seen it, and no controller has to add the finalizer.
	Finalizer = "finalizer.managedresource.crossplane.io"
	// DefaultProviderConfig is the ClusterProviderConfig that Steading's managed resources use.
	DefaultProviderConfig = "default"
)

// Labels and annotations that identify the objects that Steading creates.
const (
	// LabelTenant names the tenant.
	LabelTenant = "steading.dev/tenant"
	// LabelEnvironment names the environment.
	LabelEnvironment = "steading.dev/environment"
	// LabelComponent names the component, on a component's objects. The runtime's objects do not have it.
	LabelComponent = "steading.dev/component"
	// LabelContext names the context, on the objects that belong to a context.
	LabelContext = "steading.dev/context"
	// LabelComposite has the UID of the composite.
	LabelComposite = "steading.dev/composite-uid"
	// LabelManagedBy is the standard Kubernetes label. Its value is ManagedBy on all external objects that Steading creates.
	LabelManagedBy = "app.kubernetes.io/managed-by"
	// ManagedBy is the value of LabelManagedBy.
	ManagedBy = "steading"
	// AnnotationHostSuffix on a namespace is the required suffix of the hostnames of its Ingresses.
	AnnotationHostSuffix = "steading.dev/host-suffix"
	// AnnotationAwakeUntil on an Environment is a time in RFC 3339 format. Until then, the environment is not stopped for being idle or
	// outside its scheduled hours.
	AnnotationAwakeUntil = "steading.dev/awake-until"
	// AnnotationRestart on an Environment restarts it once for each new value.
	AnnotationRestart = "steading.dev/restart"
	// AnnotationDefaultAccess on an Environment repeats spec.expose.access if a command wrote that value as its default. While the two are
	// equal, status.inheritedAccess limits the value, as if the field were not set.
	AnnotationDefaultAccess = "steading.dev/default-access"
	// AnnotationPullRequest on an Environment marks a preview. Its value is the URL of the pull request.
	AnnotationPullRequest = "steading.dev/pull-request"
	// LabelAgent on an Environment identifies the coding agent that created it through MCP.
	LabelAgent = "steading.dev/agent"
	// LabelAgentGrant on an Environment is the session ID of the grant under which a coding agent created it. It is set only for grants
	// from the consent page.
	LabelAgentGrant = "steading.dev/agent-grant"
	// AnnotationPlanFor on a new Environment with spec.state Planned names the environment that the plan is computed for.
	AnnotationPlanFor = "steading.dev/plan-for"
	// AnnotationPlanRetained accompanies [AnnotationPlanFor]. It lists the sizes in bytes of the volumes that the environment would retain,
	// separated by commas.
	AnnotationPlanRetained = "steading.dev/plan-retained"
	// AnnotationAcceptLoss on an Environment lets it start with empty volumes after its cluster or machine has lost them. The claim's
	// message names the value, which differs for each loss.
	AnnotationAcceptLoss = "steading.dev/accept-loss"
	// AnnotationKillRunners on a RunnerPool lists the runners to kill, separated by commas.
	AnnotationKillRunners = "steading.dev/kill-runners"
	// AnnotationAdoptFrom on a claim lets its composite adopt the resources that carry the UID in the annotation. Only operators may set
	// it.
	AnnotationAdoptFrom = "steading.dev/adopt-from"
	// AnnotationAbandon on a claim gives up on a target cluster or machine that is permanently gone. Its value is the composite's UID. Only
	// operators may set it.
	AnnotationAbandon = "steading.dev/abandon"
	// AnnotationBreakGlass on a managed resource allows its deletion while its composite exists. Only operators may set it.
	AnnotationBreakGlass = "steading.dev/break-glass"
)

// tenantNamespacePrefix is the prefix of every tenant's namespace. The tenant name "tenant" is reserved, so no environment's namespace has
// this prefix.
const tenantNamespacePrefix = "tenant-"

// TenantNamespace returns the namespace of a tenant's claims.
func TenantNamespace(tenant string) string { return tenantNamespacePrefix + tenant }

// TenantOf returns the tenant whose claims are in the namespace, if any.
func TenantOf(namespace string) (tenant string, ok bool) {
	tenant, ok = strings.CutPrefix(namespace, tenantNamespacePrefix)
	return tenant, ok && tenant != ""
}

// Home returns the name of a tenant's Home and Ledger.
func Home(tenant string) string { return tenant }

// EnvironmentNamespace returns the namespace in which an environment runs. Tenant names contain no hyphen, so the result can be split
// unambiguously into the tenant and the environment.
func EnvironmentNamespace(tenant, environment string) string { return tenant + "-" + environment }

// Environment returns the name of an environment's Placement, Boundary and Edge, and of the Release of its runtime.
func Environment(tenant, environment string) string { return EnvironmentNamespace(tenant, environment) }

// MCPPath is the path of the login service's MCP endpoint for a whole tenant.
const MCPPath = "/mcp"

// EnvironmentMCPPath returns the path of the login service's MCP endpoint for a single environment.
func EnvironmentMCPPath(tenant, environment string) string {
	return MCPPath + "/" + tenant + "/" + environment
}

// Context returns the name of the Cluster resource of a Context.
func Context(tenant, context string) string { return tenant + "-" + context }

// Release returns the name of the Helm release of a tenant's runtime, which is also the name of the runtime's ServiceAccount.
func Release(tenant string) string { return tenant + "-devops" }

// HomeClaim returns the name of the PersistentVolumeClaim of a runtime's home.
func HomeClaim(tenant string) string { return Release(tenant) + "-home" }

// TrustBundle is the ConfigMap with the operator's CA in an environment's namespace.
func TrustBundle(tenant string) string { return Release(tenant) + "-trust" }

// RuntimeContainer is the name of the runtime's container. No component may have this name, so it also identifies the runtime in lists of
// components.
const RuntimeContainer = "devops"

// CloneContainer is the init container that clones the repository. Its termination message explains why a ref was not checked out.
const CloneContainer = "clone"

// Component returns the name of a component's Release. The dot prevents collisions with environments: acme-dev-db is an environment, and
// acme-dev.db is the component db of acme-dev. Neither environment nor component names contain a dot.
func Component(tenant, environment, component string) string {
	return ComponentIn(EnvironmentNamespace(tenant, environment), component)
}

// ComponentIn is like [Component], but takes the environment's namespace.
func ComponentIn(namespace, component string) string { return namespace + "." + component }

// ComponentRelease returns the name of a component's Helm release. No component may have a name for which [OfRuntime] is true.
func ComponentRelease(tenant, component string) string { return tenant + "-" + component }

// OfRuntime reports whether an object's name is reserved for an environment's runtime or for the route to it. No component may use such a
// name.
func OfRuntime(tenant, object string) bool {
	return object == Release(tenant) || strings.HasPrefix(object, Release(tenant)+"-") || object == ServiceOf(tenant, "mcp") || object == Route(tenant)
}

// OfSteading reports whether the name of an object in an environment's namespace is reserved for Steading's own objects.
func OfSteading(object string) bool { return strings.HasPrefix(object, "steading-") }

// ComponentChart returns the repository of a component's chart. prefix is one of the repository prefixes that the operator allows.
func ComponentChart(prefix, chart string) string {
	return strings.TrimSuffix(prefix, "/") + "/" + chart
}

// ValuesReader returns the name of the RoleBinding that lets provider-runtime read a component's Helm values in a tenant's namespace.
func ValuesReader(environment, component string) string {
	return "steading-values-" + environment + "." + component
}

// ComponentValuesReader is the ClusterRole that a [ValuesReader] binds.
const ComponentValuesReader = "steading:component-values-reader"

// ServiceOf names the Kubernetes Service behind an exposed service of an environment.
func ServiceOf(tenant, service string) string { return tenant + "-" + service }

// RuntimeImage returns the repository of a tenant's own runtime image, without a tag.
func RuntimeImage(prefix, tenant string) string { return prefix + "/" + Release(tenant) }

// HostSuffix returns the suffix of all hostnames of an environment.
func HostSuffix(tenant, environment, zone string) string {
	return "." + EnvironmentNamespace(tenant, environment) + "." + zone
}

// Host returns the hostname of an exposed service of an environment.
func Host(service, tenant, environment, zone string) string {
	return service + HostSuffix(tenant, environment, zone)
}

// TLSSecret returns the name of the Secret that holds the certificate for an environment's hostnames.
func TLSSecret(tenant, environment string) string {
	return EnvironmentNamespace(tenant, environment) + "-wildcard-tls"
}

// TenantReader is the Role and RoleBinding in steading-system with which a tenant's owners read their Tenant.
func TenantReader(tenant string) string { return Owners + "-" + tenant }

// Route is the Ingress of an environment's exposed services.
func Route(tenant string) string { return tenant + "-edge" }

// RouteOf returns the name of the HTTPRoute of one exposed service. HTTPRoutes are used on clusters that have a Gateway instead of an
// ingress class.
func RouteOf(tenant, service string) string { return Route(tenant) + "-" + service }

// Domain returns the domain that an environment's wildcard certificate covers, without the leading asterisk.
func Domain(tenant, environment, zone string) string {
	return EnvironmentNamespace(tenant, environment) + "." + zone
}

// EdgeRemainder returns the name of the EdgeRemainder that records the objects left behind by a deleted Edge. uid is the UID of the Edge's
// composite.
func EdgeRemainder(tenant, environment, uid string) string {
	return Environment(tenant, environment) + "-" + uid
}

// ContextCredential names the Secret in steading-system that stores the last working credential of a context.
func ContextCredential(tenant, context string) string {
	return Context(tenant, context) + "-credential"
}

// ContextReader returns the name of the RoleBinding that lets provider-runtime read a Context's credential in a tenant's namespace.
func ContextReader(context string) string { return "steading-context-" + context }

// ContextAccountPrefix begins each [ContextAccount].
const ContextAccountPrefix = "steading-context-"

// ContextAccount names the ServiceAccount and the ClusterRoleBinding that context add creates on a tenant's cluster.
func ContextAccount(tenant, context string) string {
	return ContextAccountPrefix + Context(tenant, context)
}

// CredentialVersion identifies one version of a Secret in a Context's status.credential.
func CredentialVersion(namespace, secret, resourceVersion string) string {
	return "Secret " + namespace + "/" + secret + " at resource version " + resourceVersion
}

// MachineReader is the RoleBinding in a tenant's namespace by which provider-engine reads a machine's credential, and the
// variables of the environments on it.
func MachineReader(context string) string { return "steading-machine-" + context }

// MachineReaderRole is the ClusterRole that a [MachineReader] binds.
const MachineReaderRole = "steading:machine-reader"

// ExternalCredential returns the name of the ExternalSecret in a tenant's namespace that fetches a Context's credential. The resulting
// Secret has the same name.
func ExternalCredential(context string) string { return "context-" + context + "-credential" }

// ContextCredentialReader is the ClusterRole that a [ContextReader] binds.
const ContextCredentialReader = "steading:context-credential-reader"

// AgeIdentity is the Secret in steading-system whose key identity.txt contains the identities that decrypt age ciphertext.
const AgeIdentity = "steading-age-identity"

// About is the ConfigMap in [SystemNamespace] from which every user can read the platform's version and its release feed.
const About = "steading-about"

// AnnotationGuards is an annotation prefix that is followed by a context's tenant and name. Each admission policy or other guard object on
// a target cluster has one such annotation for every context that depends on it.
const AnnotationGuards = "contexts.steading.dev/"

// Runner is the name of the Runner of a pool.
func Runner(tenant, pool string) string { return tenant + "-" + pool }

// RunnerInstance returns the name of one runner in a pool. The RunnerInstance object, its Job or VirtualMachine, and its registration all
// use this name. suffix has eight characters.
func RunnerInstance(runner, suffix string) string { return runner + "-" + suffix }

// RunnerCredentials names the Secret, in the namespace of a runner's Job or VirtualMachine, that contains the runner's registration
// credentials.
func RunnerCredentials(instance string) string { return instance + "-credentials" }

// RunnerCache names the Deployment, volume and Service of a Runner's cache. A Service's name has to begin with a letter.
func RunnerCache(runner string) string { return "cache-" + runner }

// RunnerCacheCredentials is the Secret that a cache shares with its pool's runners.
func RunnerCacheCredentials(runner string) string { return RunnerCredentials(RunnerCache(runner)) }

// RunnerDisk returns the name of a DataVolume of a runner's VirtualMachine. disk is the volume's name in the VirtualMachine template. Every
// runner has its own DataVolume.
func RunnerDisk(instance, disk string) string { return instance + "-" + disk }

// Names of the objects and labels that the runners in a job namespace share.
const (
	// RunnerAccount is the ServiceAccount of runners' pods. Its token is not mounted.
	RunnerAccount = "steading-runner"
	// RunnerGuard names the ResourceQuota of a job namespace, and the NetworkPolicy that denies all ingress to runners.
	RunnerGuard = "steading-runners"
	// RunnerEgress is the NetworkPolicy that restricts the egress of a job namespace's pods.
	RunnerEgress = "steading-runners-egress"
	// RunnerSpawner is the RoleBinding in a job namespace that lets the provider create runners there.
	RunnerSpawner = "steading-runners"
	// RunnerSpawnerRole is the ClusterRole that a [RunnerSpawner] binds.
	RunnerSpawnerRole = "steading:runner-spawner"
	// RunnerEngineReader is the RoleBinding in a job namespace by which provider-engine reads runners' credentials.
	RunnerEngineReader = "steading-runners-engine"
	// RunnerEngineReaderRole is the ClusterRole that a [RunnerEngineReader] binds.
	RunnerEngineReaderRole = "steading:runner-credential-reader"
	// TokenReaderRole is the ClusterRole that a [TokenReader] binds.
	TokenReaderRole = "steading:runner-token-reader"
	// LabelRunnersFor on a namespace names the tenant that may run CI runners in that namespace. Only operators may set it.
	LabelRunnersFor = "steading.dev/runners-for"
	// LabelRunner on a runner's objects in its job namespace contains the name of its RunnerInstance.
	LabelRunner = "steading.dev/runner"
	// LabelRunnerCache on the objects of a pool's cache contains the name of the pool's Runner.
	LabelRunnerCache = "steading.dev/runner-cache"
	// LabelPool on a RunnerInstance, and on its objects in the job namespace, contains the name of its Runner.
	LabelPool = "steading.dev/pool"
	// LabelPrefix begins all labels of Steading's own.
	LabelPrefix = "steading.dev/"
	// AnnotationRegistration and AnnotationRegistrationUUID on a runner's credential identify the runner's registration.
	AnnotationRegistration     = "steading.dev/registration"
	AnnotationRegistrationUUID = "steading.dev/registration-uuid"
)

const (
	// AnnotationCacheInputs on an object of a pool's cache contains the digest of the settings that the object was created from.
	AnnotationCacheInputs = "steading.dev/cache-inputs"
	// AnnotationCounted on a RunnerInstance records that its pool has counted the runner's result. The value contains the pool's counters
	// after that result: the number of results, the consecutive failures, the time of the next attempt in Unix seconds, and the number of
	// results at the last failure.
	AnnotationCounted = "forgejo.steading.dev/counted"
	// AnnotationMadeAt on a RunnerInstance is the number of results that its pool had counted when the instance was created.
	AnnotationMadeAt = "forgejo.steading.dev/made-at"
)

// TokenReader returns the name of the RoleBinding that lets provider-forgejo read a pool's token in a tenant's namespace.
func TokenReader(pool string) string { return "steading-runners-" + pool }

// registrationMark is the prefix of the description of a registration with Forgejo.
const registrationMark = "steading.dev/pool="

// RegistrationMark returns the description of a runner's registration with Forgejo, by which a pool identifies its own runners. The UID is
// that of the pool's composite.
func RegistrationMark(uid, instance string) string {
	return registrationMark + uid + " instance=" + instance
}

// RegistrationOf returns the UID and the instance in a registration's description. It returns false if the registration does not belong to
// a pool.
func RegistrationOf(description string) (uid, instance string, ok bool) {
	rest, ok := strings.CutPrefix(description, registrationMark)
	if !ok {
		return "", "", false
	}
	uid, instance, ok = strings.Cut(rest, " instance=")
	return uid, instance, ok && uid != "" && instance != "" && !strings.Contains(instance, " ")
}

// RegistrationName returns the name of a runner's registration with Gitea. Gitea has no descriptions, so the name contains both the UID and
// the instance.
func RegistrationName(uid, instance string) string { return instance + " " + registrationMark + uid }

// RegistrationNamed returns the UID and the instance in a registration's name. It returns false if the registration does not belong to a
// pool.
func RegistrationNamed(name string) (uid, instance string, ok bool) {
	instance, uid, ok = strings.Cut(name, " "+registrationMark)
	return uid, instance, ok && uid != "" && instance != "" && !strings.Contains(instance, " ")
}
