package compose

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/steading-dev/steading/apis/names"
)

func TestAnonymousVolumeKeepsDataWithoutSync(t *testing.T) {
	p := load(t, files{"compose.yaml": `
services:
  web: {image: php, volumes: [".:/build:ro", /build/uploads, /build/client/node_modules, /build/vendor]}
`}.write(t))
	p.Bind(Binding{Volumes: []string{names.ComposeVolume("web:/build/vendor")}})
	s := Translate(p, Options{Tenant: "acme", Name: "shop"})
	s.want(t, Changed, "/build/client/node_modules contains the image's files")
	var mounted []string
	for _, m := range s.Spec.Services[0].Mounts {
		mounted = append(mounted, m.Path)
	}
	if diff := cmp.Diff([]string{"/build/uploads", "/build/vendor"}, mounted); diff != "" {
		t.Error(diff)
	}
}

func TestProxyOnTheDockerSocketGetsRoutingAdvice(t *testing.T) {
	translate(t, files{"compose.yaml": `
services:
  proxy: {image: "traefik:3", volumes: ["/var/run/docker.sock:/var/run/docker.sock:ro"]}
  logs: {image: dozzle, volumes: ["/var/run/docker.sock:/var/run/docker.sock:ro"]}
`}).want(t, Refused, "--route web/api=api", "logs volumes: /var/run/docker.sock belongs to the host, which environments may not access: remove the mount")
}

func TestMountedScriptIsExecutableOnWindows(t *testing.T) {
	p := load(t, files{"seed.sh": "#!/bin/sh", "compose.yaml": `services: {db: {image: db, volumes: ["./seed.sh:/seed.sh"]}}`}.write(t))
	for system, want := range map[string]bool{"windows": true, "linux": false} {
		p.system = system
		if got := Translate(p, Options{Tenant: "acme", Name: "shop"}).Spec.Services[0].Files[0].Executable; got != want {
			t.Errorf("%s: it is executable: %t", system, got)
		}
	}
}

func TestACheckoutBehindALinkGivesTheSameClaim(t *testing.T) {
	dir, link := shop.write(t), filepath.Join(t.TempDir(), "link")
	if err := os.Symlink(filepath.Dir(dir), link); err != nil {
		t.Fatal(err)
	}
	o := Options{Tenant: "acme", Name: "shop"}
	if diff := cmp.Diff(Translate(load(t, dir), o).Secret, Translate(load(t, filepath.Join(link, "shop")), o).Secret); diff != "" {
		t.Error(diff)
	}
}

func TestPWDIsTheWorkingDirectoryIfTheShellDoesNotExportIt(t *testing.T) {
	dir := files{"site/index.html": "", "compose.yaml": `services: {web: {image: x, volumes: ["${PWD}/site:/site:ro"]}}`}.write(t)
	t.Chdir(resolved(dir))
	t.Setenv("PWD", "") // This restores the variable after the test.
	if err := os.Unsetenv("PWD"); err != nil {
		t.Fatal(err)
	}
	if got := Translate(load(t, resolved(dir)), Options{Tenant: "acme", Name: "shop"}).Spec.Services[0].Files; len(got) != 1 {
		t.Errorf("the service has the files %v", got)
	}
}

func TestAMountedScriptWithCRLFIsReported(t *testing.T) {
	translate(t, files{"seed.sh": "#!/bin/sh\r\n", "compose.yaml": `services: {db: {image: db, volumes: ["./seed.sh:/seed.sh:ro"]}}`}).
		want(t, Changed, "Linux cannot run ./seed.sh, because its first line ends in CRLF")
}
