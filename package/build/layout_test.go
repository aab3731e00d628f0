package build

import (
	"bytes"
	"os/exec"
	"testing"

	"github.com/google/go-containerregistry/pkg/v1/layout"
	"github.com/google/go-containerregistry/pkg/v1/validate"
)

func TestALayoutHasAllPlatformsUnderTheSameDigest(t *testing.T) {
	o := options("../..")
	o.Platforms = []string{"linux/amd64", "linux/arm64"}
	a, err := Package(t.Context(), o, "configuration-steading")
	if err != nil {
		t.Fatal(err)
	}
	content, err := Layout(a)
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	unpack := exec.Command("tar", "-xf", "-", "-C", dir)
	unpack.Stdin = bytes.NewReader(content)
	if out, err := unpack.CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	index, err := layout.ImageIndexFromPath(dir)
	if err != nil {
		t.Fatal(err)
	}
	if err := validate.Index(index); err != nil {
		t.Fatal(err)
	}
	if m, err := index.IndexManifest(); err != nil || len(m.Manifests) != 1 || m.Manifests[0].Digest.String() != a.Digest || !m.Manifests[0].MediaType.IsIndex() {
		t.Errorf("the layout has %+v, want the index %s: %v", m, a.Digest, err)
	}
}
