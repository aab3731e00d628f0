package api

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"slices"
	"strings"
)

// maxDepth is the deepest URL path at which the client probes for a server. It limits the number of requests.
const maxDepth = 3

// errBelowServer means that the URL points to a page below the server's base URL, such as a repository.
var errBelowServer = fmt.Errorf("%w: the URL is not the server's base URL", ErrNotForgejo)

// pages lists the first URL path segments that Forgejo and Gitea reserve, so no user or organization has these names.
var pages = []string{"-", "admin", "api", "explore", "issues", "notifications", "org", "pulls", "repo", "user"}

// locate refines the error for a response that did not come from the API. A server's base URL may include a path, so locate probes whether
// the API responds at a shorter path. If so, it only adds advice to the error, and does not switch to that URL: a pool configured with the
// URL of one repository must not silently serve a wider scope.
func (c *Client) locate(ctx context.Context, err error) error {
	u, invalid := url.Parse(c.server())
	if invalid != nil || u.Path == "" || !errors.Is(err, ErrNotForgejo) {
		return err
	}
	parts := strings.Split(strings.Trim(u.EscapedPath(), "/"), "/")
	for depth := min(len(parts)-1, maxDepth); depth >= 0; depth-- {
		server := strings.Join(append([]string{u.Scheme + "://" + u.Host}, parts[:depth]...), "/")
		if c.answersAt(ctx, server) {
			return failed(errBelowServer, "the URL is not the server's base URL: set %s.url to %s%s", c.forge.kind().Field(), server, c.scopeAdvice(parts[depth:]))
		}
	}
	return err
}

// answersAt reports whether the API responds at a URL. It sends no token, since another application may be served at that path.
func (c *Client) answersAt(ctx context.Context, server string) bool {
	ctx, cancel := context.WithTimeout(ctx, c.timeout)
	defer cancel()
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, server+"/api/v1/version", nil)
	if err != nil {
		return false
	}
	res, err := c.http.Do(req)
	if err != nil {
		return false
	}
	defer func() { _ = res.Body.Close() }()
	body, _ := io.ReadAll(io.LimitReader(res.Body, maxResponse))
	if res.StatusCode == http.StatusOK {
		return decodeVersion(body, new(Version)) == nil
	}
	// Also accept a 401 or 403 from the API, because a server may require authentication for every request.
	_, ours := message(res, body)
	return ours && (res.StatusCode == http.StatusUnauthorized || res.StatusCode == http.StatusForbidden)
}

// scopeAdvice returns advice on the scope that corresponds to the rest of the path, unless that scope is already set.
func (c *Client) scopeAdvice(rest []string) string {
	if len(rest) > 1 && rest[0] == "org" {
		rest = rest[1:2]
	}
	switch {
	case slices.Contains(pages, rest[0]):
	case len(rest) == 1 && c.scope != Organization(rest[0]):
		return fmt.Sprintf("; to serve that organization, also set %s.scope to {organization: %s}", c.forge.kind().Field(), rest[0])
	case len(rest) > 1 && c.scope != Repository(rest[0], strings.TrimSuffix(rest[1], ".git")):
		return fmt.Sprintf("; to serve that repository, also set %s.scope to {repository: %s/%s}", c.forge.kind().Field(), rest[0], strings.TrimSuffix(rest[1], ".git"))
	}
	return ""
}
