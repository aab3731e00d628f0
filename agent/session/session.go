// Package session runs a command in a container so that its input and output arrive whole, or the caller learns that they did not.
//
// A container runtime drops the end of an exec's output if the process exits before a slow reader has it, and leaves the process
// running if the caller disappears. So the plugin execs the agent instead of the command, and both speak SSH over that exec's standard
// input and output. [Serve] is the agent's side, [Dial] the plugin's. The exit code travels behind the last byte of output, and the
// agent stays until the caller has both.
//
// [ServeSSH] is a whole SSH server on the same streams, for OpenSSH's clients and for editors: shells, SFTP and forwarding.
//
// Neither authenticates anybody: the API server has checked the caller, and the caller the API server.
package session

import (
	"io"
	"net"
	"time"
)

// AgentCommand serves a session, in a container that has the agent.
func AgentCommand() []string { return []string{"/.steading/bin/agent", "session"} }

// SSHCommand serves an SSH connection, in a container that has the agent.
func SSHCommand() []string { return []string{"/.steading/bin/agent", "sshd"} }

// ReaperName is the process name of an agent that is no sign of use: it only reaps what a session left running, or its SSH connection
// has long carried nothing.
const ReaperName = "agent-reaper"

// The protocol's names. SSH's own channel "session" takes a line for a shell, which an image may not have.
const (
	commandChannel = "command@steading.dev"
	projectFolder  = "project@steading.dev"
	windowChange   = "window-change"
	exitStatus     = "exit-status"
	keepAlive      = "keepalive@openssh.com"
)

// heartbeat is the time between signs of life.
const heartbeat = 15 * time.Second

// An opening asks for a commandChannel.
type opening struct {
	// Args are separated by NUL, which no argument can contain.
	Args            string
	Input, Terminal bool
	Columns, Rows   uint32
}

// A window is the payload of windowChange.
type window struct{ Columns, Rows, Width, Height uint32 }

// An exit is the payload of exitStatus.
type exit struct{ Code uint32 }

// A connection presents a stream as the net.Conn that the SSH library wants. The library sets no deadlines.
type connection struct {
	io.Reader
	io.WriteCloser
}

func (connection) LocalAddr() net.Addr              { return &net.UnixAddr{} }
func (connection) RemoteAddr() net.Addr             { return &net.UnixAddr{} }
func (connection) SetDeadline(time.Time) error      { return nil }
func (connection) SetReadDeadline(time.Time) error  { return nil }
func (connection) SetWriteDeadline(time.Time) error { return nil }
