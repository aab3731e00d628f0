// Package hosting connects the web UI to the platform's login service. It is separate from package ui, so that the plugin does not link the
// login service.
package hosting

import (
	"context"
	"errors"
	"net/http"

	"k8s.io/client-go/rest"

	"github.com/steading-dev/steading/gate"
	"github.com/steading-dev/steading/kubectl/client"
	"github.com/steading-dev/steading/kubectl/ui"
)

// Page returns the [gate.Login.Page] for the login service at url. It watches claims until ctx is done.
func Page(ctx context.Context, url, pluginURL string) func(gate.Sessions) http.Handler {
	return func(sessions gate.Sessions) http.Handler {
		return ui.Hosted{URL: url, PluginURL: pluginURL, SessionOf: func(r *http.Request) (ui.Session, error) {
			person, err := sessions.Of(r)
			if errors.Is(err, gate.ErrSignedOut) {
				return ui.Session{}, ui.ErrSignedOut
			}
			if err != nil {
				return ui.Session{}, err
			}
			return ui.Session{ID: person.Session, User: person.Name, Connect: func(ctx context.Context) (*rest.Config, error) {
				config, err := sessions.Config(ctx, person)
				if errors.Is(err, gate.ErrNoTenant) {
					return nil, client.ErrNoTenant
				}
				return config, err
			}}, nil
		}}.Handler(ctx)
	}
}
