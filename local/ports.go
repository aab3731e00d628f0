package local

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"net"
	"os"
	"path/filepath"
	"strconv"
	"sync"

	"k8s.io/apimachinery/pkg/util/wait"

	"github.com/steading-dev/steading/local/internal/flock"
)

// Ports are taken from below Linux's ephemeral range, so that no outgoing connection can occupy the port of a server that is being
// restarted.
const (
	firstPort = 20000
	lastPort  = 32767
)

// ports reserves TCP ports on 127.0.0.1 for the child processes of one plane. Planes in other processes respect a reservation, which is
// released when this process exits, unless the port is kept.
type ports struct {
	dir string
	// candidate returns the next port to try.
	candidate func() int

	mu   sync.Mutex
	held []*os.File
}

func newPorts() (*ports, error) {
	dir, err := CacheDir("ports")
	return &ports{dir: dir, candidate: randomPort}, err
}

func randomPort() int {
	return firstPort + rand.IntN(lastPort-firstPort+1) //nolint:gosec // A port number needs no secure randomness.
}

// reserve reserves a port that is neither in use nor kept.
func (p *ports) reserve() (int, error) {
	port, _, err := p.takeAny()
	return port, err
}

// keep reserves the port that the file name below dir contains. If the file is missing or invalid, keep writes a free port to it. While
// the file exists, reserve skips the port. Otherwise another plane, or a component that starts earlier in this one, could take it.
func (p *ports) keep(ctx context.Context, dir, name string) (int, error) {
	var lock *os.File
	record := filepath.Join(dir, name)
	port, err := readNumber(record)
	if err == nil {
		lock, err = p.takeAgain(ctx, port)
	} else {
		port, lock, err = p.takeAny()
		if err == nil {
			err = WriteDurably(dir, name, []byte(strconv.Itoa(port)))
		}
	}
	if err != nil {
		return 0, err
	}
	return port, flock.Keep(lock, record)
}

// takeAny reserves a port that is neither in use nor kept, and returns it with its lock.
func (p *ports) takeAny() (int, *os.File, error) {
	for range 1000 {
		port := p.candidate()
		if lock, err := p.take(port, flock.TryUnkept); !errors.Is(err, errPortInUse) {
			return port, lock, err
		}
	}
	return 0, nil, errors.New("cannot reserve a port: none between 20000 and 32767 is free")
}

// takeAgain reserves a kept port, and returns its lock. It waits, because the server of the previous run may still be exiting.
func (p *ports) takeAgain(ctx context.Context, port int) (*os.File, error) {
	var lock *os.File
	err := wait.PollUntilContextTimeout(ctx, pollReady, stopGrace, true, func(context.Context) (done bool, err error) {
		lock, err = p.take(port, flock.Try)
		if errors.Is(err, errPortInUse) {
			return false, nil
		}
		return true, err
	})
	if wait.Interrupted(err) {
		return nil, fmt.Errorf("port %d is in use, but is part of the platform's URLs: stop the process that `ss -ltp sport = %[1]d` shows, and try again", port)
	}
	return lock, err
}

var errPortInUse = errors.New("the port is in use")

// take locks a port with try, and returns the lock. If the port is not free, the error is errPortInUse.
func (p *ports) take(port int, try func(path string) (*os.File, error)) (*os.File, error) {
	lock, err := try(filepath.Join(p.dir, strconv.Itoa(port)))
	if errors.Is(err, flock.ErrLocked) {
		return nil, errPortInUse
	}
	if err != nil {
		return nil, fmt.Errorf("cannot reserve a port: %w", err)
	}
	if !bindable(port) {
		_ = lock.Close()
		return nil, errPortInUse
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.held = append(p.held, lock)
	return lock, nil
}

func (p *ports) release() {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, f := range p.held {
		_ = f.Close()
	}
	p.held = nil
}

func bindable(port int) bool {
	// Listen on all IP addresses, because some of the binaries that will use the port cannot bind to just one.
	l, err := net.Listen("tcp", ":"+strconv.Itoa(port)) //nolint:noctx // Listen does not block, and the listener is closed immediately.
	if err != nil {
		return false
	}
	_ = l.Close()
	return true
}

func loopback(port int) string { return net.JoinHostPort("127.0.0.1", strconv.Itoa(port)) }

// ReservePort returns a free port for a server outside a plane. No plane takes it until it is released.
func ReservePort() (port int, release func(), err error) {
	p, err := newPorts()
	if err != nil {
		return 0, nil, err
	}
	port, err = p.reserve()
	return port, p.release, err
}
