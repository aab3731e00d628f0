package oci

import (
	"errors"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/steading-dev/steading/internal/pullsecret"
)

// likeGHCR is a fault that behaves like GHCR's token service. It denies a token for an unknown repository, and denies any token for a wrong
// password.
func likeGHCR(w http.ResponseWriter, r *http.Request) bool {
	_, given, sent := r.BasicAuth()
	if r.URL.Path != "/token" || !strings.Contains(r.URL.RawQuery, "unknown") && (!sent || given == password) {
		return false
	}
	registryError(w, http.StatusForbidden, "DENIED")
	return true
}

var likeDockerHub = on("/unknown/", func(w http.ResponseWriter, _ *http.Request) {
	w.Header().Set("WWW-Authenticate", `Bearer realm="unused",error="insufficient_scope"`)
	registryError(w, http.StatusUnauthorized, "UNAUTHORIZED")
})

func TestADenialForAMissingRepositoryIsRecognized(t *testing.T) {
	f := newRegistry(t)
	f.pushImage(t, "public/devops")
	good, expired := pullsecret.Login{Username: user, Password: password}, pullsecret.Login{Username: user, Password: "expired"}
	for registry, answers := range map[string]fault{"GHCR": likeGHCR, "DockerHub": likeDockerHub} {
		for caller, tc := range map[string]struct {
			credentials Credentials
			absent      bool
			image       Answer
		}{
			"Anonymous":  {nil, true, Inconclusive},
			"LoggedIn":   {Credentials{f.host: good}, true, Missing},
			"Expired":    {Credentials{f.host: expired}, false, Inconclusive},
			"OneExpired": {Credentials{f.host: good, f.host + "/unknown": expired}, false, Inconclusive},
		} {
			t.Run(registry+caller, func(t *testing.T) {
				f.set("bearer", answers)
				c := Client{Insecure: []string{f.host}, Credentials: tc.credentials}
				if _, err := c.Resolve(t.Context(), f.host+"/unknown/db", "1.0.0"); err == nil || errors.Is(err, ErrAbsent) != tc.absent {
					t.Errorf("chart: %v, want absent: %t", err, tc.absent)
				}
				if got := c.Probe(t.Context(), f.host+"/public/devops:1.4.2", f.host+"/unknown/devops:1.4.2"); got.Answer != tc.image {
					t.Errorf("image: %+v, want %s", got, tc.image)
				}
			})
		}
	}
}

func TestTokenServiceOnAnotherHost(t *testing.T) {
	f := newRegistry(t)
	want := f.push(t, "team/db", "1.0.0", chartImage(t, chartLayerType, chartArchive(t, "1.0.0")))
	tokens := httptest.NewServer(http.HandlerFunc(f.token))
	defer tokens.Close()
	// Use a hostname, because go-containerregistry rejects a token service URL with a private IP address.
	f.realm = strings.Replace(tokens.URL, "127.0.0.1", "localhost", 1)
	f.set("bearer", nil)
	c := Client{Insecure: []string{f.host, f.realm}, Credentials: f.client().Credentials}
	c.Credentials[f.host+"/team"] = pullsecret.Login{Username: user, Password: "tried first"}
	if got, err := c.Resolve(t.Context(), f.host+"/team/db", "1.0.0"); err != nil || got != want {
		t.Errorf("Resolve: %s, %v, want %s", got, err, want)
	}
	if got, err := c.Digest(t.Context(), f.host+"/team/db:1.0.0"); err != nil || got != want {
		t.Errorf("Digest: %s, %v, want %s", got, err, want)
	}
}
