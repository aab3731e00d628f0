package proxy

import (
	"context"
	"errors"
	"io"
	"log"
	"math/rand/v2"
	"net/http"
	"net/http/httputil"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"github.com/steading-dev/steading/gate/errorpage"
	"github.com/steading-dev/steading/gate/httpproto"
	"github.com/steading-dev/steading/gate/route"
)

// discardLog discards the log messages about apps and clients that disconnect, because tenants could fill the gate's log with them.
var discardLog = log.New(io.Discard, "", 0)

// fromIngress lists the headers that the ingress controller sets. They are forwarded, so that the app receives them as it would without a
// gate.
var fromIngress = []string{"Forwarded", "X-Forwarded-For", "X-Forwarded-Host", "X-Forwarded-Proto"}

// tunnelsHTTP matches the protocol upgrades after which a client could send requests that the gate does not inspect, with any user name in
// their headers.
var tunnelsHTTP = regexp.MustCompile(`(?i)h2|http|tls`)

var noResponse = errorpage.Page{
	Status: http.StatusBadGateway, Tone: errorpage.Broken, Title: "The app did not respond",
	Text: "The app closed the connection, or does not serve HTTP on this port. It may have received your request.",
}

// forward sends the request to one of the host's backends. It returns false if none accepts a connection; the request is then untouched.
func (v *visit) forward(ctx context.Context) bool {
	all := v.backends()
	if len(all) == 0 {
		return false
	}
	r := v.r.WithContext(ctx)
	r.Body = io.NopCloser(v.r.Body) // Keep a failed attempt from closing the body.
	first := rand.IntN(len(all))    //nolint:gosec // The random number is used only for load balancing.
	for i := range all {
		err := v.send(r, all[(first+i)%len(all)])
		if errors.Is(err, errNotSent) {
			continue
		}
		if err == nil {
			_ = v.r.Body.Close() // Stop the transport from reading the body after the handler returns.
		} else if !v.refuse() {
			v.show(noResponse)
		}
		return true
	}
	return false
}

// send proxies the request to one backend. It returns an error if there was no response to pass back.
func (v *visit) send(r *http.Request, backend string) (failure error) {
	p := httputil.ReverseProxy{
		Transport: v.gate.backends.transport(r), BufferPool: v.gate.backends, ErrorLog: discardLog,
		Rewrite:        func(p *httputil.ProxyRequest) { v.rewrite(p, backend) },
		ModifyResponse: v.prepareResponse,
		ErrorHandler:   func(_ http.ResponseWriter, _ *http.Request, err error) { failure = err },
	}
	p.ServeHTTP(v.w, r)
	return failure
}

func (v *visit) rewrite(p *httputil.ProxyRequest, backend string) {
	out := p.Out
	out.URL.Scheme, out.URL.Host, out.URL.RawQuery = "http", backend, p.In.URL.RawQuery
	out.Trailer = nil // Drop trailers, which some servers merge into the headers.
	if tunnelsHTTP.MatchString(out.Header.Get("Upgrade")) {
		out.Header.Del("Upgrade")
		out.Header.Del("Connection")
	}
	for _, name := range fromIngress {
		if values, ok := p.In.Header[name]; ok {
			out.Header[name] = values
		}
	}
	removeHeaders(out.Header, identityHeaders)
	if v.visitor == nil && v.route.Access != route.AccessPublic {
		v.pinURL(out.Header)
	}
	if cookies := appCookies(out.Header["Cookie"]); cookies != "" {
		out.Header.Set("Cookie", cookies)
	} else {
		out.Header.Del("Cookie")
	}
	if who := v.visitor; who != nil {
		out.Header.Set(httpproto.HeaderUser, who.User)
		if who.Email != "" {
			out.Header.Set(httpproto.HeaderEmail, who.Email)
		}
	}
}

// identityHeaders lists the headers that carry a user's identity: the gate's own headers, and those that an app written for oauth2-proxy
// also trusts.
var identityHeaders = []string{httpproto.HeaderToken, httpproto.HeaderUser, httpproto.HeaderEmail, "X-Forwarded-Groups", "X-Forwarded-Preferred-Username"}

// urlHeaders lists the headers that cause some servers and frameworks to serve a different URL than the one in the request.
var urlHeaders = []string{
	"Destination", "Forwarded", "Proxy-URL", "Request-URI", "X-Envoy-Original-Path", "X-Forwarded-Host", "X-Forwarded-Path", "X-Forwarded-Port",
	"X-Forwarded-Prefix", "X-Forwarded-Proto", "X-Forwarded-Scheme", "X-Forwarded-URI", "X-Forwarded-URL", "X-Host", "X-Invoke-Path",
	"X-Matched-Path", "X-Original-Host", "X-Original-Path", "X-Original-URI", "X-Original-URL", "X-Override-URL", "X-Replaced-Path",
	"X-Rewrite-URL", "X-Script-Name",
}

// pinURL removes the headers with which an unauthenticated request to a public host or path could make the app serve a different one. The
// same app may also serve hosts or paths that require sign-in.
func (v *visit) pinURL(h http.Header) {
	scheme := "http"
	if h.Get("X-Forwarded-Proto") == "https" {
		scheme = "https"
	}
	removeHeaders(h, urlHeaders)
	h.Set("X-Forwarded-Host", v.r.Host)
	h.Set("X-Forwarded-Proto", scheme)
}

// removeHeaders deletes the unwanted headers. It treats all separators alike, because CGI, PHP and WSGI read X_Forwarded.User as
// X-Forwarded-User.
func removeHeaders(h http.Header, unwanted []string) {
	for header := range h {
		plain := strings.Map(func(r rune) rune {
			if unicode.IsLetter(r) || unicode.IsDigit(r) {
				return r
			}
			return '-'
		}, header)
		if slices.ContainsFunc(unwanted, func(name string) bool { return strings.EqualFold(name, plain) }) {
			delete(h, header)
		}
	}
}

// appCookies returns the cookies that do not belong to the gate, each exactly as it was received.
func appCookies(lines []string) string {
	var kept []string
	for _, line := range lines {
		for pair := range strings.SplitSeq(line, ";") {
			pair = strings.TrimSpace(pair)
			if pair != "" && !httpproto.OurCookie(pair) {
				kept = append(kept, pair)
			}
		}
	}
	return strings.Join(kept, "; ")
}

func (v *visit) prepareResponse(res *http.Response) error {
	v.gate.metrics.count(outcomePassed)
	if set, ok := res.Header["Set-Cookie"]; ok {
		res.Header["Set-Cookie"] = slices.DeleteFunc(set, httpproto.OurCookie)
	}
	if _, ok := res.Header["Content-Type"]; !ok {
		v.w.Header()["Content-Type"] = nil // Stop net/http from guessing a Content-Type.
	}
	if v.r.ContentLength != 0 {
		_ = http.NewResponseController(v.w).EnableFullDuplex() // Let the app respond while it reads the body, as HTTP/2 always does.
	}
	return nil
}
