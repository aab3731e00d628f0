package render

import (
	"bytes"
	"encoding/gob"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log"
	"net/http"
	"os"
	"strings"

	"helm.sh/helm/v3/pkg/chart"
	"helm.sh/helm/v3/pkg/chart/loader"
	"helm.sh/helm/v3/pkg/chartutil"
	"helm.sh/helm/v3/pkg/engine"
	"helm.sh/helm/v3/pkg/releaseutil"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/rest"
)

// argument is the command-line argument that makes the binary act as the renderer's child process.
const argument = "render-chart"

// maxMessage limits the size of a rejection message, in bytes. It far exceeds what is shown to users, so that a truncated secret is never
// displayed.
const maxMessage = 64 << 10

// A childMessage is a message from the child: a lookup request, or the final result.
type childMessage struct {
	Lookup   *lookupRequest  `json:"lookup,omitempty"`
	Rendered *Rendered       `json:"rendered,omitempty"`
	Values   json.RawMessage `json:"values,omitempty"`
	Refused  string          `json:"refused,omitempty"`
}

// A lookupRequest is a GET request that the parent sends to the API server for the child.
type lookupRequest struct {
	Path   string `json:"path"`
	Query  string `json:"query,omitempty"`
	Accept string `json:"accept,omitempty"`
}

// A lookupResponse is the parent's response to a lookupRequest.
type lookupResponse struct {
	Status      int
	ContentType string
	Body        []byte
	Error       string
}

// ServeIfAsked renders a chart and exits if the process was started as the renderer's child process. Call it first in any binary that uses
// a Renderer.
func ServeIfAsked() {
	if len(os.Args) != 2 || os.Args[1] != argument {
		return
	}
	// Discard the standard log, because Helm's warnings there quote values.
	log.SetOutput(io.Discard)
	if err := serve(os.Stdin, os.Stdout); err != nil {
		fmt.Fprintln(os.Stderr, "cannot render:", err)
		os.Exit(1)
	}
	os.Exit(0)
}

func serve(in io.Reader, out io.Writer) error {
	from := gob.NewDecoder(in)
	var l Limits
	if err := from.Decode(&l); err != nil {
		return err
	}
	if err := l.enforce(); err != nil {
		return fmt.Errorf("cannot set the limits: %w", err)
	}
	var j Job
	if err := from.Decode(&j); err != nil {
		return err
	}
	to := json.NewEncoder(out)
	to.SetEscapeHTML(false)
	a, err := j.do(l, &pipeTransport{from: from, to: to, left: 2 * l.Lookups})
	if err != nil {
		a = childMessage{Refused: truncated(err.Error())}
	}
	return to.Encode(a)
}

func truncated(message string) string {
	if len(message) <= maxMessage {
		return message
	}
	return strings.ToValidUTF8(message[:maxMessage], "") + "..."
}

func (j Job) do(l Limits, a *pipeTransport) (childMessage, error) {
	if j.Manifest != nil {
		return childMessage{}, checkManifest(j.Manifest, l)
	}
	if j.Document != nil {
		values, err := ValuesAsJSON(j.Document)
		if err != nil {
			return childMessage{}, errors.New("the content is not YAML") // Drop the parser's error, which may quote a line.
		}
		if len(values) > l.Output {
			return childMessage{}, fmt.Errorf("the YAML is larger than %s with its aliases expanded", size(l.Output))
		}
		if Entries(values) > maxEntries {
			return childMessage{}, fmt.Errorf("the YAML has more than %d keys and values", maxEntries)
		}
		return childMessage{Values: values}, nil
	}
	r, err := j.render(l, a)
	return childMessage{Rendered: r}, err
}

func checkManifest(manifest []byte, l Limits) error {
	objs, err := Objects(manifest)
	if err != nil {
		return errors.New("the manifest is not a list of objects") // Drop the parser's error, which may quote a line.
	}
	r := &Rendered{}
	return r.take(&r.Objects, objs, &sizeBudget{left: l.Output}, l)
}

// Entries counts the keys and values in a JSON document.
func Entries(document []byte) int {
	n := 0
	for d := json.NewDecoder(bytes.NewReader(document)); ; {
		t, err := d.Token()
		if err != nil {
			return n
		}
		if t != json.Delim('}') && t != json.Delim(']') {
			n++
		}
	}
}

func (j Job) render(l Limits, a *pipeTransport) (*Rendered, error) {
	c, err := loader.LoadArchive(bytes.NewReader(j.Chart))
	if err != nil {
		return nil, fmt.Errorf("cannot read the chart's archive: %w", err)
	}
	r := &Rendered{Name: c.Name(), Version: c.Metadata.Version, AppVersion: c.Metadata.AppVersion}
	if len(r.Name)+len(r.Version)+len(r.AppVersion) > maxMessage {
		return nil, errors.New("the chart's name and versions are too long")
	}
	values, err := DecodeValues(j.Values)
	if err != nil {
		return nil, fmt.Errorf("cannot read the values: %w", err)
	}
	// This call removes the disabled subcharts, so that their schemas and CRDs are not checked.
	if err := chartutil.ProcessDependenciesWithMerge(c, values); err != nil {
		return nil, fmt.Errorf("cannot resolve the chart's dependencies: %w", err)
	}
	if !j.Loose {
		r.PartlyChecked = confineSchemas(c)
	}
	files, err := j.files(c, values, a)
	if err != nil {
		return nil, err
	}
	if crds := c.CRDObjects(); len(crds) > 0 {
		r.CRD = crds[0].Filename
	}
	hooks, manifests, err := releaseutil.SortManifests(files, nil, releaseutil.InstallOrder)
	if err != nil {
		return nil, fmt.Errorf("the chart renders invalid YAML: %w", err)
	}
	on := &sizeBudget{left: l.Output}
	for _, m := range manifests {
		objs, err := Objects([]byte(m.Content))
		if err != nil {
			return nil, fmt.Errorf("cannot read the chart's rendered manifests: %w", err)
		}
		if err := r.take(&r.Objects, objs, on, l); err != nil {
			return nil, err
		}
	}
	objs, err := hookObjects(hooks)
	if err != nil {
		return nil, fmt.Errorf("cannot read the chart's hooks: %w", err)
	}
	return r, r.take(&r.Hooks, objs, on, l)
}

// oldestKubernetes is the Kubernetes version to assume if no cluster is chosen yet. Helm's default of 1.20 is too old: with it, charts omit
// newer workloads.
var oldestKubernetes = chartutil.KubeVersion{Version: "v1.32.0", Major: "1", Minor: "32"}

// files renders the chart's templates, by file name.
func (j Job) files(c *chart.Chart, values map[string]any, a *pipeTransport) (map[string]string, error) {
	caps := chartutil.DefaultCapabilities.Copy()
	caps.KubeVersion = oldestKubernetes
	if j.Capabilities != nil {
		caps = j.Capabilities
		if v := c.Metadata.KubeVersion; v != "" && !chartutil.IsCompatibleRange(v, caps.KubeVersion.String()) {
			return nil, fmt.Errorf("the chart requires Kubernetes %s, but the cluster runs %s", v, caps.KubeVersion.String())
		}
	}
	o := chartutil.ReleaseOptions{Name: j.Release, Namespace: j.Namespace, Revision: j.Revision, IsInstall: !j.Upgrade, IsUpgrade: j.Upgrade}
	v, err := chartutil.ToRenderValuesWithSchemaValidation(c, values, o, caps, j.Loose)
	if err != nil {
		return nil, fmt.Errorf("the values are not valid for the chart: %w", err)
	}
	e := engine.Engine{LintMode: j.Loose}
	if j.LooksUp {
		e = engine.New(&rest.Config{Host: "http://cluster", Transport: a, QPS: -1})
	}
	files, err := e.Render(c, v)
	if err != nil && j.Loose {
		// A template may have failed because of a missing value. Render again in strict mode, so that the chart's own check names that
		// value in the error.
		files, err = engine.Render(c, v)
	}
	if err != nil {
		return nil, fmt.Errorf("the chart does not render: %w", err)
	}
	for name := range files {
		if strings.HasSuffix(name, chartutil.NotesName) {
			delete(files, name)
		}
	}
	return files, nil
}

// take appends objects to a list, enforcing the limits on size, depth and count.
func (r *Rendered) take(to *[]json.RawMessage, objs []*unstructured.Unstructured, on *sizeBudget, l Limits) error {
	for _, obj := range objs {
		switch {
		case on.weigh(obj.Object, 0):
		case on.tooDeep:
			return fmt.Errorf("the chart renders %s %q with more than %d nested levels: correct the chart", obj.GetKind(), obj.GetName(), maxDepth)
		default:
			return fmt.Errorf("the chart renders more than %s: reduce the chart's output, or split the chart into several components", size(l.Output))
		}
		raw, err := obj.MarshalJSON()
		if err != nil {
			return fmt.Errorf("cannot read the chart's rendered manifests: %w", err)
		}
		*to = append(*to, raw)
	}
	if len(r.Objects)+len(r.Hooks) > l.Objects {
		return fmt.Errorf("the chart renders more than %d objects: reduce the number of objects, or split the chart into several components", l.Objects)
	}
	return nil
}

// A pipeTransport is the child's HTTP transport. It forwards requests to the parent over the pipes.
type pipeTransport struct {
	from *gob.Decoder
	to   *json.Encoder
	left int
}

func (a *pipeTransport) RoundTrip(req *http.Request) (*http.Response, error) {
	if req.Body != nil {
		_ = req.Body.Close()
	}
	if a.left--; a.left < 0 {
		return nil, errors.New("the chart exceeds the limit for lookup calls: reduce its use of lookup")
	}
	q := lookupRequest{Path: req.URL.Path, Query: req.URL.RawQuery, Accept: req.Header.Get("Accept")}
	if err := a.to.Encode(childMessage{Lookup: &q}); err != nil {
		return nil, err
	}
	var r lookupResponse
	if err := a.from.Decode(&r); err != nil {
		return nil, err
	}
	if r.Error != "" {
		return nil, errors.New(r.Error)
	}
	return &http.Response{
		Status: http.StatusText(r.Status), StatusCode: r.Status, Proto: "HTTP/1.1", ProtoMajor: 1, ProtoMinor: 1, Request: req,
		Header: http.Header{"Content-Type": {r.ContentType}}, Body: io.NopCloser(bytes.NewReader(r.Body)), ContentLength: int64(len(r.Body)),
	}, nil
}
