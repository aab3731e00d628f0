package v1alpha1

import (
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// An Environment is a namespace with a quota, <tenant>-<name>, on one cluster, with the runtime deployed in it. It is created in its
// tenant's namespace. Its name has at most 42 characters and no "--". A minimal example:
//
//	apiVersion: steading.dev/v1alpha1
//	kind: Environment
//	metadata: {name: dev, namespace: tenant-globex}
//	spec:
//	  {type: runtime, runtime: {image: "node:22"}}
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:shortName=env,categories=steading
// +kubebuilder:validation:XValidation:rule="!has(self.spec.from) || has(oldSelf.spec.from) || has(oldSelf.status) && has(oldSelf.status.conditions) && oldSelf.status.conditions.exists(c, c.reason == 'LastBackupExists')",fieldPath=".spec.from",message="spec.from can be set only on a new environment; to replace the data of an existing environment, create a TenantRestore"
// +kubebuilder:printcolumn:name="PHASE",type="string",JSONPath=".status.phase"
// +kubebuilder:printcolumn:name="POWER",type="string",JSONPath=".status.power"
// +kubebuilder:printcolumn:name="CONTEXT",type="string",JSONPath=".status.context.name"
// +kubebuilder:printcolumn:name="VERSION",type="string",JSONPath=".status.deployedVersion"
// +kubebuilder:printcolumn:name="HOSTNAME",type="string",JSONPath=".status.hostname",priority=1
// +kubebuilder:printcolumn:name="PERSON",type="string",JSONPath=".spec.person",priority=1
// +kubebuilder:printcolumn:name="CREATOR",type="string",JSONPath=".metadata.annotations.steading\\.dev/up-by",priority=1
// +kubebuilder:printcolumn:name="MESSAGE",type="string",JSONPath=".status.message"
// +kubebuilder:printcolumn:name="AGE",type="date",JSONPath=".metadata.creationTimestamp"
type Environment struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	Spec   EnvironmentSpec   `json:"spec"`
	Status EnvironmentStatus `json:"status,omitempty"`
}

// EnvironmentSpec specifies what runs in an environment, its size, and where it runs.
//
// +kubebuilder:validation:XValidation:rule="!(self.?network.?isolated.orValue(false) && self.?docker.?enabled.orValue(false))",message="docker is privileged and can bypass network isolation; turn off docker.enabled or network.isolated"
// +kubebuilder:validation:XValidation:rule="self.type == 'runtime' || !has(self.components)",message="components are deployed with 'type: runtime' only; remove them or set 'type: runtime'"
// +kubebuilder:validation:XValidation:rule="self.type == 'runtime' || !(has(self.runtime) || has(self.repository) || has(self.hours) || has(self.stopAfterIdle) || has(self.expireAfter) || has(self.expireAt))",message="the fields runtime, repository, hours, stopAfterIdle, expireAfter and expireAt are for 'type: runtime' only; remove them or set 'type: runtime'"
// +kubebuilder:validation:XValidation:rule="!has(self.components) || !has(self.runtime) || !has(self.runtime.ports) || self.runtime.ports.all(p, self.components.all(c, c.name != p.name))",message="a port and a component have the same name, and would have the same Service; rename the port or the component"
// +kubebuilder:validation:XValidation:rule="!has(self.version) || !has(self.runtime) || !has(self.runtime.image) || self.runtime.image.matches(':[^/]+$')",message="the field 'version' does not set the tag of runtime.image; add the tag to runtime.image, as in node:22"
// +kubebuilder:validation:XValidation:rule="self.type == 'runtime' || !(has(self.from) || has(self.backup))",message="spec.from and spec.backup are for 'type: runtime' only; remove them or set 'type: runtime'"
// +kubebuilder:validation:XValidation:rule="self.type == 'runtime' || !(has(self.services) || has(self.volumes))",message="services and volumes are for 'type: runtime' only; remove them or set 'type: runtime'"
// +kubebuilder:validation:XValidation:rule="!has(self.update) || self.type == 'runtime' && (has(self.runtime) && has(self.runtime.image) || has(self.version) && has(self.update.range))",message="the field 'update' needs 'type: runtime'; it also needs either 'runtime.image', or both 'version' and 'update.range'"
// +kubebuilder:validation:XValidation:rule="!has(self.update) || !has(self.runtime) || !has(self.runtime.image) || !self.runtime.image.contains('@') || self.runtime.image.matches(':[^/@]+@')",message="the field 'update' needs a tag to track, but runtime.image has only a digest; add the tag, as in node:22@sha256:..."
// +kubebuilder:validation:XValidation:rule="!self.?backupBeforeUpgrade.orValue(false) || self.type == 'runtime' && !has(self.builder)",message="backupBeforeUpgrade needs 'type: runtime', and is not for builders; remove it"
// +kubebuilder:validation:XValidation:rule="!self.?backupBeforeUpgrade.orValue(false) || !(has(self.update) || has(self.services) && self.services.exists(s, has(s.update)) || has(self.components) && self.components.exists(c, has(c.update)))",message="backupBeforeUpgrade is for versions that you change yourself, and automatic updates take their own backups; remove either backupBeforeUpgrade or every field 'update'"
// +kubebuilder:validation:XValidation:rule="!has(self.builder) || self.type == 'runtime' && has(self.person)",message="a builder needs 'type: runtime' and spec.person"
// +kubebuilder:validation:XValidation:rule="!has(self.builder) || !(has(self.version) || has(self.runtime) || has(self.update) || has(self.services) || has(self.volumes) || has(self.repository) || has(self.from) || has(self.backup) || has(self.hours) || has(self.stopAfterIdle) || has(self.sharedWith) || has(self.size) || has(self.class) || has(self.components) || self.?docker.?enabled.orValue(false))",message="a builder runs only BuildKit for one user, and is configured by the Tenant's spec.builds; remove all optional fields except builder, person, contextRef, network, state, expireAfter and expireAt"
// +kubebuilder:validation:XValidation:rule="has(self.builder) == has(oldSelf.builder) && (!has(self.builder) || has(self.person) && has(oldSelf.person) && self.person == oldSelf.person && has(self.builder.scope) == has(oldSelf.builder.scope) && (!has(self.builder.scope) || self.builder.scope == oldSelf.builder.scope))",message="spec.builder and a builder's spec.person are immutable; create an environment with another name"
type EnvironmentSpec struct {
	// Type is runtime, remote-agent or local-agent. The platform deploys only environments of type runtime. An environment of type
	// remote-agent or local-agent is a record of an environment that runs elsewhere, and stays in the phase Registered. The type cannot be
	// changed.
	// +kubebuilder:validation:XValidation:rule="self == oldSelf",message="type is immutable; create an environment with another name, so that this one keeps its data"
	Type EnvironmentType `json:"type"`

	// Version is the tag of the runtime image. Default: none, and the environment stays Registered. A new version must be admitted again.
	// It is then rolled out, and rolled back if it fails. Removing the version leaves the running deployment unchanged. If
	// spec.runtime.image is set, the version does not select an image: it only names the deployment in the status, and defaults to the
	// image's tag.
	// +optional
	// +kubebuilder:validation:MaxLength=128
	// +kubebuilder:validation:Pattern=`^[A-Za-z0-9_][A-Za-z0-9._-]*$`
	Version string `json:"version,omitempty"`

	// Runtime configures the main container: image, command, variables, ports and home. If it is set, the runtime gets the part of
	// spec.size that components and the docker sidecar do not use. A change must be admitted again, and restarts the runtime. If the change
	// is rejected, the running deployment is unchanged. Default: the tenant's or the platform's image at spec.version, with 4 CPU and 16Gi
	// of memory.
	// +optional
	Runtime *Runtime `json:"runtime,omitempty"`

	// Update automatically updates the runtime to newer images, and rolls back an image that fails. Updates do not modify the spec;
	// status.updates shows the image that is running. If spec.runtime.image is set, its digest is pinned, so adding spec.update restarts
	// the runtime once. Removing spec.update, or naming another image or version, deploys the image in the spec, even if that image is
	// older. Default: no updates.
	// +optional
	Update *UpdatePolicy `json:"update,omitempty"`

	// BackupBeforeUpgrade takes a backup before a change of spec.version, an image or a chart version is deployed. If the change fails, the
	// runtime, the services, the components and the data are rolled back. The field takes effect once the environment has been ready with
	// it. It cannot be combined with automatic updates. Default false.
	// +optional
	BackupBeforeUpgrade bool `json:"backupBeforeUpgrade,omitempty"`

	// Services are additional containers, which reach each other by name and start in order. They run on the runtime's node and share
	// spec.size with the runtime. If neither spec.version nor spec.runtime.image is set, the environment consists only of the services. A
	// change must be admitted again, restarts only the affected services, and is rolled back as a whole if it fails. Default: none.
	// +optional
	// +kubebuilder:validation:MaxItems=64
	// +listType=map
	// +listMapKey=name
	Services []Service `json:"services,omitempty"`

	// Volumes that services and the runtime can mount. A volume that is removed from the list is retained, and listed in
	// status.keptVolumes. Default: none.
	// +optional
	// +kubebuilder:validation:MaxItems=32
	// +listType=map
	// +listMapKey=name
	Volumes []Volume `json:"volumes,omitempty"`

	// Repository is a git repository that is cloned into the home volume at the first start. Cloning never overwrites existing files. A
	// change restarts the runtime. Default: none.
	// +optional
	Repository *Repository `json:"repository,omitempty"`

	// From names the backup that a new environment is restored from. Until the data is restored, only the environment's databases run. The
	// field can be added later only while the claim waits with the reason LastBackupExists. Changing or removing it has no effect once the
	// restore has begun. Default: none, and the environment starts empty.
	// +optional
	From *BackupSource `json:"from,omitempty"`

	// Backup specifies when and how this environment is backed up. Default: on the tenant's schedule, with dumps of the databases.
	// +optional
	Backup *EnvironmentBackup `json:"backup,omitempty"`

	Schedule `json:",inline"`

	People `json:",inline"`

	// ExpireAt is like spec.expireAfter, but takes a time, such as 2027-01-31T18:00:00Z. If both fields are set, the earlier expiry
	// applies. Default: none.
	// +optional
	ExpireAt *metav1.Time `json:"expireAt,omitempty"`

	// State is Running, Stopped or Planned. Stopped: the environment is scaled to zero, keeps its volumes, and still counts against the
	// quota unless the Tenant specifies otherwise. Planned: nothing is created or changed, and status.plan shows what would happen. Default
	// Running.
	// +optional
	// +kubebuilder:default=Running
	State EnvironmentState `json:"state,omitempty"`

	// ContextRef names the Context to run on; "platform" is the platform's own cluster. Default: the first running Context with free
	// capacity, in order of name. If the tenant has no Context, the default is the platform's cluster, provided that the tenant may use it.
	// The context of a placed environment is changed with kubectl steading move. A machine is used only if it is named here.
	// +optional
	ContextRef *ContextReference `json:"contextRef,omitempty"`

	// Size is the CPU, memory and storage that the environment may use, at most spec.quota.perEnvironment of the Tenant. Default: the
	// Tenant's spec.quota.perEnvironment, but no more than the limit of the user in spec.person. A change must be admitted again; if it is
	// rejected, the environment keeps its previous size.
	// +optional
	// +kubebuilder:validation:XValidation:rule="[self.cpu, self.memory, self.storage].all(q, string(q).matches('^[0-9]{1,30}([.][0-9]{1,9})?([KMGTPE]i|[numkMGTPE])?$') && quantity(string(q)).compareTo(quantity('1E')) < 0)",message="each quantity must be zero or more and below 1E, written without a sign or an exponent, such as 8, 500m or 20Gi"
	Size *Resources `json:"size,omitempty"`

	// Class names one of the operator's classes, which determines the environment's nodes, storage, sandbox and number of GPUs. The
	// Tenant's status.classes lists the available classes. A change takes effect when the environment next stops. Default: the Tenant's
	// default class, or none.
	// +optional
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?$`
	Class string `json:"class,omitempty"`

	// Docker requests the docker sidecar, which the operator must allow in the Tenant. Default: none.
	// +optional
	// +kubebuilder:default={}
	Docker Docker `json:"docker,omitempty"`

	// Expose makes services of the environment reachable from outside the cluster, with a hostname and a TLS certificate. Default: the
	// service named mcp is exposed.
	// +optional
	// +kubebuilder:default={}
	Expose Expose `json:"expose,omitempty"`

	// Network can isolate the environment, for code that you do not trust. A change of isolated or allow applies to new connections, and
	// restarts nothing. Default: the Tenant's spec.network.default, or else the pods can connect to everything except the metadata services
	// of clouds.
	// +optional
	Network *Network `json:"network,omitempty"`

	// Components are Helm charts that are deployed alongside the runtime. They run in the same namespace, and share spec.size with the
	// runtime. A change must be admitted again; if it is rejected, the running deployment is unchanged. A component that is removed from
	// the list is uninstalled. Default: none.
	// +optional
	// +kubebuilder:validation:MaxItems=16
	// +listType=map
	// +listMapKey=name
	Components []Component `json:"components,omitempty"`

	// Builder runs the environment as an image builder, which the Tenant's spec.builds must allow. kubectl steading up creates and starts
	// builders. The field cannot be added, changed or removed later. Default: none.
	// +optional
	Builder *Builder `json:"builder,omitempty"`
}

// EnvironmentType specifies who deploys an environment.
// +kubebuilder:validation:Enum=runtime;remote-agent;local-agent
type EnvironmentType string

// Types of environments.
const (
	TypeRuntime     EnvironmentType = "runtime"
	TypeRemoteAgent EnvironmentType = "remote-agent"
	TypeLocalAgent  EnvironmentType = "local-agent"
)

// EnvironmentState is the desired state of an environment.
// +kubebuilder:validation:Enum=Running;Stopped;Planned
type EnvironmentState string

// Desired states of an environment.
const (
	StateRunning EnvironmentState = "Running"
	StateStopped EnvironmentState = "Stopped"
	StatePlanned EnvironmentState = "Planned"
)

// PlatformContext is the reserved context name of the platform's own cluster.
const PlatformContext = "platform"

// ContextReference names a Context of the tenant.
type ContextReference struct {
	// Name of the Context, or "platform".
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	Name string `json:"name"`
}

// Docker configures the docker sidecar.
type Docker struct {
	// Enabled runs a privileged docker daemon as a sidecar of the runtime. The environment then needs a larger spec.size. Default false. A
	// change must be admitted again, and restarts the runtime.
	// +optional
	Enabled bool `json:"enabled,omitempty"`
}

// Expose makes services reachable from outside.
//
// +kubebuilder:validation:XValidation:rule="!has(self.routes) || has(self.services) && self.routes.all(r, self.services.exists(s, s.find('^[^:]*') == r.host))",message="a route's host has to be listed in expose.services: add it there, or correct the route"
type Expose struct {
	// Enabled exposes the services, if the environment's Context has spec.ingress and spec.zone. Default true. Setting it to false removes
	// the services' hostnames, routes and certificate; the environment keeps running.
	// +optional
	// +kubebuilder:default=true
	Enabled *bool `json:"enabled,omitempty"`

	// Services to expose, each as <service> or <service>:<port>, with the port's number or name. The hostname
	// <service>.<tenant>-<environment>.<zone> routes to the Service <tenant>-<service> in the environment's namespace. The default port is
	// 80, or else the port named http. A service that is removed from the list loses its hostname and route.
	//
	// A component is exposed under its own name. An entry of spec.services is also exposed under its own name, by default with its port 80,
	// or else its first port.
	//
	// Default [mcp]. If spec.runtime.image is set, [mcp] means the first entry of spec.runtime.ports, unless one of those ports is named
	// mcp.
	// +optional
	// +kubebuilder:default={mcp}
	// +kubebuilder:validation:MaxItems=16
	// +kubebuilder:validation:items:MaxLength=127
	// +kubebuilder:validation:items:XValidation:rule="self.matches('^[a-z]([-a-z0-9]{0,61}[a-z0-9])?(:[a-z0-9][-a-z0-9]*)?$')",message="write a name of at most 63 lower-case letters, digits and hyphens, alone or with a port: web, web:8080 or web:http"
	// +kubebuilder:validation:XValidation:rule="self.all(a, self.exists_one(b, a.find('^[^:]*') == b.find('^[^:]*')))",message="each service can be exposed on only one hostname and port: list each service once"
	// +listType=set
	Services []string `json:"services,omitempty"`

	// Access specifies who may open the URLs: Owners (the Tenant's owners, and the users in spec.person and spec.sharedWith), Team (also
	// all members and viewers), SignedIn (every user who can sign in to the platform) or Public. The Tenant may restrict the access;
	// status.access shows the effective value. A change restarts nothing. Default: the tenant's default, or else Team. An environment that
	// starts from a backup gets at most status.inheritedAccess.
	// +optional
	Access Access `json:"access,omitempty"`

	// Wake lets a request start the environment after it was stopped as idle. The request is served once the environment is running.
	// Default: the tenant's default, or else false.
	// +optional
	Wake *bool `json:"wake,omitempty"`

	// Routes override the access of single hosts, make paths public, and route paths to other services. A change restarts nothing. Default:
	// none.
	// +optional
	// +kubebuilder:validation:MaxItems=15
	// +kubebuilder:validation:XValidation:rule="self.all(r, r.path == '/' || !has(r.access) || r.access == 'Public')",message="a route for a path other than / can set 'access' only to Public: require sign-in for the whole host, and add Public routes for the other paths"
	// +kubebuilder:validation:XValidation:rule="self.all(r, r.path != '/' || !has(r.service))",message="a route for a whole host always uses the host's entry in expose.services: set the route's path, or remove its service"
	// +kubebuilder:validation:XValidation:rule="self.all(r, r.path != '/.steading' && !r.path.startsWith('/.steading/'))",message="the paths below /.steading are reserved for the auth proxy: choose another path"
	// +kubebuilder:validation:XValidation:rule="self.all(a, !has(a.access) || self.all(b, has(b.access) || b.host != a.host || !b.path.startsWith(a.path + '/')))",message="every path below a public path is also public: set 'access: Public' on the nested route too, or change its path"
	// +listType=map
	// +listMapKey=host
	// +listMapKey=path
	Routes []Route `json:"routes,omitempty"`
}

// A Component is a Helm chart that is deployed alongside the runtime.
type Component struct {
	// Name of the component. Its Helm release is called <tenant>-<name>. After a change of the name, the old release is
	// uninstalled and a new one installed.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=30
	// +kubebuilder:validation:Pattern=`^[a-z]([-a-z0-9]*[a-z0-9])?$`
	// +kubebuilder:validation:XValidation:rule="!(self in ['devops', 'mcp', 'edge']) && !self.startsWith('devops-')",message="the names devops, mcp and edge and the prefix devops- are reserved for the runtime's own objects; choose another name"
	Name string `json:"name"`

	// Chart is the chart's name, without repository and version. The repositories that the operator allows are searched in order, and the
	// first one that contains the requested version is used. Changing the name replaces the deployed chart.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=255
	// +kubebuilder:validation:Pattern=`^[a-z0-9]+(([._]|__|-+)[a-z0-9]+)*(/[a-z0-9]+(([._]|__|-+)[a-z0-9]+)*)*$`
	Chart string `json:"chart"`

	// Version is the exact version of the chart. It is pinned by digest when it is admitted. A new version that fails is rolled back.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=128
	// +kubebuilder:validation:Pattern=`^[A-Za-z0-9_][A-Za-z0-9._+-]*$`
	Version string `json:"version"`

	// Update automatically updates the component to newer versions of its chart, and rolls back a version that fails. Updates do not modify
	// the spec; status.updates shows the version that is running. Removing the field, or naming another version, deploys the version in the
	// spec, even if that version is older. Default: no updates.
	// +optional
	// +kubebuilder:validation:XValidation:rule="has(self.range)",message="updating a component requires a version range; set update.range, such as 1.4.x"
	Update *UpdatePolicy `json:"update,omitempty"`

	// Values are Helm values for the chart, at most 32 KiB. They override those of valuesFrom. They are not secret: put secrets into a
	// Secret that valuesFrom names, or write $(STEADING_SECRET_<NAME>) for a generated secret. Default: the chart's own values. A change
	// has to be admitted again, and redeploys the component.
	// +optional
	// +nullable
	// +kubebuilder:validation:Schemaless
	// +kubebuilder:validation:Type=object
	// +kubebuilder:pruning:PreserveUnknownFields
	Values *apiextensionsv1.JSON `json:"values,omitempty"`

	// ValuesFrom are Secrets or ConfigMaps in the tenant's namespace that contain values for the chart. Later entries override earlier
	// ones, and the field values overrides them all. Their total size is limited to 1 MiB. Default: none. When one of these objects
	// changes, the component is redeployed. Admission does not read them, so if they increase the chart's resource needs, leave room for
	// that in spec.size.
	// +optional
	// +kubebuilder:validation:MaxItems=8
	ValuesFrom []ValuesFrom `json:"valuesFrom,omitempty"`

	// Stores specify how to back up the component's databases. Default: the stores that its chart declares; other volumes are copied as
	// they are. A change applies from the next export.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=8
	Stores []Store `json:"stores,omitempty"`

	// Hooks are commands that run in one of the component's containers before and after backups, and after restores. Default: none.
	// +optional
	Hooks *ComponentHooks `json:"hooks,omitempty"`

	// KeepVolumes retains the Secrets of a component without volumes when it is removed from the list. A component's volumes are always
	// retained, with its Secrets, and are listed in status.keptVolumes. Default false.
	// +optional
	KeepVolumes bool `json:"keepVolumes,omitempty"`
}

// ValuesFrom names a key that holds chart values as YAML.
type ValuesFrom struct {
	// Kind is Secret or ConfigMap.
	// +kubebuilder:validation:Enum=Secret;ConfigMap
	Kind string `json:"kind"`
	// Name of the object in the tenant's namespace.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$`
	Name string `json:"name"`
	// Key in the object, which holds a YAML mapping. Default values.yaml.
	// +optional
	// +kubebuilder:default=values.yaml
	// +kubebuilder:validation:MaxLength=253
	Key string `json:"key,omitempty"`
}

// EnvironmentList is a list of environments.
//
// +kubebuilder:object:root=true
type EnvironmentList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []Environment `json:"items"`
}

func init() { SchemeBuilder.Register(&Environment{}, &EnvironmentList{}) }
