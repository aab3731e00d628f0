package enter

import (
	"context"
	"io"
	"net/http"
	"net/url"
	"sync/atomic"

	"k8s.io/apimachinery/pkg/util/httpstream"
	"k8s.io/client-go/tools/remotecommand"
)

func (p pod) executors(subresource string, query url.Values) (webSocket, bySPDY remotecommand.Executor, _ error) {
	cfg, at, err := p.via.Locate(p.path(subresource), query)
	if err != nil {
		return nil, nil, err
	}
	if webSocket, err = remotecommand.NewWebSocketExecutor(cfg, http.MethodGet, at.String()); err != nil {
		return nil, nil, err
	}
	bySPDY, err = remotecommand.NewSPDYExecutor(cfg, http.MethodPost, at)
	return webSocket, bySPDY, err
}

func (p pod) exec(ctx context.Context, query url.Values, s remotecommand.StreamOptions) error {
	return p.stream(ctx, "exec", query, s)
}

func (p pod) stream(ctx context.Context, subresource string, query url.Values, s remotecommand.StreamOptions) error {
	first, second, err := p.executors(subresource, query)
	if err != nil {
		return err
	}
	if err := first.StreamWithContext(ctx, s); !needsSPDY(err) {
		return err
	}
	return second.StreamWithContext(ctx, s)
}

// execInBulk prefers SPDY, which the API server passes on as it is, where it has to translate each frame of a WebSocket. A proxy may
// refuse SPDY in any words, so every failure before the first byte leads to a WebSocket.
func (p pod) execInBulk(ctx context.Context, query url.Values, s remotecommand.StreamOptions) error {
	second, first, err := p.executors("exec", query)
	if err != nil {
		return err
	}
	input := &watchedReader{from: s.Stdin}
	s.Stdin = input
	if err := first.StreamWithContext(ctx, s); err == nil || input.read.Load() || ctx.Err() != nil {
		return err
	}
	return second.StreamWithContext(ctx, s)
}

// A watchedReader knows whether anybody has begun to read.
type watchedReader struct {
	from io.Reader
	read atomic.Bool
}

func (r *watchedReader) Read(p []byte) (int, error) {
	r.read.Store(true)
	return r.from.Read(p)
}

func needsSPDY(err error) bool {
	return httpstream.IsUpgradeFailure(err) || httpstream.IsHTTPSProxyError(err)
}
