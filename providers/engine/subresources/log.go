package subresources

import (
	"context"
	"net/http"
	"net/url"
	"strconv"
	"time"

	kerrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/steading-dev/steading/providers/engine"
	"github.com/steading-dev/steading/providers/internal/relay"
)

// serveLog serves a container's log. It uses a relay stream, which unlike a plain response body can end with an error. It merges stdout and
// stderr, as a pod's log does.
func serveLog(w http.ResponseWriter, r *http.Request, c container) error {
	o, err := logOptions(r.URL.Query(), time.Now())
	if err != nil {
		return err
	}
	relay.Stream(w, r, func(ctx context.Context, s relay.Streams) error {
		return c.engine.Logs(ctx, c.ID, o, s.Stdout, s.Stdout)
	})
	return nil
}

// logOptions reads follow, sinceSeconds and tailLines, which mean the same as for pods.
func logOptions(query url.Values, now time.Time) (engine.LogOptions, error) {
	o := engine.LogOptions{Follow: query.Get("follow") == "true"}
	if query.Has("sinceSeconds") {
		seconds, err := strconv.ParseInt(query.Get("sinceSeconds"), 10, 32)
		if err != nil || seconds < 1 {
			return o, kerrors.NewBadRequest("sinceSeconds must be a number above 0")
		}
		o.Since = now.Add(-time.Duration(seconds) * time.Second)
	}
	if query.Has("tailLines") {
		var err error
		if o.Tail, err = strconv.Atoi(query.Get("tailLines")); err != nil || o.Tail < 0 {
			return o, kerrors.NewBadRequest("tailLines must be 0 or more")
		}
		if o.Tail == 0 { // Use Since instead: an engine treats a Tail of 0 as all lines.
			o.Since = now
		}
	}
	return o, nil
}
