package security

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/test/backups"
	"github.com/steading-dev/steading/test/harness"
)

// A person has the plugin and a plain client.
type person struct {
	harness.PluginUser
	config *rest.Config
	client client.Client
	name   string
	groups []string
}

func newPerson(t *testing.T, name string, groups ...string) *person {
	t.Helper()
	cfg, err := suite.Plane.ConfigFor(name, groups...)
	if err != nil {
		t.Fatal(err)
	}
	return &person{PluginUser: suite.PluginUser(t, name, groups...), config: cfg, client: clientOf(t, cfg), name: name, groups: groups}
}

// A crew is a tenant with somebody in each role. Ada has the Secret, dev with the backup first, far on a Context, and a draft that is
// only planned. Demo is the owners', and open to the team.
type crew struct {
	tenant *steading.Tenant
	// roles are by the table's columns.
	roles        map[string]*person
	dev, demo    *steading.Environment
	secret       *corev1.Secret
	gate, folder string
}

func newCrew(t *testing.T) *crew {
	t.Helper()
	ada := newPerson(t, "ada@example.com", "developers")
	c := &crew{folder: t.TempDir(), roles: map[string]*person{
		"owner":            newPerson(t, "olga", "developers"),
		"its person":       ada,
		"member, may work": newPerson(t, "ben", "developers", "pair"),
		"member, may open": newPerson(t, "cy", "developers"),
		"other member":     newPerson(t, "dan", "developers"),
		"viewer":           newPerson(t, "vic"),
		"outsider":         newPerson(t, "oscar", "pair"),
	}}
	exposeOnLocalhost(t, "")
	backups.Offer(t, "crew")
	c.tenant = suite.NewTenant(t, "crew", steading.TenantSpec{
		Owners:          []steading.Subject{{Kind: "User", Name: "olga"}},
		Members:         []steading.Subject{{Kind: "Group", Name: "developers"}},
		Viewers:         []steading.Subject{{Kind: "User", Name: "vic"}},
		Quota:           steading.Quota{PerPerson: &steading.PersonQuota{MaxEnvironments: new(int32(2))}},
		PlatformCluster: steading.PlatformClusterAllowed,
	})
	suite.Create(t, registered(t, "crew")...)
	adas := steading.People{Person: ada.name, SharedWith: []steading.Colleague{{Kind: "Group", Name: "pair", May: steading.MayWork}, {Kind: "User", Name: "cy"}}}
	create := func(name, on string, access steading.Access, people steading.People) *steading.Environment {
		e := harness.Environment("crew", name)
		e.Spec.ContextRef = &steading.ContextReference{Name: on}
		e.Spec.Expose.Access = access
		e.Spec.People = people
		suite.Create(t, e)
		return e
	}
	c.dev = create("dev", steading.PlatformContext, steading.AccessOwners, adas)
	c.demo = create("demo", steading.PlatformContext, steading.AccessTeam, steading.People{})
	suite.WaitFor(t, create("far", "edge", "", adas), "ready", harness.Ready)
	draft := harness.Environment("crew", "draft")
	draft.Spec.State = steading.StatePlanned
	draft.Spec.People = adas
	suite.Create(t, draft)
	c.secret = &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: "tenant-crew", Name: names.PersonalPrefix(ada.name) + "git"}}
	if err := ada.client.Create(t.Context(), c.secret.DeepCopy()); err != nil {
		t.Fatal(err)
	}
	for _, e := range []*steading.Environment{c.dev, c.demo} {
		suite.WaitFor(t, e, "behind the gate", func(e *steading.Environment) bool { return harness.Ready(e) && e.Status.URL != "" })
	}
	ada.Want(t, "backup dev --name first", 0, "is complete")
	app := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) {}))
	t.Cleanup(app.Close)
	c.gate = startGate(t, app.Listener.Addr().String())
	c.roles["owner"].await(t, c.opens(c.dev), true)
	c.roles["owner"].await(t, c.opens(c.demo), true)
	return c
}

// up has two members run one project. Ada is at her limit.
func (c *crew) up(t *testing.T) {
	ada, dan := c.roles["its person"], c.roles["other member"]
	here, dans := " --project-directory "+c.folder, names.PersonalEnvironment("shop", dan.name)
	write := func(password string) {
		file := fmt.Appendf(nil, "name: shop\nservices: {web: {image: '%s/nginx:1', ports: ['80'], environment: {PASSWORD: %s}}}", suite.Registry.Host(), password)
		if err := os.WriteFile(filepath.Join(c.folder, "compose.yaml"), file, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	write("first")
	dan.Want(t, "up"+here, 0, dans+" created", "✓ web Running")
	dan.Want(t, "up --wait=false"+here, 0, dans+" unchanged")
	write("second")
	dan.Want(t, "up --wait=false"+here, 0, dans+" configured", "its Secret has changed")
	write("third")
	ada.Want(t, "up"+here, 1, names.PersonalEnvironment("shop", ada.name)+" created", "has 2 of at most 2 environments")
	secret := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: "tenant-crew", Name: names.PersonalPrefix(dan.name) + names.ComposeSecret(dans)}}
	if data := fmt.Sprintf("%s", harness.Get(t, suite, secret).Data); !strings.Contains(data, "second") {
		t.Errorf("Dan's Secret has %s", data)
	}
	ada.Want(t, "down --volumes --wait=false"+here, 0, "deleted")
	dan.Want(t, "down --volumes --wait=false"+here, 0, dans+" deleted")
	suite.WantGone(t, secret)
}

func (c *crew) leave(t *testing.T) {
	ada, ben, dan, vic := c.roles["its person"], c.roles["member, may work"], c.roles["other member"], c.roles["viewer"]
	opens, enters := c.opens(c.dev), requests("dev", runtimev1.AccessToken)
	want := func(p *person, in bool) {
		t.Helper()
		p.await(t, opens, in)
		p.await(t, enters, in)
	}
	want(ben, true)
	ada.Want(t, "share dev --with vic --work", 0, "all Secrets that it names")
	ada.Want(t, "status dev", 0, "User vic (may work)", "login for ada@example.com, those it is shared with, and owners")
	vic.await(t, opens, true)
	vic.await(t, enters, false)
	ada.Want(t, "share dev --with pair --end", 1, "not shared with User pair")
	ada.Want(t, "share dev --with-group pair --end", 0, "connections to it end")
	want(ben, false)
	ben.await(t, runs("backups crew/dev --path ."), false)

	want(ada, true)
	c.roles["owner"].Want(t, "hand-over dev --to dan", 0, "belongs to ada@example.com", "Secrets that it names go along")
	want(dan, true)
	want(ada, false)

	harness.Change(t, suite, c.tenant, func(x *steading.Tenant) { x.Spec.Members, x.Spec.Viewers = nil, nil })
	for _, name := range []string{names.Members, names.Viewers} {
		suite.WantGone(t, &rbacv1.RoleBinding{ObjectMeta: metav1.ObjectMeta{Namespace: "tenant-crew", Name: name}})
	}
	want(dan, false)
	want(vic, false)
}
