package containercmd

import (
	"strings"
	"testing"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/generatedsecrets"
)

func TestSecretWarnsIfItsValueIsNotInUse(t *testing.T) {
	e := &steading.Environment{Spec: steading.EnvironmentSpec{Services: []steading.Service{{Name: "db", Args: []string{"$(STEADING_SECRET_IN_CLAIM)"}}}}}
	e.Annotations = map[string]string{
		names.AnnotationComposeSources: `{"db": {"suppliedSecrets": ["STEADING_SECRET_SUPPLIED"], "generatedSecrets": ["STEADING_SECRET_IN_SECRET"]}}`,
	}
	for name, want := range map[string]string{"IN_CLAIM": "", "IN_SECRET": "", "SUPPLIED": "from .env or the shell", "ROTATED": "not in use"} {
		got := unusedWarning(e, generatedsecrets.Samples([]string{secretVariable(name)}), name)
		if !strings.Contains(got, want) || (got == "") != (want == "") {
			t.Errorf("%s: got %q, want %q in it", name, got, want)
		}
	}
}
