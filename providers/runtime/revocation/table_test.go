package revocation

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"golang.org/x/oauth2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/gate/credentialcheck"
	"github.com/steading-dev/steading/gate/httpproto"
	"github.com/steading-dev/steading/gate/signinproto"
	table "github.com/steading-dev/steading/test/harness/revocation"
)

// lossAfter is the time into a scenario at which the user loses access. By then, no gate token is new enough for the gate to accept it
// without checking its list of valid sessions.
const lossAfter = 40 * time.Second

// A scenario holds the settings for one test run of one way to lose access, which is a column of the table in package table.
type scenario struct {
	loss table.Loss
	// owner makes Ada an owner. Otherwise she is a member.
	owner bool
	// ci gives Ada a CI invitation, which cannot be used in a browser.
	ci bool
	// restart stops provider-runtime just before the loss, and starts it 20 seconds later.
	restart bool
}

// A holder simulates the user Ada with her devices. Each of its checks reports whether one credential works.
type holder struct {
	*platform
	laptop *terminal
	checks map[table.Credential]func() bool
	// signOuts end the sessions from which the credentials are derived.
	signOuts []func()
}

func TestEveryCredentialAgainstEveryLossOfAccess(t *testing.T) {
	for _, loss := range table.Losses() {
		for variant := range 8 {
			s := scenario{loss: loss, owner: variant&1 != 0, ci: variant&2 != 0, restart: variant&4 != 0}
			if loss == table.InvitationExpiry && !s.ci {
				continue // A user's accepted invitation does not expire.
			}
			t.Run(fmt.Sprintf("%+v", s), func(t *testing.T) { synctest.Test(t, s.run) })
		}
	}
}

func (s scenario) run(t *testing.T) {
	p, code := s.setUp(t)
	h := s.signIn(p, code)
	other := h.otherTerminal(s, code)
	otherConnection, otherToken := other.connect(other.grant.Session), other.ticket("", other.grant.Session)
	colleague := p.invite(ben, false, time.Now().Add(time.Hour))
	p.pass(time.Second)
	bens := p.begin(ben, signinproto.Request{Invitation: colleague})
	bensToken := bens.ticket("", bens.grant.Session)
	p.pass(lossAfter - 3*time.Second)
	for _, row := range table.Rows() {
		if works, held := h.checks[row.Credential]; held && !works() || !held && !s.ci {
			t.Fatalf("%s does not work before the loss", row.Credential)
		}
	}
	if s.restart {
		p.stopProvider()
	}
	p.pass(time.Second)
	s.lose(h, other)
	p.pass(20 * time.Second)
	if s.restart {
		p.startProvider()
	}
	p.pass(table.Limit - 20*time.Second)

	for _, row := range table.Rows() {
		works, held := h.checks[row.Credential]
		if _, stays := row.Survives[s.loss]; held && works() != stays {
			t.Errorf("%s works: %t, want %t", row.Credential, !stays, stays)
		}
	}
	if !p.admits(teamHost, bensToken) || bens.call(signinproto.TokenPath).Problem != "" {
		t.Error("another user has lost access")
	}
	if (s.loss == table.Logout || s.loss == table.SessionExpiry) && (otherConnection.closed || !p.admits(teamHost, otherToken) || other.call(signinproto.TokenPath).Problem != "") {
		t.Error("another session of the same user has lost access")
	}
}

func (s scenario) setUp(t *testing.T) (p *platform, code string) {
	t.Helper()
	p = newPlatform(t, s.owner)
	expires := time.Now().Add(time.Hour)
	if s.loss == table.InvitationExpiry {
		expires = time.Now().Add(lossAfter)
	}
	code = p.invite(ada, s.ci, expires)
	p.pass(time.Second)
	return p, code
}

// signIn gets every credential that the scenario allows.
func (s scenario) signIn(p *platform, code string) *holder {
	h := &holder{platform: p, checks: map[table.Credential]func() bool{}}
	h.laptop = p.begin(ada, signinproto.Request{Invitation: code})
	h.holdInTerminal(h.laptop)
	h.holdInAgent(h.laptop)
	if !s.ci {
		h.holdInBrowser(h.browserFrom(h.laptop))
	}
	return h
}

func (h *holder) holdInTerminal(t *terminal) {
	session := t.grant.Session
	marked, unmarked := t.connect(session), t.connect("")
	token, unmarkedToken, link := t.ticket("", session), t.ticket("", ""), t.ticket("web", session)
	h.signOuts = append(h.signOuts, func() { t.call(signinproto.EndPath) })
	h.checks[table.TerminalSession] = func() bool { return t.call(signinproto.TokenPath).Problem == "" }
	h.checks[table.APIToken] = func() bool {
		return h.hasRole(ada) && h.api.Get(h.Context(), client.ObjectKey{Namespace: names.AccountsNamespace, Name: t.grant.Token}, &corev1.ServiceAccount{}) == nil
	}
	h.checks[table.NamespaceToken] = func() bool { return h.namespaceTokens == 0 }
	h.checks[table.Connection] = func() bool { return !marked.closed }
	h.checks[table.UnmarkedConnection] = func() bool { return !unmarked.closed }
	h.checks[table.URLToken] = func() bool { return h.admits(teamHost, token) }
	h.checks[table.SignedInToken] = func() bool { return h.admits(signedInHost, token) }
	h.checks[table.UnmarkedToken] = func() bool { return h.admits(teamHost, unmarkedToken) }
	h.checks[table.OpenLink] = func() bool { return h.newBrowser().status(http.MethodGet, link) == http.StatusSeeOther }
}

func (h *holder) holdInAgent(t *terminal) {
	agent := t.agentToken()
	works := func() bool {
		return h.newBrowser().send(http.MethodPost, agent.URL, nil, http.Header{"Authorization": {"Bearer " + agent.Token}}).Code == http.StatusOK
	}
	command := t.connect(agent.Session)
	h.signOuts = append(h.signOuts, func() {
		h.newBrowser().send(http.MethodPost, loginURL+"/oauth/revoke", []byte("token="+agent.Token), http.Header{"Content-Type": {"application/x-www-form-urlencoded"}})
	})
	h.checks[table.AgentToken] = works
	h.checks[table.AgentCommand] = func() bool { return !command.closed }
}

func (h *holder) holdInBrowser(b *browser) {
	h.signOuts = append(h.signOuts, func() { b.status(http.MethodPost, loginURL+httpproto.LoginConfirmSignOutPath) })
	h.checks[table.WebCookie] = func() bool { return b.status(http.MethodGet, loginURL+"/") == http.StatusOK }
	for credential, host := range map[table.Credential]string{table.URLCookie: teamHost, table.SignedInCookie: signedInHost} {
		b.navigate("https://" + host + "/")
		h.checks[credential] = func() bool { return b.status(http.MethodGet, "https://"+host+"/") == http.StatusServiceUnavailable }
	}
	for credential, link := range map[table.Credential]string{
		table.TerminalLink: h.laptop.call(signinproto.LinkPath).Link,
		table.DeviceLink:   lastWord(b.send(http.MethodPost, loginURL+httpproto.LoginDevicePath, nil, nil).Body.String()),
	} {
		h.checks[credential] = func() bool { return h.newBrowser().status(http.MethodGet, link) == http.StatusOK }
	}
}

func lastWord(text string) string {
	words := strings.Fields(text)
	return words[len(words)-1]
}

func (h *holder) browserFrom(t *terminal) *browser {
	h.Helper()
	b := h.newBrowser()
	if status := b.status(http.MethodPost, t.call(signinproto.LinkPath).Link); status != http.StatusSeeOther {
		h.Fatalf("the link is answered with %d", status)
	}
	return b
}

func (h *holder) terminalFrom(b *browser) *terminal {
	verifier := oauth2.GenerateVerifier()
	page := b.send(http.MethodGet, signinproto.TerminalLink(loginURL, oauth2.S256ChallengeFromVerifier(verifier), 1234), nil, nil)
	return h.begin(ada, signinproto.Request{Code: lastWord(page.Body.String()), Verifier: verifier})
}

// otherTerminal returns a session of Ada that does not sign out.
func (h *holder) otherTerminal(s scenario, code string) *terminal {
	if s.ci {
		return h.begin(ada, signinproto.Request{Invitation: code})
	}
	return h.terminalFrom(h.browserFrom(h.laptop))
}

// lose makes Ada lose access, with the same changes as the kubectl plugin's commands. The tests of package invite check those commands.
func (s scenario) lose(h *holder, other *terminal) {
	if slices.Contains([]table.Loss{table.Removal, table.Revoke}, s.loss) {
		h.setRoles([]string{ben}, nil)
	}
	if slices.Contains([]table.Loss{table.Replace, table.Revoke, table.Deletion}, s.loss) {
		h.check(h.api.Delete(h.Context(), &v1alpha1.Account{ObjectMeta: metav1.ObjectMeta{Name: names.Account(ada)}}))
	}
	switch s.loss {
	case table.Logout:
		for _, signOut := range h.signOuts {
			signOut()
		}
	case table.SessionExpiry:
		h.editStatus(func(status *v1alpha1.AccountStatus) {
			for i := range status.Sessions {
				if entry := &status.Sessions[i]; entry.ID != other.grant.Session && entry.Type != v1alpha1.SessionLink {
					entry.ExpiresAt = new(metav1.NewTime(time.Now().Add(2 * time.Second)))
				}
			}
		})
	case table.SignOut:
		h.editStatus(credentialcheck.RevokeAll)
	case table.Replace: // Another user takes the name and signs in at once, so that it is in use again.
		code := h.invite(ada, s.ci, time.Now().Add(time.Hour))
		h.syncCaches()
		h.begin(ada, signinproto.Request{Invitation: code})
	default:
	}
}
