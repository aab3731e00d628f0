//go:build node && long

package node

import (
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/google/go-containerregistry/pkg/name"
	"github.com/google/go-containerregistry/pkg/v1/mutate"
	"github.com/google/go-containerregistry/pkg/v1/remote"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/local"
	"github.com/steading-dev/steading/local/gitea"
	"github.com/steading-dev/steading/test/harness"
)

const (
	exposureTenant = "exposure"
	exposureSize   = " --cpu 200m --memory 128Mi --storage 4Gi"
	exposedStack   = `name: shop
services:
  web:
    build: .
    command: [sh, /app/start.sh]
    env_file: .env
    ports: ["8080:8080"]
    healthcheck: {test: "nc 127.0.0.1 8080 </dev/null", interval: 1s}
    volumes: ["data:/data"]
    stop_grace_period: 1s
volumes: {data: {}}
`
	// logMarkers prints three markers. It computes the log's own marker, so that the script in the image does not contain it.
	logMarkers = "echo $PAYMENT_KEY; echo planted-$((6*7))-log; sqlite3 /data/shop.db 'select * from customers'\n"
)

// planted matches the markers.
var planted = regexp.MustCompile(`planted-42-\w+`)

// TestTheDefaultsExposeNothing plants markers in .env, in key files, in the seed's database and in a service's log. It uses no flag and no
// field that restricts access.
func TestTheDefaultsExposeNothing(t *testing.T) {
	beginLong(t)
	must(t, suite.StartBuilds(t.Context()))
	image, err := suite.Registry.PushPrograms(t.Context(), func(string) {}, exposureTenant+"/base:1", local.Program{File: "/usr/bin/sqlite3", Debian: "sqlite3"})
	must(t, err)
	suite.NewTenant(t, exposureTenant, steading.TenantSpec{
		Owners:       []steading.Subject{{Kind: "User", Name: "ada"}},
		Registry:     &steading.Registry{Prefix: suite.Registry.Host() + "/" + exposureTenant},
		Builds:       &steading.Builds{Size: steading.MustResources("500m", "512Mi", "500Mi"), StopAfterIdle: "20s"},
		Quota:        steading.Quota{Total: steading.MustResources("4", "8Gi", "40Gi")},
		Environments: &steading.EnvironmentPolicy{Expose: &steading.ExposePolicy{}}, // Otherwise the harness would make the URLs public.
	})
	tracked := map[string]string{
		"compose.yaml": exposedStack, "Dockerfile": "FROM " + image + "\nCOPY . /app\n", ".gitignore": ".env\n.aws\n",
		"start.sh": logMarkers + "exec httpd -f -p 8080 -h /data\n",
	}
	ada := developer{suite.PluginUser(t, "ada"), t, "ada", t.TempDir(), image}
	ada.write(tracked)
	ada.plantCredentials()

	ada.steading("up seed --expose web"+exposureSize, "left out of the image")
	ada.Run(t, "exec", "seed", "web", "--", "sqlite3", "/data/shop.db", "create table customers as select 'planted-42-database' as email")
	invitation := suite.PluginUser(t, "operator", "system:masters").Run(t, "invite", exposureTenant+"-ci", "--tenant", exposureTenant, "--ci", "--seed", "seed")
	ada.steading("backup seed --files")
	ada.steading("clone seed copy")
	wantSignIn(t, "seed")
	wantSignIn(t, "copy")

	output, comment := failPreview(ada, tracked, invitation)
	wantNoMarker(t, "the job's output", output)
	wantNoMarker(t, "the comment", comment)
	if !strings.Contains(comment, "Service web") || !strings.Contains(comment, "/environments/"+exposureTenant+"/shop-pr-1)") {
		t.Errorf("the comment does not have the cause and a link to the web UI:\n%s", comment)
	}
	// The markers would have been found if the log had been published.
	ada.steading("logs shop-pr-1 web", "planted-42-env", "planted-42-log", "planted-42-database")
	wantSignIn(t, "shop-pr-1")
	wantNoMarkerOnThePlatform(t)
}

// plantCredentials adds the checkout to git, and then adds credentials that git does not track.
func (d developer) plantCredentials() {
	git := exec.CommandContext(d.t.Context(), "sh", "-ec", "git init -q; git add .; git remote add origin https://ada:planted-42-git@example.com/shop.git")
	git.Dir = d.dir
	must(d.t, git.Run())
	d.write(map[string]string{
		".env": "PAYMENT_KEY=planted-42-env\n", ".aws/credentials": "aws_secret_access_key=planted-42-aws\n",
		"tls/server.key": "-----BEGIN PRIVATE KEY-----\nplanted-42-key\n",
	})
}

// steading runs a command of the plugin in the checkout, and expects it to succeed.
func (d developer) steading(line string, phrases ...string) {
	d.t.Helper()
	d.steadingWith(nil, line, 0, phrases...)
}

func (d developer) steadingWith(variables []string, line string, code int, phrases ...string) string {
	d.t.Helper()
	cmd := d.Command(d.t.Context(), strings.Fields(line)...)
	cmd.Dir = d.dir
	cmd.Env = append(cmd.Env, variables...)
	out, _ := cmd.CombinedOutput()
	d.judge(cmd, string(out), code, phrases)
	if d.t.Failed() {
		d.t.FailNow()
	}
	return string(out)
}

// failPreview runs the job of a pull request whose service exits, in a public repository. It returns the job's output and its comment.
func failPreview(d developer, files map[string]string, invitation string) (output, comment string) {
	t, dir := d.t, d.t.TempDir()
	server, err := gitea.Start(t.Context(), gitea.Options{Logs: dir, Host: suite.Plane.Address(), Progress: func(line string) { t.Log(line) }})
	must(t, err)
	t.Cleanup(server.Stop)
	ca := filepath.Join(dir, "ca.pem")
	must(t, os.WriteFile(ca, server.CA, 0o600))
	token, err := server.NewToken(t.Context(), "all")
	must(t, err)
	repository, err := server.NewRepository(t.Context(), "shop")
	must(t, err)
	must(t, server.Call(t.Context(), http.MethodPatch, "/repos/"+repository.Name, map[string]bool{"private": false}, nil))
	_, err = repository.Commit(t.Context(), "main", "", files)
	must(t, err)
	_, err = repository.Commit(t.Context(), "change", "main", map[string]string{"start.sh": logMarkers + "exit 3\n"})
	must(t, err)
	pull, err := repository.Open(t.Context(), "change", "A migration")
	must(t, err)

	output = d.steadingWith([]string{"GITEA_TOKEN=" + token, "SSL_CERT_FILE=" + ca, "GIT_SSL_CAINFO=" + ca, "STEADING_LOGIN=" + strings.TrimSpace(invitation)},
		fmt.Sprintf("preview %s/%s/pulls/%d --data-from seed --env-file .env%s", server.URL, repository.Name, pull.Number, exposureSize), 1, "the repository is not private")
	comments, err := pull.Comments(t.Context())
	must(t, err)
	return output, strings.Join(comments, "\n")
}

// wantSignIn expects an environment to have a URL, which refuses a visitor who has not signed in.
func wantSignIn(t *testing.T, environment string) {
	t.Helper()
	e := suite.WaitFor(t, harness.Environment(exposureTenant, environment), "has a URL", func(e *steading.Environment) bool { return len(e.Status.Addresses) > 0 })
	for _, address := range e.Status.Addresses {
		link, err := url.Parse(address.URL)
		must(t, err)
		harness.NewVisitor(net.JoinHostPort("127.0.0.1", link.Port())).Want(t, address.URL+"/shop.db", nil, http.StatusUnauthorized)
	}
}

// wantNoMarkerOnThePlatform searches the tenant's claims, their images, and all events.
func wantNoMarkerOnThePlatform(t *testing.T) {
	t.Helper()
	claims, events := &steading.EnvironmentList{}, &corev1.EventList{}
	must(t, suite.Admin.List(t.Context(), claims, client.InNamespace("tenant-"+exposureTenant)))
	must(t, suite.Admin.List(t.Context(), events))
	for what, list := range map[string]any{"a claim": claims, "an event": events} {
		text, err := json.Marshal(list)
		must(t, err)
		wantNoMarker(t, what, string(text))
	}
	for _, e := range claims.Items {
		for _, s := range e.Spec.Services {
			files := filesOfImage(t, s.Image)
			wantNoMarker(t, "the image of "+e.Name, files)
			if !strings.Contains(files, logMarkers) {
				t.Errorf("the image of %s does not have the project's files", e.Name)
			}
		}
	}
}

// filesOfImage returns an image's files as a tar archive.
func filesOfImage(t *testing.T, reference string) string {
	t.Helper()
	ref, err := name.ParseReference(reference, name.Insecure)
	must(t, err)
	image, err := remote.Image(ref, remote.WithContext(t.Context()))
	must(t, err)
	files := mutate.Extract(image)
	defer files.Close() //nolint:errcheck // The archive is only read.
	archive, err := io.ReadAll(files)
	must(t, err)
	return string(archive)
}

func wantNoMarker(t *testing.T, where, text string) {
	t.Helper()
	if found := planted.FindAllString(text, -1); len(found) > 0 {
		t.Errorf("%s has %q", where, found)
	}
}
