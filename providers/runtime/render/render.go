package render

import (
	"bytes"
	"context"
	"encoding/gob"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"os/exec"
	"regexp"
	"runtime"
	"strings"
	"syscall"
	"time"

	"helm.sh/helm/v3/pkg/chartutil"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/rest"
)

// executable is this process's own binary.
const executable = "/proc/self/exe"

// A Job holds a chart to render and the inputs for rendering it.
type Job struct {
	// Chart is the chart's archive.
	Chart []byte
	// Values holds the chart's values as JSON.
	Values []byte
	// Release, Namespace, Revision and Upgrade fill the templates' .Release.
	Release, Namespace string
	Revision           int
	Upgrade            bool
	// Capabilities describes the cluster. If it is nil, the oldest supported Kubernetes version is assumed, and the chart's kubeVersion is
	// not checked.
	Capabilities *chartutil.Capabilities
	// Loose skips schema validation and tolerates missing required values. It disables lookups.
	Loose bool
	// Document is a YAML document to convert. If it is set, no chart is rendered.
	Document []byte
	// Manifest is a YAML stream of objects to check against the limits. If it is set, no chart is rendered.
	Manifest []byte
	// LooksUp enables the template function "lookup". Render sets this field.
	LooksUp bool
}

// Rendered holds the output of a chart.
type Rendered struct {
	Name       string `json:"name"`
	Version    string `json:"version"`
	AppVersion string `json:"appVersion,omitempty"`
	// CRD is the name of the chart's first CRD file, or empty.
	CRD string `json:"crd,omitempty"`
	// PartlyChecked is true if a values schema refers to other documents. The values were not validated against those documents.
	PartlyChecked bool `json:"partlyChecked,omitempty"`
	// Hooks are the hooks that may run. Test and rollback hooks are omitted.
	Hooks []json.RawMessage `json:"hooks,omitempty"`
	// Objects holds the rendered objects in the order in which they are installed.
	Objects []json.RawMessage `json:"objects,omitempty"`
}

// Unstructured returns copies of the objects, which the caller may modify.
func (r *Rendered) Unstructured() ([]*unstructured.Unstructured, error) {
	return Decode(r.Objects)
}

// UnstructuredHooks returns copies of the hooks, which the caller may modify.
func (r *Rendered) UnstructuredHooks() ([]*unstructured.Unstructured, error) {
	return Decode(r.Hooks)
}

// Decode decodes objects from JSON.
func Decode(all []json.RawMessage) ([]*unstructured.Unstructured, error) {
	objs := make([]*unstructured.Unstructured, len(all))
	for i, raw := range all {
		objs[i] = &unstructured.Unstructured{}
		if err := objs[i].UnmarshalJSON(raw); err != nil {
			return nil, fmt.Errorf("cannot read the chart's rendered manifests: %w", err)
		}
	}
	return objs, nil
}

// A RefusedError reports a fault in a chart or document. Retrying does not help.
type RefusedError struct{ msg string }

// Error returns a message for the author of the chart or its values.
func (e *RefusedError) Error() string { return e.msg }

func refuse(format string, args ...any) error { return &RefusedError{fmt.Sprintf(format, args...)} }

// A Renderer renders charts, each in a process of its own.
type Renderer struct {
	limits Limits
	slots  *slots
}

// New returns a renderer with these limits.
func New(l Limits) *Renderer {
	l = l.withDefaults()
	return &Renderer{limits: l, slots: newSlots(l.Together, l.OfTenant)}
}

// Render renders a tenant's chart. The template function "lookup" uses config, and finds nothing if config is nil.
func (r *Renderer) Render(ctx context.Context, tenant string, j Job, config *rest.Config) (*Rendered, error) {
	l := &lookups{}
	if j.LooksUp = config != nil && !j.Loose; j.LooksUp {
		var err error
		if l, err = lookupsWith(config); err != nil {
			return nil, err
		}
	}
	end, err := r.AcquireSlot(ctx, tenant)
	if err != nil {
		return nil, err
	}
	defer end()
	a, err := (&process{limits: r.limits, lookups: l}).do(ctx, j)
	if err != nil {
		return nil, err
	}
	if a.Rendered == nil {
		return nil, errors.New("the process that renders charts returned no result")
	}
	return a.Rendered, nil
}

// These limits apply to the values in one document.
const (
	// maxValues is the maximum size as JSON, in bytes.
	maxValues = 1 << 20
	// maxEntries is the maximum number of keys and values. The limit is needed because a decoded entry takes a hundred times as much memory
	// as its text.
	maxEntries = 20000
)

// Values converts a YAML document to JSON in a child process, which limits the expansion of aliases. The caller must hold a slot from
// [Renderer.AcquireSlot].
func (r *Renderer) Values(ctx context.Context, document []byte) ([]byte, error) {
	l := r.limits
	l.Output = maxValues
	a, err := (&process{limits: l, lookups: &lookups{}}).do(ctx, Job{Document: document})
	return a.Values, err
}

// maxInlineManifest is the size in bytes up to which a manifest without aliases is cheap to parse.
const maxInlineManifest = 64 << 10

// anchor matches the definition of a YAML anchor, and some other text.
var anchor = regexp.MustCompile(`&[\w-]`)

// CheckManifest returns a [RefusedError] unless a manifest of unknown origin is about as cheap to parse as the output of a chart. It allows
// twice a chart's limits, because labels are added to that output. The caller must hold a slot from [Renderer.AcquireSlot].
func (r *Renderer) CheckManifest(ctx context.Context, manifest []byte) error {
	l := r.limits
	l.Output *= 2
	l.Objects *= 2
	if len(manifest) > maxInlineManifest || anchor.Match(manifest) {
		_, err := (&process{limits: l, lookups: &lookups{}}).do(ctx, Job{Manifest: manifest})
		return err
	}
	if err := checkManifest(manifest, l); err != nil {
		return refuse("%v", err)
	}
	return nil
}

// AcquireSlot waits for one of the tenant's slots for memory-intensive work. The returned function releases it.
func (r *Renderer) AcquireSlot(ctx context.Context, tenant string) (func(), error) {
	end, err := r.slots.take(ctx, tenant)
	if err != nil {
		return nil, fmt.Errorf("cannot render the chart yet: other charts are being rendered: %w", err)
	}
	return end, nil
}

// A process holds the state of one child process, which renders one chart.
type process struct {
	limits  Limits
	lookups *lookups
	cmd     *exec.Cmd
	stderr  prefixBuffer
}

func (p *process) do(ctx context.Context, j Job) (childMessage, error) {
	within, cancel := context.WithTimeout(ctx, p.limits.Wall)
	defer cancel()
	// Lock the thread, because Pdeathsig kills the child when the thread that started it exits.
	runtime.LockOSThread()
	defer runtime.UnlockOSThread()
	p.cmd = exec.CommandContext(within, executable, argument)
	p.cmd.Dir = "/"
	p.cmd.Env = []string{"GOMAXPROCS=1", "GOTRACEBACK=none"}
	p.cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	p.cmd.WaitDelay = time.Second
	p.cmd.Stderr = &p.stderr
	in, err := p.cmd.StdinPipe()
	if err != nil {
		return childMessage{}, err
	}
	out, err := p.cmd.StdoutPipe()
	if err != nil {
		return childMessage{}, err
	}
	if err := p.cmd.Start(); err != nil {
		return childMessage{}, fmt.Errorf("cannot start the process that renders charts: %w", err)
	}
	a, talkErr := p.communicate(within, j, in, out)
	if talkErr != nil {
		_ = in.Close()
		if errors.Is(talkErr, errOutputTooLarge) {
			_ = p.cmd.Process.Kill()
		}
	}
	waitErr := p.cmd.Wait()
	switch {
	case talkErr == nil && a.Refused != "":
		return childMessage{}, refuse("%s", a.Refused)
	case talkErr == nil:
		return a, nil
	case errors.Is(talkErr, errOutputTooLarge):
		return childMessage{}, refuse("the chart renders more than %s: %s", size(p.limits.Output), reduceOutputAdvice)
	}
	err = p.exitError(ctx, within, errors.Join(talkErr, waitErr))
	if j.Document != nil && errors.As(err, new(*RefusedError)) {
		err = refuse("parsing the YAML exceeded the memory or time limit: check for aliases that expand many times")
	}
	return childMessage{}, err
}

var errOutputTooLarge = errors.New("the output is too large")

// reduceOutputAdvice is the advice for a chart that exceeds a limit.
const reduceOutputAdvice = "reduce the chart's output, or split the chart into several components"

// communicate sends the job to the child, serves its lookups and returns its result.
func (p *process) communicate(ctx context.Context, j Job, in io.WriteCloser, out io.Reader) (childMessage, error) {
	to := gob.NewEncoder(in)
	if err := to.Encode(p.limits); err != nil {
		return childMessage{}, err
	}
	if err := to.Encode(j); err != nil {
		return childMessage{}, err
	}
	// Allow twice the output limit: that limit is measured as YAML, and the child's JSON may be twice as large.
	bounded := &io.LimitedReader{R: out, N: 2*int64(p.limits.Output) + 1<<20}
	from := json.NewDecoder(bounded)
	for {
		var a childMessage
		if err := from.Decode(&a); err != nil {
			if bounded.N <= 0 {
				return childMessage{}, errOutputTooLarge
			}
			return childMessage{}, err
		}
		if a.Lookup == nil {
			return a, in.Close()
		}
		if err := to.Encode(p.lookups.send(ctx, *a.Lookup)); err != nil {
			return childMessage{}, err
		}
	}
}

// exitError explains why the child exited without a result.
func (p *process) exitError(ctx, within context.Context, err error) error {
	if ctx.Err() != nil {
		return fmt.Errorf("cannot render the chart: %w", ctx.Err())
	}
	state := p.cmd.ProcessState
	status, ok := state.Sys().(syscall.WaitStatus)
	killed := ok && status.Signaled() && status.Signal() == syscall.SIGKILL
	used := state.UserTime() + state.SystemTime()
	said := p.stderr.String()
	switch {
	case within.Err() != nil:
		return fmt.Errorf("the chart was not rendered within %s: rendering will be retried; if this persists, %s, or ask the operator why the provider is slow", p.limits.Wall, reduceOutputAdvice)
	case strings.Contains(said, "stack exceeds"):
		return refuse("the chart takes too much memory to render: its templates include one another in an infinite recursion: correct the templates")
	// SIGSEGV counts as out of memory: Go's garbage collector segfaults when an allocation fails, and a chart has no other way to cause a
	// segfault.
	case strings.HasPrefix(said, "SIGSEGV: "), strings.Contains(said, "out of memory"), strings.Contains(said, "cannot allocate memory"), strings.Contains(said, "failed to create new OS thread"), strings.Contains(said, "failed to commit pages"):
		return refuse("the chart takes more than %s of memory to render: %s", size(int(p.limits.Memory)), reduceOutputAdvice)
	case killed && used >= p.limits.CPU/2:
		// Half of the limit is enough evidence, because the reported CPU time can be lower than the time counted against the limit.
		return refuse("the chart takes more than %s of CPU time to render: %s", p.limits.CPU, reduceOutputAdvice)
	case killed:
		return errors.New("the process that rendered the chart was killed, most likely because of low memory: rendering will be retried")
	case state.ExitCode() == 2:
		// Helm panicked. The panic message may quote values, so it is dropped.
		return refuse("the chart cannot be rendered: it crashes Helm: correct the chart")
	}
	return fmt.Errorf("cannot render the chart: the process terminated with %s: %w", state, err)
}

// lookups performs a chart's API requests.
type lookups struct {
	http *http.Client
	base *url.URL
}

func lookupsWith(config *rest.Config) (*lookups, error) {
	c, err := rest.HTTPClientFor(config)
	if err != nil {
		return nil, fmt.Errorf("cannot create the client for Helm's lookup function: %w", err)
	}
	base, _, err := rest.DefaultServerUrlFor(config)
	if err != nil {
		return nil, fmt.Errorf("cannot create the client for Helm's lookup function: %w", err)
	}
	plain := *c
	plain.CheckRedirect = func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }
	return &lookups{http: &plain, base: base}, nil
}

// maxLookedUp limits one lookup's response, in bytes.
const maxLookedUp = 4 << 20

func (l *lookups) send(ctx context.Context, q lookupRequest) lookupResponse {
	if l.http == nil {
		return lookupResponse{Error: "lookup is not available without a cluster connection"}
	}
	u := *l.base
	u.Path, u.RawQuery = strings.TrimSuffix(u.Path, "/")+q.Path, q.Query
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, u.String(), nil)
	if err != nil {
		return lookupResponse{Error: err.Error()}
	}
	req.Header.Set("Accept", q.Accept)
	res, err := l.http.Do(req)
	if err != nil {
		return lookupResponse{Error: err.Error()}
	}
	defer func() { _ = res.Body.Close() }()
	body, err := io.ReadAll(io.LimitReader(res.Body, maxLookedUp+1))
	switch {
	case err != nil:
		return lookupResponse{Error: err.Error()}
	case len(body) > maxLookedUp:
		return lookupResponse{Error: fmt.Sprintf("the lookup result is larger than %s: look up objects by name", size(maxLookedUp))}
	}
	return lookupResponse{Status: res.StatusCode, ContentType: res.Header.Get("Content-Type"), Body: body}
}

// A prefixBuffer keeps the beginning of what is written to it. It does not embed bytes.Buffer, whose ReadFrom method would let io.Copy
// bypass Write.
type prefixBuffer struct{ kept bytes.Buffer }

// Write discards anything beyond maxMessage.
func (h *prefixBuffer) Write(b []byte) (int, error) {
	if room := maxMessage - h.kept.Len(); room > 0 {
		h.kept.Write(b[:min(room, len(b))])
	}
	return len(b), nil
}

func (h *prefixBuffer) String() string { return h.kept.String() }

func size(bytes int) string { return fmt.Sprintf("%d MiB", bytes>>20) }
