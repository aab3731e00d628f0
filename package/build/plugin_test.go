package build

import (
	"archive/zip"
	"bytes"
	"io/fs"
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"
)

func TestThePluginOmitsTheTypesOfKubernetesThatItDoesNotUse(t *testing.T) {
	out, err := exec.Command("go", "list", "-deps", "-tags="+pluginTag, "../../kubectl/cmd/kubectl-steading").CombinedOutput()
	packages := strings.Fields(string(out))
	if err != nil || !slices.Contains(packages, "k8s.io/client-go/rest") {
		t.Fatalf("%v: %s", err, out)
	}
	if slices.Contains(packages, "k8s.io/client-go/kubernetes/scheme") {
		t.Errorf("the plugin links all types of Kubernetes: look for the import in go list -deps -tags %s", pluginTag)
	}
}

func TestPluginRefusesBadOptions(t *testing.T) {
	for _, p := range []Plugin{{Version: "1.2.3"}, {Version: "v1"}, {Version: "v1.2.3", Platforms: []string{"linux"}}} {
		if err := p.Save(t.Context(), t.TempDir()); err == nil || !strings.Contains(err.Error(), "write it as") {
			t.Errorf("%+v: %v", p, err)
		}
	}
}

func TestZipOpens(t *testing.T) {
	content, err := zipped([]entry{{name: "a.exe", mode: 0o755, content: []byte("program")}})
	if err != nil {
		t.Fatal(err)
	}
	files, err := zip.NewReader(bytes.NewReader(content), int64(len(content)))
	if err != nil {
		t.Fatal(err)
	}
	if got, err := fs.ReadFile(files, "a.exe"); string(got) != "program" {
		t.Errorf("got %q, %v", got, err)
	}
}

func TestModuleAllowsGoInstall(t *testing.T) {
	module, err := os.ReadFile("../../go.mod")
	if err != nil || bytes.Contains(module, []byte("\nreplace")) || bytes.Contains(module, []byte("\nexclude")) {
		t.Errorf("go install PACKAGE@VERSION needs a go.mod without replace and exclude: %v", err)
	}
}
