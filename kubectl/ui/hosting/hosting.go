// Package hosting joins the page to the platform's login. It is apart from the page, so that the plugin does not contain the login.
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

// Page returns the [gate.Login.Page] of a login at a URL. It follows claims until ctx ends.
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
