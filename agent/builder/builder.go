// Package builder implements the agent's commands in a builder pod. It limits BuildKit to the size of its volume, receives build contexts,
// runs builds for the plugin, and serves finished images to provider-runtime, which pushes them. Nothing in the pod can push.
//
// The volume holds:
//
//	cache/buildkit          BuildKit's own state
//	cache/images/NAME       a synced volume with the contexts of one image
//	cache/images/NAME/oci   the blobs of its last build
//	full                    a cache that has outgrown the volume, until the next start
//
// The plugin holds the lock on an image's synced volume until the image is pushed, so builds of the same image are serialized.
package builder

import (
	"io/fs"

	"github.com/steading-dev/steading/agent"
)

const (
	// DaemonCommand is the agent's command that runs BuildKit.
	DaemonCommand = "builder"
	// Command is the agent's command that serves one [Step].
	Command = "build"
	// Mount is the volume's mount path in the pod. BuildKit's image declares a VOLUME there.
	Mount = "/home/user/.local/share/buildkit"
	// ExitFull is the container's exit code after the cache has outgrown the volume. It is the number of ENOSPC.
	ExitFull = 28
	// Base is the name under which a [Job] finds the image's last build, as oci-layout://base@DIGEST.
	Base = "base"
)

// A Step is a stage of a build. Each connection to the builder serves one step.
type Step string

// The steps of a build, in order.
const (
	// Receive serves a filesync.Client.
	Receive Step = "receive"
	// Run serves [RunJob].
	Run Step = "run"
	// Export serves [Blobs].
	Export Step = "export"
)

// CommandFor returns the command that serves the step for an image.
func (s Step) CommandFor(image string) []string {
	return []string{agent.Path, Command, string(s), image}
}

// A Job is one run of buildctl.
type Job struct {
	// Args are flags of buildctl build. Paths in them refer to the files that were sent in the [Receive] step.
	Args []string `json:"args"`
	// Dockerfile is the content of the Dockerfile, or nil if it is part of a remote context.
	Dockerfile []byte `json:"dockerfile"`
	// Secrets maps the IDs of build secrets to their values. The builder holds them only in memory, and only during the job.
	Secrets map[string][]byte `json:"secrets,omitempty"`
	// SSH lists the IDs of the SSH agents that the client forwards.
	SSH []string `json:"ssh,omitempty"`
	// Modes maps sent paths to file modes. It lists the directories whose mode is not 755, and the files with a setuid, setgid or sticky
	// bit.
	Modes map[string]fs.FileMode `json:"modes,omitempty"`
}

// A Result is the outcome of a job.
type Result struct {
	// Digest of the image. It is empty if the job has failed.
	Digest string `json:"digest,omitempty"`
	// User that the image runs as.
	User string `json:"user,omitempty"`
	// ModesSet is always true. Only the plugin of v0.10.0 reads it, so remove it in v0.12.0.
	ModesSet bool `json:"modesSet,omitempty"`
	// Limit is the resource limit that a failed job reached, if any.
	Limit Limit `json:"limit,omitempty"`
}

// A Limit identifies a resource limit of a builder.
type Limit string

// The limits that a job can reach.
const (
	Memory  Limit = "memory"
	Storage Limit = "storage"
)

// A message is one line of JSON from the builder, with one field set. The client sends the job, and after that only responses from SSH
// agents.
type message struct {
	Output []byte      `json:"output,omitempty"`
	SSH    *sshRequest `json:"ssh,omitempty"`
	Result *Result     `json:"result,omitempty"`
}

type sshRequest struct {
	ID     string `json:"id"`
	Packet []byte `json:"packet"`
}
