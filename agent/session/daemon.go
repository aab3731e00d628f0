//go:build linux

package session

import (
	"context"
	"net"
	"os"
	"syscall"

	"golang.org/x/crypto/ssh"

	"github.com/steading-dev/steading/agent/background"
)

// dialTable connects to the daemon that a tableChannel names.
func (s *server) dialTable(ctx context.Context, asked ssh.NewChannel) (net.Conn, error) {
	var r tableRequest
	if err := ssh.Unmarshal(asked.ExtraData(), &r); err != nil {
		return nil, err
	}
	if !r.Start {
		return background.Dial(ctx, r.Owner, nil)
	}
	return background.Dial(ctx, r.Owner, s.startDaemon)
}

// startDaemon starts the daemon of package background. The daemon gets the arguments of this process, so that the revocation of the
// connection's login session also finds the daemon.
func (s *server) startDaemon(listener *os.File) error {
	self, err := os.Executable()
	if err != nil {
		return err
	}
	null, err := os.OpenFile(os.DevNull, os.O_WRONLY, 0)
	if err != nil {
		return err
	}
	defer null.Close() //nolint:errcheck // The daemon has its own copy.
	_, err = s.children.start(self, append([]string{self, background.Command}, os.Args[2:]...), &syscall.ProcAttr{
		Dir: "/", Env: os.Environ(), Files: []uintptr{listener.Fd(), null.Fd(), null.Fd()}, Sys: &syscall.SysProcAttr{Setsid: true},
	})
	return err
}
