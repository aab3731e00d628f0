package gate

import (
	"cmp"
	"context"
	"encoding/json"
	"log/slog"
	"net"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/cache"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/gate/proxy"
	"github.com/steading-dev/steading/gate/route"
)

// A Proxy is the gate, the auth proxy of one cluster. Only Config and Listener are required.
type Proxy struct {
	Config   *rest.Config
	Listener net.Listener
	// Hold is how long a request waits for its environment to start. Default: [proxy.DefaultHold].
	Hold time.Duration
	// Drain is how long open requests may take to finish during shutdown.
	Drain time.Duration
	// Dial replaces the network dialer for backends, for example for simulated pods.
	Dial proxy.DialFunc
	// Metrics registers the metrics. Optional.
	Metrics prometheus.Registerer
	// Ready is called once the routes are read.
	Ready func()
	Log   *slog.Logger
}

// Run serves until ctx is done. While the API server is unavailable, the last known routes stay in effect.
func (p Proxy) Run(ctx context.Context) error {
	defer func() { _ = p.Listener.Close() }()
	log := cmp.Or(p.Log, slog.Default())
	client, err := newClient(p.Config)
	if err != nil {
		return err
	}
	key, err := awaitCookieKey(ctx, client, log)
	if err != nil {
		return err
	}
	// Run the watches and the reports with a context that outlives ctx, because requests that are draining may still be waiting for an
	// environment to start.
	behind, stop := context.WithCancel(context.WithoutCancel(ctx))
	defer stop()
	starting := context.AfterFunc(ctx, stop)
	routes := routeMaps{client.Resource(configMaps).Namespace(names.GateNamespace)}
	g := proxy.New(proxy.Options{Cluster: routes, CookieKey: key, Hold: p.Hold, Dial: p.Dial, Metrics: p.Metrics, Log: log})
	_, err = watch(behind, routes.client, selectors{fields: "metadata.name=" + names.GateOrigins}, cache.InformerOptions{Handler: originsOf(g)})
	if err != nil {
		return err
	}
	_, err = watch(behind, routes.client, selectors{labels: names.LabelGateRoute + "=true"}, cache.InformerOptions{
		Handler: routeHandler{g, log}, Transform: keepFields([]string{"data", route.Field}),
	})
	if err != nil {
		return err
	}
	starting()
	go g.Report(behind)
	if p.Ready != nil {
		p.Ready()
	}
	return serve(ctx, p.Listener, g, p.Drain, log)
}

func awaitCookieKey(ctx context.Context, client dynamic.Interface, log *slog.Logger) ([]byte, error) {
	for last := ""; ; {
		key, err := readKey(ctx, client, names.GateNamespace, names.GateCookieKey)
		if err == nil {
			return key, nil
		}
		if err.Error() != last {
			log.Info("Waiting for the cookie signing key", "cause", err)
			last = err.Error()
		}
		select {
		case <-ctx.Done():
			return nil, ctx.Err()
		case <-time.After(500 * time.Millisecond):
		}
	}
}

// originsOf returns an informer handler that passes the valid sessions and Accounts to a gate.
func originsOf(g *proxy.Gate) cache.ResourceEventHandler {
	set := func(obj any) {
		var entries map[string]string
		if u, ok := obj.(*unstructured.Unstructured); ok {
			entries, _, _ = unstructured.NestedStringMap(u.Object, "data")
		}
		g.SetOrigins(route.DecodeOrigins(entries))
	}
	return cache.ResourceEventHandlerFuncs{AddFunc: set, UpdateFunc: func(_, obj any) { set(obj) }, DeleteFunc: func(any) { set(nil) }}
}

// A routeHandler is an informer handler that passes route changes to a gate.
type routeHandler struct {
	gate *proxy.Gate
	log  *slog.Logger
}

func routeText(obj any) (name, text string) {
	if u, ok := obj.(*unstructured.Unstructured); ok {
		text, _, _ = unstructured.NestedString(u.Object, "data", route.Field)
		name = u.GetName()
	}
	return name, text
}

// OnAdd sets a route. If the route cannot be decoded, its hosts are no longer served.
func (f routeHandler) OnAdd(obj any, _ bool) {
	name, text := routeText(obj)
	var r route.Route
	if err := json.Unmarshal([]byte(text), &r); err != nil {
		f.log.Error("Cannot read a route, so requests to its hostnames are rejected", "route", name, "error", err)
		r = route.Route{}
	}
	f.gate.Set(name, r)
}

// OnUpdate sets a route that has changed. It ignores updates that change only the annotations that the gate writes.
func (f routeHandler) OnUpdate(before, after any) {
	_, old := routeText(before)
	if _, text := routeText(after); text != old {
		f.OnAdd(after, false)
	}
}

func (f routeHandler) OnDelete(obj any) {
	if name, err := cache.DeletionHandlingObjectToName(obj); err == nil {
		f.gate.Remove(name.Name)
	}
}
