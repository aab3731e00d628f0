package surface

import (
	"fmt"
	"io/fs"
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"

	"sigs.k8s.io/yaml"
)

type schema = map[string]any

// A definition is the part that CRDs and XRDs share.
type definition struct {
	Spec struct {
		Scope    string
		Versions []struct {
			Name   string
			Served bool
			Schema struct{ OpenAPIV3Schema schema }
		}
	}
}

// served returns the schemas by version.
func (d definition) served() map[string]schema {
	all := map[string]schema{}
	for _, v := range d.Spec.Versions {
		if v.Served {
			all[v.Name] = v.Schema.OpenAPIV3Schema
		}
	}
	return all
}

func parse[T any](t *testing.T, text string) (v T) {
	t.Helper()
	if err := yaml.Unmarshal([]byte(text), &v); err != nil {
		t.Fatal(err)
	}
	return v
}

func TestKindsKeepTheirFields(t *testing.T) {
	eachRelease(t, func(t *testing.T, oldTree string) {
		for _, pattern := range []string{"xrds/*.yaml", "package/*/crds/*.yaml"} {
			files, err := fs.Glob(os.DirFS(oldTree), pattern)
			if err != nil || len(files) == 0 {
				t.Fatalf("the release has no %s: %v", pattern, err)
			}
			for _, file := range files {
				old, now := parse[definition](t, read(t, oldTree, file)), parse[definition](t, read(t, thisTree, file))
				if old.Spec.Scope != now.Spec.Scope || len(old.served()) == 0 {
					t.Errorf("%s: scope %q with %d versions became %q", file, old.Spec.Scope, len(old.served()), now.Spec.Scope)
				}
				for version, s := range old.served() {
					for _, b := range breaks(version, s, now.served()[version]) {
						t.Errorf("%s: %s", file, b)
					}
				}
			}
		}
	})
}

func TestTheChartKeepsItsValues(t *testing.T) {
	eachRelease(t, func(t *testing.T, oldTree string) {
		const file = "cluster/install/values.schema.json"
		old, now := parse[schema](t, read(t, oldTree, file)), parse[schema](t, read(t, thisTree, file))
		for _, b := range breaks("values", resolved(old, old), resolved(now, now)) {
			t.Error(b)
		}
	})
}

// resolved replaces each $ref by the part of root that it names, since a user cannot tell the two apart.
func resolved(root, s schema) schema {
	if ref, ok := s["$ref"].(string); ok {
		s = root
		for name := range strings.SplitSeq(strings.TrimPrefix(ref, "#/"), "/") {
			s = as[schema](s[name])
		}
		return resolved(root, s)
	}
	whole := schema{}
	for keyword, value := range s {
		if part, ok := value.(schema); ok {
			value = resolved(root, part)
		}
		whole[keyword] = value
	}
	return whole
}

// breaks lists where a schema refuses, drops or defaults otherwise what the old one took. It cannot judge CEL rules.
func breaks(path string, old, now schema) (found []string) {
	if now == nil {
		return []string{path + " is gone"}
	}
	for keyword, keeps := range keywords {
		if !reflect.DeepEqual(old[keyword], now[keyword]) && !keeps(old[keyword], now[keyword]) {
			found = append(found, fmt.Sprintf("%s: %s was %v, is %v", path, keyword, old[keyword], now[keyword]))
		}
	}
	for _, keyword := range []string{"items", "additionalProperties"} {
		if s := as[schema](old[keyword]); s != nil {
			found = append(found, breaks(path+"[]", s, as[schema](now[keyword]))...)
		}
	}
	for _, keyword := range []string{"properties", "definitions"} {
		for name, s := range as[schema](old[keyword]) {
			found = append(found, breaks(path+"."+name, as[schema](s), as[schema](as[schema](now[keyword])[name]))...)
		}
	}
	slices.Sort(found)
	return found
}

// keywords of schemas, and how each may change. An absent one is nil.
var keywords = map[string]func(old, now any) bool{
	"type": never, "default": never, "$ref": never, "x-kubernetes-list-type": never, "x-kubernetes-list-map-keys": never,
	"pattern": removed, "format": removed,
	"nullable": added, "x-kubernetes-preserve-unknown-fields": added, "x-kubernetes-int-or-string": added,
	"maximum": raised, "maxLength": raised, "maxItems": raised, "maxProperties": raised,
	"minimum": lowered, "minLength": lowered, "minItems": lowered, "minProperties": lowered,
	"enum":     func(old, now any) bool { return now == nil || old != nil && subset(old, now) },
	"required": func(old, now any) bool { return subset(now, old) },
}

func never(_, _ any) bool     { return false }
func removed(_, now any) bool { return now == nil }
func added(old, _ any) bool   { return old == nil }

func raised(old, now any) bool {
	return now == nil || old != nil && as[float64](now) > as[float64](old)
}

func lowered(old, now any) bool {
	return now == nil || old != nil && as[float64](now) < as[float64](old)
}

func subset(some, all any) bool {
	return !slices.ContainsFunc(as[[]any](some), func(v any) bool { return !slices.Contains(as[[]any](all), v) })
}

// as returns the zero value if v is no T.
func as[T any](v any) T {
	typed, _ := v.(T)
	return typed
}

func TestBreaks(t *testing.T) {
	for _, tc := range []struct{ old, now, want string }{
		{"{properties: {a: {}}}", "{properties: {b: {}}}", "x.a is gone"},
		{"{items: {default: 1}}", "{items: {default: 2}}", "x[]: default was 1, is 2"},
		{"{enum: [a, b]}", "{enum: [a]}", "x: enum was [a b], is [a]"},
		{"{}", "{required: [a]}", "x: required was <nil>, is [a]"},
		{"{}", "{maxLength: 3}", "x: maxLength was <nil>, is 3"},
		{"{minimum: 1}", "{minimum: 2}", "x: minimum was 1, is 2"},
		{"{enum: [a], maxLength: 3, required: [a], pattern: a}", "{enum: [a, b], maxLength: 4, properties: {b: {}}}", ""},
	} {
		if have := strings.Join(breaks("x", parse[schema](t, tc.old), parse[schema](t, tc.now)), "; "); have != tc.want {
			t.Errorf("%s to %s: have %q, want %q", tc.old, tc.now, have, tc.want)
		}
	}
}
