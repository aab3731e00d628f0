package gate

import (
	"context"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/tools/cache"
	"sigs.k8s.io/yaml"
)

func TestLoginServiceFindsAnEnvironmentByHostname(t *testing.T) {
	store := func(objects ...string) cache.Store {
		s := cache.NewStore(cache.MetaNamespaceKeyFunc)
		for _, text := range objects {
			u := &unstructured.Unstructured{}
			if err := yaml.Unmarshal([]byte(text), &u.Object); err != nil {
				t.Fatal(err)
			}
			if err := s.Add(u); err != nil {
				t.Fatal(err)
			}
		}
		return s
	}
	edge := func(name, host string) string {
		return "{metadata: {name: " + name + "}, spec: {forProvider: {identity: {tenant: acme, uid: " + name + "}, invited: [{kind: Group, name: pair}], services: [{host: " + host + "}]}}}"
	}
	p := &platform{tenants: store("{metadata: {name: acme}, spec: {members: [{kind: Group, name: developers}], viewers: [{kind: User, name: vic}]}}"), edges: store(
		edge("acme-old", "web.acme-old.dev-apps.example"), edge("acme-new", "web--acme-new.dev-apps.example"),
		// A tenant chooses the names of its services and the zone of its Context, so it can create a hostname that resembles another
		// environment's.
		edge("dev-apps", "web--acme-new.dev-apps.example"),
	)}
	for host, want := range map[string]string{
		"web.acme-old.dev-apps.example": "acme-old", "web--acme-new.dev-apps.example": "acme-new", "db--acme-new.dev-apps.example": "", "example": "",
	} {
		if got, _ := p.Environment(host); got.UID != want {
			t.Errorf("%s belongs to %q, want %q", host, got.UID, want)
		}
	}

	// A ticket must contain the groups by which the gate admits the team, and no groups of a user outside the team.
	env, _ := p.Environment("web.acme-old.dev-apps.example")
	for who, want := range map[string]string{"ben developers pair chess": "developers pair", "vic pair": "pair", "oscar pair": ""} {
		user, groups, _ := strings.Cut(who, " ")
		if got := strings.Join(env.Team.Among(user, strings.Fields(groups)), " "); got != want {
			t.Errorf("the ticket of %s has the groups %q, want %q", user, got, want)
		}
	}
}

func TestOneUserDoesNotUseUpTheTokensOfOthers(t *testing.T) {
	// The rate limiter fails immediately if it would have to wait beyond the context's deadline.
	wait := func(l *limits, user string) error {
		ctx, cancel := context.WithTimeout(t.Context(), time.Hour)
		defer cancel()
		return l.wait(ctx, user)
	}
	l := &limits{}
	if err := wait(l, "ada"); err != nil {
		t.Fatal(err)
	}
	for range 10000 {
		l.byUser["ada"].Reserve()
	}
	if ada, ben := wait(l, "ada"), wait(l, "ben"); ada == nil || ben != nil {
		t.Errorf("Ada gets %v, and Ben %v", ada, ben)
	}
}
