package cluster

import (
	"encoding/base64"
	"strings"
	"testing"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/addressfilter"
)

func TestACorrectedTokenTakesEffect(t *testing.T) {
	w := newWorld(t, tokenIn("edge-admin", base64.StdEncoding.EncodeToString([]byte(goodToken))))
	w.until("the hint", func(mg *v1alpha1.Cluster, _ error) bool {
		return strings.Contains(mg.GetCondition(xpv2.TypeReady).Message, "still base64 encoded")
	})
	w.put(tokenIn("edge-admin", goodToken))
	w.until("ready", ready)
}

func TestABase64EncodedCertificateIsReported(t *testing.T) {
	w := newWorld(t)
	cert, key := w.server.ca.issue(t, nil)
	s := tokenIn("edge-admin", "")
	s.Data = map[string][]byte{keyCert: base64.StdEncoding.AppendEncode(nil, cert), keyKey: base64.StdEncoding.AppendEncode(nil, key)}
	w.put(s)
	of, err := (&external{connector: w.c}).readOffer(t.Context(), w.get())
	if err != nil || !of.endpoint.Credential.equal(Credential{cert: cert, key: key}) {
		t.Errorf("it was not decoded: %v", err)
	}
}

func TestAnEquivalentServerURLDoesNotCountAsAMove(t *testing.T) {
	w := newWorld(t, tokenIn("edge-admin", goodToken))
	// Store the URL with an explicit port 443, as earlier releases did.
	e := &external{connector: w.c, proof: &offer{endpoint: Endpoint{Server: "https://edge.example:443"}}}
	if err := e.storeVerified(t.Context(), w.get()); err != nil {
		t.Fatal(err)
	}
	k, err := e.readStored(t.Context(), w.get())
	if err != nil {
		t.Fatal(err)
	}
	for server, moves := range map[string]bool{"https://edge.example": false, "HTTPS://Edge.Example:443/": false, "https://edge.example:6443": true} {
		to, err := NewEndpoint(server, w.server.ca.pem, Credential{}, addressfilter.Policy{})
		if err != nil || k.moves(&offer{endpoint: to}) != moves {
			t.Errorf("%s: want a move: %t; %v", server, moves, err)
		}
	}
}
