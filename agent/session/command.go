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
)

// mostLeft bounds what is read from a terminal or a pipe after its command has ended. Their buffers hold no more.
const mostLeft = 1 << 20

// A command is a process in a session of its own, and the agent's ends of its streams.
type command struct {
	*child
	terminal bool
	// Input is nil if the command has none. With a terminal, input and output are one file, and errors is nil.
	input, output, errors *os.File
}

func start(asked ssh.NewChannel, children *children) (*command, error) {
	var o opening
	if asked.ChannelType() != commandChannel || ssh.Unmarshal(asked.ExtraData(), &o) != nil {
		return nil, errors.New("the environment's agent does not know this request: stop and start the environment to update it")
	}
	args := strings.Split(o.Args, "\x00")
	program, err := exec.LookPath(args[0])
	if err != nil && !errors.Is(err, exec.ErrDot) {
		return nil, err
	}
	c := &command{terminal: o.Terminal}
	attributes := &syscall.ProcAttr{Env: os.Environ(), Sys: &syscall.SysProcAttr{Setsid: true, Setctty: o.Terminal}}
	connect := c.connectPipes
	if o.Terminal {
		connect = c.connectTerminal
		// As container runtimes do. The image may not know the caller's own type of terminal.
		attributes.Env = append(slices.DeleteFunc(attributes.Env, func(v string) bool { return strings.HasPrefix(v, "TERM=") }), "TERM=xterm")
	}
	theirs, err := connect(o)
	if err != nil {
		return nil, fmt.Errorf("cannot open the command's streams: %w", err)
	}
	for _, f := range theirs {
		defer f.Close() //nolint:errcheck // The command has its own copy.
		attributes.Files = append(attributes.Files, f.Fd())
	}
	if c.child, err = children.start(program, args, attributes); err != nil {
		c.closeStreams()
		return nil, fmt.Errorf("cannot run %s: %w", args[0], err)
	}
	return c, nil
}

// connectPipes returns the command's ends of its three streams.
func (c *command) connectPipes(o opening) ([]*os.File, error) {
	theirs, errs := make([]*os.File, 3), make([]error, 3)
	if o.Input {
		theirs[0], c.input, errs[0] = os.Pipe()
	} else {
		theirs[0], errs[0] = os.Open(os.DevNull)
	}
	c.output, theirs[1], errs[1] = os.Pipe()
	c.errors, theirs[2], errs[2] = os.Pipe()
	return theirs, errors.Join(errs...)
}

func (c *command) connectTerminal(o opening) ([]*os.File, error) {
	ours, theirs, err := openTerminal()
	if err != nil {
		return nil, err
	}
	c.input, c.output = ours, ours
	return []*os.File{theirs, theirs, theirs}, setSize(ours, o.Columns, o.Rows)
}

// receive passes the caller's input on.
func (c *command) receive(channel ssh.Channel) {
	if c.input == nil {
		return
	}
	if _, err := io.Copy(c.input, channel); err != nil || c.terminal {
		return
	}
	// A lost connection reads as the end of input too. The command then has to get its hang-up first.
	if _, err := channel.SendRequest(keepAlive, true, nil); err == nil {
		_ = c.input.Close() // A pipe has nothing to flush.
	}
}

// deliver sends all output, and then the exit code. Like sshd, it waits for whoever else writes to the command's pipes, but not to its
// terminal. While the container stops, it waits for neither.
func (c *command) deliver(stopping context.Context, channel ssh.Channel) {
	defer channel.Close() //nolint:errcheck // Without an exit code the caller knows that something failed.
	go func() {
		<-c.ended
		if !c.terminal {
			<-stopping.Done()
		}
		for _, f := range []*os.File{c.output, c.errors} {
			_ = f.SetReadDeadline(time.Now()) // It may be closed, or nil.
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
	if errors.Join(errs[:]...) == nil {
		<-c.ended
		_, _ = channel.SendRequest(exitStatus, false, ssh.Marshal(exit{c.code})) // As above.
	}
}

// forward copies a stream to its end. After the stream's deadline it copies only what is already there.
func forward(to io.Writer, from *os.File) error {
	_, err := io.Copy(to, from)
	if errors.Is(err, os.ErrDeadlineExceeded) {
		_, err = io.Copy(to, io.LimitReader(buffered{from}, mostLeft))
	}
	if errors.Is(err, syscall.EIO) { // So a terminal ends.
		return nil
	}
	return err
}

// buffered reads a file that does not block, and ends where it would have to wait.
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

// attend follows the caller's requests until the caller has closed the channel, which acknowledges the exit code, or is gone.
func (c *command) attend(requests <-chan *ssh.Request) {
	for r := range requests {
		var w window
		resized := r.Type == windowChange && c.terminal && ssh.Unmarshal(r.Payload, &w) == nil && setSize(c.output, w.Columns, w.Rows) == nil
		_ = r.Reply(resized, nil) // The loop ends if the caller is gone.
	}
	c.hangUp()
}

// hangUp tells a command that still runs that its caller is gone. Closing a terminal has the kernel do so.
func (c *command) hangUp() {
	select {
	case <-c.ended:
	default:
		if !c.terminal {
			_ = syscall.Kill(-c.pid, syscall.SIGHUP) // It may just have ended.
		}
	}
	c.closeStreams()
}

func (c *command) closeStreams() {
	for _, f := range []*os.File{c.input, c.output, c.errors} {
		_ = f.Close() // It may be closed, or nil.
	}
}
