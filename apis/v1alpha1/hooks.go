package v1alpha1

import (
	"cmp"
	"time"
)

// Hooks are commands that run in a container before and after its backups and restores. They are not run in a shell.
//
// +kubebuilder:validation:XValidation:rule="!has(self.beforeBackup) || has(self.afterBackup)",message="beforeBackup needs an afterBackup that undoes it; write [\"true\"] if there is nothing to undo"
type Hooks struct {
	// BeforeBackup runs before a backup pauses the environment, such as a command that turns a maintenance mode on. Default: none.
	// +listType=atomic
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=32
	// +kubebuilder:validation:items:MaxLength=4096
	// +optional
	BeforeBackup []string `json:"beforeBackup,omitempty"`
	// AfterBackup runs after the pause, even if the backup or another hook failed. It also runs after a restore or clone, because the
	// restored data may be in maintenance mode. It must be safe to repeat, and to run without beforeBackup. Default: none.
	// +listType=atomic
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=32
	// +kubebuilder:validation:items:MaxLength=4096
	// +optional
	AfterBackup []string `json:"afterBackup,omitempty"`
	// AfterRestore runs once after a restore or clone, before the URLs become available. Variables such as STEADING_OLD_URL and
	// STEADING_NEW_URL describe the source and the target environment. If the command fails, the restore fails, and a cloned environment
	// does not start. Default: none.
	// +listType=atomic
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=32
	// +kubebuilder:validation:items:MaxLength=4096
	// +optional
	AfterRestore []string `json:"afterRestore,omitempty"`
	// Needs names additional components and services that must be running when the hooks run after a restore. The database servers of
	// stores and the services in dependsOn always run, and need not be listed. A name that the Environment does not define is rejected.
	// Default: none.
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=16
	// +kubebuilder:validation:items:MaxLength=63
	// +optional
	Needs []string `json:"needs,omitempty"`
	// TimeoutSeconds is how long each command may take. After a timeout, it is killed, and the hook fails. Default 300.
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=21600
	// +optional
	TimeoutSeconds int32 `json:"timeoutSeconds,omitempty"`
}

// ComponentHooks are hooks, and the container of a chart in which they run.
type ComponentHooks struct {
	Hooks `json:",inline"`

	// Workload names the Deployment or StatefulSet in which the hooks run. The placeholder {release} is replaced with the name of the Helm
	// release. Default: the component's only workload.
	// +kubebuilder:validation:MaxLength=253
	// +optional
	Workload string `json:"workload,omitempty"`
	// Container names the container of the workload's pod in which the hooks run. Default: the first container.
	// +kubebuilder:validation:MaxLength=253
	// +optional
	Container string `json:"container,omitempty"`
}

// A HookEvent is when a hook runs.
// +kubebuilder:validation:Enum=beforeBackup;afterBackup;afterRestore
type HookEvent string

// Events of hooks, named as their fields are.
const (
	BeforeBackup HookEvent = "beforeBackup"
	AfterBackup  HookEvent = "afterBackup"
	AfterRestore HookEvent = "afterRestore"
)

// Command returns the hook of an event, or nil.
func (h Hooks) Command(event HookEvent) []string {
	switch event {
	case BeforeBackup:
		return h.BeforeBackup
	case AfterBackup:
		return h.AfterBackup
	default:
		return h.AfterRestore
	}
}

// Timeout is how long each command may take.
func (h Hooks) Timeout() time.Duration {
	return time.Duration(cmp.Or(h.TimeoutSeconds, 300)) * time.Second
}
