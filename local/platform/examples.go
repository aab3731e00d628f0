package platform

import (
	"context"
	"os"
	"path/filepath"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// examples reads the objects at path. With a real node, it adds those in the subfolder "containers" and pushes their image.
func (p *Platform) examples(ctx context.Context, path string) ([]*unstructured.Unstructured, error) {
	all, err := objectsOf(path)
	if err != nil {
		return nil, err
	}
	folder := filepath.Join(path, "containers")
	if _, err := os.Stat(folder); err == nil && p.real() {
		more, err := objectsOf(folder)
		if err != nil {
			return nil, err
		}
		if err := p.Registry.PushBusybox(ctx, p.say); err != nil {
			return nil, err
		}
		all = append(all, more...)
	}
	for _, o := range all {
		replaced(o.Object, strings.NewReplacer("${STEADING_REGISTRY}", p.Registry.Host()).Replace)
	}
	return all, nil
}
