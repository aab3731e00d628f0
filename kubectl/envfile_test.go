package kubectl_test

import (
	"strings"
	"testing"

	"github.com/steading-dev/steading/kubectl/internal/plugintest"
)

func TestBareCarriageReturnsInAnEnvFileGiveAWarning(t *testing.T) {
	for content, want := range map[string]bool{"A=1\rB=2\r": true, "# comment\rB=2": true, "A=1\r\nB=2\r\n": false, "A=1\r": false} {
		plugintest.InFolderWith(t, map[string]string{
			"vars": content, "compose.yaml": "services: {web: {image: x}}", "own.yaml": "services: {web: {image: x, env_file: vars}}",
		})
		for _, line := range []string{
			"create acme/a --image x --env-file vars --dry-run=client",
			"up acme/a --env-file vars --dry-run=client",
			"up acme/a -f own.yaml --dry-run=client",
			"config --env-file vars",
			"config -q -f own.yaml",
		} {
			if out, code := plugintest.Execute(t.Context(), t, line); code != 0 || strings.Contains(out, "CRLF") != want {
				t.Errorf("%s with %q: exit code %d, want a warning: %t\n%s", line, content, code, want, out)
			}
		}
	}
}

func TestAMissingVariableIsExplainedByBareCarriageReturns(t *testing.T) {
	plugintest.InFolderWith(t, map[string]string{".env": "# comment\rSET_IN_DOTENV=x\r", "compose.yaml": `services: {web: {image: "${SET_IN_DOTENV:?}"}}`})
	for _, line := range []string{"up acme/a --dry-run=client", "config"} {
		if out, code := plugintest.Execute(t.Context(), t, line); code != 1 || !strings.Contains(out, "SET_IN_DOTENV") || !strings.Contains(out, "CRLF") {
			t.Errorf("%s: exit code %d, want 1 with the variable and the line endings:\n%s", line, code, out)
		}
	}
}

func TestAnEnvFileWithTwoUsesGivesOneWarning(t *testing.T) {
	plugintest.InFolderWith(t, map[string]string{".env": "A=1\rB=2\r", "compose.yaml": "services: {web: {image: x, env_file: .env}}"})
	for _, line := range []string{"up acme/a --dry-run=client", "config"} {
		if out, _ := plugintest.Execute(t.Context(), t, line); strings.Count(out, "CRLF") != 1 {
			t.Errorf("%s: want one warning:\n%s", line, out)
		}
	}
}
