package platform

import (
	"context"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/steading-dev/steading/apis/names"
)

// containersFolder holds the examples that need a real node.
const containersFolder = "containers"

// examples reads the objects at path. With a real node, it adds those in the subfolder "containers" and pushes their image.
func (p *Platform) examples(ctx context.Context, path string) ([]*unstructured.Unstructured, error) {
	all, err := objectsOf(path)
	if err != nil {
		return nil, err
	}
	folder := filepath.Join(path, containersFolder)
	if _, err := os.Stat(folder); err == nil && p.real() {
		more, err := objectsOf(folder)
		if err != nil {
			return nil, err
		}
		if err := p.Registry.PushBusybox(ctx, p.logDetail); err != nil {
			return nil, err
		}
		all = append(all, more...)
	}
	for _, o := range all {
		replaced(o.Object, strings.NewReplacer("${STEADING_REGISTRY}", p.Registry.Host()).Replace)
	}
	return all, nil
}

// applyFirst applies the examples in the subfolder "containers" with their tenants, and prints their URLs.
func (p *Platform) applyFirst(ctx context.Context, path string, within time.Duration) ([]Claim, error) {
	folder := filepath.Join(path, containersFolder)
	if _, err := os.Stat(folder); err != nil {
		return nil, nil //nolint:nilerr // Without the folder, there are no examples to apply first.
	}
	own, err := objectsOf(folder)
	if err != nil {
		return nil, err
	}
	all, err := p.examples(ctx, path)
	if err != nil {
		return nil, err
	}
	claims, err := p.applyAll(ctx, withTenants(all, len(own)), within, within) // The first URL has to wait for the gate to start.
	if !p.awaitFirstPods(ctx, claims) {
		return claims, err
	}
	for _, c := range claims {
		if c.URL != "" {
			p.announce("The first example is running at " + c.URL + p.browserHint())
		}
	}
	return claims, err
}

// browserHint returns a hint for Safari users. Safari relies on macOS to resolve *.localhost, which works only from macOS 26.
func (p *Platform) browserHint() string {
	if o := p.options.Outside; o != nil && o.OS == "darwin" {
		return " (before macOS 26, open it in Chrome or Firefox: Safari does not resolve *.localhost)"
	}
	return ""
}

// withTenants returns the last n objects, preceded by the Tenants that they belong to.
func withTenants(all []*unstructured.Unstructured, n int) []*unstructured.Unstructured {
	others, last := all[:len(all)-n], all[len(all)-n:]
	var tenants []*unstructured.Unstructured
	for _, o := range others {
		inside := func(l *unstructured.Unstructured) bool { return l.GetNamespace() == names.TenantNamespace(o.GetName()) }
		if o.GetKind() == "Tenant" && slices.ContainsFunc(last, inside) {
			tenants = append(tenants, o)
		}
	}
	return append(tenants, last...)
}
