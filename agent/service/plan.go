// Package service is what the agent does for the pods of spec.services: it waits for the services that come first, keeps the names that
// the cluster's DNS cannot have, and runs a command once or as a named user.
//
// A pod has no token of the cluster, and may have no way to its API. So it learns of other services through DNS alone.
package service

import (
	"encoding/json"
	"errors"
	"fmt"
	"time"

	"github.com/steading-dev/steading/agent/volumes"
)

// Commands of the agent.
const (
	PrepareCommand  = "prepare-service"
	StartCommand    = "start"
	LinkCommand     = "link"
	OnceCommand     = "once"
	AsCommand       = "as"
	RestCommand     = "rest"
	FinishCommand   = "finish"
	HoldCommand     = "hold"
	RunCommand      = "run"
	HandOverCommand = "hand-over"
	UnsetCommand    = "unset"
)

// Paths in the containers.
const (
	// HomeMount is where the container that prepares has the home's whole volume.
	HomeMount = "/.steading/home"
	// HostsFile becomes /etc/hosts of the service's container.
	HostsFile = "/.steading/hosts/hosts"
	// OnceFolder keeps which change a command last completed.
	OnceFolder = "/.steading/once"
)

// PodFolder outlives a restart of a container, and ends with the pod.
const PodFolder = "/dev/shm"

// OwnFolder of the home's volume holds what services keep there.
const OwnFolder = ".steading-services"

// Variables that the agent reads.
const (
	// ChangeVariable identifies the change for which a command runs once.
	ChangeVariable = "STEADING_CHANGE"
	// RestartVariable changes whenever somebody asks for a restart of this container alone.
	RestartVariable = "STEADING_RESTART"
	// RetriesVariable is how often a task's command is started again after it has failed. Without it, there is no limit.
	RetriesVariable = "STEADING_RETRIES"
	// DataVariable names the volumes of the services that a task depends on, separated by spaces, or is [Unkept].
	DataVariable = "STEADING_DATA"
	// UserVariable names the user of a container that starts as root, since only its image knows that user's numbers.
	UserVariable = "STEADING_USER"
	// UnsetVariable lists the variables that the agent removes before it does anything else, separated by spaces.
	UnsetVariable = "STEADING_UNSET"
	// ExpandVariable lists the variables that a ready check's command may name, separated by commas.
	ExpandVariable = "STEADING_EXPAND"
)

// A Plan is what happens before a service starts, in the order of its fields.
type Plan struct {
	// Cloned identifies the repository and ref that this pod has just checked out.
	Cloned string `json:"cloned,omitempty"`
	// Kept are the paths that are mounted. Any other VOLUME of the image is reported, and the service does not start. Absent for the
	// runtime, whose own preparation does that.
	Kept *[]string `json:"kept,omitempty"`
	// Sent are the paths of a synced volume whose first copy to wait for.
	Sent []Sent `json:"sent,omitempty"`
	// Fill are the folders that get the image's files while they are empty.
	Fill []volumes.Folders `json:"fill,omitempty"`
	// Follow are the folders that get the image's files beside their own.
	Follow []volumes.Folders `json:"follow,omitempty"`
	// Clone is the value of Cloned to wait for.
	Clone string `json:"clone,omitempty"`
	// Wait are the services that come first.
	Wait []Wait `json:"wait,omitempty"`
	Link Link   `json:"link,omitzero"`
	// KeepAgent asks for a copy of the agent on the home's volume.
	KeepAgent bool `json:"keepAgent,omitempty"`
}

// Sent is a mounted path of a synced volume.
type Sent struct {
	// Volume is where the whole volume is mounted.
	Volume  string `json:"volume"`
	SubPath string `json:"subPath,omitempty"`
}

// A Start is what is left of a [Plan] if an earlier pod has carried it out. It runs in front of the command.
type Start struct {
	// Filled are the folders that must not be empty. Only a Plan can fill them.
	Filled []string `json:"filled,omitempty"`
	// Wait are the services that come first.
	Wait []Wait `json:"wait,omitempty"`
}

// Unprepared is the termination message of a container whose [Start] was not enough.
const Unprepared = "unprepared"

// ErrUnprepared ends such a container.
var ErrUnprepared = errors.New(Unprepared)

// A Wait is for a service's host name to resolve, and with Healthy for that one too.
type Wait struct {
	Host    string `json:"host"`
	Healthy string `json:"healthy,omitempty"`
	// Current also waits until Host leads where Healthy does. A DNS server may still remember the address of an earlier pod.
	Current bool `json:"current,omitempty"`
}

// A Link is what a pod keeps up while the service runs.
type Link struct {
	// Aliases by the host name that they stand for.
	Aliases map[string][]string `json:"aliases,omitempty"`
	// Local are the ports of 127.0.0.1, by the host name that they lead to.
	Local map[string][]int32 `json:"local,omitempty"`
}

// HoldExpiry is when a hold that has not begun is taken for forgotten. A pod may have waited that long for its image.
const HoldExpiry = 30 * time.Minute

// A OneOff is a command that runs in a service's container, as with docker compose run.
type OneOff struct {
	// Entrypoint comes before the command. In it, $(NAME) stands for the variables of Expand.
	Entrypoint []string `json:"entrypoint,omitempty"`
	Expand     []string `json:"expand,omitempty"`
	// Env are further variables, as NAME=VALUE. A NAME alone is unset; an agent before chart 0.6.0 makes it empty instead.
	Env []string `json:"env,omitempty"`
	// WorkingDir is empty for the container's.
	WorkingDir string `json:"workingDir,omitempty"`
}

// Argument writes a [Plan], a [Start], a [Link], a [OneOff] or [Hooks] for the agent's command line.
func Argument[T Plan | Start | Link | OneOff | Hooks](v T) string {
	raw, _ := json.Marshal(v) //nolint:errchkjson // They hold only text and numbers.
	return string(raw)
}

// Parse reads an [Argument].
func Parse[T Plan | Start | Link | OneOff | Hooks](argument string) (v T, _ error) {
	if err := json.Unmarshal([]byte(argument), &v); err != nil {
		return v, fmt.Errorf("cannot read the agent's order: %w", err)
	}
	return v, nil
}
