package supervisor

import (
	"errors"
	"io"
	"os"
	"os/exec"
	"sync"
	"time"

	"golang.org/x/sys/unix"

	"github.com/steading-dev/steading/providers/engine/process/internal/sandbox"
	"github.com/steading-dev/steading/providers/engine/process/internal/wire"
)

// A child holds a command that runs in the sandbox, and the supervisor's ends of its pipes. With a terminal, stdin and stdout are the same
// file.
type child struct {
	cmd                   *exec.Cmd
	stdin, stdout, stderr *os.File
	terminal              bool
}

func (s *supervisor) spawn(c wire.Command) (*child, error) {
	p := &child{terminal: c.TTY}
	err := s.sandbox.Inside(func() (err error) {
		if p.cmd, err = sandbox.Command(s.workload.Complete(c)); err != nil {
			return err
		}
		theirs, err := p.connect()
		defer closeAll(theirs[:]...)
		if err != nil {
			return err
		}
		if err := sandbox.Own(p.cmd, theirs[:]...); err != nil {
			return err
		}
		p.cmd.Stdin, p.cmd.Stdout, p.cmd.Stderr, p.cmd.SysProcAttr.Setctty = theirs[0], theirs[1], theirs[2], c.TTY
		return p.cmd.Start()
	})
	if err != nil {
		closeAll(p.stdin, p.stdout, p.stderr)
	}
	return p, err
}

// connect creates the command's pipes or terminal, and returns the command's ends for stdin, stdout and stderr.
func (p *child) connect() (theirs [3]*os.File, err error) {
	if p.terminal {
		p.stdin, theirs[0], err = openTerminal()
		p.stdout, theirs[1], theirs[2] = p.stdin, theirs[0], theirs[0]
		return theirs, err
	}
	var errs [3]error
	theirs[0], p.stdin, errs[0] = os.Pipe()
	p.stdout, theirs[1], errs[1] = os.Pipe()
	p.stderr, theirs[2], errs[2] = os.Pipe()
	return theirs, errors.Join(errs[:]...)
}

// wait copies all output, and returns the exit code.
func (p *child) wait(stdout, stderr io.Writer) int {
	defer closeAll(p.stdin, p.stdout, p.stderr)
	var copying sync.WaitGroup
	copying.Go(func() { pump(stdout, p.stdout) })
	if !p.terminal {
		copying.Go(func() { pump(stderr, p.stderr) })
	}
	code := exitCode(p.cmd)
	deadline := time.Now().Add(drainTimeout)
	_, _ = p.stdout.SetReadDeadline(deadline), p.stderr.SetReadDeadline(deadline)
	copying.Wait()
	return code
}

// pump copies from a pipe until EOF, ignoring write errors. After the read deadline, it still copies the data that is buffered in the pipe.
func pump(to io.Writer, from *os.File) {
	buffer := make([]byte, 32<<10)
	var err error
	for err == nil {
		var n int
		n, err = from.Read(buffer)
		_, _ = to.Write(buffer[:n])
	}
	if !errors.Is(err, os.ErrDeadlineExceeded) {
		return
	}
	_ = control(from, func(fd int) error {
		for left := 1 << 20; left > 0; { // Read at most a full pipe buffer: a daemon may write forever.
			n, err := unix.Read(fd, buffer)
			if n <= 0 {
				return err
			}
			_, _ = to.Write(buffer[:n])
			left -= n
		}
		return nil
	})
}

func closeAll(files ...*os.File) {
	for _, f := range files {
		_ = f.Close() // Ignore the error: f may be nil, or already closed.
	}
}
