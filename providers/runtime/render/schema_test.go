package render

import (
	"bytes"
	"errors"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/santhosh-tekuri/jsonschema/v6"
	"helm.sh/helm/v3/pkg/chart"
)

// schemas are checked against the values {"a": "b"}. ELSEWHERE is an external document that rejects those values.
var schemas = map[string]struct{ schema, refusal string }{
	"Whole":          {schema: `{"$ref": "ELSEWHERE"}`},
	"Part":           {schema: `{"properties": {"a": {"$ref": "ELSEWHERE#/definitions/x"}}}`},
	"Relative":       {schema: `{"$id": "ELSEWHERE.base", "$ref": "other.json"}`},
	"Dynamic":        {schema: `{"$dynamicRef": "ELSEWHERE"}`},
	"Metaschema":     {schema: `{"$schema": "ELSEWHERE", "required": ["c"]}`, refusal: "missing property 'c'"},
	"OneOf":          {schema: `{"oneOf": [{"$ref": "ELSEWHERE"}, {"type": "object"}]}`},
	"InData":         {schema: `{"$ref": "#/$defs/x/const", "$defs": {"x": {"const": {"$ref": "ELSEWHERE"}}}}`},
	"TheRestHolds":   {schema: `{"properties": {"a": {"$ref": "#/$defs/not"}, "b": {"$ref": "ELSEWHERE"}}, "$defs": {"not": {"type": "integer"}}}`, refusal: "want integer"},
	"LocalIsAsItWas": {schema: `{"$schema": "http://json-schema.org/draft-07/schema#", "not": {"required": ["a"]}}`, refusal: "'not' failed"},
	"Broken":         {schema: `{"type": 7}`, refusal: "not valid against metaschema"},
}

func TestSchemasCannotLoadExternalDocuments(t *testing.T) {
	const other = `{"const": "private", "definitions": {"x": {"const": "private"}}}`
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		t.Errorf("%s was fetched", r.URL)
		_, _ = io.WriteString(w, other)
	}))
	defer server.Close()
	file := filepath.Join(t.TempDir(), "other.json")
	if err := os.WriteFile(file, []byte(other), 0o600); err != nil {
		t.Fatal(err)
	}
	for name, tc := range schemas {
		at := func(url string) []byte { return []byte(strings.ReplaceAll(tc.schema, "ELSEWHERE", url)) }
		for where, change := range map[string]func(*chart.Chart){
			"URL":  func(c *chart.Chart) { c.Schema = at(server.URL + "/other.json") },
			"File": func(c *chart.Chart) { c.Schema = at("file://" + file) },
			"Subchart": func(c *chart.Chart) {
				c.AddDependency(&chart.Chart{Metadata: &chart.Metadata{APIVersion: chart.APIVersionV2, Name: "sub", Version: "1.0.0"}, Schema: at(server.URL + "/other.json")})
			},
		} {
			t.Run(name+"/"+where, func(t *testing.T) {
				j := jobOf(t, configMap, change)
				j.Values = []byte(`{"a": "b", "sub": {"a": "b"}}`)
				r, err := New(Limits{}).Render(t.Context(), "acme", j, nil)
				if (err == nil) != (tc.refusal == "") || err != nil && !strings.Contains(err.Error(), tc.refusal) {
					t.Errorf("have %v, want %q", err, tc.refusal)
				}
				if err == nil && !r.PartlyChecked {
					t.Error("the values count as wholly checked")
				}
			})
		}
	}
}

func TestASchemaThatRefersOnlyToItselfIsCheckedWhole(t *testing.T) {
	j := jobOf(t, configMap, func(c *chart.Chart) { c.Schema = []byte(`{"$ref": "#/$defs/a", "$defs": {"a": {"type": "object"}}}`) })
	if r, err := New(Limits{}).Render(t.Context(), "acme", j, nil); err != nil || r.PartlyChecked {
		t.Errorf("have %+v and %v, want it checked whole", r, err)
	}
}

func FuzzConfinedSchemasAreSelfContained(f *testing.F) {
	for _, tc := range schemas {
		f.Add([]byte(tc.schema))
	}
	f.Fuzz(func(t *testing.T, schema []byte) {
		got := confined(schema)
		if got == nil || bytes.Equal(got, schema) {
			return
		}
		doc, err := jsonschema.UnmarshalJSON(bytes.NewReader(got))
		if err := errors.Join(err, compile(doc)); err != nil {
			t.Errorf("%s: %v", got, err)
		}
	})
}

// TestTheChildProcessCannotOpenFilesOrSockets checks that the child process can open no file or URL, whatever a later version of Helm may
// try to load.
func TestTheChildProcessCannotOpenFilesOrSockets(t *testing.T) {
	const inside = "RENDER_TEST_INSIDE"
	if os.Getenv(inside) == "" {
		cmd := exec.Command(executable, "-test.run=^"+t.Name()+"$")
		cmd.Env = []string{inside + "=1"}
		if out, err := cmd.CombinedOutput(); err != nil {
			t.Fatalf("%v: %s", err, out)
		}
		return
	}
	if err := (Limits{Memory: 1 << 40}).withDefaults().enforce(); err != nil {
		t.Fatal(err)
	}
	_, socketErr := net.Listen("tcp4", "127.0.0.1:0")
	_, fileErr := os.Open(os.DevNull)
	if !errors.Is(socketErr, syscall.EMFILE) || !errors.Is(fileErr, syscall.EMFILE) {
		t.Fatalf("a socket: %v; a file: %v; want both refused", socketErr, fileErr)
	}
	syscall.Exit(0) // Exit directly: a coverage report could not be written.
}
