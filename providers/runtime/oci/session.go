package oci

import (
	"context"
	"errors"
	"net/http"
	"net/url"
	"strings"

	"github.com/google/go-containerregistry/pkg/authn"
	"github.com/google/go-containerregistry/pkg/name"
	"github.com/google/go-containerregistry/pkg/v1/remote/transport"
)

// A session holds the connection state for reading one repository.
type session struct {
	guard      *guard
	http       *http.Client
	base       string
	host       string
	credential bool // a credential is sent
	open       bool // the registry requires no authentication
	tokens     bool // the registry has a token service
}

// read calls ask with each of the repository's credentials until one is accepted.
func (c Client) read(ctx context.Context, repo name.Repository, limit int64, ask func(*session) error) error {
	s, err := c.session(ctx, repo, limit)
	if err != nil {
		return err
	}
	credentials := c.Credentials.For(repo.RegistryStr(), repo.RepositoryStr())
	if s.credential = len(credentials) > 0; !s.credential {
		return s.try(ctx, repo, authn.Anonymous, ask)
	}
	var refusal error
	for _, login := range credentials {
		err := s.try(ctx, repo, authn.FromConfig(authn.AuthConfig{Username: login.Username, Password: login.Password}), ask)
		if !denied(err) && !errors.Is(err, ErrAbsent) {
			return err
		}
		// Prefer "denied" to "absent": the rejected credential may be the only one that could see the repository.
		if !denied(refusal) {
			refusal = err
		}
	}
	return refusal
}

// session pings the registry for its authentication scheme, and returns a session.
func (c Client) session(ctx context.Context, repo name.Repository, limit int64) (*session, error) {
	host := repo.RegistryStr()
	g := guard{inner: c.transport(), trusted: []string{host}, insecure: c.Insecure, limit: limit}
	challenge, err := transport.Ping(ctx, repo.Registry, new(g))
	if err != nil {
		return nil, err
	}
	s := &session{guard: &g, open: challenge.Scheme == "", tokens: strings.EqualFold(challenge.Scheme, "bearer"), base: "https://" + host, host: host}
	if challenge.Insecure {
		s.base = "http://" + host
	}
	if realm, err := url.Parse(challenge.Parameters["realm"]); err == nil && s.tokens {
		g.trusted = []string{host, realm.Host}
	}
	return s, nil
}

// try calls ask with one credential. It returns ErrHidden if the registry accepts the caller but denies access to the repository, because
// the repository may simply not exist. For a missing repository, GHCR's token service responds with 403, and Docker Hub issues a token that
// then gets a 401.
func (s *session) try(ctx context.Context, repo name.Repository, auth authn.Authenticator, ask func(*session) error) error {
	t, err := transport.NewWithContext(ctx, repo.Registry, auth, s.guard, []string{repo.Scope(transport.PullScope)})
	if statusOf(err) == http.StatusForbidden && (!s.credential || s.logsIn(ctx, repo.Registry, auth)) {
		return ErrHidden
	}
	if err != nil {
		return err
	}
	s.http = &http.Client{Transport: t, CheckRedirect: checkRedirect}
	err = ask(s)
	if answer, ok := errors.AsType[*transport.Error](err); ok && s.tokens && denied(err) && len(answer.Errors) > 0 {
		return ErrHidden
	}
	return err
}

// logsIn reports whether the token service accepts a credential in a request without a repository scope.
func (s *session) logsIn(ctx context.Context, registry name.Registry, auth authn.Authenticator) bool {
	_, err := transport.NewWithContext(ctx, registry, auth, s.guard, nil)
	return err == nil
}

func denied(err error) bool {
	return statusOf(err) == http.StatusUnauthorized || statusOf(err) == http.StatusForbidden
}
