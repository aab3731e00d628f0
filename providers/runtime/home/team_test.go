package home

import (
	"context"
	"testing"

	rbacv1 "k8s.io/api/rbac/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// notedReads records the names of the objects that are read from the API server.
type notedReads struct {
	client.Reader
	names map[string]bool
}

func (r notedReads) Get(ctx context.Context, key client.ObjectKey, o client.Object, options ...client.GetOption) error {
	r.names[key.Name] = true
	return r.Reader.Get(ctx, key, o, options...)
}

func TestTeamBindingsExistOnlyForTenantsWithATeam(t *testing.T) {
	w := newWorld(t)
	reads := notedReads{w.kube, map[string]bool{}}
	w.c.reader = reads
	bound := func(name string) bool { return w.get(&rbacv1.RoleBinding{}, "tenant-acme", name) }
	w.settle()
	if !reads.names[names.Owners] || reads.names[names.Members] || reads.names[names.Viewers] || bound(names.Members) || bound(names.Viewers) {
		t.Errorf("a tenant without a team reads or has its bindings: %v", reads.names)
	}

	settings := &w.home.Spec.ForProvider.Settings
	settings.Members = []steading.Subject{{Kind: "User", Name: "ada"}}
	w.settle()
	if !bound(names.Members) || !bound(names.Viewers) {
		t.Error("a member lacks a binding")
	}
	settings.Members, settings.Viewers = nil, settings.Members
	w.settle()
	if bound(names.Members) || !bound(names.Viewers) {
		t.Error("a member who became a viewer has the wrong bindings")
	}
	w.goes(steading.DeletionRetain).settle()
	if bound(names.Viewers) {
		t.Error("a viewer outlasts the tenant")
	}
}
