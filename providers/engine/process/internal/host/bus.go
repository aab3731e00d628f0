package host

import (
	"context"
	"fmt"
	"sync"

	systemd "github.com/coreos/go-systemd/v22/dbus"
	"github.com/godbus/dbus/v5"
)

// bus is the connection to systemd that all calls share.
var bus struct {
	sync.Mutex
	conn *systemd.Conn
}

// manager returns the shared connection to systemd, and reconnects first if it is broken. Without a D-Bus daemon it uses systemd's own
// socket.
func manager(ctx context.Context) (*systemd.Conn, error) {
	bus.Lock()
	defer bus.Unlock()
	if bus.conn != nil {
		if bus.conn.Connected() {
			return bus.conn, nil
		}
		bus.conn.Close()
	}
	var err error
	if bus.conn, err = systemd.NewWithContext(context.WithoutCancel(ctx)); err != nil {
		return nil, fmt.Errorf("cannot connect to systemd: %w", err)
	}
	return bus.conn, nil
}

// runJob enqueues a systemd job, and waits until it has finished.
func runJob(ctx context.Context, what string, enqueue func(*systemd.Conn, chan<- string) (int, error)) error {
	conn, err := manager(ctx)
	if err != nil {
		return err
	}
	ended := make(chan string, 1)
	if _, err := enqueue(conn, ended); err != nil {
		return fmt.Errorf("cannot %s: %w", what, err)
	}
	select {
	case <-ctx.Done():
		return ctx.Err()
	case result := <-ended:
		if result != "done" {
			return fmt.Errorf("cannot %s: systemd reports %q: see journalctl on the node", what, result)
		}
		return nil
	}
}

// properties holds the properties of a systemd unit, with the names and types of org.freedesktop.systemd1(5).
type properties map[string]any

func (p properties) list() []systemd.Property {
	all := make([]systemd.Property, 0, len(p))
	for name, value := range p {
		all = append(all, systemd.Property{Name: name, Value: dbus.MakeVariant(value)})
	}
	return all
}
