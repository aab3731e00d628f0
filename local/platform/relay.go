package platform

import (
	"context"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/steading-dev/steading/local"
)

// relayArgs returns the flags for a provider's relay. It supplies a certificate and a Service, as Crossplane does for a pod.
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
		"spec":       map[string]any{"type": "ExternalName", "externalName": "127.0.0.1"}, // Endpoints may not be on loopback.
	}})
}

// RelayAddress returns where a provider's process serves its relay.
func (p *Platform) RelayAddress(process string) (string, error) {
	address, _, err := p.addresses(process + "-relay")
	return address, err
}
