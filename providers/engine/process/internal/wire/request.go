package wire

import (
	"time"

	"github.com/steading-dev/steading/providers/engine"
)

// An Op is the operation of a request. Most correspond to the method of [engine.Engine] with the same name.
type Op string

// Operations of the shim. A supervisor supports only Attach, Exec, WaitExec and Stop.
const (
	Ping        Op = "ping"
	Node        Op = "node"
	Watch       Op = "watch" // returns an empty Ref, then one Ref for each change
	Check       Op = "check"
	Create      Op = "create"
	Inspect     Op = "inspect"
	FindUID     Op = "findUID"
	Start       Op = "start"
	Stop        Op = "stop"
	Suspend     Op = "suspend"
	Resume      Op = "resume"
	Wait        Op = "wait"
	SetLimits   Op = "setLimits"
	SetRestart  Op = "setRestart"
	Remove      Op = "remove"
	Usage       Op = "usage"
	Logs        Op = "logs"
	Attach      Op = "attach"
	Exec        Op = "exec"
	WaitExec    Op = "waitExec"
	CopyTo      Op = "copyTo"
	CopyFrom    Op = "copyFrom" // returns a File, then its content
	FindImage   Op = "findImage"
	ListImages  Op = "listImages"
	Import      Op = "import" // takes a tar archive for each layer
	Tag         Op = "tag"    // adds names and digests to an image
	Export      Op = "export" // returns a Blob, then the image's files as a tar archive
	RemoveImage Op = "removeImage"
	Prune       Op = "prune"
	Commit      Op = "commit"
)

// A Request has the arguments that its operation needs.
type Request struct {
	Op      Op                   `json:"op"`
	ID      string               `json:"id,omitzero"`
	Name    string               `json:"name,omitzero"`
	Ref     engine.Ref           `json:"ref,omitzero"`
	Spec    engine.Spec          `json:"spec,omitzero"`
	Limits  engine.Limits        `json:"limits,omitzero"`
	Grace   time.Duration        `json:"grace,omitzero"`
	Restart bool                 `json:"restart,omitzero"`
	Remove  engine.RemoveOptions `json:"remove,omitzero"`
	Logs    engine.LogOptions    `json:"logs,omitzero"`
	File    engine.File          `json:"file,omitzero"`
	Files   []engine.File        `json:"files,omitzero"`
	Command Command              `json:"command,omitzero"`
	Image   Image                `json:"image,omitzero"`
	Layers  int                  `json:"layers,omitzero"`
}

// A Command is the wire form of an [engine.Command]. Only a command with an ID can be waited for.
type Command struct {
	ID         string            `json:"id,omitzero"`
	Args       []string          `json:"args,omitzero"`
	Env        map[string]string `json:"env,omitzero"`
	User       string            `json:"user,omitzero"`
	WorkingDir string            `json:"workingDir,omitzero"`
	TTY        bool              `json:"tty,omitzero"`
}

// An Image is an image as a node stores it.
type Image struct {
	engine.Image

	Config Config `json:"config"`
}

// Config is the part of an OCI image's configuration that workloads inherit.
type Config struct {
	Entrypoint []string            `json:"Entrypoint,omitempty"`
	Cmd        []string            `json:"Cmd,omitempty"`
	Env        []string            `json:"Env,omitempty"`
	User       string              `json:"User,omitempty"`
	WorkingDir string              `json:"WorkingDir,omitempty"`
	StopSignal string              `json:"StopSignal,omitempty"`
	Volumes    map[string]struct{} `json:"Volumes,omitempty"`
}

// A Blob holds the digest and size of content. It is sent before the content.
type Blob struct {
	Digest string `json:"digest"`
	Size   int64  `json:"size"`
}
