package environment_test

import (
	"testing"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// wantAccess checks the access of the Edge, and that the Boundary closes the namespace if that access requires sign-in.
func (l *life) wantAccess(want steading.Access) {
	l.t.Helper()
	got := steading.AccessPublic
	edit(l.t, l.in, edge, func(e *runtimev1.Edge) {
		if g := e.Spec.ForProvider.Gate; g != nil {
			got = g.Access
		}
	})
	edit(l.t, l.in, boundary, func(b *runtimev1.Boundary) {
		if closed := b.Spec.ForProvider.BehindLogin; got != want || closed != want.NeedsLogin() {
			l.t.Errorf("want access %s, got %s with behindLogin %t", want, got, closed)
		}
	})
}

func withoutExposePolicy(p *runtimev1.Placement) { p.Status.AtProvider.Tenant.Expose = nil }

func TestAURLRequiresSignInUnlessTheClaimOrTheTenantIsPublic(t *testing.T) {
	spec := running()
	spec.Expose = mcp()
	l := begin(t, spec)
	edit(t, l.in, placement, exposable)
	l.run().wantAccess(steading.AccessPublic)
	edit(t, l.in, placement, withoutExposePolicy)
	l.run().wantAccess(steading.AccessTeam)
	l.setSpec(func(s *steading.EnvironmentSpec) { s.Expose.Access = steading.AccessPublic }).run().wantAccess(steading.AccessPublic)
}

func TestTheDefaultAccessDoesNotChangeTheURLVariablesOfARunningEnvironment(t *testing.T) {
	spec := running()
	spec.Expose = mcp()
	l := begin(t, spec)
	edit(t, l.in, placement, exposable)
	url := func() string { return (*l.run().parameters().Addresses)[names.VariableURL] }
	public := url()
	edit(t, l.in, placement, withoutExposePolicy)
	if got := url(); got != public {
		t.Errorf("the default has changed %s to %s", public, got)
	}
	l.setSpec(func(s *steading.EnvironmentSpec) { s.Expose.Access = steading.AccessTeam })
	if url() == public {
		t.Errorf("a claim that requires sign-in has the URL %s", public)
	}
}

func TestACopyKeepsTheAccessOfItsSourceUntilItsClaimStatesAnother(t *testing.T) {
	spec := running()
	spec.Expose = mcp()
	spec.From = &steading.BackupSource{Environment: "seed"}
	l := begin(t, spec)
	edit(t, l.in, origin, func(o *backupv1.Origin) {
		o.Status.AtProvider = backupv1.Progress{Phase: backupv1.Complete, Bundle: "id"}
		o.Status.Access = steading.AccessOwners
	})
	edit(t, l.run().in, placement, exposable)
	l.run().wantAccess(steading.AccessOwners)

	delete(l.in.Children, origin)
	l.setSpec(func(s *steading.EnvironmentSpec) { s.From = nil }).run().run().wantAccess(steading.AccessOwners)
	l.setSpec(func(s *steading.EnvironmentSpec) { s.Expose.Access = steading.AccessPublic }).run().wantAccess(steading.AccessPublic)
}
