package cluster

import (
	"bytes"
	"crypto/sha256"
	"crypto/tls"
	"crypto/x509"
	"encoding/hex"
	"fmt"
	"net/http"
	"net/url"
	"time"

	"k8s.io/client-go/rest"

	"github.com/steading-dev/steading/apis/seal"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/addressfilter"
	"github.com/steading-dev/steading/providers/internal/cabundle"
	"github.com/steading-dev/steading/providers/runtime/clusterclient"
)

// A cluster counts as unreachable after these timeouts.
const (
	dialTimeout    = 10 * time.Second
	requestTimeout = 10 * time.Second
	// A connection that has been idle for pingAfterIdle is pinged, and closed if no reply arrives within pingTimeout.
	pingAfterIdle = 5 * time.Second
	pingTimeout   = 5 * time.Second
)

// An Endpoint holds everything needed to connect to a cluster.
type Endpoint struct {
	// Server is https://host:port.
	Server string
	// CA is the PEM-encoded certificate authority that must have signed the API server's certificate. No other authority is trusted.
	CA         []byte
	Credential Credential
	// Policy restricts the IP addresses that may be dialed.
	Policy addressfilter.Policy
}

// NewEndpoint validates the server and the CA and returns an Endpoint.
func NewEndpoint(server string, ca []byte, c Credential, p addressfilter.Policy) (Endpoint, error) {
	e := Endpoint{Server: seal.NormalServer(server), CA: ca, Credential: c, Policy: p}
	u, err := url.Parse(e.Server)
	switch {
	case err != nil:
		return Endpoint{}, problem(steading.ReasonAddressRefused, "spec.server is not a URL: use the form https://host:port")
	case u.Scheme != "https":
		return Endpoint{}, problem(steading.ReasonAddressRefused, "spec.server has the scheme %q: only https is supported", u.Scheme)
	case u.Hostname() == "" || u.User != nil || u.Path != "" || u.RawQuery != "" || u.Fragment != "":
		return Endpoint{}, problem(steading.ReasonAddressRefused, "spec.server has to be https://host:port, without user, path, query or fragment")
	}
	if _, err := roots(ca); err != nil {
		return Endpoint{}, err
	}
	return e, nil
}

// roots parses spec.caBundle.
func roots(bundle []byte) (*x509.CertPool, error) {
	const wanted = "Provide the CA that signed the API server's certificate as PEM or base64-encoded PEM, not as a file name"
	pool, err := cabundle.Parse(bundle)
	if err != nil {
		return nil, problem(steading.ReasonCAMismatch, "cannot use spec.caBundle: %s. %s", err, wanted)
	}
	return pool, nil
}

// sameConnection reports whether both endpoints have the same server, CA and credential.
func (e Endpoint) sameConnection(o Endpoint) bool {
	return e.Server == o.Server && bytes.Equal(e.CA, o.CA) && e.Credential.equal(o.Credential)
}

// key returns a hash that identifies the endpoint without revealing its credential.
func (e Endpoint) key() string {
	h := sha256.New()
	for _, part := range [][]byte{[]byte(e.Server), e.CA, []byte(e.Credential.token), e.Credential.cert, e.Credential.key, []byte(e.Policy.Key())} {
		fmt.Fprintf(h, "%d:", len(part)) //nolint:errcheck // Writing to a hash never fails.
		h.Write(part)
	}
	return hex.EncodeToString(h.Sum(nil))
}

// Config returns the endpoint's REST config. It has no timeout, so that clients can watch.
func (e Endpoint) Config() *rest.Config {
	cfg := &rest.Config{
		Host:        e.Server,
		BearerToken: e.Credential.token,
		UserAgent:   userAgent,
		Dial:        e.Policy.Dialer(dialTimeout).DialContext,
		Proxy:       noProxy,
		TLSClientConfig: rest.TLSClientConfig{
			CAData: e.CA, CertData: e.Credential.cert, KeyData: e.Credential.key,
		},
	}
	cfg.Wrap(clusterclient.RefuseRedirects)
	return cfg
}

const userAgent = "steading-provider-runtime"

// client returns the monitor's HTTP client. It has no overall timeout, because it watches; pings detect a dead connection within
// seconds.
func (e Endpoint) client() (*http.Client, error) {
	pool, err := roots(e.CA)
	if err != nil {
		return nil, err
	}
	conf := &tls.Config{RootCAs: pool, MinVersion: tls.VersionTLS12}
	if e.Credential.token == "" {
		pair, err := tls.X509KeyPair(e.Credential.cert, e.Credential.key)
		if err != nil {
			return nil, problem(steading.ReasonCredentialMissing, "the client certificate and its key cannot be used: %s", err)
		}
		conf.Certificates = []tls.Certificate{pair}
	}
	t := &http.Transport{
		DialContext:           e.Policy.Dialer(dialTimeout).DialContext,
		TLSClientConfig:       conf,
		TLSHandshakeTimeout:   dialTimeout,
		ResponseHeaderTimeout: requestTimeout,
		ForceAttemptHTTP2:     true,
		HTTP2:                 &http.HTTP2Config{SendPingTimeout: pingAfterIdle, PingTimeout: pingTimeout},
		MaxConnsPerHost:       2,
	}
	return &http.Client{Transport: clusterclient.RefuseRedirects(t)}, nil
}

func noProxy(*http.Request) (*url.URL, error) { return nil, nil } //nolint:nilnil // A nil URL means no proxy.
