package composeconfig_test

import (
	"os"
	"strings"
	"testing"

	"github.com/steading-dev/steading/kubectl/internal/plugintest"
)

func TestConfigPrintsWhatUpReads(t *testing.T) {
	long := strings.Repeat("word ", 30) + "end"
	plugintest.InFolderWith(t, map[string]string{".env": "TAG=2", "web.env": "PRICE='$5'", "compose.yaml": `name: shop
services:
  web: {image: "web:${TAG}", ports: ["${WEB_PORT:-8080}:80"], env_file: web.env, volumes: ["data:/data"]}
  job: {build: ., labels: {about: ` + long + `}}
  tool: {image: tool, profiles: [debug], env_file: missing.env}
volumes: {data: {}, unused: {}}`})
	for line, want := range map[string]string{
		"config --services":                 "job\nweb\n",
		"config --services --profile debug": "job\ntool\nweb\n",
		"config --services tool":            "tool\n",
		"config --volumes":                  "data\n",
		"config --profiles":                 "debug\n",
		"config --images":                   "shop-job\nweb:2\n",
		"config --quiet":                    "",
		"config -o out.yaml":                "",
	} {
		if out, code := plugintest.Execute(t.Context(), t, line); code != 0 || out != want {
			t.Errorf("%s: exit code %d, and %q, want %q", line, code, out, want)
		}
	}
	for line, want := range map[string]string{
		"config":                           "    environment:\n      PRICE: $$5\n    image: web:2\n",
		"config job":                       "about: " + long + "\n",
		"config --format json":             `"published": "8080"`,
		"config --no-interpolate":          "      - ${WEB_PORT:-8080}:80\n",
		"config --no-interpolate web":      "covers all services",
		"config --variables":               "WEB_PORT",
		"config --variables --format yaml": `defaultvalue: "8080"`,
		"config --no-env-resolution tool":  "missing.env",
	} {
		if out, code := plugintest.Execute(t.Context(), t, line); code != 0 || !strings.Contains(out, want) {
			t.Errorf("%s: exit code %d, want %q in:\n%s", line, code, want, out)
		}
	}
	for line, want := range map[string]string{"config tool": "missing.env not found", "config cache": "no such service", "config -f none.yaml -q": "none.yaml"} {
		if out, code := plugintest.Execute(t.Context(), t, line); code != 1 || !strings.Contains(out, want) {
			t.Errorf("%s: exit code %d, want 1 and %q in:\n%s", line, code, want, out)
		}
	}
	written, err := os.ReadFile("out.yaml")
	if again, _ := plugintest.Execute(t.Context(), t, "config -f out.yaml"); err != nil || again != string(written) {
		t.Errorf("the output does not read as the same project: %v\n%s\n%s", err, written, again)
	}
}
