//go:build long

package forge

import (
	"bytes"
	"encoding/json"
	"go/ast"
	"go/parser"
	"go/token"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/santhosh-tekuri/jsonschema/v6"
)

// The forge vendors' own packages that describe their APIs. GitLab's OpenAPI description is not in any package registry, so its Go client
// is used instead.
const (
	gitHubDescription = "@octokit/openapi@23.0.2"
	gitLabClient      = "gitlab.com/gitlab-org/api/client-go/v3@v3.40.0"
)

func output(t *testing.T, dir, program string, args ...string) []byte {
	t.Helper()
	if _, err := exec.LookPath(program); err != nil {
		t.Skipf("this test needs %s", program)
	}
	cmd := exec.CommandContext(t.Context(), program, args...)
	cmd.Dir = dir
	cmd.Stderr = os.Stderr
	out, err := cmd.Output()
	must(t, err)
	return out
}

// An openAPI is an OpenAPI description, decoded from JSON.
type openAPI struct{ root any }

// at returns the value at a path of keys below node, and resolves $ref references. It returns nil if the path does not exist.
func (d openAPI) at(node any, keys ...string) any {
	object, _ := node.(map[string]any)
	if ref, ok := object["$ref"].(string); ok {
		return d.at(d.at(d.root, strings.Split(ref, "/")[1:]...), keys...)
	}
	if len(keys) == 0 || node == nil {
		return node
	}
	return d.at(object[keys[0]], keys[1:]...)
}

// undescribed returns the fields of a value that are missing from its schema.
func (d openAPI) undescribed(schema, value any) (all []string) {
	switch v := value.(type) {
	case []any:
		for _, item := range v {
			all = append(all, d.undescribed(d.at(schema, "items"), item)...)
		}
	case map[string]any:
		for name, field := range v {
			if described := d.at(schema, "properties", name); described == nil {
				all = append(all, name)
			} else {
				all = append(all, d.undescribed(described, field)...)
			}
		}
	}
	return all
}

func decode(t *testing.T, text []byte) any {
	t.Helper()
	if len(text) == 0 {
		return nil
	}
	value, err := jsonschema.UnmarshalJSON(bytes.NewReader(text))
	must(t, err)
	return value
}

func TestRequestsMatchGitHubsOpenAPIDescription(t *testing.T) {
	dir := t.TempDir()
	archive := strings.TrimSpace(string(output(t, dir, "npm", "pack", "--silent", gitHubDescription)))
	d := openAPI{decode(t, output(t, dir, "tar", "-xzOf", archive, "package/generated/api.github.com.json"))}
	routes, parameter := map[string]any{}, regexp.MustCompile(`\{\w+\}`)
	for path, operations := range d.at(d.root, "paths").(map[string]any) { //nolint:forcetypeassert // Every description has paths.
		routes[parameter.ReplaceAllString(path, "{}")] = operations
	}
	f, p := newFakeForge(t, false)
	useAll(t, f, p)
	for _, e := range f.exchanges {
		operation := d.at(routes[e.route], strings.ToLower(e.method))
		if operation == nil {
			t.Fatalf("GitHub has no %s %s", e.method, e.route)
		}
		parameters, _ := d.at(operation, "parameters").([]any)
		wrong := slices.DeleteFunc(e.query, func(name string) bool {
			return slices.ContainsFunc(parameters, func(p any) bool { return d.at(p, "name") == name })
		})
		if schema := d.at(operation, "requestBody", "content", "application/json", "schema"); schema != nil {
			wrong = append(wrong, d.undescribed(schema, decode(t, e.body))...)
			c := jsonschema.NewCompiler()
			must(t, c.AddResource("request", schema))
			must(t, c.MustCompile("request").Validate(decode(t, e.body)))
		}
		success := map[bool]string{true: "201", false: "200"}[e.method == "POST"]
		wrong = append(wrong, d.undescribed(d.at(operation, "responses", success, "content", "application/json", "schema"), decode(t, e.answer))...)
		if len(wrong) > 0 {
			t.Errorf("%s %s has no %q", e.method, e.route, wrong)
		}
	}
}

// A goClient holds the parsed source code of GitLab's Go client.
type goClient struct {
	functions map[string]string
	structs   map[string]*ast.StructType
	text      string
}

func readClient(t *testing.T) goClient {
	t.Helper()
	var module struct{ Dir string }
	must(t, json.Unmarshal(output(t, t.TempDir(), "go", "mod", "download", "-json", gitLabClient), &module))
	files, err := filepath.Glob(filepath.Join(module.Dir, "*.go"))
	must(t, err)
	c := goClient{functions: map[string]string{}, structs: map[string]*ast.StructType{}}
	var all strings.Builder
	for _, name := range slices.DeleteFunc(files, func(name string) bool { return strings.HasSuffix(name, "_test.go") }) {
		text, err := os.ReadFile(name)
		must(t, err)
		all.Write(text)
		file, err := parser.ParseFile(token.NewFileSet(), name, text, parser.SkipObjectResolution)
		must(t, err)
		for node := range ast.Preorder(file) {
			switch n := node.(type) {
			case *ast.FuncDecl:
				c.functions[n.Name.Name] += string(text[n.Pos()-1 : n.End()-1])
			case *ast.TypeSpec:
				c.structs[n.Name.Name], _ = n.Type.(*ast.StructType)
			}
		}
	}
	c.text = all.String()
	return c
}

// schema returns an OpenAPI-style schema for the named struct of the Go client.
func (c goClient) schema(name string, depth int) map[string]any {
	properties := map[string]any{}
	if s := c.structs[name]; s != nil && depth > 0 {
		for _, field := range s.Fields.List {
			kind, _ := field.Type.(*ast.Ident)
			switch {
			case len(field.Names) == 0:
				maps.Copy(properties, c.schema(kind.String(), depth)["properties"].(map[string]any)) //nolint:forcetypeassert // Always a map.
			case field.Tag != nil:
				key, _, _ := strings.Cut(reflect.StructTag(strings.Trim(field.Tag.Value, "`")).Get("json"), ",")
				properties[key] = c.schema(kind.String(), depth-1)
			}
		}
	}
	return map[string]any{"properties": properties, "items": map[string]any{"properties": properties}}
}

func TestRequestsMatchGitLabsGoClient(t *testing.T) {
	c, d := readClient(t), openAPI{}
	const notes = "/projects/{}/merge_requests/{}/notes"
	calls := map[string]struct{ function, options, answer string }{
		"GET /user":                          {"CurrentUser", "", "User"},
		"GET /projects/{}":                   {"GetProject", "", "Project"},
		"GET /projects/{}/merge_requests":    {"ListProjectMergeRequests", "ListProjectMergeRequestsOptions", "BasicMergeRequest"},
		"GET /projects/{}/merge_requests/{}": {"GetMergeRequest", "", "MergeRequest"},
		"GET " + notes:                       {"ListMergeRequestNotes", "ListMergeRequestNotesOptions", "Note"},
		"POST " + notes:                      {"CreateMergeRequestNote", "CreateMergeRequestNoteOptions", "Note"},
		"PUT " + notes + "/{}":               {"UpdateMergeRequestNote", "UpdateMergeRequestNoteOptions", "Note"},
		"DELETE " + notes + "/{}":            {"DeleteMergeRequestNote", "", ""},
		"POST /projects/{}/statuses/{}":      {"SetCommitStatus", "SetCommitStatusOptions", "CommitStatus"},
	}
	f, p := newFakeForge(t, true)
	useAll(t, f, p)
	for _, e := range f.exchanges {
		call := calls[e.method+" "+e.route]
		source := c.functions[call.function]
		route := regexp.MustCompile(`(route\w+) +=[^"\n]*"` + strings.ReplaceAll(e.route[1:], "{}", "%[sdv]") + `"`).FindStringSubmatch(c.text)
		method := "http.Method" + e.method[:1] + strings.ToLower(e.method[1:])
		if route == nil || !regexp.MustCompile(route[1]+`\b`).MatchString(source) || e.method != "GET" && !strings.Contains(source, method) {
			t.Fatalf("%s %s is not what this sends:\n%s", e.method, e.route, source)
		}
		query := map[string]any{}
		for _, name := range e.query {
			query[name] = nil
		}
		sent := []any{query, decode(t, e.body)}
		wrong := slices.Concat(d.undescribed(c.schema(call.options, 1), sent), d.undescribed(c.schema(call.answer, 2), decode(t, e.answer)))
		if len(wrong) > 0 {
			t.Errorf("%s %s has no %q", e.method, e.route, wrong)
		}
	}
	for _, state := range f.statuses {
		if !strings.Contains(c.text, `BuildStateValue = "`+state+`"`) {
			t.Errorf("GitLab has no state %s", state)
		}
	}
}
