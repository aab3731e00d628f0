package clusterclient

import (
	"context"
	"net"
	"strings"
	"testing"
	"time"

	"k8s.io/client-go/rest"
)

// Registering an unresponsive cluster must not block.
func TestRegisteringAnUnresponsiveClusterDoesNotBlock(t *testing.T) {
	l, err := net.Listen("tcp", "127.0.0.1:0") // The listener accepts connections and never responds.
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = l.Close() })
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	clusterSet := New()
	go func() { _ = clusterSet.Start(ctx) }()
	began := time.Now()
	if err := clusterSet.Add("acme-edge", Context, &rest.Config{Host: "http://" + l.Addr().String()}); err != nil {
		t.Errorf("it cannot be made known: %v", err)
	}
	clusterSet.Remove("acme-edge")
	if took := time.Since(began); took >= requestTimeout {
		t.Errorf("it took %s", took)
	}
}

func TestNameOf(t *testing.T) {
	if got := NameOf("acme", "platform"); got != "platform" {
		t.Errorf("the platform's own cluster is called %s", got)
	}
	if a, b := NameOf("acme", "edge"), NameOf("globex", "edge"); a == b {
		t.Errorf("two tenants' contexts are one: %s", a)
	}
	for _, context := range []string{"platform", "edge", "edge-2"} {
		err := &UnreachableError{Context: NameOf("acme", context), Err: errUnknownContext}
		if !strings.HasPrefix(err.Error(), "cannot reach the cluster of context "+context+": ") {
			t.Errorf("context %s is not told by its name: %v", context, err)
		}
	}
}
