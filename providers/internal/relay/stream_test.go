package relay

import (
	"bytes"
	"context"
	"io"
	"net/http"
	"net/http/httptest"
	"testing"

	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/remotecommand"
)

// call runs a stream against client-go's client.
func call(ctx context.Context, t *testing.T, handle http.HandlerFunc) error {
	t.Helper()
	server := httptest.NewServer(handle)
	defer server.Close()
	e, err := remotecommand.NewWebSocketExecutor(&rest.Config{Host: server.URL}, http.MethodGet, server.URL)
	must(t, err)
	return e.StreamWithContext(ctx, remotecommand.StreamOptions{Stdout: io.Discard})
}

func TestAStreamEndsWhenTheCallerDisconnects(t *testing.T) {
	ctx, leave := context.WithCancel(t.Context())
	defer leave()
	ended := make(chan error, 1)
	_ = call(ctx, t, func(w http.ResponseWriter, r *http.Request) {
		Stream(w, r, func(ctx context.Context, s Streams) error {
			leave()
			<-ctx.Done()
			_, err := io.ReadAll(s.Stdin)
			ended <- err
			return nil
		})
	})
	if <-ended == nil {
		t.Error("the input looks complete")
	}
}

func TestAnInterruptedStreamReturnsAnError(t *testing.T) {
	err := call(t.Context(), t, func(w http.ResponseWriter, r *http.Request) {
		ctx, stop := context.WithCancel(r.Context())
		defer stop()
		Stream(w, r.WithContext(ctx), func(ctx context.Context, _ Streams) error {
			stop()
			return ctx.Err()
		})
	})
	if err == nil {
		t.Error("the caller got no error")
	}
}

type recorder struct {
	bytes.Buffer
	closed bool
}

func (r *recorder) Close() error {
	r.closed = true
	return nil
}

func FuzzInput(f *testing.F) {
	for _, seed := range []string{"", "\x00text", "\x01text", "\xff", "\xff\x00", "\xff\x04", "\x04{\"Width\":80,\"Height\":24}", "\x04{\"Width\":-1}"} {
		f.Add([]byte(seed))
	}
	f.Fuzz(func(t *testing.T, message []byte) {
		stdin := &recorder{}
		in := input{stdin: stdin, sizes: make(chan Size, 1)}
		in.sizes <- Size{} // An unread terminal size must not block the next one.
		in.deliver(bytes.NewReader(message))
		want, isInput := bytes.CutPrefix(message, []byte{0})
		if !isInput {
			want = nil
		}
		if !bytes.Equal(stdin.Bytes(), want) || stdin.closed != bytes.HasPrefix(message, []byte{255, 0}) {
			t.Errorf("%q gives the input %q, closed %t", message, stdin.Bytes(), stdin.closed)
		}
	})
}
