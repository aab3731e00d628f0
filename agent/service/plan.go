// Package service implements the agent's commands for the pods of spec.services: it waits for a service's dependencies, maintains the host
// aliases that the cluster's DNS cannot serve, and runs a command once or as a named user.
//
// A pod has no ServiceAccount token, and may be unable to reach the API server, so it discovers other services only through DNS.
package service

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/url"
	"path"
	"time"

	"github.com/steading-dev/steading/agent/filesync"
	"github.com/steading-dev/steading/agent/imagevolumes"
)

// Commands of the agent.
const (
	PrepareCommand  = "prepare-service"
	StartCommand    = "start"
	LinkCommand     = "link"
	ForwardCommand  = "forward"
	OnceCommand     = "once"
	AsCommand       = "as"
	RestCommand     = "rest"
	FinishCommand   = "finish"
	RepeatCommand   = "repeat-result"
	HoldCommand     = "hold"
	RunCommand      = "run"
	HandOverCommand = "hand-over"
	UnsetCommand    = "unset"
	UlimitCommand   = "ulimit"
)

// Paths in the containers.
const (
	// HomeMount is the path at which the init container that prepares a service mounts the whole home volume.
	HomeMount = "/.steading/home"
	// HostsFile becomes /etc/hosts of the service's container.
	HostsFile = "/.steading/hosts/hosts"
	// OnceFolder is the directory in which a one-off service records the value of [ChangeVariable] for which its command last completed.
	OnceFolder = "/.steading/once"
	// FailureFolder is the directory in which a task records that it has no retries left. It is deleted with the pod, but unlike
	// [PodFolder] it survives a reboot of the node.
	FailureFolder = "/.steading/failure"
)

// PodFolder is a directory that survives container restarts, and is deleted with the pod.
const PodFolder = "/dev/shm"

// OwnFolder is the directory on the home volume in which services store their state.
const OwnFolder = ".steading-services"

// KeptFolder returns the directory of the home volume that a service mounts at the given absolute path.
func KeptFolder(name, at string) string {
	return path.Join(OwnFolder, "of", name, url.PathEscape(at[1:]))
}

// Variables that the agent reads.
const (
	// ChangeVariable identifies the current version of a one-off service. The service's command runs once for each value.
	ChangeVariable = "STEADING_CHANGE"
	// EarlierChangeVariable is another value that releases before v0.11.0 may have recorded for the same version.
	EarlierChangeVariable = "STEADING_EARLIER_CHANGE"
	// RevisionVariable is never read. It refers to a key of the service's Secret, so that the kubelet starts no container of another revision.
	RevisionVariable = "STEADING_REVISION"
	// RestartVariable changes whenever a user requests a restart of only this container.
	RestartVariable = "STEADING_RESTART"
	// RetriesVariable is how often the command of a one-off service is retried after a failure. If it is unset, there is no limit.
	RetriesVariable = "STEADING_RETRIES"
	// DataVariable names the volumes of the services that a one-off service depends on, separated by spaces, or is [Unkept].
	DataVariable = "STEADING_DATA"
	// UserVariable names the user to switch to in a container that starts as root. The agent does the switch because the user's numeric IDs
	// are only available inside the image.
	UserVariable = "STEADING_USER"
	// UnsetVariable lists the variables that the agent removes before it does anything else, separated by spaces.
	UnsetVariable = "STEADING_UNSET"
	// UlimitsVariable holds the container's [Ulimits], encoded by [Argument].
	UlimitsVariable = "STEADING_ULIMITS"
	// ExpandVariable lists the variables that a readiness probe's command may reference as $(NAME), separated by commas.
	ExpandVariable = "STEADING_EXPAND"
)

// A Plan lists the steps that run before a service starts, in the order of its fields.
type Plan struct {
	// Cloned identifies the repository and ref that this pod has just checked out.
	Cloned string `json:"cloned,omitempty"`
	// Kept lists the paths at which the pod mounts volumes. If the image declares any other VOLUME, that VOLUME is reported and the service
	// does not start. Kept is nil for the runtime container, whose own init container does this check.
	Kept *[]string `json:"kept,omitempty"`
	// Sent lists the paths of a synced volume whose first copy must be complete.
	Sent []Sent `json:"sent,omitempty"`
	// Fill lists the directories that are populated with the image's files if they are empty.
	Fill []imagevolumes.Folders `json:"fill,omitempty"`
	// Follow lists the directories that receive the image's files in addition to their own.
	Follow []imagevolumes.Folders `json:"follow,omitempty"`
	// Deliver lists the writable bind mounts that receive the project's files from this container.
	Deliver []filesync.Delivery `json:"deliver,omitempty"`
	// Clone makes the plan wait until the repository is checked out. It is the value of Cloned in the plan that does the checkout.
	Clone string `json:"clone,omitempty"`
	// Wait lists the services that must start first.
	Wait []Wait `json:"wait,omitempty"`
	Link Link   `json:"link,omitzero"`
	// KeepAgent requests a copy of the agent on the home volume.
	KeepAgent bool `json:"keepAgent,omitempty"`
}

// Sent identifies a path on a synced volume that the service mounts.
type Sent struct {
	// Volume is where the whole volume is mounted.
	Volume  string `json:"volume"`
	SubPath string `json:"subPath,omitempty"`
}

// A Start is the part of a [Plan] that remains if an init container or an earlier pod has run the plan. It runs just before the container's command.
type Start struct {
	// Kept is [Plan.Kept], if no init container has run in the service's image.
	Kept *[]string `json:"kept,omitempty"`
	// Filled are the folders that must not be empty. Only a Plan can fill them.
	Filled []string `json:"filled,omitempty"`
	// Wait lists the services that must start first.
	Wait []Wait `json:"wait,omitempty"`
}

// Unprepared is the termination message of a container that ran only a [Start], but needs the full [Plan].
const Unprepared = "unprepared"

// ErrUnprepared makes a container exit with the message [Unprepared].
var ErrUnprepared = errors.New(Unprepared)

// A Wait is the condition that a service's hostname resolves. If Healthy is set, both hostnames must resolve to the same pod, because a
// DNS server may still have the IP address of an earlier pod cached.
type Wait struct {
	Host    string `json:"host"`
	Healthy string `json:"healthy,omitempty"`
	// Current is ignored. It is part of the pod's template, so omitting it would restart the pod.
	Current bool `json:"current,omitempty"`
}

// A Link lists the host aliases and port forwards that a pod maintains while the service runs.
type Link struct {
	// Aliases maps a hostname to its aliases.
	Aliases map[string][]string `json:"aliases,omitempty"`
	// Local maps a hostname to the ports on 127.0.0.1 that are forwarded to it.
	Local map[string][]int32 `json:"local,omitempty"`
	// Resolver is true if the pod answers DNS queries at the IP address of docker's resolver.
	Resolver bool `json:"resolver,omitempty"`
}

// Ulimits are the resource limits of a container's processes.
type Ulimits []Ulimit

// A Ulimit is a resource limit, named as in docker. The value -1 means no limit.
type Ulimit struct {
	Name string `json:"name"`
	Soft int64  `json:"soft"`
	Hard int64  `json:"hard"`
}

// HoldExpiry is the age at which a hold that has not begun is considered abandoned. A pod may take that long to pull its image.
const HoldExpiry = 30 * time.Minute

// A OneOff is a command that runs in a service's container, as with docker compose run.
type OneOff struct {
	// Entrypoint is prepended to the command. In it, $(NAME) is replaced for each variable that is listed in Expand.
	Entrypoint []string `json:"entrypoint,omitempty"`
	Expand     []string `json:"expand,omitempty"`
	// Env lists additional variables, as NAME=VALUE. A NAME without a value unsets the variable.
	Env []string `json:"env,omitempty"`
	// WorkingDir is the command's working directory. If it is empty, the container's working directory is used.
	WorkingDir string `json:"workingDir,omitempty"`
}

// Argument encodes a [Plan], a [Start], a [Link], a [OneOff], [Hooks] or [Ulimits] for the agent's command line.
func Argument[T Plan | Start | Link | OneOff | Hooks | Ulimits](v T) string {
	raw, _ := json.Marshal(v) //nolint:errchkjson // These types contain only values that JSON can encode.
	return string(raw)
}

// Parse reads an [Argument].
func Parse[T Plan | Start | Link | OneOff | Hooks | Ulimits](argument string) (v T, _ error) {
	if err := json.Unmarshal([]byte(argument), &v); err != nil {
		return v, fmt.Errorf("cannot read the agent's instructions: %w", err)
	}
	return v, nil
}
