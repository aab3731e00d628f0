// Package container runs the platform of make up in one privileged docker container, for a machine that cannot run a node itself. It
// imports no other module, and compiles on macOS.
package container

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strconv"
	"strings"
)

// ImageVariable is the environment variable that overrides the container's image. The image must be Debian or Ubuntu, with Go.
const ImageVariable = "STEADING_BASE_IMAGE"

const defaultImage = "docker.io/library/golang:1.26-trixie"

// The docker volumes that outlive the container, so that the next start compiles nothing.
const (
	CacheVolume   = "steading-cache"
	ModulesVolume = "steading-modules"
)

// idle is the script of the container's first process, which reaps orphaned processes.
const idle = `trap 'exit 0' TERM; while :; do sleep 86400 & wait $!; done`

// forwardedVariables lists the user's environment variables that are passed to the container.
var forwardedVariables = []string{
	"HTTP_PROXY", "HTTPS_PROXY", "NO_PROXY", "http_proxy", "https_proxy", "no_proxy", "CI",
	"STEADING_SOURCES", "STEADING_MIRROR", "STEADING_GCFLAGS", "STEADING_BUILDS", "STEADING_MEMORY_CHECK",
}

// A Container is the docker container in which the user's platform runs.
type Container struct {
	name string
	// dir is the host directory to which the platform writes the kubeconfig and the kubectl plugin. It exists from Start until Remove.
	dir string
}

// OfUser returns the user's container, which need not exist.
func OfUser() (*Container, error) {
	cache, err := os.UserCacheDir()
	if err != nil {
		return nil, fmt.Errorf("cannot find a cache directory: set HOME or XDG_CACHE_HOME: %w", err)
	}
	return &Container{name: "steading-" + strconv.Itoa(os.Getuid()), dir: filepath.Join(cache, "steading", "container")}, nil
}

// Check returns nil if docker can run the container, and otherwise an error with the reason.
func Check(ctx context.Context) error {
	if _, err := exec.LookPath("docker"); err != nil {
		return errors.New("docker is not installed")
	}
	endpoint, err := docker(ctx, "context", "inspect", "--format={{.Endpoints.docker.Host}}")
	if host := os.Getenv("DOCKER_HOST"); host != "" || err != nil {
		endpoint = host
	}
	if endpoint != "" && !strings.HasPrefix(endpoint, "unix://") {
		return errors.New("the docker daemon is not at a local socket, so it may not have access to this directory or to localhost")
	}
	// Check with docker version, because some versions of docker info exit with 0 even if no daemon responds.
	if _, err := docker(ctx, "version"); err != nil {
		return fmt.Errorf("the docker daemon does not respond: %w", err)
	}
	options, err := docker(ctx, "info", "--format={{.SecurityOptions}}")
	if err != nil { // The command may be podman, whose information has other fields.
		return checkPodman(ctx, err)
	}
	if strings.Contains(options, "rootless") {
		return errors.New("docker is rootless, and a node needs a daemon that runs as root")
	}
	return nil
}

// checkPodman returns nil if the docker command is a podman that runs as root. noInfo is the error of docker info.
func checkPodman(ctx context.Context, noInfo error) error {
	switch rootless, _ := docker(ctx, "info", "--format={{.Host.Security.Rootless}}"); rootless {
	case "false":
		return nil
	case "true":
		return errors.New("the docker command runs rootless podman, and a node needs a daemon that runs as root")
	default:
		return fmt.Errorf("the docker daemon does not respond: %w", noInfo)
	}
}

// Memory returns the total memory, in bytes, of the machine that runs the docker daemon, or 0 if docker does not report it.
func Memory(ctx context.Context) int64 {
	text, err := docker(ctx, "info", "--format={{.MemTotal}}")
	if err != nil {
		text, _ = docker(ctx, "info", "--format={{.Host.MemTotal}}") // The field's name in podman.
	}
	total, _ := strconv.ParseInt(text, 10, 64)
	return total
}

// Started reports whether the container was started and not removed. It does not query docker.
func (c *Container) Started() bool {
	_, err := os.Stat(c.dir)
	return err == nil
}

// Runs reports whether the container is running.
func (c *Container) Runs(ctx context.Context) bool {
	running, _ := docker(ctx, "inspect", "--type=container", "--format={{.State.Running}}", c.name)
	return running == "true"
}

// Exists reports whether docker has the container, which may be stopped. It returns an error unless docker gives a definite answer, because
// a daemon that is still starting has the container too.
func (c *Container) Exists(ctx context.Context) (bool, error) {
	switch _, err := docker(ctx, "inspect", "--type=container", "--format={{.Id}}", c.name); {
	case err == nil:
		return true, nil
	case isMissing(err):
		return false, nil
	default:
		return false, fmt.Errorf("cannot find out whether docker has a stopped platform: %w\n"+
			"Start docker, and run `make up` again. If you no longer use docker, remove the directory %s", err, c.dir)
	}
}

func isMissing(err error) bool {
	return strings.Contains(strings.ToLower(err.Error()), "no such container")
}

// Resume starts the stopped container, which still has the platform's data and ports.
func (c *Container) Resume(ctx context.Context) error {
	if err := os.MkdirAll(filepath.Join(c.dir, "bin"), 0o700); err != nil {
		return err
	}
	if _, err := docker(ctx, "start", c.name); err != nil {
		return fmt.Errorf("cannot start the docker container %s again: %w: fix the cause, or run `make down`, which erases all environments, volumes and backups", c.name, err)
	}
	return nil
}

// Start creates the container, which sees the source tree read-only. It fails if the container exists.
func (c *Container) Start(ctx context.Context, source string) error {
	ports, err := freePorts(ctx)
	if err != nil {
		return err
	}
	outside, err := json.Marshal(HostMachine{Container: c.name, Dir: c.dir, OS: runtime.GOOS, Arch: runtime.GOARCH, Ports: ports})
	if err != nil {
		return err
	}
	if err := os.MkdirAll(filepath.Join(c.dir, "bin"), 0o700); err != nil {
		return err
	}
	args := []string{
		"run", "--detach", "--name=" + c.name, "--privileged", "--cgroupns=private", "--user=0", "--entrypoint=/bin/sh",
		"--volume=" + source + ":/src:ro", "--workdir=/src", "--volume=" + c.dir + ":" + c.dir, "--env=" + outsideVariable + "=" + string(outside),
		"--volume=" + CacheVolume + ":/cache", "--env=XDG_CACHE_HOME=/cache", "--volume=" + ModulesVolume + ":/modules", "--env=GOMODCACHE=/modules",
		"--env=GOFLAGS=-trimpath", "--env=CGO_ENABLED=0", // As in the Makefile.
		"--volume=/cache/steading/planes", // The platform's data is removed with the container.
	}
	for _, port := range ports {
		args = append(args, fmt.Sprintf("--publish=127.0.0.1:%d:%d", port, port-insideOffset))
	}
	image := os.Getenv(ImageVariable)
	if image == "" {
		image = defaultImage
	}
	run := command(ctx, append(args, "--", image, "-c", idle)...)
	run.Stderr = os.Stderr // Show the progress of the image pull.
	created, err := run.Output()
	if err == nil {
		return nil
	}
	if id := string(bytes.TrimSpace(created)); id != "" { // Docker prints the ID of a container that it has created, but could not start.
		_, _ = docker(ctx, "rm", id) // On error, the next start resumes the empty container.
	}
	return errors.Join(fmt.Errorf("cannot start a container from %s: %w: set %s to use another image", image, err, ImageVariable), c.Forget())
}

// Launch runs a command of local/cmd/launch in the container.
func (c *Container) Launch(ctx context.Context, args ...string) error {
	if !c.Runs(ctx) {
		return fmt.Errorf("the docker container %s is not running; start it with `make up`", c.name)
	}
	// Read GOPROXY and GOSUMDB with "go env", because they may be set in Go's env file. Pass the values through the environment instead of
	// the arguments, because a proxy URL may contain a password.
	env := os.Environ()
	flags := []string{"exec"}
	for _, name := range []string{"GOPROXY", "GOSUMDB"} {
		if value, err := exec.CommandContext(ctx, "go", "env", name).Output(); err == nil { //nolint:gosec // name is GOPROXY or GOSUMDB.
			env = append(env, name+"="+string(bytes.TrimSpace(value)))
			flags = append(flags, "--env="+name)
		}
	}
	for _, name := range forwardedVariables {
		if _, set := os.LookupEnv(name); set { // Forward empty values too: an empty STEADING_GCFLAGS differs from an unset one.
			flags = append(flags, "--env="+name)
		}
	}
	cmd := command(ctx, slices.Concat(flags, []string{c.name, "go", "run", "./local/cmd/launch"}, args)...)
	cmd.Env, cmd.Stdout, cmd.Stderr = env, os.Stdout, os.Stderr
	return cmd.Run()
}

// Load copies an image into the platform's registry. image is a file written by docker save, or the name of an image that docker has or can
// pull.
func (c *Container) Load(ctx context.Context, image string) error {
	if image == "" || !c.Runs(ctx) {
		return c.Launch(ctx, "load", image) // Launch reports that the image name is missing or the container is not running.
	}
	file := image
	if info, err := os.Stat(image); (err != nil || info.IsDir()) && !strings.HasSuffix(image, ".tar") {
		file = filepath.Join(c.dir, "saved.tar")
		defer os.Remove(file) //nolint:errcheck // On error, the file is removed later together with c.dir.
		if err := save(ctx, image, file); err != nil {
			return fmt.Errorf("cannot read image %s: %w", image, err)
		}
	}
	inside := "/tmp/image-" + strconv.Itoa(os.Getpid()) + ".tar"
	file, err := filepath.Abs(file) // docker cp treats a relative path with a colon as a container.
	if err != nil {
		return err
	}
	if _, err := docker(ctx, "cp", "--follow-link", file, c.name+":"+inside); err != nil {
		return fmt.Errorf("cannot read image %s: %w", image, err)
	}
	err = c.Launch(ctx, "load", inside)
	_, _ = docker(ctx, "exec", c.name, "rm", inside) // On error, the file is removed later together with the container.
	return err
}

func save(ctx context.Context, image, file string) error {
	if _, err := docker(ctx, "image", "inspect", "--", image); err != nil {
		if _, err := docker(ctx, "pull", "--", image); err != nil {
			return err
		}
	}
	_, err := docker(ctx, "save", "--output="+file, "--", image)
	return err
}

// Remove stops the container, and removes it with the platform's data. Only make down may call it.
func (c *Container) Remove(ctx context.Context) error {
	if _, err := docker(ctx, "rm", "--force", "--volumes", c.name); err != nil && !isMissing(err) {
		return fmt.Errorf("cannot remove the docker container %s: %w", c.name, err)
	}
	return os.RemoveAll(c.dir)
}

// Forget removes the directory of a container that does not exist, so that [Container.Started] returns false.
func (c *Container) Forget() error { return os.RemoveAll(c.dir) }

func command(ctx context.Context, args ...string) *exec.Cmd {
	return exec.CommandContext(ctx, "docker", args...) //nolint:gosec // The user's docker, with our arguments.
}

// docker runs a docker command and returns its stdout. If the command fails, the error contains its stderr.
func docker(ctx context.Context, args ...string) (string, error) {
	out, err := command(ctx, args...).Output()
	if exit, ok := errors.AsType[*exec.ExitError](err); ok && len(exit.Stderr) > 0 {
		err = errors.New(string(bytes.TrimSpace(exit.Stderr)))
	}
	return string(bytes.TrimSpace(out)), err
}
