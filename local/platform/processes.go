package platform

import (
	"context"
	"fmt"
	"net/http"
	"os"
	"reflect"
	"slices"
	"strconv"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	forgejov1 "github.com/steading-dev/steading/apis/forgejo/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/local"
)

// providerReady is the timeout for a provider to become ready, which includes syncing its informer caches.
const providerReady = 2 * time.Minute

// runFunction starts the function's process, installs its package, and points the package's revisions at that process.
func (p *Platform) runFunction(ctx context.Context, b built) error {
	p.logDetail("starting " + Function)
	certs, err := p.Plane.PackageCertificates(ctx, Function)
	if err != nil {
		return err
	}
	address, metrics, err := p.addresses(Function)
	if err != nil {
		return err
	}
	err = p.run(ctx, local.Component{
		Name: Function, Path: b.programs[Function],
		Args:  append([]string{"--address=" + address, "--metrics-address=" + metrics, "--tls-server-certs-dir=" + certs}, p.options.FunctionArgs...),
		Ready: ready("http://" + metrics + "/readyz"),
	})
	if err != nil {
		return err
	}
	if err := p.installPackage(ctx, "Function", Function, b.pushed.packages[Function]); err != nil {
		return err
	}
	return p.Plane.ConnectFunction(ctx, Function, address)
}

// runProviders installs, configures and starts the providers concurrently.
func (p *Platform) runProviders(ctx context.Context, b built) error {
	var steps []func() error
	for name := range providers {
		if (name == EngineProvider || name == BackupProvider) && !slices.Contains(p.options.Providers, name) {
			continue
		}
		steps = append(steps, func() error { return p.runProvider(ctx, b, name) })
	}
	return local.Together(steps...)
}

// runProvider installs a provider. If the options list the provider, it also starts it under its own ServiceAccount.
func (p *Platform) runProvider(ctx context.Context, b built, name string) error {
	if err := p.installPackage(ctx, "Provider", name, b.pushed.packages[name]); err != nil {
		return err
	}
	if err := p.Plane.ConnectProvider(ctx, name); err != nil {
		return err
	}
	if config, ok := p.providerConfigs(b.pushed)[name]; ok {
		if err := p.Plane.Apply(ctx, config); err != nil {
			return err
		}
	}
	if !slices.Contains(p.options.Providers, name) {
		return nil
	}
	p.logDetail("starting " + name)
	kubeconfig, err := p.Plane.ServiceAccountKubeconfig(ctx, names.SystemNamespace, name)
	if err != nil {
		return err
	}
	health, metrics, err := p.addresses(name)
	if err != nil {
		return err
	}
	relay, err := p.relayArgs(ctx, name, name)
	if err != nil {
		return err
	}
	args := []string{"--health-address=" + health, "--metrics-address=" + metrics}
	if name == Provider {
		args = append(args, "--no-read-images") // Simulated pods run no image, so no registry is queried.
	}
	ctx, cancel := context.WithTimeout(ctx, providerReady)
	defer cancel()
	return p.run(ctx, local.Component{
		Name: name, Path: b.programs[name],
		Args: slices.Concat(args, relay, p.options.ProviderArgs),
		// Use a short leader election lease, so that a restarted provider becomes the leader sooner.
		Env:   append([]string{"KUBECONFIG=" + kubeconfig, "POD_NAMESPACE=" + names.SystemNamespace, "LEASE_DURATION=15s"}, p.options.ProviderEnv...),
		Ready: ready("http://" + health + "/readyz"),
	})
}

// run starts a component. It restarts a running component only if its binary, arguments or environment changed.
func (p *Platform) run(ctx context.Context, c local.Component) error {
	info, err := os.Stat(c.Path)
	if err != nil {
		return err
	}
	now := launch{path: c.Path, args: c.Args, env: c.Env, built: info.ModTime()}
	p.mu.Lock()
	before, runs := p.launched[c.Name]
	p.mu.Unlock()
	if runs && reflect.DeepEqual(before, now) {
		return p.Plane.Supervisor.WaitReady(ctx, c.Name)
	}
	if slices.Contains(p.Plane.Supervisor.Components(), c.Name) {
		err = p.Plane.Supervisor.Replace(ctx, c)
	} else {
		err = p.Plane.Supervisor.Start(ctx, c)
	}
	if err != nil {
		return err
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.launched[c.Name] = now
	return nil
}

// A launch records the binary, arguments and environment that a component was started with.
type launch struct {
	path      string
	args, env []string
	built     time.Time
}

// addresses reserves two listen addresses for a component. Later calls return the same two.
func (p *Platform) addresses(component string) (first, second string, err error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if a, ok := p.listens[component]; ok {
		return a[0], a[1], nil
	}
	var a [2]string
	for i := range a {
		port, err := p.Plane.ReservePort()
		if err != nil {
			return "", "", err
		}
		a[i] = "127.0.0.1:" + strconv.Itoa(port)
	}
	p.listens[component] = a
	return a[0], a[1], nil
}

// installPackage creates the object that makes Crossplane install a package. The platform runs the package's process itself.
func (p *Platform) installPackage(ctx context.Context, kind, name, ref string) error {
	return p.Plane.Apply(ctx, &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": "pkg.crossplane.io/v1",
		"kind":       kind,
		"metadata":   map[string]any{"name": name},
		"spec":       map[string]any{"package": ref},
	}})
}

// providerConfigs returns the default ClusterProviderConfigs by provider.
func (p *Platform) providerConfigs(pushed pushed) map[string]*unstructured.Unstructured {
	return map[string]*unstructured.Unstructured{Provider: p.runtimeConfig(pushed), RunnersProvider: p.runnersConfig()}
}

// runnersConfig returns provider-forgejo's default ClusterProviderConfig. It allows a Forgejo server on this machine, over plain HTTP.
func (p *Platform) runnersConfig() *unstructured.Unstructured {
	return &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": forgejov1.GroupVersion.String(),
		"kind":       forgejov1.ClusterProviderConfigKind,
		"metadata":   map[string]any{"name": names.DefaultProviderConfig},
		"spec":       map[string]any{"runnerImage": p.options.RunnerImage, "allowedServers": []any{p.Plane.Address() + "/32"}},
	}}
}

// runtimeConfig returns provider-runtime's default ClusterProviderConfig, which refers to the pushed chart and image. It adds the edge
// cluster's IP address to spec.allowedTargets, because Contexts may not use loopback addresses by default.
func (p *Platform) runtimeConfig(pushed pushed) *unstructured.Unstructured {
	allowed := []any{}
	if p.options.Edge {
		allowed = append(allowed, p.Plane.Address()+"/32")
	}
	config := &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": "runtime.steading.dev/v1alpha1",
		"kind":       "ClusterProviderConfig",
		"metadata":   map[string]any{"name": names.DefaultProviderConfig},
		"spec": map[string]any{
			"runtimeChart":       map[string]any{"repository": pushed.chartRepository, "version": pushed.chartVersion},
			"canonicalImage":     pushed.image,
			"insecureRegistries": []any{p.Registry.Host()},
			"allowedTargets":     allowed,
			"allowedImages":      []any{"docker.io/library", p.Registry.Host()},
			"components":         []any{map[string]any{"prefix": pushed.components}},
		},
	}}
	if p.ingress != nil {
		for field, value := range p.ingress.settings() {
			_ = unstructured.SetNestedField(config.Object, value, "spec", field)
		}
	}
	return config
}

// ready returns a probe that expects status 200 from url.
func ready(url string) func(context.Context) error {
	return func(ctx context.Context) error {
		req, err := http.NewRequestWithContext(ctx, http.MethodGet, url, nil)
		if err != nil {
			return err
		}
		resp, err := http.DefaultClient.Do(req)
		if err != nil {
			return err
		}
		defer resp.Body.Close() //nolint:errcheck // The body is only read.
		if resp.StatusCode != http.StatusOK {
			return fmt.Errorf("%s says %s", url, resp.Status)
		}
		return nil
	}
}
