package egressproto

import (
	"context"
	"io"
	"net"
	"net/http"
	"time"

	"github.com/steading-dev/steading/apis/names"
)

const (
	// MaxReport is the maximum size of a [Report] in bytes.
	MaxReport    = 64 << 10
	fetchTimeout = 2 * time.Second
)

// FetchReport requests a proxy's report over a connection from dial. It returns false if there is no valid response in time.
func FetchReport(ctx context.Context, dial func(ctx context.Context, network, address string) (net.Conn, error)) (Report, bool) {
	ctx, cancel := context.WithTimeout(ctx, fetchTimeout)
	defer cancel()
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, "http://"+names.EgressReportHost+"./", nil)
	if err != nil {
		return Report{}, false
	}
	response, err := (&http.Transport{DialContext: dial, DisableKeepAlives: true, MaxResponseHeaderBytes: MaxReport}).RoundTrip(request)
	if err != nil {
		return Report{}, false
	}
	defer response.Body.Close()                                     //nolint:errcheck // A close error does not matter after reading.
	body, _ := io.ReadAll(io.LimitReader(response.Body, MaxReport)) // An incomplete report is not valid JSON.
	return LastReport(body)
}
