package proxy

import (
	"net/http"
	"slices"
	"strings"

	"github.com/steading-dev/steading/gate/route"
)

// isCrossOrigin reports whether a page outside this environment caused the browser to send the request. The check is needed because all
// environments are same-site, so the cookie's SameSite attribute does not block such requests. Following a link is allowed, as with
// SameSite=Lax.
func (v *visit) isCrossOrigin() bool {
	h := v.r.Header
	site, origin := h.Get("Sec-Fetch-Site"), h.Get("Origin")
	switch {
	case site == "same-origin", site == "none":
		return false
	case v.r.Method == http.MethodGet && h.Get("Sec-Fetch-Mode") == "navigate" && h.Get("Sec-Fetch-Dest") == "document":
		return false
	case origin != "":
		return !v.isOwn(origin + "/")
	case site == "":
		return false // Not a browser, or a browser that omits Origin only for plain reads.
	default:
		return !v.isOwn(h.Get("Referer"))
	}
}

// isOwn reports whether a URL is on one of the environment's hosts.
func (v *visit) isOwn(address string) bool {
	return slices.ContainsFunc(v.route.Hosts, func(h route.Host) bool { return strings.HasPrefix(address, v.origin(h.Name)+"/") })
}

func (v *visit) isOwnPreflight() bool {
	return v.r.Method == http.MethodOptions && v.r.Header.Get("Access-Control-Request-Method") != "" && v.isOwn(v.r.Header.Get("Origin")+"/")
}

// allowPreflight responds to a CORS preflight on behalf of the app. A preflight has no cookie, so forwarding it would let unauthenticated
// clients reach and wake the app.
func (v *visit) allowPreflight() {
	in, out := v.r.Header, v.w.Header()
	out.Set("Access-Control-Allow-Origin", in.Get("Origin"))
	out.Set("Access-Control-Allow-Credentials", "true")
	out.Set("Access-Control-Allow-Methods", in.Get("Access-Control-Request-Method"))
	out.Set("Access-Control-Allow-Headers", in.Get("Access-Control-Request-Headers"))
	out.Set("Vary", "Origin")
	v.w.WriteHeader(http.StatusNoContent)
}
