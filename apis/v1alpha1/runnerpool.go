package v1alpha1

import (
	"encoding/json"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
)

// A RunnerPool creates a dedicated runner for each queued Forgejo or Gitea Actions job that it serves. Each runner registers, runs one job,
// and is then removed. A RunnerPool is created in its tenant's namespace.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:shortName=rp,categories=steading
// +kubebuilder:printcolumn:name="PHASE",type="string",JSONPath=".status.phase"
// +kubebuilder:printcolumn:name="WAITING",type="integer",JSONPath=".status.waiting"
// +kubebuilder:printcolumn:name="AVAILABLE",type="integer",JSONPath=".status.available"
// +kubebuilder:printcolumn:name="ACTIVE",type="integer",JSONPath=".status.active"
// +kubebuilder:printcolumn:name="LIVE",type="integer",JSONPath=".status.live"
// +kubebuilder:printcolumn:name="MAX",type="integer",JSONPath=".spec.maxRunners"
// +kubebuilder:printcolumn:name="SERVER",type="string",JSONPath=".spec.*.url",priority=1
// +kubebuilder:printcolumn:name="MESSAGE",type="string",JSONPath=".status.message"
// +kubebuilder:printcolumn:name="AGE",type="date",JSONPath=".metadata.creationTimestamp"
type RunnerPool struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	Spec   RunnerPoolSpec   `json:"spec"`
	Status RunnerPoolStatus `json:"status,omitempty"`
}

// Defaults of a RunnerPool.
const (
	// DefaultTokenKey is the key of the token in its Secret.
	DefaultTokenKey = "token"
	// DefaultJobContainer is the container of a pod's template that the runner runs in.
	DefaultJobContainer = "job"
)

// RunnerPoolSpec specifies which jobs the pool serves, how its runners run, and their maximum number.
//
// +kubebuilder:validation:XValidation:rule="has(self.forgejo) != has(self.gitea)",message="a pool needs exactly one of forgejo and gitea"
// +kubebuilder:validation:XValidation:rule="!has(self.gitea) || self.assignment == 'Any' && self.fairness == 'None'",message="Gitea cannot assign a specific job to a runner, so 'assignment: Targeted' and 'fairness' are not supported: remove both fields"
// +kubebuilder:validation:XValidation:rule="!has(self.images) || self.images.all(i, i.label in self.labels)",message="each label in spec.images must also be listed in spec.labels"
// +kubebuilder:validation:XValidation:rule="!has(self.images) || size(self.images) == 0 || has(self.vm) || has(self.pod) && has(self.pod.docker)",message="images need a docker daemon: set pod.docker, or use a vm whose guest runs docker"
// +kubebuilder:validation:XValidation:rule="[has(self.pod), has(self.vm), has(self.engine)].exists_one(x, x)",message="a pool needs exactly one of pod, vm and engine"
// +kubebuilder:validation:XValidation:rule="self.minRunners <= self.maxRunners",message="minRunners must not exceed maxRunners"
// +kubebuilder:validation:XValidation:rule="!has(self.schedule) || self.schedule.all(s, s.minRunners <= self.maxRunners)",message="minRunners of a schedule must not exceed maxRunners"
// +kubebuilder:validation:XValidation:rule="self.fairness == 'None' || self.assignment == 'Targeted'",message="'fairness' needs 'assignment: Targeted', because with 'assignment: Any' a runner always takes the oldest job"
// +kubebuilder:validation:XValidation:rule="self.startupTimeoutSeconds <= self.jobTimeoutSeconds",message="startupTimeoutSeconds must not exceed jobTimeoutSeconds"
// +kubebuilder:validation:XValidation:rule="!self.?network.?isolated.orValue(false) || has(self.pod) && !has(self.pod.docker)",message="only runners in pods without docker can be isolated; remove network, or use pod without pod.docker"
// +kubebuilder:validation:XValidation:rule="!self.?network.?egress.?hosts.hasValue() || self.network.egress.hosts.all(h, !has(h.credential) && !h.?inspect.orValue(false))",message="a pool's hosts support neither credential nor inspect; remove these fields, and use the forge's secrets"
type RunnerPoolSpec struct {
	// Forgejo specifies the Forgejo server whose jobs are served, with the scope and the token. It requires Forgejo 15 or newer. Set
	// exactly one of spec.forgejo and spec.gitea. A change replaces existing runners. A runner with a job finishes it first.
	// +optional
	Forgejo ForgejoServer `json:"forgejo,omitzero"`

	// Gitea is the equivalent of spec.forgejo for a server with Gitea 1.25 or newer. A change replaces existing runners. A runner with a
	// job finishes it first.
	// +optional
	Gitea *ForgejoServer `json:"gitea,omitempty"`

	// Labels that the pool serves. The pool serves a job if this list contains all of the job's runs-on labels. Write only the labels'
	// names. A job runs directly on the runner (":host") unless its label is listed in spec.images. A change replaces existing runners. A
	// runner with a job finishes it first.
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=32
	// +kubebuilder:validation:items:MinLength=1
	// +kubebuilder:validation:items:MaxLength=128
	// +kubebuilder:validation:items:XValidation:rule="self.matches('^[^\\\\s,:?]([^,:?]*[^\\\\s,:?])?$')",message="a label must be only the name that jobs use in runs-on, without a :kind or :image suffix, commas, question marks or surrounding spaces"
	// +listType=set
	Labels []string `json:"labels"`

	// Images maps labels to the container images that their jobs run in. A job that defines service containers needs such an image. The
	// field requires spec.pod.docker, or a spec.vm whose guest runs docker. Default: none. A change replaces existing runners. A runner
	// with a job finishes it first.
	// +optional
	// +kubebuilder:validation:MaxItems=32
	// +listType=map
	// +listMapKey=label
	Images []LabelImage `json:"images,omitempty"`

	// JobNamespace is where runners run. It needs the label steading.dev/runners-for with the tenant's name, which an
	// operator sets. A change replaces existing runners. A runner with a job finishes it first.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?$`
	JobNamespace string `json:"jobNamespace"`

	// MinRunners is the number of spare runners that are kept ready, in addition to those that the queue needs. Default 0. Lowering it
	// stops no runner immediately; spec.idleTimeoutSeconds limits how long spare runners remain.
	// +optional
	// +kubebuilder:default=0
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=1000
	MinRunners int32 `json:"minRunners"`

	// MaxRunners is the maximum number of runners at a time, with or without a job. With 0, no runners are created. Default 1. Lowering it
	// stops no existing runner.
	// +optional
	// +kubebuilder:default=1
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=1000
	MaxRunners int32 `json:"maxRunners"`

	// Schedule overrides minRunners during time windows. If windows overlap, the first in the list applies. An invalid window is ignored,
	// and listed in status.reasons. Default: none. A change applies from the next poll.
	// +optional
	// +kubebuilder:validation:MaxItems=16
	// +listType=atomic
	Schedule []ScheduledMinimum `json:"schedule,omitempty"`

	// PollIntervalSeconds is how often the server's queue is polled, because the server does not push changes. Pools with the same server,
	// scope and token share the poll, at the shortest of their intervals. Default 30. A change stops no runner.
	// +optional
	// +kubebuilder:default=30
	// +kubebuilder:validation:Minimum=5
	// +kubebuilder:validation:Maximum=3600
	PollIntervalSeconds int32 `json:"pollIntervalSeconds"`

	// StartupTimeoutSeconds is how long a runner may take to connect to the server. After that, it fails with the reason StartupTimeout,
	// for example because an image cannot be pulled, a pod fits on no node, or a guest does not boot. Default 600. A change replaces
	// existing runners. A runner with a job finishes it first.
	// +optional
	// +kubebuilder:default=600
	// +kubebuilder:validation:Minimum=10
	// +kubebuilder:validation:Maximum=86400
	StartupTimeoutSeconds int32 `json:"startupTimeoutSeconds"`

	// JobTimeoutSeconds is how long a runner may work on its job, counted from when the runner was first observed with the job. It is also
	// how long a runner may exist without a job, counted from the creation of its RunnerInstance. The timeout terminates runners that hang.
	// The Forgejo or Gitea server itself terminates a job after its ENDLESS_TASK_TIMEOUT, by default three hours. Default 11400, which is
	// three hours and ten minutes. A change replaces existing runners. A runner with a job finishes it first.
	// +optional
	// +kubebuilder:default=11400
	// +kubebuilder:validation:Minimum=60
	// +kubebuilder:validation:Maximum=604800
	JobTimeoutSeconds int32 `json:"jobTimeoutSeconds"`

	// IdleTimeoutSeconds is how long a runner may wait for a job when neither the queue nor minRunners needs it, for example after its job
	// was canceled or a window of the schedule ended. The runner is then retired. Default 0: it waits until jobTimeoutSeconds has elapsed.
	// A change also applies to existing runners.
	// +optional
	// +kubebuilder:default=0
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=604800
	IdleTimeoutSeconds int32 `json:"idleTimeoutSeconds"`

	// SuccessfulJobsHistoryLimit is how many of the most recently completed runners are kept. Each is kept with its Job, VirtualMachine or
	// Workload, so its logs remain available. Default 3. Lowering it deletes the older runners.
	// +optional
	// +kubebuilder:default=3
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=100
	SuccessfulJobsHistoryLimit int32 `json:"successfulJobsHistoryLimit"`

	// FailedJobsHistoryLimit is how many of the most recently failed runners are kept, each with its Job, VirtualMachine or Workload and
	// its logs. Default 1.
	// +optional
	// +kubebuilder:default=1
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=100
	FailedJobsHistoryLimit int32 `json:"failedJobsHistoryLimit"`

	// Suspend stops the creation of runners, and retires those without a job, until it is false again. Default false.
	// +optional
	Suspend bool `json:"suspend,omitempty"`

	// Assignment specifies which job a runner takes: Any or Targeted. With Any, the server assigns the oldest job to the runner. If another
	// pool's runner takes a job first, the next poll compensates. With Targeted, a runner takes only the job that it was created for, but
	// spare runners take any job. Targeted requires Forgejo. Default Any. A change replaces existing runners. A runner with a job finishes
	// it first.
	// +optional
	// +kubebuilder:default=Any
	Assignment RunnerAssignment `json:"assignment"`

	// Fairness specifies which jobs get a runner first when there are more jobs than spec.maxRunners: None or Owner. With None, the oldest
	// jobs go first. With Owner, the jobs of the user or organization with the fewest runners go first. Owner requires spec.assignment
	// Targeted. Default None. A change stops no runner.
	// +optional
	// +kubebuilder:default=None
	Fairness RunnerFairness `json:"fairness"`

	// Pod runs each job in a pod. Set exactly one of spec.pod, spec.vm and spec.engine.
	// +optional
	Pod *RunnerPod `json:"pod,omitempty"`

	// VM runs each job in a KubeVirt virtual machine. Set exactly one of spec.pod, spec.vm and spec.engine.
	// +optional
	VM *RunnerVM `json:"vm,omitempty"`

	// Engine runs each job in a container on a machine without Kubernetes. Set exactly one of spec.pod, spec.vm and spec.engine. A change
	// replaces existing runners. A runner with a job finishes it first.
	// +optional
	Engine *RunnerEngine `json:"engine,omitempty"`

	// Network restricts the destinations that jobs can connect to. With an allowlist, the pool's server is always allowed. It requires
	// spec.pod without docker. Default: the Tenant's spec.network.default, or else no restriction. Adding or removing the isolation or the
	// allowlist replaces existing runners. A runner with a job finishes it first.
	// +optional
	Network *Network `json:"network,omitempty"`
}

// ForgejoServer specifies the server whose jobs are served, the scope, and the token. Gitea uses the same settings.
type ForgejoServer struct {
	// URL of the server, https://host[:port][/path]. Loopback and link-local IP addresses, and plain http, are rejected unless the operator
	// allows them. Redirects are not followed. A change replaces existing runners. A runner with a job finishes it first.
	// +kubebuilder:validation:MaxLength=512
	// +kubebuilder:validation:XValidation:rule=`self.matches(r'^https?://(\[[0-9a-fA-F:.]+\]|[^/?#@\s:\[\]]+)(:[0-9]{1,5})?(/[^?#\s]*)?$')`,message="write the server's base URL, such as https://git.example.com, without user, password, query or spaces"
	// +kubebuilder:validation:XValidation:rule="!self.matches('/api/v1/*$')",message="write the server's base URL, without /api/v1"
	URL string `json:"url"`

	// CABundle is the CA that signed the server's certificate, as PEM, or as PEM in base64. Both the platform and the runners use it. A
	// runner in a container trusts it in addition to the CAs of its image, and a VM guest receives it as the file ca.crt. Default: none,
	// and the CAs in the provider's and the runner's images are trusted. A change replaces existing runners. A runner with a job finishes
	// it first.
	// +optional
	// +kubebuilder:validation:Schemaless
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:MaxLength=65536
	CABundle []byte `json:"caBundle,omitempty"`

	// Scope specifies whose jobs are served, and for whom runners are registered. A smaller scope requires fewer token permissions. A
	// change replaces existing runners. A runner with a job finishes it first.
	Scope ForgejoScope `json:"scope"`

	// TokenSecretRef names the Secret in the tenant's namespace that contains the access token. The token is read there and never copied. A
	// changed token is used immediately, also for existing runners. Naming another Secret also takes effect immediately, but replaces
	// existing runners. A runner with a job finishes it first.
	TokenSecretRef TokenSecretReference `json:"tokenSecretRef"`
}

// UnmarshalJSON reads caBundle as PEM, or as PEM in base64.
func (s *ForgejoServer) UnmarshalJSON(raw []byte) error {
	type fields ForgejoServer
	written := struct {
		*fields
		CABundle *string `json:"caBundle"`
	}{fields: (*fields)(s)}
	if err := json.Unmarshal(raw, &written); err != nil || written.CABundle == nil {
		return err
	}
	s.CABundle = caBundleOf(*written.CABundle)
	return nil
}

// ForgejoScope is the scope for which runners are registered.
//
// +kubebuilder:validation:XValidation:rule="[has(self.instance), has(self.organization), has(self.user), has(self.repository)].exists_one(x, x)",message="scope needs exactly one of instance, organization, user and repository"
type ForgejoScope struct {
	// Instance serves all jobs of the server. It needs an administrator's token, with scope write:admin.
	// +optional
	Instance *WholeScope `json:"instance,omitempty"`

	// Organization serves the jobs of all repositories of the organization with this name. It needs the token of one of its
	// owners, with scope write:organization.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=40
	// +kubebuilder:validation:XValidation:rule="self.matches('^[0-9a-zA-Z]([-._]?[0-9a-zA-Z])*$')",message="write the organization's name as it appears in its URL, such as acme, without slashes or spaces"
	Organization string `json:"organization,omitempty"`

	// User serves the jobs of all repositories of the user who owns the token. The token needs the scope write:user.
	// +optional
	User *WholeScope `json:"user,omitempty"`

	// Repository serves the jobs of one repository, named as owner/name. The token must belong to the repository's owner, or to an owner of
	// its organization, and needs the scope write:repository.
	// +optional
	// +kubebuilder:validation:MaxLength=141
	// +kubebuilder:validation:XValidation:rule="self.matches('^[0-9a-zA-Z]([-._]?[0-9a-zA-Z])*/[-._0-9a-zA-Z]+$') && !self.endsWith('.git')",message="write the repository as owner/name, such as acme/web, without the server and without .git"
	Repository string `json:"repository,omitempty"`
}

// WholeScope is a scope that needs no name.
type WholeScope struct{}

// TokenSecretReference names a key of a Secret.
type TokenSecretReference struct {
	// Name of the Secret.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:XValidation:rule="self.matches('^[-.a-z0-9]*$')",message="write only the Secret's name, in lower case: it is read from the pool's own namespace"
	Name string `json:"name"`
	// Key in the Secret. Default token.
	// +optional
	// +kubebuilder:default=token
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^[-._a-zA-Z0-9]+$`
	Key string `json:"key"`
}

// A ScheduledMinimum is a window of time with a minRunners of its own.
type ScheduledMinimum struct {
	// Start of the window, as a cron expression: "0 8 * * 1-5", "0 8 * * SAT-SUN" or "@daily". Sunday is 0 or 7.
	// +kubebuilder:validation:XValidation:rule="size(self) >= 9 || self.startsWith('@')",message="write a cron expression, such as '0 8 * * 1-5' for 8:00 from Monday to Friday"
	// +kubebuilder:validation:MaxLength=128
	Start string `json:"start"`
	// DurationSeconds of the window, from a minute to a week.
	// +kubebuilder:validation:Minimum=60
	// +kubebuilder:validation:Maximum=604800
	DurationSeconds int32 `json:"durationSeconds"`
	// TimeZone of start, by its name in the IANA database. Default UTC.
	// +optional
	// +kubebuilder:default=UTC
	// +kubebuilder:validation:MaxLength=64
	TimeZone string `json:"timeZone"`
	// MinRunners in the window.
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=1000
	MinRunners int32 `json:"minRunners"`
}

// RunnerAssignment specifies which job a runner takes.
// +kubebuilder:validation:Enum=Any;Targeted
type RunnerAssignment string

// Assignments of runners to jobs.
const (
	AssignAny      RunnerAssignment = "Any"
	AssignTargeted RunnerAssignment = "Targeted"
)

// RunnerFairness specifies which jobs have priority.
// +kubebuilder:validation:Enum=None;Owner
type RunnerFairness string

// Fairness among the owners of jobs.
const (
	FairnessNone  RunnerFairness = "None"
	FairnessOwner RunnerFairness = "Owner"
)

// RunnerPod runs each job in a pod of a batch/v1 Job. An init container copies the runner's binary from runnerImage, so that the job can
// use any image.
type RunnerPod struct {
	// RunnerImage is the image with the runner's binary: /bin/forgejo-runner 12.8 or newer, or /usr/local/bin/gitea-runner. Specify it by
	// digest, because the image behind a tag such as :12 may change between jobs. Default: the image in the operator's
	// ClusterProviderConfig. A change replaces existing runners. A runner with a job finishes it first.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	// +kubebuilder:validation:XValidation:rule="!self.matches('://|[[:space:]]')",message="write an image as host/path:tag or host/path@sha256:..., without docker://, https:// or spaces"
	RunnerImage string `json:"runnerImage,omitempty"`

	// JobContainer is the name of the template's container that the runner runs in. Default job. A change replaces existing
	// runners. A runner with a job finishes it first.
	// +optional
	// +kubebuilder:default=job
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?$`
	JobContainer string `json:"jobContainer"`

	// Cache gives the pool a server for actions/cache, in the job namespace. Every job of the pool, including a pull request's job, can
	// read and write the cache entries of all the pool's repositories. Default: none, and each job's cache is deleted with the job. A
	// change replaces existing runners. A runner with a job finishes it first.
	// +optional
	Cache *RunnerCache `json:"cache,omitempty"`

	// Docker gives each job its own docker daemon. The daemon is privileged, so a job can take over its node, and the operator must set the
	// job namespace's Pod Security level to privileged. Default: none. A change replaces existing runners. A runner with a job finishes it
	// first.
	// +optional
	Docker *RunnerDocker `json:"docker,omitempty"`

	// Template of the pod, a PodTemplateSpec: image, resources, sidecars, volumes, scheduling. Its settings are preserved. The platform
	// adds the init container, the runner's binary, the credential and restartPolicy Never. By default, the grace period is 0 and no
	// service account token is mounted. The pod must meet the Pod Security Standard that the job namespace enforces, or baseline if it
	// enforces none. The following are rejected: priority classes that begin with system-, Multus networks of other namespaces, templates
	// over 64 KiB and, unless that standard is privileged, volumes of storage servers such as nfs. A change replaces existing runners. A
	// runner with a job finishes it first.
	// +kubebuilder:pruning:PreserveUnknownFields
	// +kubebuilder:validation:Type=object
	// +kubebuilder:validation:MinProperties=1
	Template runtime.RawExtension `json:"template"`
}

// RunnerVM runs each job in a KubeVirt VirtualMachine that boots a guest image prepared for it.
type RunnerVM struct {
	// CredentialsDisk is the name of the CDROM with the runner's credential, which the guest reads. If it has at
	// most 32 characters, it is also the CDROM's volume label. Default forgejo-runner. A change replaces existing runners. A
	// runner with a job finishes it first.
	// +optional
	// +kubebuilder:default=forgejo-runner
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?$`
	CredentialsDisk string `json:"credentialsDisk"`

	// Template of the virtual machine: metadata and spec of a kubevirt.io/v1 VirtualMachine. Its settings are preserved. The platform adds
	// the CDROM with the credentials, and runStrategy Once. By default, the grace period is 0. Priority classes that begin with system-,
	// Multus networks of other namespaces, and templates over 64 KiB are rejected. A change replaces existing runners. A runner with a job
	// finishes it first.
	// +kubebuilder:pruning:PreserveUnknownFields
	// +kubebuilder:validation:Type=object
	// +kubebuilder:validation:MinProperties=1
	Template runtime.RawExtension `json:"template"`
}

// RunnerPoolPhase summarizes the state of a pool.
// +kubebuilder:validation:Enum=Pending;Ready;BackingOff;Unreachable;Suspended;Deleting;DeletionBlocked
type RunnerPoolPhase string

// Phases of a runner pool.
const (
	// RunnerPoolPending means that the queue has not been polled yet, or cannot be polled. The condition gives the reason.
	RunnerPoolPending RunnerPoolPhase = "Pending"
	// RunnerPoolReady watches the queue and creates runners.
	RunnerPoolReady RunnerPoolPhase = "Ready"
	// RunnerPoolBackingOff temporarily creates no runners, because the last ones failed before they had a job.
	RunnerPoolBackingOff RunnerPoolPhase = "BackingOff"
	// RunnerPoolUnreachable means that the server does not respond as expected.
	RunnerPoolUnreachable RunnerPoolPhase = "Unreachable"
	// RunnerPoolSuspended means that the pool creates no runners, because spec.suspend is true.
	RunnerPoolSuspended RunnerPoolPhase = "Suspended"
	// RunnerPoolDeleting is being deleted.
	RunnerPoolDeleting RunnerPoolPhase = "Deleting"
	// RunnerPoolDeletionBlocked is being deleted, but the deletion is blocked.
	RunnerPoolDeletionBlocked RunnerPoolPhase = "DeletionBlocked"
)

// RunnerPoolStatus is the observed state of a runner pool.
type RunnerPoolStatus struct {
	xpv2.ConditionedStatus `json:",inline"`

	// ObservedGeneration is the latest metadata.generation of the claim whose result the status reports. While it is lower than
	// metadata.generation, a change is still being applied, and the conditions may describe an earlier spec. The composite reports its
	// claim's generation too.
	// +optional
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`

	// Phase summarizes the state of the pool.
	// +optional
	Phase RunnerPoolPhase `json:"phase,omitempty"`

	// Message describes the current problem, or what the first waiting job is waiting for. Absent if there is no problem.
	// +optional
	Message string `json:"message,omitempty"`

	// Unsupported describes the workflows that the pool's runners cannot run, and what they would need. Absent if there are none.
	// +optional
	Unsupported string `json:"unsupported,omitempty"`

	RunnerPoolObservation `json:",inline"`
}

// RunnerPoolObservation is the state of a pool's queue and runners, as of the last poll that changed it.
type RunnerPoolObservation struct {
	// Egress is the allowlist of hosts that is in effect, and its recent refusals. Absent if the pool has no allowlist.
	// +optional
	Egress *EgressStatus `json:"egress,omitempty"`

	// Waiting is the number of queued jobs that this pool serves. A job that several pools could serve is counted for only one of them.
	// +optional
	Waiting int32 `json:"waiting"`

	// Available is the number of runners that can still take a job, because they are starting or waiting for one.
	// +optional
	Available int32 `json:"available"`

	// Active is the number of runners that are running a job.
	// +optional
	Active int32 `json:"active"`

	// Live is the number of runners that have not finished. maxRunners limits this number.
	// +optional
	Live int32 `json:"live"`

	// Minimum is the minRunners value that currently applies, taking spec.schedule into account.
	// +optional
	Minimum int32 `json:"minimum"`

	// ConsecutiveFailures is the number of failed attempts since a runner last completed a job. Runners count as one attempt if they were
	// created together, or before the first of them was known to have failed. Each failed attempt doubles the delay before new runners are
	// created, from 2 poll intervals up to 32.
	// +optional
	ConsecutiveFailures int32 `json:"consecutiveFailures"`

	// NextTryTime is when the creation of runners resumes. Absent if the pool is not backing off.
	// +optional
	NextTryTime *metav1.Time `json:"nextTryTime,omitempty"`

	// LastPoll is the result of the last poll of the queue.
	// +optional
	LastPoll *RunnerPoolPoll `json:"lastPoll,omitempty"`

	// Reasons why waiting jobs have no runner, or why their runner does not start. At most ten, sorted.
	// +optional
	// +listType=atomic
	Reasons []string `json:"reasons,omitempty"`

	// Runners lists the runners that have not finished, oldest first, at most 100. To kill a runner, put its name into the pool's
	// annotation steading.dev/kill-runners.
	// +optional
	// +listType=atomic
	Runners []LiveRunner `json:"runners,omitempty"`

	// Recent lists the last finished runners, newest first, at most ten.
	// +optional
	// +listType=atomic
	Recent []EndedRunner `json:"recent,omitempty"`
}

// RunnerPoolPoll is the result of a poll of the queue.
type RunnerPoolPoll struct {
	// Outcome of the last poll.
	Outcome PollOutcome `json:"outcome"`
	// Since is the time since which polls have had this outcome.
	Since metav1.Time `json:"since"`
	// Version of the server.
	// +optional
	Version string `json:"version,omitempty"`
	// Message describes the failure and its remedy.
	// +optional
	Message string `json:"message,omitempty"`
}

// PollOutcome is the outcome of a poll of the queue.
// +kubebuilder:validation:Enum=Succeeded;Failed
type PollOutcome string

// Outcomes of a poll of the queue.
const (
	PollSucceeded PollOutcome = "Succeeded"
	PollFailed    PollOutcome = "Failed"
)

// A LiveRunner is a runner that has not finished.
type LiveRunner struct {
	// Name of the runner. Its Job, VirtualMachine or Workload in the job namespace, and its registration, have the same name.
	Name string `json:"name"`
	// State is Starting (not yet connected to the server), Idle, Active (running a job) or Terminating.
	State LiveRunnerState `json:"state"`
	// CreationTime is when the pool created the runner.
	CreationTime metav1.Time `json:"creationTime"`
	// ActiveTime is when the runner was first observed to have a job. Absent until then.
	// +optional
	ActiveTime *metav1.Time `json:"activeTime,omitempty"`
	// Job is the name of the runner's job. It is known on Gitea, and on Forgejo with spec.assignment Targeted.
	// +optional
	Job string `json:"job,omitempty"`
}

// LiveRunnerState is the state of a runner that has not finished.
// +kubebuilder:validation:Enum=Starting;Idle;Active;Terminating
type LiveRunnerState string

// States of a runner that has not finished.
const (
	LiveRunnerStarting    LiveRunnerState = "Starting"
	LiveRunnerIdle        LiveRunnerState = "Idle"
	LiveRunnerActive      LiveRunnerState = "Active"
	LiveRunnerTerminating LiveRunnerState = "Terminating"
)

// An EndedRunner is a runner that has finished.
type EndedRunner struct {
	// Name of the runner. Its Job, VirtualMachine or Workload in the job namespace, and its registration, have the same name.
	Name string `json:"name"`
	// Reason why the runner finished, such as RunnerConsumed or StartupTimeout.
	Reason string `json:"reason"`
	// Time at which the runner completed or failed.
	Time metav1.Time `json:"time"`
	// Message is a human-readable explanation.
	// +optional
	Message string `json:"message,omitempty"`
}

// RunnerPoolList is a list of runner pools.
//
// +kubebuilder:object:root=true
type RunnerPoolList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []RunnerPool `json:"items"`
}

func init() { SchemeBuilder.Register(&RunnerPool{}, &RunnerPoolList{}) }
