package proxy

import (
	"io"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/steading-dev/steading/gate/errorpage"
	"github.com/steading-dev/steading/gate/httpproto"
	"github.com/steading-dev/steading/gate/route"
	"github.com/steading-dev/steading/gate/ticket"
)

// maxReferral is the maximum size of a referral in bytes. The session in it must fit in a cookie.
const maxReferral = 8 << 10

// refer signs a browser in at the environment's other hosts, and reports whether it has written a response for that. It cannot set one
// cookie for the parent domain, because other environments can share that domain. Instead, it responds with a page that posts a referral (a
// short-lived credential) to each host, and then reloads.
//
// This happens at the first navigation of a session, and again when the environment's hosts change.
func (v *visit) refer(session ticket.Pass) bool {
	if v.r.Method != http.MethodGet || v.r.Header.Get("Sec-Fetch-Dest") != "document" {
		return false
	}
	hosts := slices.DeleteFunc(v.route.protectedHosts(), func(host string) bool { return !v.route.admits(host, "/", &session.Visitor) })
	digest := ticket.Digest(strings.Join(hosts, " "))
	if len(hosts) < 2 || session.Hosts == digest {
		return false
	}
	session.Hosts = digest
	p := errorpage.Page{Status: http.StatusOK, Tone: errorpage.Busy, Title: "Signing you in", Reload: true}
	referral := session
	referral.Kind = ticket.Referral
	referral.SessionEnds = session.Expires
	referral.Expires = min(session.Expires, time.Now().Add(ticket.Life).Unix())
	for _, host := range hosts {
		referral.Host = host
		if sealed, err := referral.Seal(v.secret()); err == nil && host != v.host {
			p.Calls = append(p.Calls, errorpage.Call{Origin: v.origin(host), Path: httpproto.JoinPath, Body: sealed})
		}
	}
	if v.setSession(session) != nil {
		return false // Without the updated cookie, the page would reload forever.
	}
	v.show(p)
	return true
}

// join exchanges a referral for a session. Only the environment's own pages may send a referral, because an attacker could otherwise sign a
// browser in as another user.
func (v *visit) join() {
	if v.r.Method != http.MethodPost || !v.isOwn(v.r.Header.Get("Origin")+"/") {
		v.show(crossOriginRejected)
		return
	}
	text, _ := io.ReadAll(io.LimitReader(v.r.Body, maxReferral)) // Ignore the error: a truncated referral fails verification.
	p, err := ticket.Unseal(string(text), v.secret())
	if err == nil {
		err = p.Check(ticket.Referral, v.route.UID, v.host)
	}
	if err == nil {
		err = v.setSession(sessionFrom(p))
	}
	if err != nil {
		v.show(v.badTicket(err))
		return
	}
	v.w.WriteHeader(http.StatusNoContent)
}

// signOut deletes the session cookies at all hosts of the environment.
func (v *visit) signOut() {
	v.cookies().Set(v.w, sessionCookie, "", 0)
	p := v.signedOut()
	for _, host := range v.route.protectedHosts() {
		if host != v.host {
			p.Calls = append(p.Calls, errorpage.Call{Origin: v.origin(host), Path: httpproto.SignOutPath})
		}
	}
	v.show(p)
}

// protectedHosts returns the hosts that require sign-in.
func (r *routeSnapshot) protectedHosts() (hosts []string) {
	for _, h := range r.Hosts {
		if root, _ := r.Match(h.Name, "/"); root.Access != route.AccessPublic {
			hosts = append(hosts, h.Name)
		}
	}
	return hosts
}
