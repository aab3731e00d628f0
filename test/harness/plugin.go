package harness

import (
	"context"
	"crypto/rand"
	"errors"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"testing"

	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/client-go/tools/clientcmd/api"

	"github.com/steading-dev/steading/local"
)

// A PluginUser runs kubectl steading with a kubeconfig of their own.
type PluginUser struct {
	Kubeconfig string
	// Program is the path of kubectl-steading.
	Program string
}

const pluginCommand = "github.com/steading-dev/steading/kubectl/cmd/kubectl-steading"

// plugins maps the plugin's path for each control plane to a function that builds the plugin once.
var plugins sync.Map

// NewPluginUser logs a user in to a control plane. The files are deleted with the control plane's directory.
func NewPluginUser(ctx context.Context, p *local.Plane, name string, groups ...string) (PluginUser, error) {
	u := PluginUser{Program: filepath.Join(p.Dir(), "plugin", "kubectl-steading")}
	build, _ := plugins.LoadOrStore(u.Program, sync.OnceValue(func() error { return compile(ctx, pluginCommand, u.Program) }))
	if err := build.(func() error)(); err != nil { //nolint:forcetypeassert // The value was stored above with this type.
		return u, err
	}
	cfg, err := p.ConfigFor(name, groups...)
	if err != nil {
		return u, err
	}
	u.Kubeconfig = filepath.Join(p.Dir(), "plugin", rand.Text()+".kubeconfig")
	return u, clientcmd.WriteToFile(api.Config{
		Clusters:       map[string]*api.Cluster{"platform": {Server: cfg.Host, CertificateAuthorityData: p.CA()}},
		AuthInfos:      map[string]*api.AuthInfo{name: {ClientCertificateData: cfg.CertData, ClientKeyData: cfg.KeyData}},
		Contexts:       map[string]*api.Context{"platform": {Cluster: "platform", AuthInfo: name}},
		CurrentContext: "platform",
	}, u.Kubeconfig)
}

// PluginUser logs a user in to the platform.
func (s *Suite) PluginUser(t *testing.T, name string, groups ...string) PluginUser {
	t.Helper()
	u, err := NewPluginUser(t.Context(), s.Plane, name, groups...)
	if err != nil {
		t.Fatal(err)
	}
	return u
}

// Command returns an unstarted kubectl steading command with the given arguments.
func (u PluginUser) Command(ctx context.Context, args ...string) *exec.Cmd {
	cmd := exec.CommandContext(ctx, u.Program, args...) //nolint:gosec // The test sets the command.
	cmd.Env = append(cmd.Environ(), "KUBECONFIG="+u.Kubeconfig, "XDG_CONFIG_HOME="+filepath.Dir(u.Kubeconfig))
	return cmd
}

// Run runs a command that must succeed, and returns its standard output.
func (u PluginUser) Run(t *testing.T, args ...string) string {
	t.Helper()
	stdout, stderr, code := u.run(t, args)
	if code != 0 {
		t.Fatalf("kubectl steading %s: exit code %d\n%s%s", strings.Join(args, " "), code, stdout, stderr)
	}
	return stdout
}

// Try runs a command, and returns its combined output and its exit code.
func (u PluginUser) Try(t *testing.T, args ...string) (output string, code int) {
	t.Helper()
	stdout, stderr, code := u.run(t, args)
	return stdout + stderr, code
}

// Want runs a command line, split at spaces, and expects an exit code and phrases in its output. Runs of spaces count as one.
func (u PluginUser) Want(t *testing.T, line string, code int, phrases ...string) string {
	t.Helper()
	output, got := u.Try(t, strings.Fields(line)...)
	t.Logf("$ kubectl steading %s\n%s", line, output)
	if got != code {
		failf(t, "%s: exit code %d, want %d", line, got, code)
	}
	for _, phrase := range phrases {
		if !strings.Contains(strings.Join(strings.Fields(output), " "), phrase) {
			failf(t, "%s: the output lacks %q", line, phrase)
		}
	}
	return output
}

func (u PluginUser) run(t *testing.T, args []string) (stdout, stderr string, code int) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), Within)
	defer cancel()
	var out, said strings.Builder
	cmd := u.Command(ctx, args...)
	cmd.Stdout, cmd.Stderr = &out, &said
	if err := cmd.Run(); err != nil && !errors.As(err, new(*exec.ExitError)) {
		t.Fatal(err)
	}
	return out.String(), said.String(), cmd.ProcessState.ExitCode()
}

// WantLife plans, creates, shows, stops and starts the environment TENANT/NAME. The flags specify what runs, and where. The phrases are
// expected in its status.
func (u PluginUser) WantLife(t *testing.T, name, flags string, phrases ...string) {
	t.Helper()
	flags += " --port 8080 --cpu 500m --memory 512Mi"
	u.Want(t, "plan "+name+" "+flags, 0, "admit as environment", "500m CPU, 512Mi memory, 5Gi storage")
	u.Want(t, "status "+name, 1, "not found")
	u.Want(t, "create "+name+" "+flags, 0, "created", "✓ Running")
	Eventually(t, "status shows the stages", func(context.Context) error {
		if output := u.Run(t, "status", name); !stageTimes.MatchString(output) { //nolint:contextcheck // Run uses the test's context.
			return errors.New(output)
		}
		return nil
	})
	u.Want(t, "status --watch "+name, 0, append(phrases, "Environment "+name+" ✓ Running", "Size 500m CPU, 512Mi memory")...)
	u.Want(t, "status --all", 0, name+" ✓ Running")
	u.Want(t, "why "+name, 0, "No problem was found in its conditions", "kubectl steading logs ")
	if plan := u.Want(t, "plan "+name+" --memory 1Gi", 0, "500m CPU, 1Gi memory"); strings.Contains(plan, "admit as") {
		t.Error("the change was planned as a new environment")
	}
	u.Want(t, "stop "+name, 0, "stopped")
	u.Want(t, "status -o yaml "+name, 0, "phase: Stopped")
	u.Want(t, "start "+name, 0, "started")
	u.Want(t, "status -o json "+name, 0, `"phase": "Running"`)
}

var stageTimes = regexp.MustCompile(`admission \d\w+, (namespace \d\w+, )?runtime \d`)
