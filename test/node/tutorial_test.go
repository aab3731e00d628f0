//go:build node

package node

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/google/go-containerregistry/pkg/name"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/mutate"
	"github.com/google/go-containerregistry/pkg/v1/remote"

	"github.com/steading-dev/steading/local"
	"github.com/steading-dev/steading/test/databases"
)

// standIn is read beside the tutorial's file. It makes up for what the official image of PostgreSQL does as root.
const standIn = `services: {db: {tmpfs: [/var/run/postgresql], environment: {PGDATA: /var/lib/postgresql/data/pg}}, worker: {user: "0"}}`

// testTutorial goes from a compose file to the application's answer, and through an edit and a backup and a restore of its database. It runs the
// page's blocks that are called sh, in one shell, with images that are made here.
func testTutorial(t *testing.T) {
	programs := map[string]string{"/usr/bin/curl": "curl", "/usr/bin/ssh": "openssh-client"}
	must(t, local.InstallPrograms(t.Context(), func(line string) { t.Log(line) }, t.Name(), programs))
	page, err := os.ReadFile("../../docs/tutorial.md")
	must(t, err)
	dir, registry := t.TempDir(), suite.Registry.Host()

	var script strings.Builder
	for _, block := range regexp.MustCompile("(?s)```sh\n(.*?)```").FindAllSubmatch(page, -1) {
		script.Write(block[1])
	}
	text := strings.NewReplacer(
		"postgres:17", pushPostgresOnBusybox(t, registry), "busybox:1", registry+"/local/busybox:1",
		"pg_isready, -h, 127.0.0.1,", "pg_isready,", // As most files have it. It also passes against the entrypoint's temporary server.
		"stop globex/web", "stop globex/web --dry-run=server", // Another story needs it, and then stops it.
		"kubectl steading up ", "echo '"+standIn+"' >compose.override.yaml\nkubectl steading up ",
	).Replace(script.String())
	file := filepath.Join(dir, "tutorial.sh")
	must(t, os.WriteFile(file, []byte(text), 0o600))
	out := typed(t, "TMPDIR="+dir+" XDG_CACHE_HOME="+dir+" XDG_CONFIG_HOME="+dir+" timeout 20m bash -e "+file,
		"CREATE TABLE", "Buy milk", "Opening soon\nSent public/news.txt", "s\nNow open\n", "Backup good is complete", "does not exist", "BUY MILK\nAbout us\n")
	t.Log(out)
	if line := regexp.MustCompile("Not included.*").FindString(out); line != "" { // The volume's copy would hide that the dump is missing.
		t.Errorf("the backup left something out: %s", line)
	}
}

// pushPostgresOnBusybox returns an image that has the worker's sleep and mv too.
func pushPostgresOnBusybox(t *testing.T, registry string) string {
	t.Helper()
	get := func(text string) v1.Image {
		tag, err := name.NewTag(text)
		must(t, err)
		image, err := remote.Image(tag)
		must(t, err)
		return image
	}
	postgres := get(databases.PushPostgres(t, registry))
	layers, err := postgres.Layers()
	must(t, err)
	config, err := postgres.ConfigFile()
	must(t, err)
	image, err := mutate.AppendLayers(get(registry+"/local/busybox:1"), layers...)
	must(t, err)
	image, err = mutate.Config(image, config.Config)
	must(t, err)
	tag, err := name.NewTag(registry + "/local/postgres:15")
	must(t, err)
	must(t, local.PushIndex(t.Context(), tag, image))
	return tag.String()
}
