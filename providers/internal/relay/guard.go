package relay

import (
	"cmp"
	"context"
	"crypto/x509"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apiserver/pkg/authentication/authenticator"
	"k8s.io/apiserver/pkg/authentication/request/headerrequest"
	"k8s.io/apiserver/pkg/authentication/user"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// trustAge is how long the API server's request header authentication settings are cached.
const trustAge = time.Minute

// A guard admits a request only if the API server proxied it and the user is authorized.
type guard struct {
	client client.Client
	reader client.Reader // uncached

	mu     sync.Mutex
	cached authenticator.Request
	readAt time.Time
}

func (g *guard) authenticate(r *http.Request) (user.Info, error) {
	a, err := g.authenticator(r.Context())
	if err != nil {
		return nil, err
	}
	caller, ok, err := a.AuthenticateRequest(r)
	if err != nil || !ok {
		return nil, kerrors.NewUnauthorized("the relay accepts requests only through the API server")
	}
	return caller.User, nil
}

// authenticator returns an authenticator built from the ConfigMap extension-apiserver-authentication. It reads the ConfigMap on demand, so
// that an unused relay needs no watch.
func (g *guard) authenticator(ctx context.Context) (authenticator.Request, error) {
	g.mu.Lock()
	defer g.mu.Unlock()
	if time.Since(g.readAt) < trustAge {
		return g.cached, nil
	}
	settings, key := &corev1.ConfigMap{}, client.ObjectKey{Namespace: metav1.NamespaceSystem, Name: "extension-apiserver-authentication"}
	if err := g.reader.Get(ctx, key, settings); err != nil {
		return nil, fmt.Errorf("cannot read ConfigMap %s: %w", key, err)
	}
	a, err := byRequestHeaders(settings.Data)
	if err != nil {
		return nil, fmt.Errorf("cannot use ConfigMap %s: %w", key, err)
	}
	g.cached, g.readAt = a, time.Now()
	return a, nil
}

func byRequestHeaders(settings map[string]string) (_ authenticator.Request, err error) {
	options := x509.VerifyOptions{Roots: x509.NewCertPool(), KeyUsages: []x509.ExtKeyUsage{x509.ExtKeyUsageClientAuth}}
	if !options.Roots.AppendCertsFromPEM([]byte(settings["requestheader-client-ca-file"])) {
		return nil, errors.New("the API server has no --requestheader-client-ca-file: enable its aggregation layer")
	}
	list := func(key string) (values headerrequest.StaticStringSlice) {
		err = errors.Join(err, json.Unmarshal([]byte(cmp.Or(settings["requestheader-"+key], "[]")), &values))
		return values
	}
	a := headerrequest.NewDynamicVerifyOptionsSecure(func() (x509.VerifyOptions, bool) { return options, true },
		list("allowed-names"), list("username-headers"), list("uid-headers"), list("group-headers"), list("extra-headers-prefix"))
	return a, err
}
