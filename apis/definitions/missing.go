package definitions

import (
	"bytes"
	"fmt"
	"maps"
	"slices"
	"strings"

	extv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
)

// Missing returns the fields, enum values and value ranges that this build supports for the kind but the served schema does not accept.
// Each missing part is listed once, as a path: spec.a, spec.list[].b, spec.map{}.c. Anything that only the served schema has is ignored.
//
// Patterns, rules and defaults are not compared. There is no way to determine which of two versions is older, and the API server rejects a
// violation with an error.
func (k Kind) Missing(served extv1.JSONSchemaProps) []string {
	c := comparison{}
	if takesAnything(served) {
		return nil
	}
	for _, part := range []string{"spec", "status"} {
		if built, ok := k.Schema.Properties[part]; ok {
			c.property("", part, built, served)
		}
	}
	return c.missing
}

type comparison struct{ missing []string }

func (c *comparison) lacks(format string, args ...any) {
	c.missing = append(c.missing, fmt.Sprintf(format, args...))
}

// property compares the built schema of one property with its served schema. parent is the path of the enclosing object, and the parameter
// "of" is that object's served schema.
func (c *comparison) property(parent, name string, built, of extv1.JSONSchemaProps) {
	path := strings.TrimPrefix(parent+"."+name, ".")
	served, ok := of.Properties[name]
	if !ok {
		c.lacks("%s", path)
		return
	}
	c.schema(path, built, served)
}

// schema compares the built and the served schema at a path.
func (c *comparison) schema(path string, built, served extv1.JSONSchemaProps) {
	if takesAnything(served) {
		return
	}
	if takesAnything(built) {
		c.lacks("%s.*", path)
		return
	}
	if built.Type != "" && served.Type != "" && built.Type != served.Type {
		c.lacks("%s as %s", path, built.Type)
		return
	}
	c.values(path, built, served)
	c.limits(path, built, served)
	for _, name := range slices.Sorted(maps.Keys(built.Properties)) {
		c.property(path, name, built.Properties[name], served)
	}
	if b, s := itemsOf(built), itemsOf(served); b != nil && s != nil {
		c.schema(path+"[]", *b, *s)
	}
	c.entries(path, built, served)
}

// entries compares the value schemas of a map.
func (c *comparison) entries(path string, built, served extv1.JSONSchemaProps) {
	b, s := built.AdditionalProperties, served.AdditionalProperties
	switch {
	case b == nil:
	case s == nil || b.Schema != nil && s.Schema == nil && !s.Allows:
		c.lacks("%s{}", path)
	case b.Schema != nil && s.Schema != nil:
		c.schema(path+"{}", *b.Schema, *s.Schema)
	}
}

// values records the enum values that the served schema does not accept.
func (c *comparison) values(path string, built, served extv1.JSONSchemaProps) {
	if len(served.Enum) == 0 {
		return
	}
	for _, v := range built.Enum {
		if !slices.ContainsFunc(served.Enum, func(s extv1.JSON) bool { return bytes.Equal(bytes.TrimSpace(s.Raw), bytes.TrimSpace(v.Raw)) }) {
			c.lacks("%s=%s", path, v.Raw)
		}
	}
}

// limits records the served limits that are narrower than this build's. A limit that this build does not have at all is ignored, because it
// may come from a newer version.
func (c *comparison) limits(path string, built, served extv1.JSONSchemaProps) {
	most(c, path, built.Maximum, served.Maximum)
	most(c, path+" (length)", built.MaxLength, served.MaxLength)
	most(c, path+" (items)", built.MaxItems, served.MaxItems)
	most(c, path+" (entries)", built.MaxProperties, served.MaxProperties)
	least(c, path, built.Minimum, served.Minimum)
	least(c, path+" (length)", built.MinLength, served.MinLength)
	least(c, path+" (items)", built.MinItems, served.MinItems)
	least(c, path+" (entries)", built.MinProperties, served.MinProperties)
}

func most[N int64 | float64](c *comparison, path string, built, served *N) {
	if built != nil && served != nil && *served < *built {
		c.lacks("%s above %v", path, *served)
	}
}

func least[N int64 | float64](c *comparison, path string, built, served *N) {
	if built != nil && served != nil && *served > *built {
		c.lacks("%s below %v", path, *served)
	}
}

// takesAnything reports whether the schema preserves unknown fields.
func takesAnything(s extv1.JSONSchemaProps) bool {
	return s.XPreserveUnknownFields != nil && *s.XPreserveUnknownFields
}

func itemsOf(s extv1.JSONSchemaProps) *extv1.JSONSchemaProps {
	if s.Items == nil {
		return nil
	}
	return s.Items.Schema
}
