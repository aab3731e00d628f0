package v1alpha1

import (
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// A Tenant is a customer of the platform. It specifies the owners, the quota, and what happens when it is deleted. It is created in the
// namespace steading-system and gets its own namespace, tenant-<name>, in which its owners apply Environments, Contexts and RunnerPools.
// Its name has at most 20 lower-case letters and digits, begins with a letter, and has no hyphens.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:categories=steading
// +kubebuilder:printcolumn:name="PHASE",type="string",JSONPath=".status.phase"
// +kubebuilder:printcolumn:name="NAMESPACE",type="string",JSONPath=".status.namespace"
// +kubebuilder:printcolumn:name="ENVIRONMENTS",type="integer",JSONPath=".status.environments.total"
// +kubebuilder:printcolumn:name="LIMIT",type="integer",JSONPath=".spec.quota.maxEnvironments"
// +kubebuilder:printcolumn:name="MESSAGE",type="string",JSONPath=".status.message"
// +kubebuilder:printcolumn:name="AGE",type="date",JSONPath=".metadata.creationTimestamp"
type Tenant struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	Spec   TenantSpec   `json:"spec"`
	Status TenantStatus `json:"status,omitempty"`
}

// TenantSpec specifies the tenant's users, quota and policies.
//
// +kubebuilder:validation:XValidation:rule="!has(self.builds) || has(self.registry)",message="builds need a registry for their images; set spec.registry"
// +kubebuilder:validation:XValidation:rule="!has(self.builds) || !has(self.builds.pushSecretRef) || !has(self.registry) || !has(self.registry.pullSecretRef) || self.registry.pullSecretRef.name != self.builds.pushSecretRef.name",message="builds can read the pull Secret, so it must not allow pushing; use a separate Secret for builds.pushSecretRef, and a pull-only Secret for registry.pullSecretRef"
type TenantSpec struct {
	// DisplayName is a human-readable name. It has no other effect.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	DisplayName string `json:"displayName,omitempty"`

	// Owners are the RBAC subjects that may write claims and their Secrets in the tenant's namespace, and may read, exec into and
	// port-forward to the workloads in its environments. Default: none. A change applies to every environment within seconds.
	// +optional
	// +kubebuilder:validation:MaxItems=64
	Owners []Subject `json:"owners,omitempty"`

	// Members may create their own environments and Secrets, work in environments that are shared with them, and do everything that viewers
	// can. They cannot read Secrets. Default: none. A change applies within seconds, and leaves a removed member's environments unchanged.
	// +optional
	// +kubebuilder:validation:MaxItems=64
	Members []Subject `json:"members,omitempty"`

	// Viewers may read the tenant's claims, and open URLs that have the access Team or are shared with them. Default: none. A change
	// applies within seconds.
	// +optional
	// +kubebuilder:validation:MaxItems=64
	Viewers []Subject `json:"viewers,omitempty"`

	// Quota limits the resources that the tenant may use. Lowering it below the current usage stops no environment, but new environments
	// and larger sizes are rejected. Running environments can still get new versions.
	// +optional
	// +kubebuilder:default={}
	Quota Quota `json:"quota,omitempty"`

	// Environments sets defaults and limits for the hours, idleness and expiry of the tenant's environments. A change also applies to
	// existing environments. An environment whose activity was never measured restarts once to begin measuring. Default: none.
	// +optional
	Environments *EnvironmentPolicy `json:"environments,omitempty"`

	// Network restricts the network of the tenant's environments, builders and runner pools by default, and can require the restriction. A
	// change also applies to existing claims. A running environment restarts once when it gets or loses an allowlist of hosts. Default:
	// none.
	// +optional
	Network *TenantNetwork `json:"network,omitempty"`

	// Classes specifies which of the operator's classes environments may use, and the default class. Default: none.
	// +optional
	Classes *TenantClasses `json:"classes,omitempty"`

	// Backup specifies when the tenant's environments are backed up, and how long the backups are retained. Default: on a platform with
	// backup storage, each environment is backed up every night and before its deletion.
	// +optional
	Backup *TenantBackup `json:"backup,omitempty"`

	// Notifications sends the tenant's problems, such as a failed backup, to a chat, a mailbox or a webhook. Default: none, and nothing is
	// sent. After the field is set, a first message lists the current problems.
	// +optional
	Notifications *Notifications `json:"notifications,omitempty"`

	// Registry holds the tenant's own runtime images, <prefix>/<tenant>-devops:<version>. Default: none, and environments
	// run the platform's canonical image. A change redeploys the runtime of every environment.
	// +optional
	Registry *Registry `json:"registry,omitempty"`

	// Builds lets kubectl steading up build images in the cluster. Set it to {} to use the default settings. Builders run without root, but
	// also without seccomp and AppArmor. Default: none, and each developer's local docker builds the images. After the field is removed, no
	// image is pushed and no builder is added.
	// +structType=atomic
	Builds *Builds `json:"builds,omitempty"`

	// PlatformCluster specifies whether environments may be placed on the platform's own cluster. Fallback: only while the tenant has no
	// Context, or if an environment names it while all the tenant's clusters are draining. Allowed: also whenever an environment names it.
	// Denied: never. Default Fallback. A change applies only to later placements.
	// +optional
	// +kubebuilder:default=Fallback
	PlatformCluster PlatformClusterPolicy `json:"platformCluster,omitempty"`

	// Docker specifies whether environments may have the privileged docker sidecar: Denied or Allowed. A privileged container can take over
	// its node. Default Denied. A change to Denied stops no running sidecar, but an environment with the sidecar cannot change its
	// spec.version or spec.size until it disables the sidecar.
	// +optional
	// +kubebuilder:default=Denied
	Docker DockerPolicy `json:"docker,omitempty"`

	// Operations marks the tenant of the platform's own operators. It only affects status.image of the tenant's environments. When the
	// platform's default image runs because the tenant has no image of its own, status.image also reports whether an image exists under the
	// name in spec.platformTenant of the ClusterProviderConfig. Default false. A change applies with an environment's next version.
	// +optional
	Operations bool `json:"operations,omitempty"`

	// DeletionPolicy specifies what happens when the Tenant is deleted. Retain: the deletion waits until its environments, contexts and
	// runner pools are gone. The namespace remains, but the owners lose their permissions in it. Delete: environments, contexts and runner
	// pools are deleted, and then the namespace. Default Retain. Once the Tenant is being deleted, a change has no effect.
	// +optional
	// +kubebuilder:default=Retain
	DeletionPolicy DeletionPolicy `json:"deletionPolicy,omitempty"`
}

// A Subject of RBAC that has a role in a tenant.
//
// +kubebuilder:validation:XValidation:rule="!self.name.startsWith('system:serviceaccount:')",message="write a ServiceAccount as {kind: ServiceAccount, name: NAME, namespace: NAMESPACE}",messageExpression="'write this owner as {kind: ServiceAccount, name: %s, namespace: %s}'.format([self.name.split(':')[3], self.name.split(':')[2]])"
// +kubebuilder:validation:XValidation:rule="self.name.startsWith('system:') || (self.kind == 'ServiceAccount') == (has(self.__namespace__) && size(self.__namespace__) > 0)",message="a ServiceAccount needs its namespace; users and groups must not have a namespace"
// +kubebuilder:validation:XValidation:rule="self.name.startsWith('system:') || self.kind != 'ServiceAccount' || !format.dns1123Subdomain().validate(self.name).hasValue()",message="invalid ServiceAccount name: use lower-case letters, digits, hyphens and dots"
type Subject struct {
	// Kind is User, Group or ServiceAccount.
	// +kubebuilder:validation:Enum=User;Group;ServiceAccount
	Kind string `json:"kind"`

	// Name of the user, group or service account.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:XValidation:rule="!self.startsWith('system:') || self.startsWith('system:serviceaccount:')",message="system users and groups cannot own a tenant"
	Name string `json:"name"`

	// Namespace of a ServiceAccount, which needs one. Users and groups have none.
	// +optional
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?$`
	Namespace string `json:"namespace,omitempty"`
}

// RBAC converts s to an rbac.authorization.k8s.io subject.
func (s Subject) RBAC() rbacv1.Subject {
	if s.Kind == rbacv1.ServiceAccountKind {
		return rbacv1.Subject{Kind: s.Kind, Name: s.Name, Namespace: s.Namespace}
	}
	return rbacv1.Subject{APIGroup: rbacv1.GroupName, Kind: s.Kind, Name: s.Name}
}

// Quota limits the resources that a tenant may use.
type Quota struct {
	// MaxEnvironments is the maximum number of environments, of all types together. Environments that are being deleted do not count. 0
	// blocks creation. Default 10. Lowering it deletes no environment.
	// +optional
	// +kubebuilder:default=10
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=100000
	MaxEnvironments *int32 `json:"maxEnvironments,omitempty"`

	// PerEnvironment is the maximum size of one environment, and the size of an environment that sets none. Default 16 CPU, 36864Mi memory,
	// 72Gi storage. After a change, an environment keeps its size until it requests another size or version.
	// +optional
	// +kubebuilder:default={cpu: "16", memory: "36864Mi", storage: "72Gi"}
	// +kubebuilder:validation:XValidation:rule="[self.cpu, self.memory, self.storage].all(q, string(q).matches('^[0-9]{1,30}([.][0-9]{1,9})?([KMGTPE]i|[numkMGTPE])?$') && quantity(string(q)).compareTo(quantity('1E')) < 0)",message="each quantity must be zero or more and below 1E, written without a sign or an exponent, such as 8, 500m or 20Gi"
	PerEnvironment *Resources `json:"perEnvironment,omitempty"`

	// Total is the maximum sum of the sizes of all environments, including those that are being deleted. Default 160 CPU, 368640Mi memory,
	// 720Gi storage. Lowering it does not shrink existing environments, but no environment can be added or enlarged until the sum fits.
	// +optional
	// +kubebuilder:default={cpu: "160", memory: "368640Mi", storage: "720Gi"}
	// +kubebuilder:validation:XValidation:rule="[self.cpu, self.memory, self.storage].all(q, string(q).matches('^[0-9]{1,30}([.][0-9]{1,9})?([KMGTPE]i|[numkMGTPE])?$') && quantity(string(q)).compareTo(quantity('1E')) < 0)",message="each quantity must be zero or more and below 1E, written without a sign or an exponent, such as 8, 500m or 20Gi"
	Total *Resources `json:"total,omitempty"`

	// PerPerson limits the environments that have the same spec.person, such as those of one member. Default: none. A change does not
	// affect existing environments.
	// +optional
	PerPerson *PersonQuota `json:"perPerson,omitempty"`

	// ExtendedResources is the total amount of each extended resource that the classes of all environments may have, such as
	// {nvidia.com/gpu: 4}. Default: zero of each. Lowering it does not affect existing environments.
	// +optional
	// +kubebuilder:validation:MaxProperties=32
	// +kubebuilder:validation:XValidation:rule="self.all(k, self[k] >= 0)",message="the amount of an extended resource must be zero or more"
	ExtendedResources *map[string]int64 `json:"extendedResources,omitempty"` // A pointer keeps the struct comparable.
}

// Notifications specifies where a tenant's problems are sent.
type Notifications struct {
	// SecretRef names a Secret in steading-system. Its key "urls" has one URL on each line: a webhook's http or https URL, or a Shoutrrr URL
	// such as smtp://. Its optional key "heartbeat" has a URL that gets a GET request every five minutes while the platform is working. A
	// changed Secret applies within a minute.
	SecretRef LocalSecretReference `json:"secretRef"`
}

// A Registry of OCI images.
type Registry struct {
	// Prefix is the registry's host and path, without scheme or tag: ghcr.io/acme. After a change, images are looked up
	// there.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=255
	// +kubebuilder:validation:XValidation:rule="self.matches('^[a-zA-Z0-9]([a-zA-Z0-9.-]*[a-zA-Z0-9])?(:[0-9]+)?(/[a-z0-9]+(([.]|_|__|-+)[a-z0-9]+)*)*$')",message="prefix must be host[:port]/path, with a lower-case path and without scheme, tag, digest or trailing slash, e.g. ghcr.io/acme"
	Prefix string `json:"prefix"`

	// PullSecretRef names a Secret of type kubernetes.io/dockerconfigjson in steading-system with the credential to pull the
	// images. It is copied into environments that need it, and sent only to the registry's own host. Default: none, and
	// images are pulled without a credential. A changed Secret is copied again within about ten minutes.
	// +optional
	PullSecretRef *LocalSecretReference `json:"pullSecretRef,omitempty"`

	// Public allows built images, which contain source code, to be pushed to repositories below the prefix that can be read without a
	// credential. Default: false, and a push that uses a credential is refused for such a repository.
	// +optional
	Public bool `json:"public,omitempty"`
}

// LocalSecretReference names a Secret. The field that contains the reference determines the namespace.
type LocalSecretReference struct {
	// Name of the Secret.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$`
	Name string `json:"name"`
}

// PlatformClusterPolicy specifies whether a tenant may use the platform's own cluster.
// +kubebuilder:validation:Enum=Fallback;Allowed;Denied
type PlatformClusterPolicy string

// Policies for the platform's own cluster.
const (
	PlatformClusterFallback PlatformClusterPolicy = "Fallback"
	PlatformClusterAllowed  PlatformClusterPolicy = "Allowed"
	PlatformClusterDenied   PlatformClusterPolicy = "Denied"
)

// DockerPolicy specifies whether a tenant's environments may run the privileged docker sidecar.
// +kubebuilder:validation:Enum=Denied;Allowed
type DockerPolicy string

// Policies for the docker sidecar.
const (
	DockerDenied  DockerPolicy = "Denied"
	DockerAllowed DockerPolicy = "Allowed"
)

// DeletionPolicy specifies what happens when a tenant is deleted.
// +kubebuilder:validation:Enum=Retain;Delete
type DeletionPolicy string

// Deletion policies of a tenant.
const (
	DeletionRetain DeletionPolicy = "Retain"
	DeletionDelete DeletionPolicy = "Delete"
)

// TenantPhase summarizes the state of a tenant.
// +kubebuilder:validation:Enum=Pending;Ready;Deleting;DeletionBlocked
type TenantPhase string

// Phases of a tenant.
const (
	TenantPending         TenantPhase = "Pending"
	TenantReady           TenantPhase = "Ready"
	TenantDeleting        TenantPhase = "Deleting"
	TenantDeletionBlocked TenantPhase = "DeletionBlocked"
)

// TenantStatus is the observed state of a tenant.
type TenantStatus struct {
	xpv2.ConditionedStatus `json:",inline"`

	// ObservedGeneration is the latest metadata.generation of the claim whose result the status reports. While it is lower than
	// metadata.generation, a change is still being applied, and the conditions may describe an earlier spec. The composite reports its
	// claim's generation too.
	// +optional
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`

	// Phase summarizes the state of the tenant. While the tenant is being deleted, the status no longer reports its environments and usage.
	// +optional
	Phase TenantPhase `json:"phase,omitempty"`

	// Message describes what the tenant is waiting for, or the current problem. Empty if there is none.
	// +optional
	Message string `json:"message,omitempty"`

	// Namespace is where the tenant's owners write their claims.
	// +optional
	Namespace string `json:"namespace,omitempty"`

	// Environments counts the tenant's environments.
	// +optional
	Environments *EnvironmentCounts `json:"environments,omitempty"`

	// Usage of the tenant's total quota, as admission counts it.
	// +optional
	Usage *Usage `json:"usage,omitempty"`

	// Classes that the tenant's environments may have.
	// +optional
	// +listType=atomic
	Classes []OfferedClass `json:"classes,omitempty"`

	// Architectures of the nodes on each of the tenant's contexts, for building images. Absent without spec.registry, and for a
	// context whose nodes cannot be read.
	// +optional
	// +listType=atomic
	Architectures []ContextArchitectures `json:"architectures,omitempty"`

	// Backup summarizes the scheduled backups. The condition BackedUp reports any problem with them.
	// +optional
	Backup *BackupStatus `json:"backup,omitempty"`

	// RecentUsageEvents are the tenant's last twenty usage events, newest first. An event can take a minute to appear.
	// +optional
	// +listType=atomic
	RecentUsageEvents []UsageRecord `json:"recentUsageEvents,omitempty"`
}

// ContextArchitectures lists the CPU architectures for which images can run on a context.
type ContextArchitectures struct {
	// Context is the name of a Context, or "platform".
	Context string `json:"context"`
	// Names lists the CPU architectures of the context's Linux nodes, such as amd64 and arm64.
	// +listType=atomic
	Names []string `json:"names"`
}

// EnvironmentCounts counts a tenant's environments.
type EnvironmentCounts struct {
	// Total is the number that counts toward maxEnvironments: the environments that have a grant and are not being deleted.
	Total int32 `json:"total"`
	// Running is the number of environments that have a grant and are not stopped, including those that are only records and are not
	// deployed.
	Running int32 `json:"running"`
	// Stopped is the number of environments that have a grant and are scaled to zero. They still count toward the limit.
	Stopped int32 `json:"stopped"`
	// Refused is the number of environments that have no grant.
	Refused int32 `json:"refused"`
	// TearingDown is the number of environments that are being deleted. They do not count toward maxEnvironments, but their sizes count
	// toward quota.total.
	TearingDown int32 `json:"tearingDown"`
}

// Usage of a tenant's total budget.
type Usage struct {
	// CPU in cores.
	CPU UsageOf `json:"cpu"`
	// Memory in bytes.
	Memory UsageOf `json:"memory"`
	// Storage in bytes.
	Storage UsageOf `json:"storage"`
	// ExtendedResources that the tenant has a quota for or uses, by name.
	// +optional
	// +listType=atomic
	ExtendedResources *[]ExtendedUsage `json:"extendedResources,omitempty"` // A pointer keeps the struct comparable.
}

// UsageOf one resource.
type UsageOf struct {
	// Projected is the sum of the granted sizes of all environments, including those that are being deleted.
	Projected resource.Quantity `json:"projected"`
	// Limit is the tenant's total quota for the resource.
	Limit resource.Quantity `json:"limit"`
	// Free is limit minus projected, but never below zero.
	Free resource.Quantity `json:"free"`
}

// UsageRecord is a usage event as it appears in a Tenant's status.
type UsageRecord struct {
	// Time of the transition.
	Time metav1.Time `json:"time"`
	// Environment whose transition was recorded.
	Environment string `json:"environment"`
	// Transition is Provisioned, Started, Stopped or Deleted.
	Transition string `json:"transition"`
	// Version of the runtime that ran.
	// +optional
	Version string `json:"version,omitempty"`
	// Context on which the environment ran.
	// +optional
	Context string `json:"context,omitempty"`
}

// TenantList is a list of tenants.
//
// +kubebuilder:object:root=true
type TenantList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []Tenant `json:"items"`
}

func init() { SchemeBuilder.Register(&Tenant{}, &TenantList{}) }
