package surface

import (
	"encoding/json"
	"fmt"
	"path"
	"reflect"
	"slices"
	"strings"
	"testing"

	"sigs.k8s.io/yaml"
)

type schema = map[string]any

// A definition holds the fields that CRDs and XRDs share.
type definition struct {
	Spec struct {
		Group, Scope      string
		Names, ClaimNames struct {
			Kind, Plural string
			ShortNames   []string
		}
		Versions []struct {
			Name   string
			Served bool
			Schema struct{ OpenAPIV3Schema schema }
		}
	}
}

// fields returns a line for each name of a kind, and for each field with its schema keywords.
func fields(t *testing.T, tree string) (lines []string) {
	t.Helper()
	for _, file := range glob(t, tree, "xrds/*.yaml", "package/*/crds/*.yaml") {
		d := parse[definition](t, read(t, tree, file)).Spec
		kind := strings.TrimSuffix(d.Names.Kind+"."+d.Group, ".steading.dev")
		for _, name := range slices.Concat([]string{d.Names.Plural, d.ClaimNames.Kind, d.ClaimNames.Plural}, d.Names.ShortNames, d.ClaimNames.ShortNames) {
			if name != "" {
				lines = append(lines, kind+" is called "+name)
			}
		}
		lines = append(lines, kind+" has the scope "+d.Scope)
		for _, v := range d.Versions {
			if s := v.Schema.OpenAPIV3Schema; v.Served {
				lines = append(lines, flatten(t, kind+"/"+v.Name+" ", s, s)...)
			}
		}
	}
	return lines
}

// values returns a line for each value of the charts that users configure.
func values(t *testing.T, tree string) (lines []string) {
	t.Helper()
	for _, file := range glob(t, tree, "cluster/install/values.schema.json", "package/charts/components/*/values.schema.json") {
		s := parse[schema](t, read(t, tree, file))
		lines = append(lines, flatten(t, path.Dir(file)+" ", s, s)...)
	}
	return lines
}

func parse[T any](t *testing.T, text string) (v T) {
	t.Helper()
	must(t, yaml.Unmarshal([]byte(text), &v))
	return v
}

// flatten returns a line for each field: its path, a tab, and its keywords as JSON. It resolves each $ref against root, because references
// are invisible to users.
func flatten(t *testing.T, field string, root, s schema) []string {
	t.Helper()
	if ref, ok := s["$ref"].(string); ok {
		s = root
		for name := range strings.SplitSeq(strings.TrimPrefix(ref, "#/"), "/") {
			s = as[schema](s[name])
		}
		return flatten(t, field, root, s)
	}
	own := schema{}
	for keyword := range keywords {
		if value, ok := s[keyword]; ok {
			own[keyword] = value
		}
	}
	text, err := json.Marshal(own)
	must(t, err)
	lines := []string{strings.TrimSpace(field) + "\t" + string(text)}
	for _, keyword := range []string{"items", "additionalProperties"} {
		if part := as[schema](s[keyword]); part != nil {
			lines = append(lines, flatten(t, field+"[]", root, part)...)
		}
	}
	for name, part := range as[schema](s["properties"]) {
		lines = append(lines, flatten(t, field+"."+name, root, as[schema](part))...)
	}
	return lines
}

// narrowed lists the places where a schema rejects, drops or defaults differently a value that the old schema accepted. It cannot evaluate
// CEL rules.
func narrowed(t *testing.T, old, now []string) (found []string) {
	t.Helper()
	offered := map[string]string{}
	for _, line := range now {
		field, text, _ := strings.Cut(line, "\t")
		offered[field] = text
	}
	for _, line := range old {
		field, was, _ := strings.Cut(line, "\t")
		switch is, ok := offered[field]; {
		case !ok:
			found = append(found, field+" is gone")
		case is != was:
			found = append(found, changed(field, parse[schema](t, was), parse[schema](t, is))...)
		}
	}
	return sorted(found)
}

func changed(field string, old, now schema) (found []string) {
	for keyword, keeps := range keywords {
		if !reflect.DeepEqual(old[keyword], now[keyword]) && !keeps(old[keyword], now[keyword]) {
			found = append(found, fmt.Sprintf("%s: %s was %v, is %v", field, keyword, old[keyword], now[keyword]))
		}
	}
	return found
}

// keywords maps each schema keyword to a function that reports whether a change of its value is compatible. The value of an absent keyword
// is nil.
var keywords = map[string]func(old, now any) bool{
	"type": never, "default": never, "x-kubernetes-list-type": never, "x-kubernetes-list-map-keys": never,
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

// as returns v as a T, or the zero value if v is not a T.
func as[T any](v any) T {
	typed, _ := v.(T)
	return typed
}

func TestNarrowedSchemasAreFound(t *testing.T) {
	for _, tc := range []struct{ old, now, want string }{
		{"{properties: {a: {}}}", "{properties: {b: {}}}", "x.a is gone"},
		{"{items: {default: 1}}", "{items: {default: 2}}", "x[]: default was 1, is 2"},
		{"{enum: [a, b]}", "{enum: [a]}", "x: enum was [a b], is [a]"},
		{"{}", "{required: [a]}", "x: required was <nil>, is [a]"},
		{"{}", "{maxLength: 3}", "x: maxLength was <nil>, is 3"},
		{"{minimum: 1}", "{minimum: 2}", "x: minimum was 1, is 2"},
		{"{items: {$ref: '#/definitions/a'}, definitions: {a: {type: string}}}", "{items: {type: integer}}", "x[]: type was string, is integer"},
		{"{enum: [a], maxLength: 3, required: [a], pattern: a}", "{enum: [a, b], maxLength: 4, properties: {b: {}}}", ""},
	} {
		old, now := parse[schema](t, tc.old), parse[schema](t, tc.now)
		if have := strings.Join(narrowed(t, flatten(t, "x", old, old), flatten(t, "x", now, now)), "; "); have != tc.want {
			t.Errorf("%s to %s: have %q, want %q", tc.old, tc.now, have, tc.want)
		}
	}
}
