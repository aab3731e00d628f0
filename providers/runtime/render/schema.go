package render

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"strings"

	"github.com/santhosh-tekuri/jsonschema/v6"
	"helm.sh/helm/v3/pkg/chart"
)

// confineSchemas makes the schemas of a chart and its subcharts self-contained. Helm would otherwise fetch each URL and read each file that
// they reference. It reports whether anything was removed from a schema.
func confineSchemas(c *chart.Chart) (loosened bool) {
	schema := confined(c.Schema)
	loosened, c.Schema = !bytes.Equal(schema, c.Schema), schema
	for _, sub := range c.Dependencies() {
		loosened = confineSchemas(sub) || loosened
	}
	return loosened
}

// confined returns the part of a schema that can be checked without other documents, or nil if there is no such part. Schemas with external
// references are not rejected, because many public charts reference the Kubernetes schemas. An invalid schema is returned unchanged, for
// Helm to report.
func confined(schema []byte) []byte {
	doc, err := jsonschema.UnmarshalJSON(bytes.NewReader(schema))
	if err != nil || !errors.As(compile(doc), new(*jsonschema.LoadURLError)) {
		return schema
	}
	loosen(doc)
	loose, err := json.Marshal(doc)
	if err != nil || compile(doc) != nil {
		return nil
	}
	return loose
}

// compile compiles a schema under the name that Helm gives it, and loads nothing.
func compile(doc any) error {
	const name = "file:///values.schema.json"
	c := jsonschema.NewCompiler()
	c.UseLoader(jsonschema.SchemeURLLoader{})
	if err := c.AddResource(name, doc); err != nil {
		return fmt.Errorf("cannot read the schema: %w", err)
	}
	_, err := c.Compile(name)
	return err
}

// loosen removes the references to other documents from a schema, or from a list of schemas.
func loosen(schema any) {
	switch s := schema.(type) {
	case []any:
		for _, inner := range s {
			loosen(inner)
		}
	case map[string]any:
		for keyword, value := range s {
			if !loosenKeyword(keyword, value) {
				delete(s, keyword)
			}
		}
	}
}

// loosenKeyword removes references to other documents from the schemas under a keyword. It reports whether the keyword itself is retained.
func loosenKeyword(keyword string, value any) bool {
	text, _ := value.(string)
	switch keyword {
	case "$ref", "$dynamicRef", "$recursiveRef":
		return strings.HasPrefix(text, "#")
	case "$schema":
		return compile(map[string]any{keyword: text}) == nil
	case "not", "if", "oneOf", "maxContains", "unevaluatedProperties", "unevaluatedItems":
		// Drop these keywords. A schema whose reference was removed matches everything, which would make them reject valid values.
		return false
	case "properties", "patternProperties", "definitions", "$defs", "dependencies", "dependentSchemas":
		named, _ := value.(map[string]any)
		for _, inner := range named {
			loosen(inner)
		}
	case "const", "enum":
	default:
		loosen(value)
	}
	return true
}
