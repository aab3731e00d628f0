package revocation

import (
	"context"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/accounttoken"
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

// An observedClient calls a function after it has created an Account.
type observedClient struct {
	client.Client
	created func()
}

func (c observedClient) Create(ctx context.Context, obj client.Object, o ...client.CreateOption) error {
	err := c.Client.Create(ctx, obj, o...)
	if _, ok := obj.(*v1alpha1.Account); ok {
		c.created()
	}
	return err
}

func TestAFirstSignInEntersOnlyTheUsersRosters(t *testing.T) {
	p, own := newPlatform(t, true), v1alpha1.Roster{Owners: v1alpha1.Principals{Users: []string{ada}}}
	signIns, _ := accounttoken.Reconcilers(observedClient{p.api, func() {
		if len(p.accountsIn(otherTenant()))+len(p.accountsIn(own)) > 0 {
			t.Error("the Account is in a roster before it has its epoch")
		}
		p.editStatus(func(s *v1alpha1.AccountStatus) { s.Ended = []string{"causes a conflict"} })
	}}, clock.RealClock{})
	q := &v1alpha1.SignIn{ObjectMeta: inSystem("first"), Spec: adaAtProvider()}
	q.Spec.Recipient = p.newKey().Recipient().String()
	p.answer(t.Context(), signIns, q)
	if status := p.accounts()[0].Status; status.Epoch == "" || len(p.accountsIn(own)) != 1 || len(p.accountsIn(otherTenant())) > 0 {
		t.Errorf("after the sign-in, the status is %+v", status)
	}
}

func TestAUserOfV050WithoutGroupsIsRemovedFromOtherTenantsRosters(t *testing.T) {
	who := adaAtProvider()
	p := newPlatform(t, true, oldTicketKey())
	p.check(p.api.Create(t.Context(), &v1alpha1.Account{
		ObjectMeta: metav1.ObjectMeta{Name: names.Account(ada)}, Spec: v1alpha1.AccountSpec{User: ada, Provider: who.Provider},
	}))
	if len(p.accountsIn(otherTenant())) != 1 {
		t.Error("a user whose groups are not recorded may be in any group")
	}
	_, err := p.replicas[0].SignIn(t.Context(), who)
	p.check(err)
	// Issuing a token must not set status.epoch, which would revoke the user's sessions from v0.5.0.
	if status := p.accounts()[0].Status; status.Epoch != "" || len(p.accountsIn(otherTenant())) > 0 {
		t.Errorf("after a token was issued, the status is %+v", status)
	}
}
