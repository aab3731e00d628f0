package process

import (
	"context"
	"crypto/ed25519"
	"encoding/pem"
	"errors"
	"io"
	"net"
	"net/url"
	"os/exec"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"golang.org/x/crypto/ssh"
)

func FuzzAShellGetsEachArgumentAsItIs(f *testing.F) {
	for _, seed := range []string{"", "a b", "'", `'\''`, "$(echo x) `echo y` $HOME * ; \n\\", installScript} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, arg string) {
		arg = strings.ReplaceAll(arg[:min(len(arg), 4096)], "\x00", "")
		got, err := exec.Command("sh", "-c", commandLine([]string{"printf", "[%s]", arg})).Output()
		if err != nil || string(got) != "["+arg+"]" {
			t.Errorf("%q arrives as %q, %v", arg, got, err)
		}
	})
}

func TestCallsToASilentNodeShareOneHandshakeAndCanBeCancelled(t *testing.T) {
	key, err := ssh.MarshalPrivateKey(ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize)), "")
	if err != nil {
		t.Fatal(err)
	}
	ours, node := net.Pipe()
	var dials atomic.Int32
	e, err := New(Options{Endpoint: &url.URL{Host: "node"}, PrivateKey: pem.EncodeToMemory(key), Dial: func(context.Context, string, string) (net.Conn, error) {
		dials.Add(1)
		return ours, nil
	}})
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(t.Context())
	var calls sync.WaitGroup
	for range 20 {
		calls.Go(func() {
			if err := e.Ping(ctx); !errors.Is(err, context.Canceled) {
				t.Errorf("got %v", err)
			}
		})
	}
	_, err = node.Read(make([]byte, 1))
	cancel()
	calls.Wait()
	if err := errors.Join(err, e.Close()); err != nil {
		t.Fatal(err)
	}
	if _, err := io.ReadAll(node); err != nil || dials.Load() != 1 {
		t.Errorf("%d connections, which ended with %v", dials.Load(), err)
	}
}

func TestTheOutputOfANodeIsBounded(t *testing.T) {
	var l lastLine
	_, _ = io.WriteString(&l, strings.Repeat("welcome\n", 1000)+"Linux x86_64 0\n")
	if l.String() != "Linux x86_64 0" || len(l.text) > 512 {
		t.Errorf("got %q of %d bytes", &l, len(l.text))
	}
}
