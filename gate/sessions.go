package gate

import (
	"context"
	"net/http"

	"k8s.io/client-go/rest"

	"github.com/steading-dev/steading/gate/login"
)

// ErrNoTenant means that no Tenant lists a user or one of the user's groups.
const ErrNoTenant = login.ErrNoTenant

// ErrSignedOut means that a request has no valid session.
const ErrSignedOut = login.ErrSignedOut

// A Person is a user who is signed in at the login service's own host.
type Person = login.Person

// Sessions lets the hosted web UI identify the user of a request, and act as that user.
type Sessions interface {
	// Of returns the user who sent a request. It returns [ErrSignedOut] if there is no valid session, and another error if the session
	// cannot be checked now.
	Of(r *http.Request) (Person, error)
	// Config returns a client configuration that accesses the API server as a user whom Of has returned. It renews its own token.
	Config(ctx context.Context, p Person) (*rest.Config, error)
	// IsListed reports whether a Tenant lists a user or one of the user's groups. The role follows when that Tenant has been reconciled.
	IsListed(p Person) bool
}

type sessions struct {
	*login.Login
	// server is the API server's client configuration, without any credential.
	server *rest.Config
}

func (s sessions) Config(ctx context.Context, p Person) (*rest.Config, error) {
	source := s.Source(p)
	if _, err := source(ctx, ""); err != nil {
		return nil, err
	}
	config := rest.CopyConfig(s.server)
	config.Wrap(source.Wrap)
	return config, nil
}
