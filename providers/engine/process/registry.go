package process

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"time"

	"github.com/distribution/reference"
	"github.com/google/go-containerregistry/pkg/authn"
	"github.com/google/go-containerregistry/pkg/name"
	"github.com/google/go-containerregistry/pkg/v1/remote"
	"github.com/google/go-containerregistry/pkg/v1/remote/transport"

	"github.com/steading-dev/steading/providers/engine"
	"github.com/steading-dev/steading/providers/engine/imagename"
)

func newRegistryTransport(dial Dialer) *http.Transport {
	return &http.Transport{DialContext: dial, TLSHandshakeTimeout: 30 * time.Second, IdleConnTimeout: time.Minute, ForceAttemptHTTP2: true}
}

// tlsOnly is a transport that rejects plain HTTP, except to the hosts that it lists as exceptions. Without it, go-containerregistry would
// fall back to plain HTTP for every private IP address.
type tlsOnly struct {
	next   http.RoundTripper
	except []string
}

func (t tlsOnly) RoundTrip(r *http.Request) (*http.Response, error) {
	if r.URL.Scheme != "https" && !slices.Contains(t.except, r.URL.Host) {
		return nil, fmt.Errorf("%s is not listed in the provider config's process.plainHTTPRegistries", r.URL.Host)
	}
	return t.next.RoundTrip(r)
}

// locate returns an image's reference, and the options for accessing its registry. The reference prints in the normalized form of
// [imagename.Parse].
func (e *Engine) locate(ctx context.Context, image string, logins engine.Logins) (name.Reference, []remote.Option, error) {
	named, err := imagename.Parse(image)
	if err != nil {
		return nil, nil, err
	}
	var naming []name.Option
	if slices.Contains(e.options.PlainHTTPRegistries, reference.Domain(named)) {
		naming = append(naming, name.Insecure)
	}
	ref, err := name.ParseReference(named.String(), naming...)
	if err != nil {
		return nil, nil, fmt.Errorf("%w: %w", engine.ErrInvalid, err)
	}
	options := []remote.Option{remote.WithContext(ctx), remote.WithTransport(tlsOnly{smallManifests{e.registries}, e.options.PlainHTTPRegistries})}
	if login := imagename.Login(named, logins); login != (engine.Login{}) {
		options = append(options, remote.WithAuth(&authn.Basic{Username: login.Username, Password: login.Password}))
	}
	return ref, options, nil
}

// RemoteDigest queries the registry directly, without involving the node.
func (e *Engine) RemoteDigest(ctx context.Context, image string, logins engine.Logins) (string, error) {
	ref, options, err := e.locate(ctx, image, logins)
	if err != nil {
		return "", err
	}
	found, err := remote.Head(ref, options...)
	if err != nil {
		return "", registryError(ctx, "look up", image, err)
	}
	return found.Digest.String(), nil
}

// registryError wraps an error from a registry. It omits the response body. Otherwise a tenant could read responses from any server that
// the provider can reach, by naming it as a registry.
func registryError(ctx context.Context, verb, image string, err error) error {
	switch refusal, refused := errors.AsType[*transport.Error](err); {
	case err == nil:
		return nil
	case ctx.Err() != nil:
		err = ctx.Err()
	case refused && refusal.StatusCode == http.StatusNotFound:
		err = engine.ErrNotFound
	case refused:
		err = fmt.Errorf("the registry answers %d %s", refusal.StatusCode, http.StatusText(refusal.StatusCode))
	}
	return fmt.Errorf("cannot %s %s: %w", verb, image, err)
}
