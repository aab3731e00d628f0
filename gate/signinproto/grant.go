package signinproto

import (
	"bufio"
	"context"
	"encoding/json"
	"io"
	"net/http"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// HeaderSession carries [Grant.Session] to a relay, which closes the connection when that session ends.
const HeaderSession = "Steading-Session"

// A Grant is a credential that lets a user call the API server for a few minutes.
type Grant struct {
	User   string   `json:"user"`
	Groups []string `json:"groups,omitempty"`
	Token  string   `json:"token"`
	// Impersonates is true for the token of a ServiceAccount that may impersonate the user and the groups. Otherwise the token is the
	// identity provider's own.
	Impersonates bool `json:"impersonates,omitempty"`
	// Session is the ID under which the user's Account lists the session. It is empty if there is no Account.
	Session string `json:"session,omitempty"`
	// Seconds is the token's remaining lifetime. It is not an absolute time, because a laptop's clock may be wrong.
	Seconds int `json:"seconds"`
}

// RenewAt returns when to replace a grant that has just arrived.
func (g Grant) RenewAt() time.Time {
	life := time.Duration(g.Seconds) * time.Second
	return time.Now().Add(life - min(life/2, time.Minute)).Round(0) // Use the wall clock, which keeps running while a laptop sleeps.
}

// A Source returns a valid grant. refused is a token that the API server has rejected, or "". The returned token differs from refused,
// unless no other token is available.
type Source func(ctx context.Context, refused string) (Grant, error)

// Wrap returns a transport that authenticates each request as the user.
func (s Source) Wrap(next http.RoundTripper) http.RoundTripper { return transport{s, next} }

type transport struct {
	source Source
	next   http.RoundTripper
}

// RoundTrip retries once with a new token if the API server rejects the first. If no new token can be issued, it returns the login
// service's error.
func (t transport) RoundTrip(r *http.Request) (*http.Response, error) {
	response, token, err := t.send(r, "")
	repeatable := r.Header.Get("Upgrade") == "" && (r.Body == nil || r.GetBody != nil)
	if err != nil || !repeatable || !rejectsToken(response) {
		return response, err
	}
	_ = response.Body.Close()
	r = r.Clone(r.Context())
	if r.GetBody != nil {
		r.Body, err = r.GetBody()
		if err != nil {
			return nil, err
		}
	}
	response, _, err = t.send(r, token)
	return response, err
}

// rejectsToken reports whether the API server has rejected the token itself. The API server caches tokens for a few seconds, so right after
// a revocation it still accepts the token, and instead forbids the impersonation of the user.
func rejectsToken(response *http.Response) bool {
	if response.StatusCode != http.StatusForbidden {
		return response.StatusCode == http.StatusUnauthorized
	}
	head := bufio.NewReader(response.Body)
	text, _ := head.Peek(head.Size()) // A Status is shorter than the buffer.
	response.Body = struct {
		io.Reader
		io.Closer
	}{head, response.Body}
	var status metav1.Status
	return json.Unmarshal(text, &status) == nil && status.Details != nil && status.Details.Group == "" && slices.Contains([]string{"users", "groups"}, status.Details.Kind)
}

func (t transport) send(r *http.Request, refused string) (_ *http.Response, token string, _ error) {
	g, err := t.source(r.Context(), refused)
	if err != nil {
		if r.Body != nil {
			_ = r.Body.Close()
		}
		return nil, "", err
	}
	r = r.Clone(r.Context())
	r.Header.Set("Authorization", "Bearer "+g.Token)
	if g.Session != "" {
		r.Header.Set(HeaderSession, g.Session)
	}
	// Set the impersonation headers only if the request impersonates nobody else. Leave another name, such as one from --as, for the API
	// server to reject.
	if as := r.Header.Get("Impersonate-User"); g.Impersonates && (as == "" || as == g.User) {
		r.Header.Set("Impersonate-User", g.User)
		r.Header.Del("Impersonate-Group")
		for _, group := range g.Groups {
			r.Header.Add("Impersonate-Group", group)
		}
	}
	response, err := t.next.RoundTrip(r)
	return response, g.Token, err
}

// WrappedRoundTripper returns the underlying transport, so that client-go can find it.
func (t transport) WrappedRoundTripper() http.RoundTripper { return t.next }
