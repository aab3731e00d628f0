package main

import (
	"archive/tar"
	"bufio"
	"bytes"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"time"

	"github.com/google/go-containerregistry/pkg/name"
	"github.com/google/go-containerregistry/pkg/v1/mutate"
	"github.com/google/go-containerregistry/pkg/v1/remote"
	"github.com/google/go-containerregistry/pkg/v1/static"
	"github.com/google/go-containerregistry/pkg/v1/types"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/local"
	"github.com/steading-dev/steading/local/platform"
	"github.com/steading-dev/steading/test/bench/figures"
	"github.com/steading-dev/steading/test/harness"
)

const (
	sshd      = "/usr/sbin/sshd"
	sshTenant = "ssh"
	// agentHost is the SSH host name of the in-pod agent, and peerHost is that of OpenSSH's server.
	agentHost, peerHost = sshTenant + ".dev.steading", "peer"
	sshdConfig          = "Port 2222\nHostKey /etc/ssh/key\nAuthorizedKeysFile /etc/ssh/key.pub\nStrictModes no\nPidFile none\n" +
		"Subsystem sftp internal-sftp\n"
	// peerConfig is the SSH configuration of peerHost. It uses the same cipher as config-ssh, so that only the servers and the routes to
	// them differ.
	peerConfig = "Host peer\nHostName 127.0.0.1\nPort %s\nUser root\nIdentityFile %s\nIdentitiesOnly yes\nBatchMode yes\n" +
		"StrictHostKeyChecking no\nUserKnownHostsFile /dev/null\nLogLevel ERROR\nCiphers aes128-gcm@openssh.com\n"
)

type sshOptions struct {
	Rounds int `name:"ssh-rounds" default:"5" help:"How often ssh connects and copies."`
	MiB    int `name:"ssh-mib" default:"1024" help:"Size of the file that scp copies."`
}

// measureSSH measures ssh and scp. If no node can run, it prints a notice and is skipped, unless it is the only requested part.
func (o *options) measureSSH(ctx context.Context, r *figures.Run) error {
	progress := func(line string) { say("%s", line) }
	if err := local.CanRunNode(ctx, progress); err != nil {
		if o.Only == onlySSH {
			return err
		}
		say("ssh is not measured: %v", err)
		return nil
	}
	if o.SSH.Rounds < 1 || o.SSH.MiB < 1 {
		return errors.New("cannot measure ssh: give at least one round and one MiB")
	}
	if err := local.InstallPrograms(ctx, progress, "the benchmark of ssh", map[string]string{sshd: "openssh-server"}); err != nil {
		return err
	}
	p, err := platform.Start(ctx, platform.Options{Name: "ssh", Node: local.NodeContainerd, Progress: progress})
	if err != nil {
		return err
	}
	defer p.Stop()                         //nolint:errcheck // Anything still running exits with this process.
	ctx, cancel := context.WithCancel(ctx) // Canceling stops the port forwarding.
	defer cancel()
	d := desk(filepath.Join(p.Plane.Dir(), "desk"))
	if err := errors.Join(os.Mkdir(string(d), 0o700), d.createEnvironment(ctx, p)); err != nil {
		return err
	}
	if err := d.configure(ctx, p); err != nil {
		return err
	}
	c, err := circumstances(ctx, p)
	if err != nil {
		return err
	}
	if r.SSH, err = d.measure(ctx, o.SSH); err == nil {
		c.Machine.LoadAtEnd = loadAverage()
		r.SSH.Circumstances = c
	}
	return err
}

// A desk is the folder in which OpenSSH's clients run.
type desk string

func (d desk) file(called string) string { return filepath.Join(string(d), called) }

func (d desk) run(ctx context.Context, program string, args ...string) error {
	cmd := exec.CommandContext(ctx, program, args...) //nolint:gosec // The benchmark sets the command.
	cmd.Dir, cmd.Env = string(d), append(os.Environ(), "XDG_CACHE_HOME="+string(d))
	if out, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("%s: %w: %s", cmd, err, out)
	}
	return nil
}

// createEnvironment creates an environment that runs BusyBox with this machine's sshd.
func (d desk) createEnvironment(ctx context.Context, p *platform.Platform) error {
	layer, err := d.sshdLayer(ctx)
	if err := errors.Join(err, p.Registry.PushBusybox(ctx, func(line string) { say("%s", line) })); err != nil {
		return err
	}
	tag, err := name.NewTag(p.Registry.Host()+"/local/busybox:1", name.Insecure)
	if err != nil {
		return err
	}
	image, err := remote.Image(tag, remote.WithContext(ctx))
	if err != nil {
		return err
	}
	if image, err = mutate.AppendLayers(image, static.NewLayer(layer, types.DockerUncompressedLayer)); err != nil {
		return err
	}
	admin, err := harness.Client(p.Plane.Config())
	if err != nil {
		return err
	}
	if err := errors.Join(remote.Write(tag.Tag("sshd"), image, remote.WithContext(ctx)), makeTenant(ctx, admin, sshTenant)); err != nil {
		return err
	}
	e := harness.Environment(sshTenant, "dev")
	e.Spec.Version, e.Spec.Size = "", steading.MustResources("1500m", "2Gi", "20Gi")
	e.Spec.Runtime = &steading.Runtime{
		Image: tag.Tag("sshd").String(), Command: []string{"sh", "-c", "mkdir -p /run/sshd; exec " + sshd + " -De"},
		Home: &steading.HomeVolume{Path: "/data"}, Ready: &steading.ReadyCheck{Port: 2222},
	}
	if err := admin.Create(ctx, e); err != nil {
		return err
	}
	return (&bench{admin: admin}).waitReady(ctx, e)
}

// sshdLayer returns an image layer with sshd, its libraries, and one key that serves as both host key and user key.
func (d desk) sshdLayer(ctx context.Context) ([]byte, error) {
	linked, err := exec.CommandContext(ctx, "ldd", sshd).Output()
	if err := errors.Join(err, d.run(ctx, "ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", "key")); err != nil {
		return nil, err
	}
	files := map[string]string{sshd: sshd, "/etc/ssh/key": d.file("key"), "/etc/ssh/key.pub": d.file("key.pub")}
	for _, library := range regexp.MustCompile(`(/\S+) \(0x`).FindAllStringSubmatch(string(linked), -1) {
		files[library[1]] = library[1]
	}
	layer := &bytes.Buffer{}
	w := tar.NewWriter(layer)
	add := func(path string, mode int64, content []byte) { // Write errors are returned by Close.
		_ = w.WriteHeader(&tar.Header{Name: path[1:], Mode: mode, Size: int64(len(content))})
		_, _ = w.Write(content)
	}
	add("/etc/passwd", 0o644, []byte("root::0:0::/data:/bin/sh\nsshd:x:100:100::/run/sshd:/bin/false\n"))
	add("/etc/ssh/sshd_config", 0o644, []byte(sshdConfig))
	for path, from := range files {
		content, err := os.ReadFile(from) //nolint:gosec // The paths are those of local binaries.
		if err != nil {
			return nil, err
		}
		add(path, 0o700, content)
	}
	err = w.Close()
	return layer.Bytes(), err
}

// configure starts kubectl port-forward, and adds both hosts to the SSH configuration.
func (d desk) configure(ctx context.Context, p *platform.Platform) error {
	user, err := harness.NewPluginUser(ctx, p.Plane, "bench", "system:masters")
	if err != nil {
		return err
	}
	forward := exec.CommandContext(ctx, p.Kubectl(), "--kubeconfig", user.Kubeconfig, "port-forward", //nolint:gosec // Trusted arguments.
		"--address=127.0.0.1", "-n", names.EnvironmentNamespace(sshTenant, "dev"), "deployment/"+names.Release(sshTenant), ":2222")
	out, err := forward.StdoutPipe()
	if err := errors.Join(err, forward.Start()); err != nil {
		return err
	}
	line, err := bufio.NewReader(out).ReadString('\n')
	if err != nil {
		return fmt.Errorf("kubectl port-forward has ended: %w", err)
	}
	go func() {
		_, _ = io.Copy(io.Discard, out)
		_ = forward.Wait()
	}()
	_, port, _ := strings.Cut(strings.TrimSuffix(line, " -> 2222\n"), ":")
	return errors.Join(
		os.WriteFile(d.file("config"), fmt.Appendf(nil, peerConfig, port, d.file("key")), 0o600),
		user.Command(ctx, "config-ssh", "--ssh-config", d.file("config")).Run())
}

// measure alternates between the two hosts. The first round only warms up.
func (d desk) measure(ctx context.Context, o sshOptions) (*figures.SSH, error) {
	data, err := os.Create(d.file("data"))
	if err != nil {
		return nil, err
	}
	_, err = io.CopyN(data, rand.Reader, int64(o.MiB)<<20)
	if err := errors.Join(err, data.Close()); err != nil {
		return nil, err
	}
	const command, upload, download = "ssh -F config HOST true", "scp -F config data HOST:data", "scp -F config HOST:data back"
	took := map[string][]time.Duration{}
	for round := range o.Rounds + 1 {
		say("round %d of %d", round, o.Rounds)
		for _, host := range []string{agentHost, peerHost} {
			for _, step := range []string{command, upload, download, "cmp data back", "rm back", "ssh -F config HOST rm data"} {
				args, began := strings.Fields(strings.ReplaceAll(step, "HOST", host)), time.Now()
				if err := d.run(ctx, args[0], args[1:]...); err != nil {
					return nil, err
				}
				if round > 0 {
					took[host+step] = append(took[host+step], time.Since(began))
				}
			}
		}
	}
	of := func(step string) figures.Latency {
		return figures.LatencyOf(0, took[agentHost+step], took[peerHost+step])
	}
	return &figures.SSH{Rounds: o.Rounds, MiB: o.MiB, Command: of(command), Upload: of(upload), Download: of(download)}, nil
}
