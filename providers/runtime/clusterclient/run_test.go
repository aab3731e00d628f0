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

func TestRunDistinguishesAFailureFromAnUnknownResult(t *testing.T) {
	const failed = "\x03" + `{"status":"Failure","details":{"causes":[{"reason":"ExitCode","message":"3"}]}}`
	const psql = "ERROR:  no column\nLINE 1: SET phon = 1\n            ^\n"
	noise := slices.Repeat([]string{"\x01" + strings.Repeat("a", 32<<10), "\x02" + strings.Repeat("b\n", 16<<10)}, 40)
	for want, messages := range map[string][]string{
		"b: <nil>":                                               append(noise, "\x03"+`{"status":"Success"}`),
		"no such table: exit code 3":                             {"\x02first\nno such", "\x02 table\n", failed},
		"ERROR:  no column: exit code 3":                         {"\x01UPDATE 3\n", "\x02" + psql, failed},
		": the command did not start: there is no env":           {"\x03" + `{"status":"Failure","message":"there is no env"}`},
		"working: " + ErrUnfinished.Error():                      {"\x02working"},
		": the cluster returned status 403 for the exec request": nil,
	} {
		s := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if messages == nil {
				w.WriteHeader(http.StatusForbidden)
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
		printed, err := run(t.Context(), Bounded(RefuseRedirects(s.Client().Transport)), s.URL)
		if got := fmt.Sprintf("%s: %v", printed.Complaint, err); got != want {
			t.Errorf("got %.100q, want %q", got, want)
		}
		if strings.HasPrefix(want, "ERROR") && printed.Tail != "UPDATE 3\n"+psql || len(printed.Tail) > maxTail || strings.HasPrefix(printed.Tail, "a") {
			t.Errorf("the output has %d bytes, and begins with %.100q", len(printed.Tail), printed.Tail)
		}
		s.Close()
	}
}
