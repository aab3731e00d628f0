package client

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
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/remotecommand"
	"k8s.io/streaming/pkg/httpstream"

	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/internal/client/localport"
)

// A Relay is a client for a provider's aggregated API, which forwards streams to one claim or Workload.
type Relay struct {
	platform *Client
	// object is the path of the claim or Workload, as RESOURCE/NAME.
	group, namespace, object string
	// request creates an AccessRequest in the namespace.
	request  func(context.Context, runtimev1.AccessRequestSpec) (*runtimev1.AccessRequestStatus, error)
	awaiting sync.Mutex
}

func (t *Target) relayTo(group, object string) *Relay {
	return &Relay{platform: t.Client, group: group, namespace: t.Env.Namespace, object: object, request: t.request}
}

// WorkloadRelay returns the relay to an operator's Workload.
func (c *Client) WorkloadRelay(name string) *Relay {
	request := func(ctx context.Context, spec runtimev1.AccessRequestSpec) (*runtimev1.AccessRequestStatus, error) {
		spec.Workload = name
		return requestAccess(ctx, c, names.SystemNamespace, "Workload "+name, spec)
	}
	return &Relay{platform: c, group: names.MachineRelay, namespace: names.SystemNamespace, object: "workloads/" + name, request: request}
}

// Logs writes the log of a container on a machine.
func (r *Relay) Logs(ctx context.Context, o LogOptions, out io.Writer) error {
	return r.Stream(ctx, "log", o.query(), remotecommand.StreamOptions{Stdout: out})
}

// Stream connects to a subresource of the relay's object. The aggregated API is registered only on demand, so if the connection fails,
// Stream requests the registration and retries.
func (r *Relay) Stream(ctx context.Context, subresource string, query url.Values, s remotecommand.StreamOptions) error {
	cfg, at, err := r.platform.Locate(path.Join(names.RelayPath(r.group), "namespaces", r.namespace, r.object, subresource), query)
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
		if err := r.Await(ctx); err != nil {
			return err
		}
	}
}

func unregistered(err error) bool {
	return kerrors.IsNotFound(err) || kerrors.IsServiceUnavailable(err)
}

// Await waits until the API server serves the relay's aggregated API. If the API is not served yet, it first requests the registration with
// an AccessRequest.
func (r *Relay) Await(ctx context.Context) error {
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
	if _, err := r.request(ctx, runtimev1.AccessRequestSpec{Type: runtimev1.AccessRelay}); err != nil {
		return err
	}
	if err := Poll(ctx, ProviderTimeout, served); !errors.Is(err, ErrTimeout) {
		return err
	}
	return fmt.Errorf("the platform does not serve %s: ask its operator to check that the API server can reach the provider's port 9443", r.group)
}

// Carrier returns a carrier that forwards each connection as the input and output of a stream.
func (r *Relay) Carrier(query url.Values) localport.Carrier {
	return func(ctx context.Context, conn io.ReadWriter) error {
		return r.Stream(ctx, "portforward", query, remotecommand.StreamOptions{Stdin: conn, Stdout: conn})
	}
}

// Locate returns the client's config, and the URL of a path on its server.
func (c *Client) Locate(absPath string, query url.Values) (*rest.Config, *url.URL, error) {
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
