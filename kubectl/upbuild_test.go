package kubectl

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

func wantClaim(t *testing.T, line string, phrases ...string) string {
	t.Helper()
	out, code := execute(t.Context(), t, line+" --dry-run=client -o yaml")
	for _, phrase := range phrases {
		if code != 0 || !strings.Contains(out, phrase) {
			t.Fatalf("%s: exit code %d, want %q in:\n%s", line, code, phrase, out)
		}
	}
	return out
}

func TestTheWorkflowOfPreviews(t *testing.T) {
	t.Chdir("../docs/examples/stack")
	t.Setenv("DB_PASSWORD", "hidden")
	workflow, err := os.ReadFile("preview.yaml")
	if err != nil {
		t.Fatal(err)
	}
	line := regexp.MustCompile(`up "(.*\\\n)*.*`).FindString(string(workflow))
	line = strings.NewReplacer(`"$PREVIEW"`, "acme/shop-pr-7", `"$IMAGE"`, "registry.example.com/acme/shop:1", `\`, "").Replace(line)
	out := wantClaim(t, line, "image: registry.example.com/acme/shop:1", "isolated: true", "access: Owners", "once: true", "recipe: postgres",
		"from:\n    environment: shop-main")
	if strings.Contains(out, "hidden") {
		t.Errorf("the password is printed:\n%s", out)
	}
}

func TestADevContainerComesAfterAComposeFile(t *testing.T) {
	t.Chdir(t.TempDir())
	write := func(name, text string) {
		if err := os.WriteFile(filepath.Clean(name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	write(".devcontainer.json", `{"build": {"dockerfile": "Dockerfile"}, "postCreateCommand": "npm ci"}`)
	write("Dockerfile", "FROM node:22")
	const up = "up acme/shop --registry ghcr.io/acme --platform linux/arm64"
	if first := wantClaim(t, up, "image: ghcr.io/acme/", "-dev-dev:", "npm ci", "builds nothing"); wantClaim(t, up) != first {
		t.Error("the same folder gives another claim")
	}
	write("compose.yaml", "services: {web: {image: nginx}}")
	wantClaim(t, up, "image: nginx")
	wantClaim(t, up+" --devcontainer --image dev=node:24", "image: node:24")
}

func TestImagesAreForTheNodesThatMayRunThem(t *testing.T) {
	known := []steading.ContextArchitectures{
		{Context: "platform", Names: []string{"amd64"}}, {Context: "edge", Names: []string{"arm64"}}, {Context: "lab", Names: []string{"s390x"}},
	}
	for on, want := range map[string][]string{"platform": {"linux/amd64"}, "": {"linux/arm64", "linux/s390x"}, "new": nil} {
		if got := platformsOf(known, on); !slices.Equal(got, want) {
			t.Errorf("%q: got %q, want %q", on, got, want)
		}
	}
}
