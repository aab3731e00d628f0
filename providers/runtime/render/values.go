package render

import (
	"bytes"
	"errors"
	"io"
	"maps"

	goyaml "go.yaml.in/yaml/v2"
	"k8s.io/apimachinery/pkg/util/json"
	"sigs.k8s.io/yaml"
)

// exponentFrom is the magnitude from which templates print a float64 with an exponent: 1e+06.
const exponentFrom = 1_000_000

// DecodeValues decodes a JSON object of values so that templates print integers as they were written. Large integers become int64, as with
// helm --set. All other numbers become float64, as with helm --values, because charts test for float64 and compare numbers with it.
func DecodeValues(raw []byte) (map[string]any, error) {
	values := map[string]any{}
	if err := json.Unmarshal(raw, &values); err != nil {
		return nil, err
	}
	smallToFloat(values)
	return values, nil
}

func smallToFloat(value any) any {
	switch v := value.(type) {
	case map[string]any:
		for k, inner := range v {
			v[k] = smallToFloat(inner)
		}
	case []any:
		for i, inner := range v {
			v[i] = smallToFloat(inner)
		}
	case int64:
		if -exponentFrom < v && v < exponentFrom {
			return float64(v)
		}
	}
	return value
}

// ValuesAsJSON converts a YAML values file to JSON. If the file has several documents, they are merged, and later ones take precedence.
func ValuesAsJSON(file []byte) ([]byte, error) {
	var documents []any
	for d := goyaml.NewDecoder(bytes.NewReader(file)); ; {
		var document any
		if err := d.Decode(&document); errors.Is(err, io.EOF) {
			break
		} else if err != nil {
			return nil, err
		}
		documents = append(documents, document)
	}
	if len(documents) < 2 {
		return yaml.YAMLToJSON(file)
	}
	list, err := goyaml.Marshal(documents)
	if err != nil {
		return nil, err
	}
	if list, err = yaml.YAMLToJSON(list); err != nil {
		return nil, err
	}
	var tables []map[string]any
	if err := json.Unmarshal(list, &tables); err != nil {
		return nil, err
	}
	var merged map[string]any
	for _, table := range tables {
		merged = Merge(table, merged)
	}
	return json.Marshal(merged)
}

// Merge deep-merges the map "over" into a copy of the map "under". It keeps null values, which remove chart defaults. Helm's own merge is
// avoided because it logs conflicting values.
func Merge(over, under map[string]any) map[string]any {
	merged := maps.Clone(under)
	if merged == nil {
		merged = map[string]any{}
	}
	for k, v := range over {
		a, ok1 := v.(map[string]any)
		b, ok2 := merged[k].(map[string]any)
		if ok1 && ok2 {
			merged[k] = Merge(a, b)
			continue
		}
		merged[k] = v
	}
	return merged
}
