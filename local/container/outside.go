package container

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"os"
	"path/filepath"
	"strconv"
	"syscall"
)

const outsideVariable = "STEADING_OUTSIDE"

// Published ports lie below those that a plane takes. Docker sends each to the port that is insideOffset lower, because the
// container's own servers have the same numbers on its loopback address, so that their links hold on both sides.
const (
	firstPort    = 19000
	lastPort     = 19999
	insideOffset = 1000
	portCount    = 8
)

// Outside is the user's machine, as the platform in the container knows it.
type Outside struct {
	// Container is docker's name of the container.
	Container string `json:"container"`
	// Dir is a folder of the user's, which has the same path in the container.
	Dir string `json:"dir"`
	// OS and Arch are Go's names.
	OS   string `json:"os"`
	Arch string `json:"arch"`
	// Ports of the machine's 127.0.0.1 that lead into the container.
	Ports []int `json:"ports"`
}

// ReadOutside returns the user's machine, if this process runs in the container.
func ReadOutside() (o *Outside, inside bool) {
	o = &Outside{}
	if json.Unmarshal([]byte(os.Getenv(outsideVariable)), o) != nil {
		return nil, false
	}
	return o, true
}

// Write gives the user a file at a path below Dir.
func (o *Outside) Write(path string, content []byte, mode os.FileMode) error {
	dir, err := os.Stat(o.Dir)
	if err != nil {
		return err
	}
	file := filepath.Join(o.Dir, path)
	if err := os.WriteFile(file+".new", content, mode); err != nil {
		return err
	}
	if owner, ok := dir.Sys().(*syscall.Stat_t); ok {
		_ = os.Chown(file+".new", int(owner.Uid), int(owner.Gid)) // A virtual machine's shared folder may refuse, and maps owners itself.
	}
	return os.Rename(file+".new", file)
}

// Forward passes the connections to one of Ports on to an address in the container, until the listener is closed.
func (o *Outside) Forward(port int, to string) (net.Listener, error) {
	l, err := net.Listen("tcp", ":"+strconv.Itoa(port-insideOffset)) //nolint:noctx // Returns at once.
	if err != nil {
		return nil, fmt.Errorf("cannot publish port %d: %w", port, err)
	}
	go func() {
		for {
			from, err := l.Accept()
			if err != nil {
				return
			}
			go pass(from, to)
		}
	}()
	return l, nil
}

func pass(from net.Conn, address string) {
	defer from.Close()                  //nolint:errcheck // Nobody is left to tell.
	to, err := net.Dial("tcp", address) //nolint:noctx // The address is the container's own.
	if err != nil {
		return
	}
	defer to.Close() //nolint:errcheck // Nobody is left to tell.
	go func() {
		_, _ = io.Copy(to, from)
		if tcp, ok := to.(*net.TCPConn); ok {
			_ = tcp.CloseWrite() // The answer may still come.
		}
	}()
	_, _ = io.Copy(from, to)
}

// freePorts returns the first ports that nothing listens on, so that addresses are usually the same after each start.
func freePorts(ctx context.Context) ([]int, error) {
	var ports []int
	for port := firstPort; port <= lastPort && len(ports) < portCount; port++ {
		if l, err := (&net.ListenConfig{}).Listen(ctx, "tcp", "127.0.0.1:"+strconv.Itoa(port)); err == nil {
			_ = l.Close()
			ports = append(ports, port)
		}
	}
	if len(ports) < portCount {
		return nil, fmt.Errorf("cannot find %d free ports between %d and %d", portCount, firstPort, lastPort)
	}
	return ports, nil
}
