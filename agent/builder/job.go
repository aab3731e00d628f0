//go:build linux

package builder

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"syscall"
	"time"
)

// proxyVariables are passed to build steps as Docker's predefined build arguments, which affect neither the cache keys nor the image.
var proxyVariables = []string{"HTTP_PROXY", "HTTPS_PROXY", "NO_PROXY", "http_proxy", "https_proxy", "no_proxy"}

// A client is the other end of a job's connection.
type client struct {
	writing sync.Mutex
	out     *json.Encoder
	// asking ensures that only one SSH request waits for a response at a time.
	asking  sync.Mutex
	answers chan []byte
}

func (c *client) send(m message) error {
	c.writing.Lock()
	defer c.writing.Unlock()
	return c.out.Encode(m)
}

// Write forwards BuildKit's progress to the client.
func (c *client) Write(p []byte) (int, error) { return len(p), c.send(message{Output: p}) }

// listen receives responses from SSH agents until the client disconnects.
func (c *client) listen(in *json.Decoder, left func()) {
	defer left()
	defer close(c.answers)
	for {
		var answer []byte
		if in.Decode(&answer) != nil {
			return
		}
		c.answers <- answer
	}
}

// run is the server side of [RunJob].
func (p Pod) run(ctx context.Context, contexts string, to layout, in io.Reader, out io.Writer) error {
	var job Job
	requests := json.NewDecoder(in)
	if err := requests.Decode(&job); err != nil {
		return fmt.Errorf("cannot read the job: %w", err)
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	c := &client{out: json.NewEncoder(out), answers: make(chan []byte, 1)}
	go c.listen(requests, cancel)
	if err := p.awaitDaemon(ctx); err != nil {
		return err
	}
	result, err := p.build(ctx, job, contexts, to, c)
	if err != nil {
		return err
	}
	return c.send(message{Result: &result})
}

// awaitDaemon waits until BuildKit accepts connections. It needs no timeout, because the container exits if BuildKit cannot start.
func (p Pod) awaitDaemon(ctx context.Context) error {
	for {
		if conn, err := new(net.Dialer).DialContext(ctx, "unix", p.Socket); err == nil {
			return conn.Close()
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(50 * time.Millisecond):
		}
	}
}

func (p Pod) build(ctx context.Context, job Job, contexts string, to layout, c *client) (Result, error) {
	if err := errors.Join(os.MkdirAll(p.Memory, 0o700), to.prune(), setModes(contexts, job.Modes)); err != nil {
		return Result{}, err
	}
	scratch, err := os.MkdirTemp(p.Memory, "job")
	if err != nil {
		return Result{}, err
	}
	defer os.RemoveAll(scratch) //nolint:errcheck // On error, the builder's next start removes the directory.
	inputs, err := provide(ctx, job, scratch, c)
	if err != nil {
		return Result{}, err
	}
	metadata := filepath.Join(scratch, "metadata.json")
	args := []string{
		"--addr=unix://" + p.Socket, "build", "--frontend=dockerfile.v0", "--progress=plain", "--metadata-file=" + metadata,
		"--output=type=oci,tar=false,dest=" + string(to), "--oci-layout=" + Base + "=" + string(to),
	}
	cmd := exec.CommandContext(ctx, "buildctl", slices.Concat(args, inputs, job.Args)...) //nolint:gosec // The caller may run anything here.
	cmd.Dir = contexts
	cmd.Stdout, cmd.Stderr = c, c
	cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL} // BuildKit cancels a build when its client exits.
	kills := p.memoryKills()
	if err := cmd.Run(); errors.As(err, new(*exec.ExitError)) {
		return Result{Limit: p.limitMet(kills)}, nil
	} else if err != nil {
		return Result{}, err
	}
	digest, err := digestIn(metadata)
	return Result{Digest: digest, User: to.user(digest), ModesSet: true}, err
}

// provide writes a job's Dockerfile, secrets and SSH agent sockets to scratch, and returns the buildctl flags that refer to them.
func provide(ctx context.Context, job Job, scratch string, c *client) (flags []string, err error) {
	for _, name := range proxyVariables {
		if value := os.Getenv(name); value != "" {
			flags = append(flags, "--opt=build-arg:"+name+"="+value)
		}
	}
	if job.Dockerfile != nil {
		folder := filepath.Join(scratch, "dockerfile")
		flags = append(flags, "--local=dockerfile="+folder, "--opt=dockerfilekey=dockerfile")
		err = errors.Join(os.Mkdir(folder, 0o700), os.WriteFile(filepath.Join(folder, "Dockerfile"), job.Dockerfile, 0o600),
			// Write a Dockerfile.dockerignore without rules. It takes precedence over the context's .dockerignore, which the client has
			// already applied.
			os.WriteFile(filepath.Join(folder, "Dockerfile.dockerignore"), []byte("# Ignored files were not sent.\n"), 0o600))
	}
	for id, secret := range job.Secrets {
		file := filepath.Join(scratch, fmt.Sprint("secret", len(flags)))
		flags = append(flags, `--secret="id=`+strings.ReplaceAll(id, `"`, `""`)+`",src=`+file) // The flag's value is CSV.
		err = errors.Join(err, os.WriteFile(file, secret, 0o600))                              //nolint:gosec // The path is generated above.
	}
	for _, id := range job.SSH {
		socket := filepath.Join(scratch, fmt.Sprint("ssh", len(flags)))
		flags = append(flags, "--ssh="+id+"="+socket)
		err = errors.Join(err, c.serveSSH(ctx, id, socket))
	}
	return flags, err
}

func digestIn(metadata string) (string, error) {
	var m struct {
		Digest string `json:"containerimage.digest"`
	}
	raw, err := os.ReadFile(metadata) //nolint:gosec // The job's own file.
	if err == nil {
		err = json.Unmarshal(raw, &m)
	}
	if err != nil {
		return "", fmt.Errorf("cannot read the image digest from buildctl: %w", err)
	}
	return m.Digest, nil
}

// limitMet returns the limit that may have caused a job to fail. kills is the result of memoryKills from before the job.
func (p Pod) limitMet(kills string) Limit {
	if _, err := os.Stat(p.full()); err == nil {
		return Storage
	}
	if p.memoryKills() != kills {
		return Memory
	}
	return ""
}

var oomKills = regexp.MustCompile(`(?m)^oom_kill \d+$`)

// memoryKills returns a string that changes whenever a process of the container is OOM-killed. It supports cgroups v1 and v2.
func (p Pod) memoryKills() (line string) {
	for _, name := range []string{"memory.events", "memory/memory.oom_control"} {
		raw, _ := os.ReadFile(filepath.Join(p.Cgroups, name)) //nolint:gosec // The names are fixed. Each cgroup version has one of them.
		line += string(oomKills.Find(raw))                    //nolint:perfsprint // The loop runs only twice.
	}
	return line
}
