package gate

import (
	"context"
	"errors"
	"net/http"

	"k8s.io/client-go/rest"
)

// ErrNoTenant means that no Tenant names a person or one of their groups.
var ErrNoTenant = errors.New("no Tenant names you")

// A Person has signed in at the login's own host.
type Person struct {
	// Name and Groups are those at the API server.
	Name   string
	Groups []string
}

// Sessions tell the hosted page who asks, and let it act as them.
type Sessions interface {
	// Of returns who has sent a request. It is false once the session has ended, and asks no server.
	Of(r *http.Request) (Person, bool)
	// Config reaches the API server as a person that Of has returned. It renews its own token.
	Config(ctx context.Context, p Person) (*rest.Config, error)
}
