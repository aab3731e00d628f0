package up_test

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"net/http"
	"os"
	"path"
	"slices"
	"strings"
	"sync"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/steading-dev/steading/agent"
	"github.com/steading-dev/steading/agent/service"
	"github.com/steading-dev/steading/agent/termination"
	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client/power"
	"github.com/steading-dev/steading/kubectl/internal/plugintest"
	"github.com/steading-dev/steading/test/harness/timeout"
)

// A cluster is a claimStore that also stores Secrets, and has a pod for each running service of the environment shop. A container's log is
// its ID, which changes with each restart. Requests to run commands are rejected.
type cluster struct {
	*claimStore
	// exits contains the exit code of each service that exits. oldCrash names a service that crashed before its current run.
	exits    map[string]int32
	oldCrash string
	// lagging names a service whose pod status still shows an exit while the kubelet is already starting the next container.
	lagging string
	// unready names a service whose pod never gets ready.
	unready string
	// tty is the terminal at which commands run, or nil.
	tty *os.File
	// intercept is an optional hook that reports whether it has handled a request.
	intercept func(http.ResponseWriter, *http.Request) bool
	// heard is an optional hook that is called after each request.
	heard func(*http.Request)

	lock     sync.Mutex
	secrets  map[string]*corev1.Secret
	requests []string
}

func newCluster(t *testing.T, files map[string]string) *cluster {
	t.Helper()
	c := &cluster{claimStore: newClaimStore(t), secrets: map[string]*corev1.Secret{}, exits: map[string]int32{}}
	c.server.Config.Handler = c
	c.write(files)
	return c
}

func (c *cluster) write(files map[string]string) {
	c.t.Helper()
	for name, content := range files {
		if err := os.MkdirAll(path.Dir(name), 0o700); err != nil {
			c.t.Fatal(err)
		}
		if err := os.WriteFile(name, []byte(content), 0o600); err != nil {
			c.t.Fatal(err)
		}
	}
}

// run runs a command with the flags for the platform prepended, and returns its output and exit code.
func (c *cluster) run(ctx context.Context, line string) (string, int) {
	c.t.Helper()
	ctx, cancel := context.WithTimeout(ctx, timeout.Call)
	defer cancel()
	return plugintest.ExecuteAt(ctx, c.t, "-n tenant-acme --server "+c.server.URL+" "+line, c.tty)
}

func (c *cluster) wantExit(line string, want int, phrases ...string) string {
	c.t.Helper()
	out, code := c.run(c.t.Context(), line)
	words := strings.Join(strings.Fields(out), " ")
	if code != want || slices.ContainsFunc(phrases, func(phrase string) bool { return !strings.Contains(words, phrase) }) {
		c.t.Errorf("%s: exit code %d, want %d and %q:\n%s", line, code, want, phrases, out)
	}
	return out
}

// takeRequests returns the requests since its last call.
func (c *cluster) takeRequests() []string {
	c.lock.Lock()
	defer c.lock.Unlock()
	all := c.requests
	c.requests = nil
	return all
}

func (c *cluster) shop() *steading.Environment {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.claims["shop"].DeepCopy()
}

// edit changes the stored claim, without computing its status again.
func (c *cluster) edit(change func(*steading.Environment)) {
	c.mu.Lock()
	defer c.mu.Unlock()
	change(c.claims["shop"])
}

func (c *cluster) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	body, _ := io.ReadAll(r.Body)
	r.Body = io.NopCloser(bytes.NewReader(body))
	if !r.URL.Query().Has("watch") {
		c.lock.Lock()
		c.requests = append(c.requests, fmt.Sprintf("%s %s %q %s", r.Method, r.URL.Path, r.URL.Query(), body))
		c.lock.Unlock()
	}
	switch last := path.Base(r.URL.Path); {
	case c.intercept != nil && c.intercept(w, r):
	case strings.Contains(r.URL.Path, "/secrets"):
		c.serveSecret(w, r, body)
	case last == "pods" && !r.URL.Query().Has("watch"):
		selector, _ := labels.Parse(r.URL.Query().Get("labelSelector"))
		_ = json.NewEncoder(w).Encode(corev1.PodList{Items: c.pods(selector)}) //nolint:errchkjson // The client may be gone.
	case last == "log" && c.lagging != "" && strings.HasPrefix(path.Base(path.Dir(r.URL.Path)), c.lagging) && !r.URL.Query().Has("previous"):
		w.WriteHeader(http.StatusBadRequest)
	case last == "log":
		if r.URL.Query().Has("timestamps") {
			_, _ = io.WriteString(w, "2026-01-02T03:04:05Z ")
		}
		_, _ = fmt.Fprintf(w, "output of %s\n", path.Base(path.Dir(r.URL.Path)))
	case last == "exec", last == "attach":
		w.WriteHeader(http.StatusForbidden)
	default:
		c.claimStore.ServeHTTP(w, r)
	}
	if c.heard != nil {
		c.heard(r)
	}
}

func (c *cluster) serveSecret(w http.ResponseWriter, r *http.Request, body []byte) {
	c.lock.Lock()
	defer c.lock.Unlock()
	sent := &corev1.Secret{}
	_ = json.Unmarshal(body, sent) // A GET has no body.
	secret := c.secrets[path.Base(r.URL.Path)]
	switch {
	case r.Method == http.MethodPost:
		secret = sent
		c.secrets[sent.Name] = sent
	case secret == nil:
		w.WriteHeader(http.StatusNotFound)
		return
	case r.Method == http.MethodPatch:
		maps.Copy(secret.Data, sent.Data)
		maps.DeleteFunc(secret.Data, func(_ string, value []byte) bool { return value == nil })
	}
	_ = json.NewEncoder(w).Encode(secret) //nolint:errchkjson // The client may be gone.
}

func (c *cluster) pods(selector labels.Selector) (all []corev1.Pod) {
	e := c.shop()
	if e == nil || e.Spec.State != steading.StateRunning {
		return nil
	}
	for _, s := range e.Spec.Services {
		own := labels.Set{names.LabelService: s.Name}
		if selector.Matches(own) && !power.IsStopped(e, s.Name) {
			p := c.pod(s.Name, e.Annotations[names.AnnotationRestartOf(s.Name)])
			p.Labels = own
			all = append(all, p)
		}
	}
	return all
}

func (c *cluster) pod(name, restart string) (p corev1.Pod) {
	p.Name, p.Namespace = name, "acme-shop"
	if restart != "" {
		p.Name += "-restarted"
	}
	p.Spec.Containers = []corev1.Container{{
		Name: names.ServiceContainer, Env: []corev1.EnvVar{{Name: service.RestartVariable, Value: restart}}, Stdin: true,
		VolumeMounts: []corev1.VolumeMount{{MountPath: path.Dir(agent.Path)}},
	}}
	status := corev1.ContainerStatus{Name: names.ServiceContainer, ContainerID: p.Name + restart, State: corev1.ContainerState{Running: &corev1.ContainerStateRunning{}}}
	if code, ends := c.exits[name]; ends {
		message := map[bool]string{true: termination.Finished, false: termination.Exhausted}[code == 0]
		status.LastTerminationState.Terminated = &corev1.ContainerStateTerminated{ContainerID: "last-" + status.ContainerID, ExitCode: code, Message: message}
	}
	if name == c.lagging {
		status.State, status.LastTerminationState = status.LastTerminationState, corev1.ContainerState{}
		status.ContainerID = status.State.Terminated.ContainerID
	}
	if name == c.oldCrash {
		status.LastTerminationState.Terminated = &corev1.ContainerStateTerminated{ContainerID: "crashed", ExitCode: 99}
	}
	p.Status.ContainerStatuses = []corev1.ContainerStatus{status}
	if name != c.unready {
		p.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue}}
	}
	return p
}

// restarted returns the services for which the claim has a restart annotation, and removes those annotations.
func (c *cluster) restarted() string {
	var all []string
	c.edit(func(e *steading.Environment) {
		for _, s := range e.Spec.Services {
			if key := names.AnnotationRestartOf(s.Name); e.Annotations[key] != "" {
				all = append(all, s.Name)
				delete(e.Annotations, key)
			}
		}
	})
	return strings.Join(all, " ")
}
