package local

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"net"
	"os"
	"path/filepath"
	"strconv"
	"sync"

	"github.com/steading-dev/steading/local/internal/flock"
)

// Ports are taken from below Linux's ephemeral range, so that no outgoing connection can occupy the port of a server that is being
// restarted.
const (
	firstPort = 20000
	lastPort  = 32767
)

// ports reserves TCP ports on 127.0.0.1 for the child processes of one plane. Planes in other processes respect a reservation, which is
// released when this process exits.
type ports struct {
	dir string

	mu   sync.Mutex
	held []*os.File
}

func newPorts() (*ports, error) {
	dir, err := CacheDir("ports")
	return &ports{dir: dir}, err
}

func (p *ports) reserve() (int, error) {
	for range 1000 {
		port := firstPort + rand.IntN(lastPort-firstPort+1) //nolint:gosec // A port number needs no secure randomness.
		f, err := flock.Try(filepath.Join(p.dir, strconv.Itoa(port)))
		if errors.Is(err, flock.ErrLocked) {
			continue
		}
		if err != nil {
			return 0, fmt.Errorf("cannot reserve a port: %w", err)
		}
		if !bindable(port) {
			_ = f.Close()
			continue
		}
		p.mu.Lock()
		defer p.mu.Unlock()
		p.held = append(p.held, f)
		return port, nil
	}
	return 0, errors.New("cannot reserve a port: none between 20000 and 32767 is free")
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
