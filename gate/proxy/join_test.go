package proxy

import (
	"net/http"
	"regexp"
	"strings"
	"testing"

	"github.com/steading-dev/steading/gate/httpproto"
	"github.com/steading-dev/steading/gate/route"
	"github.com/steading-dev/steading/gate/ticket"
)

var call = regexp.MustCompile(`data-url="https://([^/]+)/[^"]*" value="([^"]*)"`)

// calls returns the bodies of a page's calls, by host.
func (a answer) calls() map[string]string {
	all := map[string]string{}
	for _, match := range call.FindAllStringSubmatch(a.body, -1) {
		all[match[1]] = match[2]
	}
	return all
}

func (a answer) cookie() []string {
	pair, _, _ := strings.Cut(a.header.Get("Set-Cookie"), ";")
	return []string{"Cookie", pair}
}

// signInEverywhere returns jane's session at web after her first navigation, and the referrals of that page.
func (w *world) signInEverywhere() ([]string, map[string]string) {
	w.Helper()
	a := w.get(web, "/", w.cookie(), browser)
	a.want(http.StatusOK, "Signing you in")
	return a.cookie(), a.calls()
}

func (w *world) join(host, from, referral string) answer {
	w.Helper()
	return w.do(w.request(http.MethodPost, host, httpproto.JoinPath, strings.NewReader(referral), []string{"Origin", "https://" + from}))
}

func TestOneSignInOpensAllHostsOfItsEnvironmentAndNoOther(t *testing.T) {
	w := newWorld(t, nil, 0)
	atWeb, referrals := w.signInEverywhere()
	if len(referrals) != 1 {
		t.Fatalf("the page calls %v", referrals)
	}
	w.join(api, other, referrals[api]).want(http.StatusForbidden, "Another site")
	w.join(other, other, referrals[api]).want(http.StatusForbidden, "another URL")
	w.join(web, api, referrals[api]).want(http.StatusForbidden, "another URL")
	name, session, _ := strings.Cut(atWeb[1], "=")
	w.join(web, api, session).want(http.StatusForbidden, "not a referral")
	w.get(api, "/", []string{"Cookie", name + "=" + referrals[api]}).want(http.StatusUnauthorized, "")
	w.wantUntouched()

	joined := w.join(api, web, referrals[api])
	if joined.want(http.StatusNoContent, ""); strings.Contains(joined.header.Get("Set-Cookie"), "Domain") {
		t.Errorf("the cookie leaves its host: %s", joined.header.Get("Set-Cookie"))
	}
	w.get(api, "/", joined.cookie(), browser).want(http.StatusOK, "X-Forwarded-User: jane")
	w.get(web, "/", atWeb, browser).want(http.StatusOK, "X-Forwarded-User: jane")
	if _, ends := w.get(web, httpproto.SignOutPath, atWeb, browser).calls()[api]; !ends {
		t.Error("signing out leaves the session at the other host")
	}

	const docs = "docs.acme-dev.example.com"
	w.set(func(r *route.Route) { r.Hosts = append(r.Hosts, route.Host{Name: docs}) })
	if calls := w.get(web, "/", atWeb, browser).calls(); calls[docs] == "" {
		t.Errorf("after a host was added, the page calls %v", calls)
	}
}

func TestEachHostAndPathHasItsOwnAccess(t *testing.T) {
	w := newWorld(t, nil, 0)
	second := serve(t, nil, http.HandlerFunc(func(out http.ResponseWriter, _ *http.Request) { out.WriteHeader(http.StatusTeapot) }))
	app := []string{w.backend}
	paths := func(r *route.Route) {
		r.Hosts[0].Paths = []route.Path{
			{Prefix: "/", Access: route.AccessSignedIn, Wake: true, Backends: app},
			{Prefix: "/hooks", Access: route.AccessPublic, Backends: app},
			{Prefix: "/tea", Access: route.AccessSignedIn, Backends: []string{second}},
		}
	}
	w.set(func(r *route.Route) { paths(r); r.State = route.Asleep })
	w.get(web, "/hooks").want(http.StatusServiceUnavailable, "does not start the environment")
	w.get(web, httpproto.WaitPath+"?prefix=/hooks&seen="+ticket.Digest("Asleep")).want(http.StatusOK, "")
	for _, closed := range []string{"/", "/tea", "/hooks/../", "/hooks/%2e%2e/", httpproto.WaitPath} {
		w.get(web, closed).want(http.StatusUnauthorized, "")
	}
	w.wantUntouched()

	w.set(paths)
	forged := []string{
		"Origin", "https://idp.example.org", httpproto.HeaderUser, "forged", "X-Original-URL", "/forged", "x_rewrite_url", "/forged",
		"X-Forwarded-Host", "x/forged?", "X-Forwarded-Proto", "http://x/forged?",
	}
	a := w.do(w.request(http.MethodPost, web, "/hooks/git?a=../b", nil, forged, w.cookie()))
	if a.want(http.StatusOK, "/hooks/git?a=../b"); strings.Contains(a.body, "forged") || strings.Contains(a.body, "jane") {
		t.Errorf("a public path got too much:\n%s", a.body)
	}
	joe := []string{httpproto.HeaderToken, w.sign(ticket.Token, func(p *ticket.Pass) { p.User = "joe" })}
	w.get(web, "/tea/a%2Fb", joe).want(http.StatusTeapot, "")
	w.get(api, "/", joe).want(http.StatusForbidden, "has no access")
}
