//go:build linux

package background

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"net"
	"os"
	"sync"
	"syscall"

	"golang.org/x/sys/unix"
)

// Dial connects to the daemon of an owner's commands. If there is none and start is not nil, Dial first calls start, which must run the
// agent's [Command] with the listening socket as standard input. Only the caller that has bound the socket starts a daemon.
func Dial(ctx context.Context, owner string, start func(listener *os.File) error) (net.Conn, error) {
	// Use an abstract socket, because the container may have no writable directory.
	address := &net.UnixAddr{Net: "unix", Name: fmt.Sprintf("@steading-commands/%d/%.16x", os.Getuid(), sha256.Sum256([]byte(owner)))}
	if start != nil {
		if err := listen(address, start); err != nil && !errors.Is(err, syscall.EADDRINUSE) {
			return nil, fmt.Errorf("cannot start the daemon that runs commands: %w", err)
		}
	}
	conn, err := new(net.Dialer).DialContext(ctx, address.Net, address.Name)
	if err != nil {
		return nil, err
	}
	if err := checkPeer(conn); err != nil {
		return nil, errors.Join(err, conn.Close())
	}
	return conn, nil
}

// listening is held from bind to listen, so that a concurrent request on the same connection does not dial a socket that is not ready.
var listening sync.Mutex

func listen(address *net.UnixAddr, start func(*os.File) error) error {
	listening.Lock()
	l, err := net.ListenUnix(address.Net, address)
	listening.Unlock()
	if err != nil {
		return err
	}
	defer l.Close() //nolint:errcheck // The daemon has its own copy.
	f, err := l.File()
	if err != nil {
		return err
	}
	defer f.Close() //nolint:errcheck // As above.
	return start(f)
}

// checkPeer returns an error unless the peer has the same UID as this process. An abstract socket has no file permissions, so any user of
// the pod could otherwise run commands as the container's user, or read them.
func checkPeer(conn net.Conn) error {
	socket, ok := conn.(*net.UnixConn)
	if !ok {
		return errors.New("the connection does not use a Unix socket")
	}
	raw, err := socket.SyscallConn()
	if err != nil {
		return err
	}
	var (
		peer    *unix.Ucred
		failure error
	)
	err = raw.Control(func(fd uintptr) { peer, failure = unix.GetsockoptUcred(int(fd), unix.SOL_SOCKET, unix.SO_PEERCRED) })
	if err := errors.Join(err, failure); err != nil {
		return err
	}
	if int(peer.Uid) != os.Getuid() {
		return fmt.Errorf("the socket for commands is used by the user %d of the container: restart the environment", peer.Uid)
	}
	return nil
}
