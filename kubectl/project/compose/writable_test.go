package compose

import (
	"fmt"
	"os/exec"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/steading-dev/steading/apis/names"
)

// layout returns a line for each mount and file of the stack's services.
func (s *Stack) layout() (lines []string) {
	for _, service := range s.Spec.Services {
		for _, m := range service.Mounts {
			line := fmt.Sprintf("%s %s %s:%s", service.Name, m.Path, m.Volume, m.SubPath)
			if m.FollowsImage {
				line += " image"
			}
			if m.ReadOnly {
				line += " ro"
			}
			lines = append(lines, line)
		}
		for _, f := range service.Files {
			lines = append(lines, service.Name+" "+f.Path)
		}
	}
	return lines
}

func TestWritableBindMountsShareOneVolumeWithoutSync(t *testing.T) {
	for name, c := range map[string]struct {
		services string
		binding  Binding
		want     []string
	}{
		"a small directory, whatever its name": {
			services: `a: {image: x, volumes: ["./pages:/wiki/pages"]}, b: {image: x, volumes: ["./pages:/data"]}`,
			want: []string{
				"a /wiki/pages steading-mounts:project/pages", "a /.steading-mounts/wiki/pages/start",
				"b /data steading-mounts:project/pages", "b /.steading-mounts/data/start",
			},
		},
		"a file": {
			services: `a: {image: x, volumes: ["./pages/start:/start"]}`,
			want:     []string{"a /start steading-mounts:project/pages/start", "a /.steading-mounts/start"},
		},
		"a large directory, and a missing one": {
			services: `a: {image: x, volumes: ["./large:/large", "./missing:/missing"]}`,
			want:     []string{"a /large steading-mounts:project/large image", "a /missing steading-mounts:project/missing"},
		},
		"the source tree, with packages": {
			services: `a: {image: x, volumes: [".:/app", /app/node_modules]}`,
			want:     []string{"a /app/node_modules steading-mounts:services/a/app/node_modules image", "a /app steading-mounts:project image"},
		},
		"a reader of what another service writes": {
			services: `a: {image: x, volumes: [".:/app"]}, b: {image: x, volumes: ["./pages:/srv:ro", "./site.conf:/site.conf:ro"]}`,
			want:     []string{"a /app steading-mounts:project image", "b /srv steading-mounts:project/pages ro", "b /.steading-mounts/srv/start", "b /site.conf"},
		},
		"a read-only source tree around a writable directory": {
			services: `a: {image: x, volumes: [".:/app:ro", "./missing:/app/missing"]}`,
			want:     []string{"a /app/missing steading-mounts:project/missing"},
		},
		"only readers": {
			services: `a: {image: x, volumes: ["./pages:/srv:ro"]}`,
			want:     []string{"a /srv :", "a /srv/start"},
		},
		"a database, and a reader of its directory": {
			services: `a: {image: redis, volumes: ["./missing:/data"]}, b: {image: x, volumes: ["./missing:/in:ro"]}`,
			want:     []string{"a /data " + names.ComposeVolume("./missing") + ":", "b /in " + names.ComposeVolume("./missing") + ": ro"},
		},
		"a declared store": {
			services: `a: {image: x, volumes: ["./missing:/db", "./site.conf:/conf"], x-steading: {stores: [{name: db, recipe: postgres}]}}`,
			want:     []string{"a /db " + names.ComposeVolume("./missing") + ":", "a /conf steading-mounts:project/site.conf", "a /.steading-mounts/conf"},
		},
		"a directory in use, after its service has declared a store": {
			services: `a: {image: x, volumes: ["./missing:/uploads"], x-steading: {stores: [{name: s3, recipe: s3, options: {endpoint: "https://s3.example", bucket: b}}]}}`,
			binding:  Binding{Unsynced: []string{"project/missing"}},
			want:     []string{"a /uploads steading-mounts:project/missing"},
		},
		"a directory in use, after its service has become a known database": {
			services: `a: {image: redis, volumes: ["./missing:/data"]}`,
			binding:  Binding{Unsynced: []string{"project/missing"}},
			want:     []string{"a /data steading-mounts:project/missing"},
		},
		"a change to sync": {
			services: `a: {image: x, volumes: ["./missing:/missing", "./pages:/pages"]}`,
			binding:  Binding{Synced: true, Unsynced: []string{"project/missing", "project/pages"}},
			want:     []string{"a /missing steading-mounts:project/missing", "a /pages steading-project:project/pages"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			p := load(t, files{
				"compose.yaml": "services: {" + c.services + "}", "pages/start": "welcome", "site.conf": "listen", "large/video": strings.Repeat("x", 300<<10),
			}.write(t))
			p.Bind(c.binding)
			s := Translate(p, Options{Tenant: "acme", Name: "shop"})
			s.want(t, Kept)
			if diff := cmp.Diff(c.want, s.layout()); diff != "" {
				t.Errorf("-want, +got:\n%s", diff)
			}
			if c.binding.Synced {
				s.want(t, Changed, "./pages is now synced")
			}
		})
	}
}

func TestADumpNeverReplacesTheVolumeOfTheWritableMounts(t *testing.T) {
	translate(t, files{
		"compose.yaml": `services: {a: {image: x, volumes: ["./db:/db"], x-steading: {stores: [{name: db, recipe: postgres}]}}}`, "db/seed": "",
	}).want(t, Refused, "store db needs a volume of its own")
}

func TestLocalDataInAWritableMountIsNotSent(t *testing.T) {
	dir := files{
		"compose.yaml": "services: {a: {image: x, volumes: ['./data:/data']}}\nx-steading: {size: 5Gi}",
		"data/seed":    "tracked", "data/app.db": "local", ".gitignore": "*.db",
	}.write(t)
	if out, err := exec.Command("git", "init", "--quiet", dir).CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	s := Translate(load(t, dir), Options{Tenant: "acme", Name: "shop"})
	s.want(t, Changed, "that git ignores, such as app.db, are not sent")
	if diff := cmp.Diff([]string{"a /data steading-mounts:project/data", "a /.steading-mounts/data/seed"}, s.layout()); diff != "" {
		t.Error(diff)
	}
	if size := s.Spec.Volumes[0].Size; size != "5Gi" {
		t.Errorf("the volume has the size %q", size)
	}
}
