//go:build node

package upgrade

import (
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"testing"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/test/harness"
)

// A login holds an owner's credentials for the gate: a browser's session, and a script's token.
type login struct {
	url            string
	session, token http.Header
}

// signIn signs in to one of globex's environments.
func signIn(t *testing.T, owner harness.PluginUser, name string) login {
	t.Helper()
	e := suite.WaitFor(t, harness.Environment("globex", name), "behind the gate", func(e *steading.Environment) bool {
		return e.Status.URL != "" && e.Status.Access == steading.AccessOwners && e.Status.GetCondition(steading.ConditionGateReady).Reason == steading.ReasonGated
	})
	l := login{url: e.Status.URL, session: http.Header{}}
	await(t, l.url, nil, http.StatusUnauthorized)
	l.token = http.Header{"Steading-Token": {strings.TrimSpace(owner.Run(t, "token", "globex/"+name, "--duration", "8h"))}}
	entered, err := get(t.Context(), strings.TrimSpace(owner.Run(t, "open", "globex/"+name)), nil)
	must(t, err)
	cookie, err := http.ParseSetCookie(entered.Header.Get("Set-Cookie"))
	if err != nil {
		t.Fatalf("the link begins no session: %+v: %v", entered, err)
	}
	l.session.Set("Cookie", cookie.Name+"="+cookie.Value)
	return l
}

// wantPage expects requests with the session and with the token to get the page, and an anonymous request not to.
func (l login) wantPage(t *testing.T, page string) {
	t.Helper()
	for _, header := range []http.Header{l.session, l.token} {
		if a := await(t, l.url, header, http.StatusOK); a.Body != page {
			t.Errorf("the page is %q, want %q", a.Body, page)
		}
	}
	if a, err := get(t.Context(), l.url, nil); err != nil || a.Status != http.StatusUnauthorized {
		t.Errorf("a stranger gets %+v, %v", a, err)
	}
}

func await(t *testing.T, url string, header http.Header, status int) (a harness.Answer) {
	t.Helper()
	harness.Eventually(t, fmt.Sprintf("%s answers %d", url, status), func(ctx context.Context) (err error) {
		if a, err = get(ctx, url, header); err == nil && a.Status != status {
			return fmt.Errorf("it answers %d: %s", a.Status, a.Body)
		}
		return err
	})
	return a
}

// toIngress connects to the platform's local ingress, because Go's resolver may not resolve *.localhost.
var toIngress = &http.Transport{DisableKeepAlives: true, DialContext: func(ctx context.Context, network, address string) (net.Conn, error) {
	_, port, _ := net.SplitHostPort(address)
	return (&net.Dialer{}).DialContext(ctx, network, net.JoinHostPort("127.0.0.1", port))
}}

// get sends a GET request, and follows no redirect.
func get(ctx context.Context, url string, header http.Header) (harness.Answer, error) {
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, url, nil)
	if err != nil {
		return harness.Answer{}, err
	}
	if header != nil {
		req.Header = header
	}
	resp, err := toIngress.RoundTrip(req)
	if err != nil {
		return harness.Answer{}, err
	}
	defer resp.Body.Close() //nolint:errcheck // A close error does not matter after reading.
	body, err := io.ReadAll(resp.Body)
	return harness.Answer{Status: resp.StatusCode, Header: resp.Header, Body: string(body)}, err
}
