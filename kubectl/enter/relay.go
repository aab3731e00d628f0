package enter

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"path"
	"sync"

	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/util/httpstream"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/remotecommand"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/kubectl/client"
)

// A relay is a provider's aggregated API, for one claim or Workload.
type relay struct {
	platform *client.Client
	// object is resource/name.
	group, namespace, object string
	// request creates an AccessRequest in the namespace.
	request  func(context.Context, requestSpec) (*requestStatus, error)
	awaiting sync.Mutex
}

func (v *visit) relayTo(group, object string) *relay {
	return &relay{platform: v.platform, group: group, namespace: v.env.Namespace, object: object, request: v.request}
}

// stream connects to a subresource. A relay is registered only on request, so the first try may fail.
func (r *relay) stream(ctx context.Context, subresource string, query url.Values, s remotecommand.StreamOptions) error {
	cfg, at, err := locate(r.platform, path.Join(names.RelayPath(r.group), "namespaces", r.namespace, r.object, subresource), query)
	if err != nil {
		return err
	}
	for retries := 2; ; retries-- {
		e, err := remotecommand.NewWebSocketExecutor(cfg, http.MethodGet, at.String())
		if err != nil {
			return err
		}
		err = e.StreamWithContext(ctx, s)
		refused, ok := errors.AsType[*httpstream.UpgradeFailureError](err)
		if !ok {
			return err
		}
		if retries == 0 || errors.As(refused.Cause, new(*kerrors.StatusError)) && !unregistered(refused.Cause) {
			return refused.Cause
		}
		if err := r.await(ctx); err != nil {
			return err
		}
	}
}

func unregistered(err error) bool {
	return kerrors.IsNotFound(err) || kerrors.IsServiceUnavailable(err)
}

// await asks for the relay unless it is served, and waits until it is.
func (r *relay) await(ctx context.Context) error {
	r.awaiting.Lock()
	defer r.awaiting.Unlock()
	api, err := r.platform.REST()
	if err != nil {
		return err
	}
	served := func() (bool, error) {
		if err := api.Get().AbsPath(names.RelayPath(r.group)).Do(ctx).Error(); !unregistered(err) {
			return true, err
		}
		return false, nil
	}
	if ok, err := served(); ok {
		return err
	}
	if _, err := r.request(ctx, requestSpec{Type: "Relay"}); err != nil {
		return err
	}
	if err := client.Poll(ctx, patience, served); !errors.Is(err, client.ErrTimeout) {
		return err
	}
	return fmt.Errorf("the platform does not serve %s: ask its operator whether the API server reaches the provider's port 9443", r.group)
}

// carrier carries each connection as the input and output of a stream.
func (r *relay) carrier(query url.Values) carrier {
	return func(ctx context.Context, conn io.ReadWriter) error {
		return r.stream(ctx, "portforward", query, remotecommand.StreamOptions{Stdin: conn, Stdout: conn})
	}
}

// locate returns a caller's config, and the URL of a path on its server.
func locate(c *client.Client, absPath string, query url.Values) (*rest.Config, *url.URL, error) {
	cfg, err := c.Config()
	if err != nil {
		return nil, nil, err
	}
	at, _, err := rest.DefaultServerUrlFor(cfg)
	if err != nil {
		return nil, nil, err
	}
	at.Path, at.RawQuery = path.Join("/", at.Path, absPath), query.Encode()
	return cfg, at, nil
}
