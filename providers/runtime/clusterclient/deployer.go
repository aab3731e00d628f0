package clusterclient

import (
	"context"
	"fmt"
	"net/http"
	"sync"
	"time"

	authenticationv1 "k8s.io/api/authentication/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/transport"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
)

// tokenLife is the lifetime of a deployer token. A token is renewed after four fifths of its lifetime.
const tokenLife = time.Hour

// Deployer returns a REST config that authenticates only as a namespace's steading-deployer ServiceAccount. The short-lived token is cached
// and renewed. The error is NotFound if the ServiceAccount does not exist.
func (c *Cluster) Deployer(ctx context.Context, namespace string) (*rest.Config, error) {
	if _, err := c.tokens.get(ctx, namespace); err != nil {
		return nil, fmt.Errorf("cannot act as the ServiceAccount %s of namespace %s: %w", names.Deployer, namespace, err)
	}
	cfg := rest.CopyConfig(c.anonymous)
	cfg.Wrap(func(rt http.RoundTripper) http.RoundTripper {
		return &bearer{inner: rt, tokens: &c.tokens, namespace: namespace}
	})
	return cfg, nil
}

// anonymously returns a copy of cfg without credentials, whose clients all share one transport. Without the shared transport, each client
// would open its own connection: Helm creates a client per object, and client-go does not share connections between configs with a custom
// dialer.
func anonymously(cfg *rest.Config, wrap transport.WrapperFunc) (*rest.Config, error) {
	out := rest.AnonymousClientConfig(cfg)
	server, _, err := rest.DefaultServerUrlFor(out)
	if err != nil {
		return nil, err
	}
	base, err := rest.TransportFor(&rest.Config{Host: out.Host, TLSClientConfig: out.TLSClientConfig, Dial: out.Dial, Proxy: out.Proxy, DisableCompression: out.DisableCompression})
	if err != nil {
		return nil, err
	}
	// Clear the settings that are now part of the transport. client-go would infer the URL scheme from the TLS settings, so Host must now
	// include the scheme.
	out.TLSClientConfig, out.Dial, out.Proxy = rest.TLSClientConfig{}, nil, nil
	out.Host, out.Transport = server.String(), wrap(RefuseRedirects(base))
	out.QPS, out.RateLimiter, out.Timeout = -1, nil, requestTimeout
	return out, nil
}

func closeIdle(rt http.RoundTripper) {
	if c, ok := rt.(interface{ CloseIdleConnections() }); ok {
		c.CloseIdleConnections()
	}
}

// A bearer is a transport that adds the deployer's current token to each request.
type bearer struct {
	inner     http.RoundTripper
	tokens    *tokens
	namespace string
}

func (b *bearer) RoundTrip(req *http.Request) (*http.Response, error) {
	value, err := b.tokens.get(req.Context(), b.namespace)
	if err != nil {
		return nil, err
	}
	req = req.Clone(req.Context())
	req.Header.Set("Authorization", "Bearer "+value)
	res, err := b.inner.RoundTrip(req)
	if err == nil && res.StatusCode == http.StatusUnauthorized {
		// The ServiceAccount may have been recreated. Discard the token, so that the next request fetches a new one.
		b.tokens.forget(b.namespace, value)
	}
	return res, err
}

// tokens caches the deployer tokens of one cluster.
type tokens struct {
	client client.Client

	mu          sync.Mutex
	byNamespace map[string]*token
}

type token struct {
	mu    sync.Mutex
	value string
	renew time.Time
}

func (t *tokens) get(ctx context.Context, namespace string) (string, error) {
	t.mu.Lock()
	tk, ok := t.byNamespace[namespace]
	if !ok {
		tk = &token{}
		t.byNamespace[namespace] = tk
	}
	t.mu.Unlock()

	tk.mu.Lock()
	defer tk.mu.Unlock()
	if tk.value != "" && time.Now().Before(tk.renew) {
		return tk.value, nil
	}
	seconds := int64(tokenLife / time.Second)
	tr := &authenticationv1.TokenRequest{Spec: authenticationv1.TokenRequestSpec{ExpirationSeconds: &seconds}}
	sa := &corev1.ServiceAccount{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: names.Deployer}}
	if err := t.client.SubResource("token").Create(ctx, sa, tr); err != nil {
		if client.IgnoreNotFound(err) == nil {
			t.drop(namespace)
		}
		return "", err
	}
	// Use the returned expiry, because the API server may shorten the requested lifetime.
	life := time.Until(tr.Status.ExpirationTimestamp.Time)
	tk.value, tk.renew = tr.Status.Token, time.Now().Add(life*4/5)
	return tk.value, nil
}

// forget discards a rejected token, unless it was already renewed.
func (t *tokens) forget(namespace, value string) {
	t.mu.Lock()
	tk, ok := t.byNamespace[namespace]
	t.mu.Unlock()
	if !ok {
		return
	}
	tk.mu.Lock()
	defer tk.mu.Unlock()
	if tk.value == value {
		tk.value = ""
	}
}

// drop discards the token of a namespace that was deleted or has no deployer account.
func (t *tokens) drop(namespace string) {
	t.mu.Lock()
	defer t.mu.Unlock()
	delete(t.byNamespace, namespace)
}
