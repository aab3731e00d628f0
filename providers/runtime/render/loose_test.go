package render

import (
	"strings"
	"testing"

	"helm.sh/helm/v3/pkg/chart"
)

func renderLoosely(template string) (string, error) {
	files, err := Job{Loose: true}.files(&chart.Chart{
		Metadata:  &chart.Metadata{Name: "db"},
		Templates: []*chart.File{{Name: "templates/a", Data: []byte(template)}},
	}, map[string]any{}, nil)
	return files["db/templates/a"], err
}

func TestSizingAssumesASupportedKubernetes(t *testing.T) {
	if got, err := renderLoosely(`{{ semverCompare ">=1.32-0" .Capabilities.KubeVersion.Version }}`); got != "true" {
		t.Errorf("got %q, %v", got, err)
	}
}

func TestSizingNamesTheValueOnWhichATemplateFails(t *testing.T) {
	_, err := renderLoosely(`{{ if not .Values.password }}{{ fail "set a password" }}{{ end }}{{ b64enc .Values.password }}`)
	if err == nil || !strings.Contains(err.Error(), "set a password") {
		t.Errorf("got %v, want the chart's own message", err)
	}
}
