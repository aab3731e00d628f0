// Package hosting connects the web UI to the platform's login service. It is separate from package webui, so that the plugin does not link the
// login service.
package hosting

import (
	"context"
	"errors"
	"net/http"

	"k8s.io/client-go/rest"

	"github.com/steading-dev/steading/gate"
	"github.com/steading-dev/steading/gate/webui"
	"github.com/steading-dev/steading/internal/client"
)

// Page returns the [gate.Login.Page] for the login service at url. It watches claims until ctx is done.
func Page(ctx context.Context, url, pluginURL string) func(gate.Sessions) http.Handler {
	return func(sessions gate.Sessions) http.Handler {
		return webui.Hosted{URL: url, PluginURL: pluginURL, SessionOf: func(r *http.Request) (webui.Session, error) {
			person, err := sessions.Of(r)
			if errors.Is(err, gate.ErrSignedOut) {
				return webui.Session{}, webui.ErrSignedOut
			}
			if err != nil {
				return webui.Session{}, err
			}
			isListed := func() bool { return sessions.IsListed(person) }
			return webui.Session{ID: person.Session, User: person.Name, IsListed: isListed, Connect: func(ctx context.Context) (*rest.Config, error) {
				config, err := sessions.Config(ctx, person)
				if errors.Is(err, gate.ErrNoTenant) {
					return nil, client.ErrNoTenant
				}
				return config, err
			}}, nil
		}}.Handler(ctx)
	}
}
