package addressfilter

import (
	"bytes"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/google/go-cmp/cmp"
	networkingv1 "k8s.io/api/networking/v1"
	"sigs.k8s.io/yaml"
)

var update = flag.Bool("update", false, "write the egress of the providers' network policies anew")

// TestProvidersHaveTheSameEgressRulesAsPods checks the manifests of the providers' own network policies, which cannot share code with Egress.
func TestProvidersHaveTheSameEgressRulesAsPods(t *testing.T) {
	for _, file := range providerPolicies(t) {
		if diff := cmp.Diff(Egress(), egressIn(t, file)); diff != "" {
			t.Errorf("%s, which -update writes: -want, +got:\n%s", file, diff)
		}
	}
}

func providerPolicies(t *testing.T) []string {
	t.Helper()
	files, err := filepath.Glob("../../../cluster/install/runtimes/*-networkpolicy-providers-egress.yaml")
	if err != nil || len(files) == 0 {
		t.Fatalf("no policies of providers: %v", err)
	}
	return files
}

func egressIn(t *testing.T, file string) []rule {
	t.Helper()
	raw, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	if *update {
		raw = withEgress(raw)
		if err := os.WriteFile(file, raw, 0o644); err != nil {
			t.Fatal(err)
		}
	}
	p := &networkingv1.NetworkPolicy{}
	if err := yaml.UnmarshalStrict(raw, p); err != nil {
		t.Fatal(err)
	}
	return p.Spec.Egress
}

// withEgress replaces the egress section at the end of a manifest.
func withEgress(manifest []byte) []byte {
	out, _, _ := bytes.Cut(manifest, []byte("  egress:\n"))
	out = append(out, "  egress:\n  # Written by: go test ./providers/internal/addressfilter -update\n  - to:\n    - namespaceSelector: {}\n"...)
	for _, cidr := range openNetworks() {
		out = fmt.Appendf(out, "    - ipBlock: {cidr: %q}\n", cidr)
	}
	out = append(out, "  - ports:\n"...)
	for _, p := range Egress()[1].Ports {
		out = fmt.Appendf(out, "    - {protocol: %s, port: %s}\n", *p.Protocol, p.Port)
	}
	return out
}
