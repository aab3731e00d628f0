//go:build linux

package session

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"slices"
	"strings"
	"sync"
	"syscall"
	"time"

	"golang.org/x/crypto/ssh"
	"golang.org/x/sys/unix"

	"github.com/steading-dev/steading/agent/userprocs"
)

// maxLeft limits how many bytes are read from a terminal or a pipe after its command has exited. The kernel's buffers for terminals and
// pipes are no larger than this.
const maxLeft = 1 << 20

// endOfWrite is the request that signals that the client no longer reads the output, as after ssh HOST yes | head.
const endOfWrite = "eow@openssh.com"

// A command holds a child process that runs in its own Unix session, and the agent's ends of its standard streams.
type command struct {
	*child
	terminal bool
	// input is nil if the command has no input. With a terminal, input and output are the same file, and errors is nil.
	input, output, errors *os.File
}

// A launch describes how to start a command.
type launch struct {
	program   string
	args, env []string
	// dir is the working directory. If it is empty, the agent's own is used.
	dir   string
	input bool
	// overSSH is true if the command gets the environment variables of an SSH session.
	overSSH bool
	// terminal is nil if the command uses pipes instead of a terminal.
	terminal *terminalRequest
	// login is true for an interactive login, which shows the user the jobs that the last stop killed.
	login bool
}

// startRequested starts, in dir, the command that a commandChannel requests.
func startRequested(asked ssh.NewChannel, dir string, children *children) (*command, error) {
	var o openRequest
	if asked.ChannelType() != commandChannel || ssh.Unmarshal(asked.ExtraData(), &o) != nil {
		return nil, errors.New("the environment's agent does not support this request: stop and start the environment to update the agent")
	}
	l := launch{args: strings.Split(o.Args, "\x00"), env: os.Environ(), dir: dir, input: o.Input}
	if l.program = l.args[0]; dir == "" || !strings.Contains(l.program, "/") {
		var err error
		if l.program, err = exec.LookPath(l.program); err != nil && !errors.Is(err, exec.ErrDot) {
			return nil, err
		}
	}
	if o.Terminal {
		// Use xterm, as container runtimes do. The image may not support the caller's terminal type.
		l.terminal = &terminalRequest{Term: "xterm", Columns: o.Columns, Rows: o.Rows}
		l.login = true
	}
	return l.start(children)
}

func (l launch) start(children *children) (*command, error) {
	c := &command{terminal: l.terminal != nil}
	connect := c.connectPipes
	if c.terminal {
		connect = c.connectTerminal
	}
	theirs, err := connect(l)
	if err != nil {
		return nil, fmt.Errorf("cannot open the command's streams: %w", err)
	}
	attributes := &syscall.ProcAttr{Dir: l.dir, Env: withEnv(l.env, userprocs.Variable, "1"), Sys: &syscall.SysProcAttr{Setsid: true, Setctty: c.terminal}}
	if c.terminal {
		attributes.Env = withEnv(attributes.Env, "TERM", l.terminal.Term)
	}
	if c.terminal && l.overSSH {
		attributes.Env = withEnv(attributes.Env, "SSH_TTY", theirs[0].Name())
	}
	if c.terminal && l.login {
		_, _ = theirs[0].WriteString(userprocs.TakeNote(ownAccount().home)) // Does not block: the note fits in the terminal's buffer.
	}
	for _, f := range theirs {
		defer f.Close() //nolint:errcheck // The command has its own copy.
		attributes.Files = append(attributes.Files, f.Fd())
	}
	if c.child, err = children.start(l.program, l.args, attributes); err != nil {
		c.closeStreams()
		return nil, fmt.Errorf("cannot run %s: %w", l.args[0], err)
	}
	return c, nil
}

// withEnv returns a copy of env in which name is set to value.
func withEnv(env []string, name, value string) []string {
	return append(slices.DeleteFunc(slices.Clone(env), func(v string) bool { return strings.HasPrefix(v, name+"=") }), name+"="+value)
}

// connectPipes returns the command's ends of its three streams.
func (c *command) connectPipes(l launch) ([]*os.File, error) {
	theirs, errs := make([]*os.File, 3), make([]error, 3)
	if l.input {
		theirs[0], c.input, errs[0] = os.Pipe()
	} else {
		theirs[0], errs[0] = os.Open(os.DevNull)
	}
	c.output, theirs[1], errs[1] = os.Pipe()
	c.errors, theirs[2], errs[2] = os.Pipe()
	return theirs, errors.Join(errs...)
}

func (c *command) connectTerminal(l launch) ([]*os.File, error) {
	ours, theirs, err := openTerminal()
	if err != nil {
		return nil, err
	}
	c.input, c.output = ours, ours
	err = errors.Join(setSize(ours, l.terminal.Columns, l.terminal.Rows), setModes(ours, l.terminal.Modes))
	return []*os.File{theirs, theirs, theirs}, err
}

// serve connects the command to its commandChannel, and sends it SIGHUP when the channel closes.
func (c *command) serve(stopping context.Context, asked ssh.NewChannel) error {
	defer c.hangUp()
	channel, requests, err := asked.Accept()
	if err == nil {
		c.relay(stopping, channel, requests)
	}
	return err
}

// receive forwards the caller's input to the command.
func (c *command) receive(channel ssh.Channel) {
	if c.input == nil {
		return
	}
	if _, err := io.Copy(c.input, channel); err != nil || c.terminal {
		return
	}
	// Close the command's input only if the caller still responds. A lost connection also looks like EOF, and in that case the command must
	// get SIGHUP before its input is closed.
	if _, err := channel.SendRequest(keepAlive, true, nil); err == nil {
		_ = c.input.Close() // A pipe has nothing to flush.
	}
}

// deliver sends all output, and then the exit code. Like sshd, it waits for other processes that write to the command's pipes, but not for
// processes that write to its terminal. While the container is stopping, it waits for no other processes.
func (c *command) deliver(stopping context.Context, channel ssh.Channel) {
	go func() {
		<-c.ended
		if !c.terminal {
			<-stopping.Done()
		}
		for _, f := range []*os.File{c.output, c.errors} {
			_ = f.SetReadDeadline(time.Now()) // Ignore the error: f may be closed, or nil.
		}
	}()
	var (
		forwarding sync.WaitGroup
		errs       [2]error
	)
	forwarding.Go(func() { errs[0] = forward(channel, c.output) })
	if !c.terminal {
		forwarding.Go(func() { errs[1] = forward(channel.Stderr(), c.errors) })
	}
	forwarding.Wait()
	if errors.Join(errs[:]...) != nil {
		_ = channel.Close() // The missing exit code signals the failure to the caller.
		return
	}
	<-c.ended
	finish(channel, c.code)
}

// finish sends an exit code and closes the channel. EOF is sent after the code, because OpenSSH may close the channel as soon as it sees
// EOF. Errors are ignored, because they mean that the caller has disconnected.
func finish(channel ssh.Channel, code uint32) {
	_, _ = channel.SendRequest(exitStatus, false, ssh.Marshal(exit{code}))
	_ = channel.CloseWrite()
	_ = channel.Close()
}

// forward copies a stream until EOF. After the stream's deadline, it copies only the data that is already buffered.
func forward(to io.Writer, from *os.File) error {
	_, err := io.Copy(to, from)
	if errors.Is(err, os.ErrDeadlineExceeded) {
		_, err = io.Copy(to, io.LimitReader(buffered{from}, maxLeft))
	}
	// A terminal reports EOF as EIO. ErrClosed means that the caller no longer reads the output.
	if errors.Is(err, syscall.EIO) || errors.Is(err, os.ErrClosed) {
		return nil
	}
	return err
}

// buffered reads a non-blocking file, and returns EOF when a read would block.
type buffered struct{ file *os.File }

func (b buffered) Read(p []byte) (n int, err error) {
	err = control(b.file, func(fd int) (err error) {
		n, err = syscall.Read(fd, p)
		return err
	})
	if errors.Is(err, syscall.EAGAIN) || err == nil && n == 0 {
		return 0, io.EOF
	}
	return max(n, 0), err
}

// relay forwards the streams and handles the caller's requests until the caller disconnects or closes the channel. Closing the channel
// acknowledges the exit code.
func (c *command) relay(stopping context.Context, channel ssh.Channel, requests <-chan *ssh.Request) {
	go c.receive(channel)
	go c.deliver(stopping, channel)
	for r := range requests {
		_ = r.Reply(c.handleRequest(r), nil) // The loop ends if the caller is gone.
	}
}

func (c *command) handleRequest(r *ssh.Request) bool {
	switch r.Type {
	case windowChange:
		var w window
		return c.terminal && ssh.Unmarshal(r.Payload, &w) == nil && setSize(c.output, w.Columns, w.Rows) == nil
	case "signal":
		var s struct{ Name string }
		return ssh.Unmarshal(r.Payload, &s) == nil && c.signal(unix.SignalNum("SIG"+s.Name))
	case endOfWrite:
		return !c.terminal && c.output.Close() == nil
	default:
		return false
	}
}

// signal signals the command's process group, if the command is still running, and reports whether that succeeded.
func (c *command) signal(s syscall.Signal) bool {
	select {
	case <-c.ended:
		return false
	default:
		return s != 0 && syscall.Kill(-c.pid, s) == nil
	}
}

// hangUp sends SIGHUP to a running command whose caller has disconnected. With a terminal, the kernel sends the signal when the terminal is
// closed.
func (c *command) hangUp() {
	if !c.terminal {
		c.signal(syscall.SIGHUP)
	}
	c.closeStreams()
}

func (c *command) closeStreams() {
	for _, f := range []*os.File{c.input, c.output, c.errors} {
		_ = f.Close() // Ignore the error: f may be closed, or nil.
	}
}
