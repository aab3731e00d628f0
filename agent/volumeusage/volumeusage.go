// Package volumeusage measures the file systems of a container's volumes.
package volumeusage

import (
	"github.com/steading-dev/steading/agent/termination"
	"github.com/steading-dev/steading/internal/diskspace"
)

// Command is the agent subcommand that prints a [Report] for the paths in its arguments.
const Command = "volumes"

// A Report maps each path that could be measured to the usage of its file system.
type Report map[string]diskspace.Usage

// A program usually deletes the file that it could not finish, such as a segment of 16 MiB of PostgreSQL's log. A volume on which a write
// has failed may therefore have this much free space and this many free inodes.
const leftBytes, leftInodes = 64 << 20, 100

// StateOf returns why writes to a file system are likely to fail, or "".
func StateOf(u diskspace.Usage) termination.VolumeState {
	switch {
	case u.ReadOnly:
		return termination.ReadOnly
	case u.FreeBytes < min(leftBytes, u.Bytes/5):
		return termination.Full
	case u.FreeInodes < min(leftInodes, u.Inodes):
		return termination.OutOfInodes
	default:
		return ""
	}
}
