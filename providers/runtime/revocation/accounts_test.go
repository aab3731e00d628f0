package revocation

import (
	"testing"
	"testing/synctest"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/gate/signinproto"
)

// otherTenant returns the roster of an environment that Ada cannot access.
func otherTenant() v1alpha1.Roster {
	return v1alpha1.Roster{Owners: v1alpha1.Principals{Groups: []string{"login:others"}}}
}

func adaAtProvider() v1alpha1.SignInSpec {
	return v1alpha1.SignInSpec{User: ada, Provider: &v1alpha1.ProviderSubject{Issuer: "https://id.example.com", Subject: "1"}}
}

func (p *platform) accountsIn(r v1alpha1.Roster) []string {
	all, err := listAccounts(p.Context(), p.api, time.Now())
	p.check(err)
	ids, _ := all.in(r, time.Now())
	return ids
}

func TestAFirstSignInEntersOnlyTheUsersRosters(t *testing.T) {
	p, own := newPlatform(t, true), v1alpha1.Roster{Owners: v1alpha1.Principals{Users: []string{ada}}}
	_, err := p.replicas[0].SignIn(t.Context(), adaAtProvider())
	p.check(err)
	if len(p.accountsIn(own)) != 1 || len(p.accountsIn(otherTenant())) > 0 {
		t.Errorf("after the sign-in, the status is %+v", p.accounts()[0].Status)
	}
}

func TestOnlyListedSessionsOfV050AreAccepted(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := newPlatform(t, true, oldTicketKey(), oldSessionKey(t))
		code := p.invite(ada, false, time.Now().Add(time.Hour))
		p.editStatus(func(status *v1alpha1.AccountStatus) {
			status.AcceptedAt, status.Ended = new(metav1.Now()), []string{"revoked"}
			status.Sessions = []v1alpha1.AccountSession{{ID: "listed", Type: v1alpha1.SessionTerminal, Migrated: true}}
		})
		p.pass(time.Second)
		for id, want := range map[string]bool{"listed": true, "unlisted": false, "revoked": false} {
			old := &terminal{platform: p, user: ada, sealed: p.oldSession(t, id, code)}
			if problem := old.call(signinproto.TokenPath).Problem; (problem == "") != want {
				t.Errorf("the %s session gets the problem %q", id, problem)
			}
		}
		if p.admits(teamHost, p.oldToken()) {
			t.Error("a URL token without an origin is accepted")
		}
	})
}
