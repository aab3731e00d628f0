//go:build node

package node

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/test/fakes/githost"
	"github.com/steading-dev/steading/test/harness"
)

// webServer is a Perl web server on port 3000. It responds with an environment variable, its user, and the content of the file "page".
const webServer = `$SIG{TERM} = sub { exit }; $SIG{PIPE} = "IGNORE";
socket(S, 2, 1, 0); bind(S, pack("Snx12", 2, 3000)) or die $!; listen(S, 9);
while (accept(C, S)) { while (<C>) { last if /^\r$/ } open(F, "page"); print C "HTTP/1.0 200 OK\r\n\r\n$ENV{GREETING} $< ", <F>; close C }`

func webRuntime(t *testing.T) *steading.Runtime {
	t.Helper()
	return &steading.Runtime{Image: pushDebian(t), Command: []string{"perl", "-e", webServer}, Ports: []steading.Port{{Name: "web", Port: 3000}}}
}

// testPrivateRepositoryAndSecret runs an ordinary image on a private repository, with variables from a Secret.
func testPrivateRepositoryAndSecret(t *testing.T) {
	suite.NewTenant(t, "own", steading.TenantSpec{})
	e := small("own", "site", webRuntime(t))
	s := newSite(t, e, "wrong")
	suite.WaitFor(t, e, "refused by the server", messageHas("authentication required"))
	harness.Change(t, &suite, s.git, func(s *corev1.Secret) { s.Data["password"] = []byte(githost.Token) })
	suite.WaitFor(t, e, "ready", harness.Ready)
	wantPage(t, e, "hello 1000 one")
	const sizes = "jsonpath={.items[*].spec.containers[0].resources.limits.cpu} {.items[*].status.capacity.storage}"
	if out, err := kubectlIn(t, e, "get", "pods,pvc", "-o", sizes).Output(); string(out) != "300m 3Gi" {
		t.Errorf("CPU and home: %q, %v", out, err)
	}
	githost.Commit(t, s.dir, "page", "two")
	wantOutput(t, e, "test ! -e /var/run/secrets && git pull -q && echo pulled", "pulled")
	wantPage(t, e, "hello 1000 two")
}

// A site holds the inputs of a web server's environment.
type site struct {
	// dir is the repository's directory, and first is its first commit.
	dir, first     string
	variables, git *corev1.Secret
}

// newSite creates an environment that serves the git clone of a new repository.
func newSite(t *testing.T, e *steading.Environment, password string) site {
	t.Helper()
	host := githost.Start(t, suite.Plane.Address())
	s := site{
		dir: host.Dir, first: githost.Commit(t, host.Dir, "page", "one"),
		variables: &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: e.Namespace, Name: "shop"}, StringData: map[string]string{"GREETING": "hello"}},
		git:       &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: e.Namespace, Name: "git"}, StringData: map[string]string{"password": password, "ca.crt": host.CA}},
	}
	r := e.Spec.Runtime
	r.Command, r.Args = nil, r.Command // The image's own command line also gets the agent as its init process.
	r.WorkingDir, r.EnvFrom = "/srv/shop", []steading.VariablesFrom{{Kind: "Secret", Name: "shop"}}
	r.Home = &steading.HomeVolume{Path: "/srv", Size: new(resource.MustParse("3Gi"))}
	e.Spec.Repository = &steading.Repository{URL: host.URL, SecretRef: &steading.LocalSecretReference{Name: "git"}}
	suite.Create(t, s.variables, s.git, e)
	return s
}

// wantPage requests the page from port 80 of the Service, which the environment's route points to.
func wantPage(t *testing.T, e *steading.Environment, want string) {
	t.Helper()
	s := harness.Get(t, &suite, &corev1.Service{ObjectMeta: metav1.ObjectMeta{Namespace: e.Status.Namespace, Name: "own-web"}})
	c := &http.Client{Timeout: 5 * time.Second, Transport: &http.Transport{}}
	harness.Eventually(t, "the page says "+want, func(context.Context) error {
		res, err := c.Get("http://" + s.Spec.ClusterIP)
		if err != nil {
			return err
		}
		defer res.Body.Close() //nolint:errcheck // A close error does not matter after reading.
		if page, _ := io.ReadAll(res.Body); string(page) != want {
			return fmt.Errorf("it says %q", page)
		}
		return nil
	})
}
