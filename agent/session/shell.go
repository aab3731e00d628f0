//go:build linux

package session

import (
	"context"
	"fmt"
	"io"
	"strings"

	"github.com/pkg/sftp"
	"golang.org/x/crypto/ssh"

	"github.com/steading-dev/steading/agent/filestream"
)

// session serves a standard SSH session channel. It applies setup requests until a request starts a shell, a command or a subsystem.
func (s *server) session(stopping context.Context, channel ssh.Channel, requests <-chan *ssh.Request) {
	l := launch{env: s.account.variables(), dir: s.account.home, input: true, overSSH: true}
	for r := range requests {
		var text struct{ Text string }
		switch hasText := ssh.Unmarshal(r.Payload, &text) == nil; {
		case r.Type == "shell", r.Type == "exec" && hasText:
			_ = r.Reply(true, nil) // Always accept: runLine reports a failure as a shell would.
			s.runLine(stopping, l, text.Text, channel, requests)
			return
		case r.Type == "subsystem" && subsystem(text.Text) != nil:
			_ = r.Reply(true, nil) // The first read fails if the caller is gone.
			go ssh.DiscardRequests(requests)
			if err := subsystem(text.Text)(channel); err != nil {
				report(channel, 1, err)
			} else {
				finish(channel, 0)
			}
			return
		default:
			_ = r.Reply(s.setUp(&l, r), nil) // The loop ends if the caller is gone.
		}
	}
}

func (s *server) setUp(l *launch, r *ssh.Request) bool {
	switch r.Type {
	case "pty-req":
		t := &terminalRequest{}
		if ssh.Unmarshal(r.Payload, t) != nil {
			return false
		}
		l.terminal = t
	case windowChange:
		var w window
		if l.terminal == nil || ssh.Unmarshal(r.Payload, &w) != nil {
			return false
		}
		l.terminal.Columns, l.terminal.Rows = w.Columns, w.Rows
	case "env":
		// Reject the locale variables. Most clients send them by default, and they cause warnings because few images have the locale
		// installed.
		var v struct{ Name, Value string }
		if ssh.Unmarshal(r.Payload, &v) != nil || v.Name == "LANG" || strings.HasPrefix(v.Name, "LC_") {
			return false
		}
		l.env = withEnv(l.env, v.Name, v.Value)
	case "auth-agent-req@openssh.com":
		socket, err := s.authSocket()
		if err != nil {
			return false
		}
		l.env = withEnv(l.env, "SSH_AUTH_SOCK", socket)
	default:
		return false
	}
	return true
}

// runLine runs a shell command line. Like sshd, it does not send SIGHUP to a command without a terminal. The remote servers of editors rely
// on that.
func (s *server) runLine(stopping context.Context, l launch, line string, channel ssh.Channel, requests <-chan *ssh.Request) {
	var (
		c   *command
		err error
	)
	l.login = line == ""
	if l.program, l.args, err = s.account.commandLine(line); err == nil {
		c, err = l.start(s.children)
	}
	if err != nil {
		go ssh.DiscardRequests(requests)
		report(channel, 127, err)
		return
	}
	defer c.closeStreams()
	c.relay(stopping, channel, requests)
}

// subsystem returns the server of a subsystem, or nil.
func subsystem(name string) func(io.ReadWriteCloser) error {
	if name == "sftp" {
		return serveSFTP
	}
	return filestream.Servers[name]
}

// serveSFTP serves SFTP. Relative paths resolve against the process's working directory. The working directory option of pkg/sftp is not
// used, because it would also rewrite symlink targets.
func serveSFTP(client io.ReadWriteCloser) error {
	files, err := sftp.NewServer(client, sftp.WithMaxTxPacket(chunk-1<<10))
	if err != nil {
		return err
	}
	return files.Serve()
}

func report(channel ssh.Channel, code uint32, err error) {
	_, _ = fmt.Fprintf(channel.Stderr(), "steading: %v\r\n", err) // The caller may be gone.
	finish(channel, code)
}
