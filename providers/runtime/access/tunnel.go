package access

import (
	"context"
	"fmt"
	"io"
	"net/http"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/providers/internal/relay"
	"github.com/steading-dev/steading/providers/runtime/cluster"
)

// tunnel returns the relay API that forwards TCP connections to the API server of a Context. The caller establishes TLS with that API
// server and uses its own token, so the provider supplies only the network path.
func tunnel(endpoints cluster.Endpoints) relay.API {
	serve := func(w http.ResponseWriter, r *http.Request, tenant, name string) error {
		at, err := endpoints.Of(r.Context(), tenant, name)
		if err != nil {
			return err
		}
		relay.Stream(w, r, func(ctx context.Context, s relay.Streams) error { return proxyStreams(ctx, at, s) })
		return nil
	}
	return relay.API{Group: names.ClusterRelay, Subresources: map[string]relay.Subresource{"contexts/portforward": {Verb: "create", Serve: serve}}}
}

// proxyStreams copies data in both directions until either side closes. Copy errors are ignored, because the caller's TLS layer detects a
// truncated stream.
func proxyStreams(ctx context.Context, at cluster.Endpoint, s relay.Streams) error {
	conn, err := at.Dial(ctx)
	if err != nil {
		return fmt.Errorf("the provider cannot reach %s: %w", at.Server, err)
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	context.AfterFunc(ctx, func() { _ = conn.Close() })
	go func() {
		defer cancel()
		_, _ = io.Copy(conn, s.Stdin)
	}()
	_, _ = io.Copy(s.Stdout, conn)
	return nil
}
