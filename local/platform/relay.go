package platform

import (
	"context"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/steading-dev/steading/local"
)

// relayArgs returns the flags that make a provider serve its relay, or nil if the provider has none. It also creates the certificate and
// the Service that Crossplane would create for the provider's pod.
func (p *Platform) relayArgs(ctx context.Context, provider, process string) ([]string, error) {
	if provider != Provider && provider != EngineProvider {
		return nil, nil
	}
	certs, err := p.Plane.PackageCertificates(ctx, provider)
	if err != nil {
		return nil, err
	}
	address, err := p.RelayAddress(process)
	if err != nil {
		return nil, err
	}
	return []string{"--relay-address=" + address, "--tls-server-certs-dir=" + certs}, p.Plane.Apply(ctx, &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": "v1",
		"kind":       "Service",
		"metadata":   map[string]any{"namespace": local.CrossplaneNamespace, "name": provider},
		"spec":       map[string]any{"type": "ExternalName", "externalName": "127.0.0.1"}, // ExternalName, because Endpoints cannot be loopback addresses.
	}})
}

// RelayAddress returns where a provider's process serves its relay.
func (p *Platform) RelayAddress(process string) (string, error) {
	address, _, err := p.addresses(process + "-relay")
	return address, err
}
