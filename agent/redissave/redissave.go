// Package redissave makes the Redis or Valkey server in the agent's container save its keys before a stop. A server that cannot save
// ignores SIGTERM, and loses its recent changes when it is killed.
package redissave

import "github.com/steading-dev/steading/agent/termination"

// Command is the agent subcommand that prints a [Result]. Its arguments are the server's port, and the directory of its files.
const Command = "redis-save"

// A Result is the outcome of a save.
type Result struct {
	// Unsaved is true if the server persists its keys to a volume, and has changes that it cannot write there.
	Unsaved bool `json:"unsaved,omitempty"`
	// Dir is the directory of the server's files, and Volume is the state of its file system. They are set only if Unsaved is true. Volume
	// is empty if the file system accepts smaller writes.
	Dir    string                  `json:"dir,omitempty"`
	Volume termination.VolumeState `json:"volume,omitempty"`
}
