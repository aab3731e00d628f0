package xrds_test

import (
	"fmt"
	"strings"
	"testing"
)

func TestPortsAndHostNames(t *testing.T) {
	cs := checkers(t)
	services := func(list string) string { return "{type: runtime, expose: {services: [" + list + "]}}" }
	routes := func(list string) string {
		return `{type: runtime, expose: {services: ["web:80"], routes: [` + list + "]}}"
	}
	addresses := func(list string) string {
		return context1("https://a", "{age: a}", ", zone: a.example, ingress: {className: x, addresses: ["+list+"]}")
	}
	for _, tc := range []struct{ kind, spec, want string }{
		{"Environment", services(`mcp, "db:5432", "web:http"`), "<nil>"},
		{"Environment", services(`db, "db:5432"`), "list each service once"},
		{"Environment", services(`"db:"`), "web:8080"},
		{"Environment", routes(`{host: web, access: Owners}, {host: web, path: /api, service: api}, {host: web, path: /api/.hooks, access: Public}`), "<nil>"},
		{"Environment", routes(`{host: admin, access: Owners}`), "listed in expose.services"},
		{"Environment", routes(`{host: web, path: /admin, access: Owners}`), "can set 'access' only to Public"},
		{"Environment", routes(`{host: web, service: api}`), "set the route's path"},
		{"Environment", routes(`{host: web, path: /a, access: Public}, {host: web, path: /a/b, service: api}`), "below a public path is also public"},
		{"Environment", routes(`{host: web, path: /a/../b, access: Public}`), "write a path of letters"},
		{"Environment", routes(`{host: web, path: /.steading, access: Public}`), "reserved for the auth proxy"},
		{"Context", addresses(`LB-1.elb.example.com.`), "<nil>"},
		{"Context", addresses(`lb.example.com, "203.0.113.7"`), "a single hostname"},
		{"Context", addresses(`"https://lb.example.com"`), "without scheme"},
	} {
		if got := fmt.Sprint(cs[tc.kind].check(object(t, tc.spec), nil)); !strings.Contains(got, tc.want) {
			t.Errorf("%s: got %s, want %s", tc.spec, got, tc.want)
		}
	}
}
