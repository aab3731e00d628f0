package clusterclient

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"

	"github.com/coder/websocket"
)

func TestExecThroughAContextsTransport(t *testing.T) {
	for want, messages := range map[string][]string{
		"ab <nil>":                        {"\x01", "\x01a", "\x01b", "\x03" + `{"status":"Success"}`},
		"the command failed: exit code 1": {"\x01a", "\x03" + `{"status":"Failure","message":"exit code 1"}`},
		"the command printed more than":   slices.Repeat([]string{"\x01" + strings.Repeat("a", maxOutput/2)}, 3),
		"read limited":                    {strings.Repeat("\x01", 2*maxOutput)},
		"close frame":                     {"\x01a"},
	} {
		s := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if accept := r.Header.Get("Accept"); accept != "" && !strings.Contains(accept, "*/*") { // The kubelet does the same.
				w.WriteHeader(http.StatusNotAcceptable)
				return
			}
			conn, err := websocket.Accept(w, r, &websocket.AcceptOptions{Subprotocols: []string{execProtocol}})
			if err != nil {
				return
			}
			for _, m := range messages {
				_ = conn.Write(r.Context(), websocket.MessageBinary, []byte(m))
			}
			_ = conn.Close(websocket.StatusNormalClosure, "")
		}))
		s.EnableHTTP2 = true
		s.StartTLS()
		out, err := exec(t.Context(), Bounded(RefuseRedirects(s.Client().Transport)), s.URL)
		if got := fmt.Sprintf("%s %v", out, err); !strings.Contains(got, want) {
			t.Errorf("got %q, want %q", got, want)
		}
		s.Close()
	}
}
