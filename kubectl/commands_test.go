package kubectl_test

import (
	"os"
	"strings"
	"testing"

	"github.com/steading-dev/steading/kubectl"
	"github.com/steading-dev/steading/kubectl/internal/plugintest"
)

func TestEachCommandHasExamplesWhoseFlagsExist(t *testing.T) {
	for _, cmd := range kubectl.Command("test").Commands() {
		examples := strings.Split(cmd.Example, "kubectl steading "+cmd.Name())[1:]
		if len(examples) == 0 && !cmd.Hidden {
			t.Errorf("%s has no example", cmd.Name())
		}
		for _, example := range examples {
			line, _, _ := strings.Cut(example, "\n")
			line, _, _ = strings.Cut(line, " | ")
			line, _, _ = strings.Cut(line, " && ")
			found, args, _ := cmd.Find(strings.Fields(line))
			if err := found.ParseFlags(args); err != nil {
				t.Errorf("%s%s: %v", cmd.Name(), line, err)
			}
		}
	}
}

func TestUsageErrorsIncludeARemedy(t *testing.T) {
	const create = "create acme/shop --dry-run=client --image nginx "
	for line, want := range map[string]string{
		"stauts":                      "Did you mean this?",
		"shell":                       "exec",
		"status":                      "set KUBECONFIG",
		"status -o wide":              "choose one of json, yaml",
		"status -n default":           "write -n tenant-NAME",
		"status --watch":              "needs a name",
		"usage a/b/c":                 "TENANT/ENVIRONMENT",
		"usage --from yesterday":      "the format 2026-12-01",
		"start":                       "See 'kubectl steading start --help'",
		"why":                         "name an environment, or run this command in a directory",
		"stop pool/linux":             "is for environments",
		"stop acme/web -n tenant-b":   "omit -n",
		"plan -f " + os.DevNull:       "give exactly one",
		"create acme/shop":            "--image or --version",
		create + "--memory 4GB":       "512Mi or 4Gi",
		create + "--port 8080:80":     "as in api=8080",
		create + "--port 80,443":      "name each",
		create + "--env A":            "NAME=VALUE",
		create + "--env-from keys":    "secret/NAME",
		create + "--hours 8":          "Mon-Fri 8:00-20:00",
		create + "--allow 10.0.0.1":   "10.0.8.0/24",
		create + "--allow 10.0.0.0/8": "needs --isolated",
		create + "--access all":       "Owners, Team, SignedIn, Public",
		"logs":                        "name an environment, or run this command in a directory",
		"delete":                      "give a name",
		create + "--ref main":         "needs --repository",
		create + "--\x1b[2J":          `--\x1b[2J`,
	} {
		if out, code := plugintest.Execute(t.Context(), t, line); code != 1 || !strings.Contains(out, want) {
			t.Errorf("%q: exit code %d, want 1 and %q:\n%s", line, code, want, out)
		}
	}
}
