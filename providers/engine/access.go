package engine

import (
	"context"
	"io"
	"io/fs"
	"time"
)

// Streams connect a caller to a process. Each may be nil. A terminal writes everything to Stdout.
type Streams struct {
	// Stdin is the process's input, which is closed at EOF. A call does not wait for Stdin to reach EOF.
	Stdin          io.Reader
	Stdout, Stderr io.Writer
	// Resize changes the size of the terminal.
	Resize <-chan Size
}

// Size of a terminal.
type Size struct{ Rows, Columns uint16 }

// A Command is a command to run in a workload. Fields that are not set default to the workload's settings.
type Command struct {
	Args             []string
	Env              map[string]string
	User, WorkingDir string
	TTY              bool
	// Record, if set, is called before the command starts, with the ID that WaitExec takes. If Record returns an error, the command does
	// not start.
	Record func(execID string) error
}

// LogOptions selects the log lines to return. The zero value selects all existing lines.
type LogOptions struct {
	// Tail limits the output to this number of lines from the end of the log.
	Tail         int
	Since, Until time.Time
	// Follow streams new lines until the workload stops.
	Follow bool
}

// A File holds the path, size, owner and mode of a file in a workload.
type File struct {
	Path     string
	Size     int64
	UID, GID int
	// Mode has the permissions, and [fs.ModeDir] for a directory.
	Mode fs.FileMode
}

// A Meter is an engine that can report the resource usage of a running workload.
type Meter interface {
	Usage(ctx context.Context, id string) (Usage, error)
}

// Usage of a workload.
type Usage struct {
	CPUSeconds float64
	Memory     uint64 // bytes, excluding the file cache that the kernel would reclaim first
}
