package render

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"helm.sh/helm/v3/pkg/chart"
)

func TestValuesArePrintedAsWritten(t *testing.T) {
	const numbers = "0 999999 1000000 -1000000 104857600 9007199254740993 -9223372036854775808 0.5"
	for template, want := range map[string]string{
		`{{ .Values.n }}`:                       numbers,
		`{{ kindOf (first .Values.n) }}`:        "float64",
		`{{ dateInZone "15h" 0 "Asia/Tokyo" }}`: "09h", // The child process cannot open the system's time zone files.
	} {
		j := jobOf(t, "apiVersion: v1\nkind: ConfigMap\ndata: {a: '"+template+"'}")
		j.Values = []byte(`{"n": [` + strings.ReplaceAll(numbers, " ", ",") + `]}`)
		r, err := New(Limits{}).Render(t.Context(), "acme", j, nil)
		if err != nil {
			t.Fatal(err)
		}
		if !strings.Contains(string(r.Objects[0]), want) {
			t.Errorf("%s: have %s, want %s in it", template, r.Objects[0], want)
		}
	}
}

func TestSeveralDocuments(t *testing.T) {
	for file, want := range map[string]string{
		"a: {b: 1, c: 2}\n---\na: {c: null}\n--- {d: 9007199254740993}\n": `{"a":{"b":1,"c":null},"d":9007199254740993}`,
		"---\n# empty\n---\na: 2024-01-02\nb: 'no'\n---\n":                `{"a":"2024-01-02","b":"no"}`,
		"a: |\n  ---\n":           `{"a":"---\n"}`,
		"a: 1\n---\n- no table\n": "",
	} {
		if got, err := ValuesAsJSON([]byte(file)); string(got) != want {
			t.Errorf("%q gives %s, %v, want %s", file, got, err, want)
		}
	}
}

func TestMerge(t *testing.T) {
	under := map[string]any{"a": map[string]any{"x": 1, "y": 2}, "b": "b", "c": map[string]any{"z": 3}}
	over := map[string]any{"a": map[string]any{"y": 4, "n": nil}, "b": map[string]any{"t": 5}, "c": "c"}
	want := map[string]any{"a": map[string]any{"x": 1, "y": 4, "n": nil}, "b": map[string]any{"t": 5}, "c": "c"}
	if diff := cmp.Diff(want, Merge(over, under)); diff != "" {
		t.Errorf("-want +got\n%s", diff)
	}
	if diff := cmp.Diff(map[string]any{"x": 1, "y": 2}, under["a"]); diff != "" {
		t.Errorf("what is merged over was changed: -want +got\n%s", diff)
	}
}

func TestNullInAFileRemovesADefault(t *testing.T) {
	j := jobOf(t, "{apiVersion: v1, kind: ConfigMap, data: {{ toJson .Values.limits }}}", func(c *chart.Chart) {
		c.Raw = []*chart.File{{Name: "values.yaml", Data: []byte("limits: {cpu: a, memory: b}")}}
	})
	j.Values, _ = ValuesAsJSON([]byte("limits: {cpu: null}"))
	r, err := New(Limits{}).Render(t.Context(), "acme", j, nil)
	if err != nil {
		t.Fatal(err)
	}
	if got := string(r.Objects[0]); !strings.Contains(got, `"data":{"memory":"b"}`) {
		t.Errorf("got %s", got)
	}
}
