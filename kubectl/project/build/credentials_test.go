//go:build unix

package build

import (
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"golang.org/x/text/encoding/unicode"

	"github.com/steading-dev/steading/kubectl/project/compose"
)

const privateKey = "-----BEGIN PRIVATE KEY-----\nmarker\n"

// projectWithCredentials returns a repository in which exactly the untracked credentials contain the word marker.
func projectWithCredentials(t *testing.T, dockerfile string) string {
	t.Helper()
	folder := write(t, t.TempDir(), "Dockerfile", dockerfile, ".gitignore", ".env\n.aws\n", "src/a.js", "", ".env.test", "", ".docker/nginx.conf", "", "test.key", "-----BEGIN PRIVATE KEY-----")
	must(exec.Command("git", "-C", folder, "init").Output())
	must(exec.Command("git", "-C", folder, "add", ".").Output())
	must(exec.Command("git", "-C", folder, "remote", "add", "origin", "https://ada:marker@example.com/shop").Output())
	return write(t, folder, ".env", "marker", "src/.env.local", "marker", "prod.env", "marker", ".aws/credentials", "marker", ".docker/config.json", "marker",
		"tls/server.key", privateKey, "key.txt", "AGE-SECRET-KEY-marker", ".git/modules/theme/config", "[http]\n\textraheader = marker",
		".env.example", "", "tls/server.pem", "-----BEGIN CERTIFICATE-----", "venv/.env/python", "")
}

// sentFiles returns the names of the files that a builder gets, and of those that contain the word marker.
func sentFiles(t *testing.T, r Recipe) (all, marked []string) {
	t.Helper()
	files, _, err := r.wanted(t.Context())
	for _, name := range slices.Sorted(maps.Keys(must(files, err))) {
		all = append(all, strings.TrimPrefix(name, "context/"))
		if text, _ := os.ReadFile(files[name].from); strings.Contains(string(text), "marker") {
			marked = append(marked, all[len(all)-1])
		}
	}
	return all, marked
}

func TestUntrackedCredentialsAreLeftOutOfEveryContext(t *testing.T) {
	folder := projectWithCredentials(t, "FROM a")
	r := Recipe{Context: folder, Contexts: map[string]string{"code": filepath.Join(folder, "src")}}
	all, marked := sentFiles(t, r)
	if len(marked) > 0 {
		t.Errorf("the builder gets %q", marked)
	}
	for _, name := range []string{".env.test", ".env.example", ".docker/nginx.conf", "test.key", "tls/server.pem", "venv/.env/python", ".git/HEAD", "named/0/a.js"} {
		if !slices.Contains(all, name) {
			t.Errorf("the builder does not get %s", name)
		}
	}
	before := must(r.Tag(t.Context(), amd64))
	if write(t, folder, ".env", "changed"); must(r.Tag(t.Context(), amd64)) != before {
		t.Error("a file that is left out changes the tag")
	}
	if _, marked := sentFiles(t, Recipe{From: "a", Copies: []Copy{{From: folder}}}); len(marked) > 0 {
		t.Errorf("the layer of a bind mount has %q", marked)
	}
}

func TestCredentialsAreRecognizedUnderOtherNames(t *testing.T) {
	const sshKey = "-----BEGIN OPENSSH PRIVATE KEY-----\nmarker\n"
	credentials := map[string]string{
		".env~": "marker", ".env-prod": "marker", ".env_old": "marker", ".env copy": "marker", ".ENV.Prod": "marker", "app.env.local": "marker",
		".flaskenv": "marker", ".dev.vars": "marker", "config/master.key": "marker", "tls/SERVER.KEY": privateKey, "AuthKey.p8": privateKey,
		"deploy_key": sshKey, ".deploy": sshKey, "client.p12": "marker", "release.keystore": "marker",
		"shop-1a2b.json": `{"private_key": "-----BEGIN PRIVATE KEY-----\nmarker"}`,
	}
	others := map[string]string{
		".environment": "", ".env-local.example": "", "vite.env.d.ts": "", "truststore.jks": "a", "apt.key": "-----BEGIN PGP PUBLIC KEY BLOCK-----",
		"venv/rsa.py": "-----BEGIN RSA PRIVATE KEY-----", "bin/setup": "#!/bin/sh\n-----BEGIN PRIVATE KEY-----", "schema.json": `{"private_key": ""}`,
	}
	folder := write(t, t.TempDir(), "Dockerfile", "FROM a")
	for _, files := range []map[string]string{credentials, others} {
		for name, text := range files {
			write(t, folder, name, text)
		}
	}
	for _, r := range []Recipe{{Context: folder}, {From: "a", Copies: []Copy{{From: folder}}}} {
		all, marked := sentFiles(t, r)
		if len(marked) > 0 {
			t.Errorf("the builder gets %q", marked)
		}
		for name := range others {
			if !slices.ContainsFunc(all, func(sent string) bool { return strings.HasSuffix(sent, name) }) {
				t.Errorf("the builder does not get %s", name)
			}
		}
	}
}

func TestTheComposeFilesEnvFilesAndSecretsAreLeftOut(t *testing.T) {
	folder := write(t, t.TempDir(), "Dockerfile", "FROM a", "settings", "A=marker", "password.txt", "marker",
		"compose.yaml", "services: {web: {build: ., env_file: settings, secrets: [db]}}\nsecrets: {db: {file: password.txt}}")
	p := must(compose.Load(t.Context(), compose.Source{Files: []string{filepath.Join(folder, "compose.yaml")}}))
	if all, marked := sentFiles(t, RecipeOf(p.Builds()[0], p)); len(marked) > 0 || !slices.Contains(all, "compose.yaml") {
		t.Errorf("the builder gets %q", all)
	}
}

func TestOnlyAnExceptionThatNamesACredentialIncludesIt(t *testing.T) {
	folder := projectWithCredentials(t, "FROM a")
	for ignores, want := range map[string]string{
		"!.env":                            ".env",
		"!**/.env*":                        ".env src/.env.local",
		"!.aws":                            ".aws/credentials",
		"*\n!.aws/*\n!.git/config":         ".aws/credentials .git/config",
		"!.env\n.env":                      "",
		"*\n!src\n!tls/**\n!.git\n!*\n!.*": "",
		"*\n!*/*":                          "",
	} {
		if _, marked := sentFiles(t, Recipe{Context: write(t, folder, ".dockerignore", ignores)}); strings.Join(marked, " ") != want {
			t.Errorf("with %q the builder gets %q, want %q", ignores, marked, want)
		}
	}
}

func TestADockerfileThatNamesACredentialIsRefusedWithAWorkingRemedy(t *testing.T) {
	folder := write(t, projectWithCredentials(t, ""), "[id]/.npmrc", "marker")
	for step, want := range map[string]string{
		"COPY . /app\nCOPY * src .docker .git /app/\nRUN cp .env.example .env": "",
		"COPY --from=other .env /\nRUN --mount=type=secret,target=.env true":   "",
		"COPY .env /app/":                         ".env",
		`ADD --chown=1 ["./src/.env*", "/app/"]`:  "src/.env.local",
		"ARG STAGE=prod\nCOPY ${STAGE}.env /.env": "prod.env",
		"COPY .aws /root/.aws":                    ".aws/credentials",
		"COPY .docker/config.json /":              ".docker/config.json",
		"COPY */.npmrc /":                         "[[]id]/.npmrc",
		"RUN <<END\ntrue\nEND\nRUN --mount=source=tls/server.key,target=/key true": "tls/server.key",
	} {
		check := func(ignores string) error {
			r := Recipe{Context: write(t, folder, "Dockerfile", "FROM a\n"+step, ".dockerignore", ignores)}
			return new(Builder).reportCredentials(t.Context(), r, new(strings.Builder))
		}
		if err := check(""); (err == nil) != (want == "") || err != nil && !strings.Contains(err.Error(), ".dockerignore:\n!"+want+"\n") {
			t.Errorf("%q: got %v, want the line !%s", step, err, want)
		}
		for _, line := range []string{"!" + want, want} {
			if err := check(line); want != "" && err != nil {
				t.Errorf("%q with the line %s: %v", step, line, err)
			}
		}
	}
}

func TestADevContainerWithFeaturesMustNotCopyACredential(t *testing.T) {
	folder := projectWithCredentials(t, "")
	for step, refused := range map[string]bool{"COPY . /app": true, "COPY src/a.js /app": false} {
		r := Recipe{Context: write(t, folder, "Dockerfile", "FROM a\n"+step), DevContainer: filepath.Join(folder, "devcontainer.json")}
		if err := new(Builder).reportCredentials(t.Context(), r, new(strings.Builder)); (err != nil) != refused {
			t.Errorf("%s: got %v", step, err)
		}
	}
}

func TestDockerDoesNotGetWhatOnlyTheDockerfilesIgnoreFileExcludes(t *testing.T) {
	folder := write(t, t.TempDir(), "Dockerfile", "FROM a", "Dockerfile.dockerignore", ".env", ".env", "marker")
	if _, err := os.Stat(filepath.Join(must(Recipe{Context: folder}.staged(t.Context(), t.TempDir())).Context, ".env")); err == nil {
		t.Error("docker's classic builder would copy .env")
	}
}

func TestDockerBuildsAProjectInUTF16(t *testing.T) {
	utf16 := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder()
	folder := write(t, t.TempDir(), "Dockerfile", must(utf16.String("FROM a")), ".dockerignore", must(utf16.String(".env\r\n")), ".env", "marker")
	r := must(Recipe{Context: folder}.staged(t.Context(), t.TempDir()))
	if _, err := os.Stat(filepath.Join(r.Context, ".env")); err == nil || r.rewritten != "FROM a" {
		t.Errorf("docker gets the Dockerfile %q, and .env: %t", r.rewritten, err == nil)
	}
}

// listingDocker is a fake docker that, like the classic builder, ignores the Dockerfile's own ignore file. It lists some files of each
// context, and those that contain the word marker.
const listingDocker = `#!/bin/sh
case $1 in
build) for last; do case $last in --build-context=*) grep -rl marker "${last#*=*=}" ;; esac; done
	cd "$last" && grep -rl marker . | sed 's/^/leaked /'; ls -ld run link private | cut -c1-10 | xargs echo; test -e .git/HEAD ;;
image) echo "linux/amd64 {}" ;;
push) echo digest: sha256:aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa ;;
esac
`

func TestDockerBuildsACopyWithoutTheCredentials(t *testing.T) {
	folder, programs, scratch := write(t, projectWithCredentials(t, "FROM a"), "run", "", "private/a", ""), t.TempDir(), t.TempDir()
	must(0, os.Chmod(filepath.Join(folder, "run"), 0o751))
	must(0, os.Chmod(filepath.Join(folder, "private"), 0o710))
	must(0, os.Symlink("run", filepath.Join(folder, "link")))
	originalPath := os.Getenv("PATH")
	registry := newStrictRegistry(t, false)
	must(0, os.WriteFile(filepath.Join(programs, "docker"), []byte(listingDocker), 0o700))
	t.Setenv("PATH", programs+string(os.PathListSeparator)+originalPath)
	t.Setenv("TMPDIR", scratch)

	var log strings.Builder
	web := Recipe{Name: "web", Repository: registry.host + "/web", Context: folder, Contexts: map[string]string{"code": filepath.Join(folder, "src")}}
	worker := Recipe{Name: "worker", Repository: registry.host + "/worker", Context: folder}
	if _, err := (&Builder{Platforms: amd64, Log: &log}).Build(t.Context(), []Recipe{web, worker}); err != nil {
		t.Fatal(err, "\n", &log)
	}
	out := log.String()
	if strings.Contains(out, "leaked") || strings.Contains(out, scratch) || !strings.Contains(out, " drwx--x--- -rwxr-x--x") || strings.Count(out, "left out of the image") != 1 {
		t.Errorf("want no leak, the original modes, and one line about the credentials in:\n%s", out)
	}
	if left := must(os.ReadDir(scratch)); len(left) > 0 {
		t.Errorf("the copy %s remains", left[0].Name())
	}
}
