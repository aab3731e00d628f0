// Package tutorial turns docs/tutorial.md into a script, with images that are built locally.
package tutorial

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
	"github.com/steading-dev/steading/test/harness/databases"
)

// standIn is a compose file that is merged with the tutorial's. It compensates for the setup that the official PostgreSQL image performs as
// root.
const standIn = `services: {db: {tmpfs: [/var/run/postgresql], environment: {PGDATA: /var/lib/postgresql/data/pg}}, worker: {user: "0"}}`

// Script returns the page's sh blocks, with other images substituted. root is the root of the source tree.
func Script(t *testing.T, root, postgres, busybox string) string {
	t.Helper()
	programs := map[string]string{"/usr/bin/curl": "curl", "/usr/bin/ssh": "openssh-client"}
	must(t, local.InstallPrograms(t.Context(), func(line string) { t.Log(line) }, t.Name(), programs))
	page, err := os.ReadFile(filepath.Join(root, "docs/tutorial.md")) //nolint:gosec // The file is in this repository.
	must(t, err)
	var script strings.Builder
	for _, block := range regexp.MustCompile("(?s)```sh\n(.*?)```").FindAllSubmatch(page, -1) {
		script.Write(block[1])
	}
	return strings.NewReplacer(
		"postgres:17", postgres, "busybox:1", busybox,
		"pg_isready, -h, 127.0.0.1,", "pg_isready,", // The usual form, which also passes against the entrypoint's temporary server.
		"kubectl steading up ", "echo '"+standIn+"' >compose.override.yaml\nkubectl steading up ",
	).Replace(script.String())
}

// Judge expects the script's output to show the application's response, an edit, and a backup and a restore of its database.
func Judge(t *testing.T, out string) {
	t.Helper()
	t.Log(out)
	for _, text := range []string{
		"CREATE TABLE", "Buy milk", "Opening soon\nSent public/news.txt", "s\nNow open\n", "Backup good is complete", "does not exist", "BUY MILK\nAbout us\n",
	} {
		if !strings.Contains(out, text) {
			t.Errorf("want %q in the tutorial's output", text)
		}
	}
	if line := regexp.MustCompile("Not included.*").FindString(out); line != "" { // The volume's backup would otherwise hide a missing dump.
		t.Errorf("the backup left something out: %s", line)
	}
}

// PushPostgres pushes a PostgreSQL image that also has the sleep and mv commands that the worker needs, and returns its reference. The
// registry must contain local/busybox:1.
func PushPostgres(t *testing.T, registry string) string {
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

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
