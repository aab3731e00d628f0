package install

import (
	"bytes"
	"context"
	"errors"
	"io"
	"net"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/mattn/go-shellwords"
	"github.com/spf13/cobra"
	"helm.sh/helm/v3/pkg/chart"
	"helm.sh/helm/v3/pkg/chart/loader"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	utilyaml "k8s.io/apimachinery/pkg/util/yaml"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/rest"
	clocktesting "k8s.io/utils/clock/testing"

	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/kubectl/command/install/helm"
	bundles "github.com/steading-dev/steading/providers/backup/cli"
	"github.com/steading-dev/steading/test/fakes/installation"
)

// original is the command with which the operator installs a platform. It avoids two defaults, which must not return later.
const original = "kubectl steading install --zone dev.example.com --address 203.0.113.10 --https off --tenant acme"

// An operator runs command lines against a fake cluster, in an empty working directory.
type operator struct {
	*testing.T
	cluster *installation.Cluster
	checks  Checks
	chart   *chart.Chart
	clock   *clocktesting.FakeClock
}

func newOperator(t *testing.T) *operator {
	t.Helper()
	steading, err := loader.LoadDir("../../../cluster/install")
	must(t, err)
	t.Chdir(t.TempDir())
	setCredential(t, "", "")
	o := &operator{T: t, chart: steading, clock: clocktesting.NewFakeClock(time.Date(2027, 1, 1, 0, 0, 0, 0, time.UTC))}
	o.checks = Checks{Resolver: nameServer(t, "203.0.113.10"), Transport: loopbackOnly{}, Dial: dialLoopback}
	o.cluster = installation.New(t, o.clock)
	return o
}

func (o *operator) helm() installation.Helm {
	return installation.Helm{Cluster: o.cluster, Chart: o.chart}
}

// useCredential puts a server's credential into the operator's shell.
func (o *operator) useCredential(s *installation.S3) { setCredential(o.T, s.KeyID(), "secret") }

// try runs a command line, and returns its output with its error. It confirms the plan, and skips the smoke test and the check of the
// images, because the fake cluster runs no containers.
func (o *operator) try(ctx context.Context, line string) (string, error) {
	o.Helper()
	words, err := shellwords.Parse(line)
	must(o.T, err)
	if words[1] != "steading" {
		o.Log("$ " + line)
		return "", o.kubectl(ctx, words[1:])
	}
	c, h := client.For(o.cluster.Config(), ""), helm.CLI{Exec: o.helm().Exec}
	root, out := &cobra.Command{Version: "v0.9.0", SilenceErrors: true, SilenceUsage: true}, &strings.Builder{}
	root.AddCommand((&Install{Caller: c, Helm: h, Checks: o.checks}).command(), (&Uninstall{Caller: c, Helm: h}).command(),
		bundles.Command(func() (*rest.Config, error) { return o.cluster.Config(), nil }))
	root.SetIn(strings.NewReader(""))
	root.SetOut(out)
	root.SetErr(out)
	root.SetArgs(append(words[2:], map[string][]string{
		"install":   {"--yes", "--timeout=1m", "--skip-proof", "--skip-check=images"},
		"uninstall": {"--yes", "--timeout=1m"},
	}[words[2]]...))
	err = root.ExecuteContext(ctx)
	if err != nil {
		out.WriteString("error: " + err.Error())
	}
	o.Log("$ " + line + "\n" + out.String())
	return out.String(), err
}

// run runs a command line that must succeed, and checks its output like [answers.want].
func (o *operator) run(line string, phrases ...string) string {
	o.Helper()
	out, err := o.try(o.Context(), line)
	must(o.T, err)
	wantPhrases(o.T, line, out, phrases...)
	return out
}

// fail runs a command line that must fail, and checks its output.
func (o *operator) fail(line string, phrases ...string) {
	o.Helper()
	out, err := o.try(o.Context(), line)
	if err == nil {
		o.Fatalf("%s has succeeded", line)
	}
	wantPhrases(o.T, line, out, phrases...)
}

// kubectl implements the commands of kubectl that the plugin prints.
func (o *operator) kubectl(ctx context.Context, args []string) error {
	config := o.cluster.Config()
	config.UserAgent = "kubectl"
	api, last := dynamic.NewForConfigOrDie(config), args[len(args)-1]
	if args[0] == "patch" {
		resource, patchType := schema.ParseGroupResource(args[1]), types.MergePatchType
		resource.Resource = strings.TrimSuffix(resource.Resource, "s") + "s"
		line, namespace := strings.Join(args, " "), ""
		if strings.Contains(line, "--type json") {
			patchType = types.JSONPatchType
		}
		if args[3] == "-n" {
			namespace = args[4]
		}
		version := map[bool]string{true: "v1", false: "v1alpha1"}[resource.Group == ""]
		_, err := api.Resource(resource.WithVersion(version)).Namespace(namespace).Patch(ctx, args[2], patchType, []byte(last), metav1.PatchOptions{})
		return err
	}
	if args[0] != "apply" && args[0] != "wait" {
		return errors.New("the test does not implement kubectl " + args[0])
	}
	text, err := os.ReadFile(last)
	for documents := utilyaml.NewYAMLToJSONDecoder(bytes.NewReader(text)); err == nil; {
		t := &unstructured.Unstructured{}
		err = documents.Decode(t)
		switch all := api.Resource(client.Tenants).Namespace(t.GetNamespace()); {
		case errors.Is(err, io.EOF):
			return nil
		case err == nil && args[0] == "apply":
			_, err = all.Apply(ctx, t.GetName(), t, metav1.ApplyOptions{FieldManager: "kubectl"})
		case err == nil:
			_, err = all.Get(ctx, t.GetName(), metav1.GetOptions{}) // The fake's tenants are ready as soon as they exist.
		}
	}
	return err
}

// adviceIn returns the commands that a command has printed.
func adviceIn(out string) (commands []string) {
	for line := range strings.Lines(out) {
		if strings.HasPrefix(line, "  kubectl ") {
			commands = append(commands, strings.TrimSpace(line))
		}
	}
	return commands
}

// files returns the names of the files in the working directory that match a pattern, ordered by their dates.
func (o *operator) files(pattern string) []string {
	all, err := filepath.Glob(pattern)
	must(o.T, err)
	return all
}

func (o *operator) read(file string) string {
	text, err := os.ReadFile(file)
	must(o.T, err)
	return string(text)
}

// reachOnlyFromPods makes the operator's computer unable to connect to any bucket. A relay's pod still can.
func (o *operator) reachOnlyFromPods() {
	o.checks.Dial = func(context.Context, string, string) (net.Conn, error) { return nil, errors.New("no route to host") }
	o.checks.DialPod = func(namespace, name string, _ int) (net.Conn, error) {
		pod, err := client.Get[corev1.Pod](o.Context(), client.For(o.cluster.Config(), ""), pods.Named(namespace, name))
		if err != nil {
			return nil, err
		}
		return dialLoopback(o.Context(), "tcp", pod.Spec.Containers[0].Args[2])
	}
}
