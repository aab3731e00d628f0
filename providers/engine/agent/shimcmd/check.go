package shimcmd

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"os/exec"
	"strconv"
	"syscall"
	"time"
)

// CheckTimeout is how long a check may take.
const CheckTimeout = 10 * time.Second

// A Check is the readiness check from an Environment's spec.runtime.ready.
type Check struct {
	Port    int32    `json:"port,omitempty"`
	Path    string   `json:"path,omitempty"`
	Command []string `json:"command,omitempty"`
}

// run runs the check. The error message stays the same as long as the cause does, because it is copied into a status condition.
func (c Check) run(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, CheckTimeout)
	defer cancel()
	if len(c.Command) > 0 {
		return c.execute(ctx)
	}
	host, err := outerAddress()
	if err != nil {
		return err
	}
	address := net.JoinHostPort(host, strconv.Itoa(int(c.Port)))
	if c.Path != "" {
		return c.get(ctx, address)
	}
	conn, err := (&net.Dialer{}).DialContext(ctx, "tcp", address)
	if err != nil {
		return fmt.Errorf("port %d accepts no connection from outside the container", c.Port)
	}
	return conn.Close()
}

// execute runs the check's command. The error omits the command's output, which may contain secrets.
func (c Check) execute(ctx context.Context) error {
	cmd := exec.CommandContext(ctx, c.Command[0], c.Command[1:]...) //nolint:gosec // The claim's command, in its own container.
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	cmd.Cancel = func() error { return syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL) }
	err := cmd.Run()
	switch exit, exited := errors.AsType[*exec.ExitError](err); {
	case err == nil:
		return nil
	case ctx.Err() != nil:
		return fmt.Errorf("the command does not finish within %s", CheckTimeout)
	case exited:
		return fmt.Errorf("the command exits with code %d", exit.ExitCode())
	default:
		return fmt.Errorf("the command cannot run (%w)", err)
	}
}

func (c Check) get(ctx context.Context, address string) error {
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, "http://"+address+c.Path, nil)
	if err != nil {
		return fmt.Errorf("%s is not a valid URL path", c.Path)
	}
	resp, err := (&http.Transport{DisableKeepAlives: true}).RoundTrip(req) // RoundTrip uses no proxy and follows no redirect.
	if err != nil {
		return fmt.Errorf("port %d does not respond to GET %s from outside the container", c.Port, c.Path)
	}
	defer resp.Body.Close() //nolint:errcheck // Only the status code is used.
	if resp.StatusCode < http.StatusOK || resp.StatusCode >= http.StatusBadRequest {
		return fmt.Errorf("port %d answers GET %s with status %d", c.Port, c.Path, resp.StatusCode)
	}
	return nil
}

// outerAddress returns the IP address at which the machine reaches the container. A server that is bound to localhost does not respond
// there.
func outerAddress() (string, error) {
	all, err := net.InterfaceAddrs()
	if err != nil {
		return "", fmt.Errorf("cannot list the container's IP addresses: %w", err)
	}
	for _, a := range all {
		if n, ok := a.(*net.IPNet); ok && n.IP.To4() != nil && !n.IP.IsLoopback() {
			return n.IP.String(), nil
		}
	}
	return "", errors.New("the container has no network")
}
