//go:build node

package upgrade

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"os"
	"strings"
	"testing"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/test/harness"
	"github.com/steading-dev/steading/test/harness/testlogin"
)

const (
	// teamTenant is the tenant of the invited users, the builder and the preview.
	teamTenant                    = "initech"
	invitedUser, lateUser, ciUser = "ada@example.com", "bob@example.com", "initech-previews"
)

// A team is the scenario of users who have signed in with the release: Ada with a terminal and a browser, and CI with a job that deploys a
// preview. Bob has not used his invitation yet.
type team struct {
	pull *pullRequest
	// url is the preview's URL.
	url string

	adaLink, bobLink, ciLink string
	ada, ci                  harness.PluginUser
	// signedOut is a copy of a session that has signed out.
	signedOut harness.PluginUser

	// loginCookies holds the cookies of Ada's browser for the login service, and urlCookies holds those for the preview.
	loginCookies, urlCookies []*http.Cookie
	token                    http.Header
}

func newTeam(t *testing.T) *team {
	t.Helper()
	tenant := harness.Tenant(teamTenant, steading.TenantSpec{
		DeletionPolicy: steading.DeletionDelete,
		Registry:       &steading.Registry{Prefix: suite.Registry.Host() + "/" + teamTenant},
		Builds:         &steading.Builds{Size: steading.MustResources("1", "512Mi", "500Mi"), StopAfterIdle: "12h"},
	})
	tenant.Spec.Backup = nil // The earlier release rejects the values that turn backups off.
	suite.Create(t, tenant)
	awaitTenant(t, teamTenant)
	return &team{pull: openPullRequest(t)}
}

func (m *team) create(t *testing.T, release version) {
	invite := func(arguments ...string) string {
		return strings.TrimSpace(release.operator.Run(t, append([]string{"invite", "--tenant", teamTenant}, arguments...)...))
	}
	m.adaLink, m.bobLink, m.ciLink = invite(invitedUser), invite(lateUser), invite(ciUser, "--ci")
	m.ada = acceptInvitation(t, release, m.adaLink)
	m.ci = acceptInvitation(t, release, m.ciLink)
	m.signedOut = signOutAndKeepCopy(t, acceptInvitation(t, release, m.ciLink))

	awaitExit(t, m.ci, 0, "create", teamTenant+"/trial", "--image", suite.Registry.Host()+"/local/busybox:1", "--dry-run=server")
	m.pull.runJob(t, release, m.ciLink, "ready, commit ")
	m.url = awaitPreview(t).Status.URL
	await(t, m.url, nil, http.StatusUnauthorized)

	b := newBrowser(t)
	_, err := b.send(t.Context(), http.MethodPost, strings.TrimSpace(m.ada.Run(t, "login", "--link")))
	must(t, err)
	b.await(t, m.url, true)
	m.loginCookies, m.urlCookies = b.cookies(t, suite.Login()), b.cookies(t, m.url)
	m.token = http.Header{"Steading-Token": {strings.TrimSpace(m.ada.Run(t, "token", teamTenant+"/"+previewName, "--duration", "8h"))}}
	await(t, m.url, m.token, http.StatusOK)
}

// check expects each credential from the release to work, and those that the release has invalidated to stay invalid.
func (m *team) check(t *testing.T, installed version) {
	status := "status " + teamTenant + "/" + previewName
	for _, u := range []harness.PluginUser{m.ada, m.ci} {
		awaitExit(t, installed.on(u), 0, strings.Fields(status)...)
		testlogin.ExpireToken(t, u)
		awaitExit(t, installed.on(u), 0, strings.Fields(status)...)
	}
	testlogin.ExpireToken(t, m.signedOut)
	installed.on(m.signedOut).Want(t, status, 1, "session")
	installed.on(newLaptop(t)).Want(t, "login "+m.adaLink, 1, "used before")
	m.awaitVisits(t, true)
}

// change uses the release's invitations, and then revokes them.
func (m *team) change(t *testing.T, ours version) {
	bob := acceptInvitation(t, ours, m.bobLink)
	m.pull.update(t, ours, m.ciLink)

	ours.operator.Run(t, "invite", invitedUser, "--revoke")
	awaitExit(t, ours.on(m.ada), 1, "status", teamTenant+"/"+previewName)
	m.awaitVisits(t, false)
	token := strings.TrimSpace(bob.Run(t, "token", teamTenant+"/"+previewName))
	await(t, m.url, http.Header{"Steading-Token": {token}}, http.StatusOK)

	m.pull.close(t, ours, m.ciLink)
	ours.on(m.ci).Run(t, "whoami")
	ours.operator.Run(t, "invite", ciUser, "--revoke")
	awaitExit(t, ours.on(m.ci), 1, "whoami")
	awaitExit(t, ours.on(newLaptop(t)), 1, "login", m.ciLink)
}

// awaitVisits waits until each of Ada's credentials for the preview's URL, on its own, is accepted or rejected.
func (m *team) awaitVisits(t *testing.T, accepted bool) {
	t.Helper()
	newBrowser(t).with(t, suite.Login(), m.loginCookies).await(t, m.url, accepted)
	newBrowser(t).with(t, m.url, m.urlCookies).await(t, m.url, accepted)
	harness.Eventually(t, fmt.Sprintf("the token is accepted: %t", accepted), func(ctx context.Context) error {
		a, err := get(ctx, m.url, m.token)
		return errors.Join(err, wantPreview(a, accepted))
	})
}

// wantPreview returns an error unless a response shows the expected acceptance or rejection. An outage does not count as a rejection.
func wantPreview(a harness.Answer, accepted bool) error {
	if accepted && a.Body == previewPage || !accepted && (a.Status == http.StatusUnauthorized || a.Status == http.StatusForbidden) {
		return nil
	}
	return fmt.Errorf("the answer is %d: %.500s", a.Status, a.Body)
}

// newLaptop returns a user who has the plugin, and no kubeconfig yet.
func newLaptop(t *testing.T) harness.PluginUser {
	t.Helper()
	u := suite.PluginUser(t, "nobody")
	must(t, os.Remove(u.Kubeconfig))
	return u
}

// acceptInvitation signs a new terminal in, as soon as the login service has seen the invitation and the Tenant's change.
func acceptInvitation(t *testing.T, v version, link string) harness.PluginUser {
	t.Helper()
	u := v.on(newLaptop(t))
	awaitExit(t, u, 0, "login", link)
	return u
}

// signOutAndKeepCopy signs a user out, and then restores the session files that logout has removed.
func signOutAndKeepCopy(t *testing.T, u harness.PluginUser) harness.PluginUser {
	t.Helper()
	file := testlogin.SessionFile(t, u)
	session, err := file.Read()
	must(t, err)
	kubeconfig, err := os.ReadFile(u.Kubeconfig)
	must(t, err)
	u.Run(t, "logout", "--yes")
	must(t, errors.Join(file.Write(session), os.WriteFile(u.Kubeconfig, kubeconfig, 0o600)))
	return u
}

func awaitExit(t *testing.T, u harness.PluginUser, want int, arguments ...string) {
	t.Helper()
	harness.Eventually(t, fmt.Sprintf("%s exits with %d", arguments[0], want), func(context.Context) error {
		if output, code := u.Try(t, arguments...); code != want {
			return fmt.Errorf("it exits with %d: %s", code, output)
		}
		return nil
	})
}

// A browser keeps cookies, and follows redirects.
type browser struct{ client *http.Client }

func newBrowser(t *testing.T) browser {
	t.Helper()
	jar, err := cookiejar.New(nil)
	must(t, err)
	return browser{&http.Client{Jar: jar, Transport: toIngress}}
}

func (b browser) cookies(t *testing.T, address string) []*http.Cookie {
	t.Helper()
	u, err := url.Parse(address)
	must(t, err)
	return b.client.Jar.Cookies(u)
}

func (b browser) with(t *testing.T, address string, cookies []*http.Cookie) browser {
	t.Helper()
	u, err := url.Parse(address)
	must(t, err)
	b.client.Jar.SetCookies(u, cookies)
	return b
}

func (b browser) await(t *testing.T, address string, accepted bool) {
	t.Helper()
	harness.Eventually(t, fmt.Sprintf("the browser is accepted: %t", accepted), func(ctx context.Context) error {
		a, err := b.send(ctx, http.MethodGet, address)
		return errors.Join(err, wantPreview(a, accepted))
	})
}

func (b browser) send(ctx context.Context, method, address string) (harness.Answer, error) {
	req, err := http.NewRequestWithContext(ctx, method, address, nil)
	if err != nil {
		return harness.Answer{}, err
	}
	req.Header.Set("Accept", "text/html")
	resp, err := b.client.Do(req)
	if err != nil {
		return harness.Answer{}, err
	}
	defer resp.Body.Close() //nolint:errcheck // A close error does not matter after reading.
	body, err := io.ReadAll(resp.Body)
	return harness.Answer{Status: resp.StatusCode, Header: resp.Header, Body: string(body)}, err
}
