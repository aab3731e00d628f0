package gate

import (
	"context"
	"encoding/base64"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	apiwatch "k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/cache"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/gate/httpproto"
)

const (
	// idleTimeout is longer than the idle timeout of ingress controllers. The ingress controller therefore closes an idle connection first,
	// and loses no request.
	idleTimeout = 15 * time.Minute
	// linger is how long a server still accepts connections after shutdown begins. On a busy cluster, ingress controllers and kube-proxy
	// notice the shutdown only seconds later.
	linger  = 15 * time.Second
	keySize = 32
)

var secrets = schema.GroupVersionResource{Version: "v1", Resource: "secrets"}

// serve serves HTTP/1.1 and HTTP/2 without TLS until ctx is done. Open requests then have the drain period to finish.
func serve(ctx context.Context, l net.Listener, h http.Handler, drain time.Duration, log *slog.Logger) error {
	base, end := context.WithCancel(context.WithoutCancel(ctx))
	defer end() // This closes WebSockets, which the server no longer tracks.
	s := &http.Server{
		Handler: withHealthCheck(ctx, h), ReadHeaderTimeout: time.Minute, IdleTimeout: idleTimeout, MaxHeaderBytes: 128 << 10, Protocols: &http.Protocols{},
		ErrorLog: slog.NewLogLogger(log.Handler(), slog.LevelWarn), BaseContext: func(net.Listener) context.Context { return base },
	}
	s.Protocols.SetHTTP1(true)
	s.Protocols.SetUnencryptedHTTP2(true)
	failed := make(chan error, 1)
	go func() { failed <- s.Serve(l) }()
	select {
	case err := <-failed:
		return fmt.Errorf("cannot serve on %s: %w", l.Addr(), err)
	case <-ctx.Done():
	}
	draining, cancel := context.WithTimeout(base, drain)
	defer cancel()
	time.Sleep(min(drain, linger))
	_ = s.Shutdown(draining) // Ignore the error: Close terminates the remaining connections.
	return s.Close()
}

// withHealthCheck wraps h to answer the health checks of load balancers such as GKE's, which request / at a pod's IP address and ignore the
// pod's probes.
//
// Once ctx is done, the handler also sets "Connection: close", so that no client sends a request just as the server closes the connection.
func withHealthCheck(ctx context.Context, h http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if ctx.Err() != nil && r.Header.Get("Upgrade") == "" {
			w.Header().Set("Connection", "close")
		}
		if r.Method == http.MethodGet && r.URL.Path == "/" && net.ParseIP(strings.Trim(httpproto.Hostname(r.Host), "[]")) != nil {
			return
		}
		h.ServeHTTP(w, r)
	})
}

// newClient returns a dynamic client. It has no rate limit, so that a request to start an environment never waits behind activity reports.
// Typed clients are not used, because they would double the size of the binary.
func newClient(config *rest.Config) (*dynamic.DynamicClient, error) {
	config = rest.CopyConfig(config)
	config.QPS = -1
	return dynamic.NewForConfig(config)
}

// selectors limit a watch. The zero value selects all objects.
type selectors struct{ labels, fields string }

// watch maintains a store of the selected objects until ctx is done. It returns once the store has synced.
func watch(ctx context.Context, from dynamic.ResourceInterface, which selectors, o cache.InformerOptions) (cache.Store, error) {
	o.ObjectType = &unstructured.Unstructured{}
	o.ListerWatcher = &cache.ListWatch{
		ListWithContextFunc: func(ctx context.Context, o metav1.ListOptions) (runtime.Object, error) {
			o.LabelSelector, o.FieldSelector = which.labels, which.fields
			return from.List(ctx, o)
		},
		WatchFuncWithContext: func(ctx context.Context, o metav1.ListOptions) (apiwatch.Interface, error) {
			o.LabelSelector, o.FieldSelector = which.labels, which.fields
			return from.Watch(ctx, o)
		},
	}
	store, informer := cache.NewInformerWithOptions(o)
	go informer.RunWithContext(ctx)
	if !cache.WaitForCacheSync(ctx.Done(), informer.HasSynced) {
		return nil, ctx.Err()
	}
	return store, nil
}

// keepFields returns a transform that keeps an object's name and the fields at the paths, to save memory.
func keepFields(paths ...[]string) cache.TransformFunc {
	return func(in any) (any, error) {
		whole, ok := in.(*unstructured.Unstructured)
		if !ok {
			return in, nil
		}
		part := &unstructured.Unstructured{}
		part.SetName(whole.GetName())
		part.SetResourceVersion(whole.GetResourceVersion())
		for _, path := range paths {
			if value, found, _ := unstructured.NestedFieldNoCopy(whole.Object, path...); found {
				if err := unstructured.SetNestedField(part.Object, value, path...); err != nil {
					return nil, err
				}
			}
		}
		return part, nil
	}
}

// readKey reads the key from one of the Secrets that provider-runtime creates.
func readKey(ctx context.Context, c dynamic.Interface, namespace, name string) ([]byte, error) {
	secret, err := c.Resource(secrets).Namespace(namespace).Get(ctx, name, metav1.GetOptions{})
	if err != nil {
		return nil, fmt.Errorf("cannot read the Secret %s/%s: %w", namespace, name, err)
	}
	encoded, _, _ := unstructured.NestedString(secret.Object, "data", names.KeyField)
	key, err := base64.StdEncoding.DecodeString(encoded)
	if err != nil || len(key) != keySize {
		return nil, fmt.Errorf("the Secret %s/%s has no entry %s of %d bytes: delete the Secret so that it is generated again", namespace, name, names.KeyField, keySize)
	}
	return key, nil
}
