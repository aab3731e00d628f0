package route

import (
	"bufio"
	"net/http"
	"net/url"
	"path"
	"regexp"
	"strings"
	"testing"
)

func shop() *Route {
	return &Route{Access: AccessOwners, Hosts: []Host{{Name: "old", Backends: []string{"old"}}, {Name: "web", Paths: []Path{
		{Prefix: "/api/hooks", Access: AccessPublic, Backends: []string{"api"}},
		{Prefix: "/", Access: AccessSignedIn, Wake: true, Backends: []string{"web"}},
		{Prefix: "/api", Access: AccessSignedIn, Wake: true, Backends: []string{"api"}},
	}}}}
}

var spellings = map[string]string{
	"/":                         "web SignedIn",
	"/apis":                     "web SignedIn",
	"/api":                      "api SignedIn",
	"/api/a%2Fb":                "api SignedIn",
	"/api/hooks":                "api Public",
	"/api/hooks/":               "api Public",
	"/api/hooks/git/v1.2:push":  "api Public",
	"/api/hooks/.well-known":    "api Public",
	"/api/hooksmith":            "api SignedIn",
	"/api/Hooks":                "api SignedIn",
	"/api/%68ooks":              "api SignedIn",
	"/api/hooks;x":              "api SignedIn",
	"/api/hooks/..":             "api SignedIn",
	"/api/hooks/../users":       "api SignedIn",
	"/api/hooks/..;/users":      "api SignedIn",
	"/api/hooks/..+/users":      "api SignedIn",
	"/api/hooks/..::/users":     "api SignedIn",
	"/api/hooks/%2e%2e/users":   "api SignedIn",
	"/api/hooks/%252e%252e/x":   "api SignedIn",
	"/api/hooks/..%2fusers":     "api SignedIn",
	`/api/hooks/..\users`:       "api SignedIn",
	"/api/hooks/./x":            "api SignedIn",
	"/api/hooks//":              "api SignedIn",
	"/api/hooks//users":         "api SignedIn",
	"/api/hooks/a b":            "api SignedIn",
	"/api/hooks/\uff0e\uff0e/x": "api SignedIn",
	"//api/hooks":               "web SignedIn",
	"/users/../api/hooks":       "web SignedIn",
	"*":                         "web SignedIn",
}

func TestPathSelectsBackendAndAccess(t *testing.T) {
	for spelling, want := range spellings {
		p, _ := shop().Match("web", spelling)
		if got := p.Backends[0] + " " + string(p.Access); got != want || p.Wake != (p.Access != AccessPublic) {
			t.Errorf("%s leads to %+v, want %s", spelling, p, want)
		}
	}
	if p, _ := shop().Match("old", "/api/hooks"); p.Access != AccessOwners || p.Backends[0] != "old" || !p.Wake {
		t.Errorf("a host without paths has %+v", p)
	}
	if p, routed := shop().Match("nobody", "/"); routed || p.Access != "" {
		t.Errorf("an unknown host has %+v", p)
	}
}

// readings are the normalizations that servers apply to a path before they look it up.
var readings = []func(string) string{
	func(p string) string {
		if plain, err := url.QueryUnescape(p); err == nil {
			return plain
		}
		return p
	},
	func(p string) string { return strings.ReplaceAll(p, `\`, "/") },
	replacing(`;[^/]*`, ""),
	replacing(`:[^/]*`, ""),
	replacing(`[?#\x00].*`, ""),
	replacing(`\s+(/|$)`, "$1"),
	replacing(`[.]{3,}`, ".."),
	strings.ToLower,
	path.Clean,
}

func replacing(pattern, with string) func(string) string {
	matcher := regexp.MustCompile(pattern)
	return func(p string) string { return matcher.ReplaceAllString(p, with) }
}

func FuzzPathTraversalCannotEscapeAPublicPath(f *testing.F) {
	for spelling := range spellings {
		f.Add(spelling, []byte{0, 0, 1, 2, 3, 4, 5, 6, 7})
	}
	f.Fuzz(func(t *testing.T, target string, order []byte) {
		r, err := http.ReadRequest(bufio.NewReader(strings.NewReader("GET " + target + " HTTP/1.1\r\nHost: web\r\n\r\n")))
		if err != nil {
			return
		}
		if p, _ := shop().Match("web", r.URL.EscapedPath()); p.Access != AccessPublic {
			return
		}
		read, _, _ := strings.Cut(r.URL.RequestURI(), "?") // The path that the proxy sends.
		for _, i := range order {
			read = readings[int(i)%len(readings)](read)
		}
		if read = path.Clean(read); !strings.HasPrefix(read+"/", "/api/hooks/") {
			t.Errorf("%q is public, and a server may read it as %q", target, read)
		}
	})
}
