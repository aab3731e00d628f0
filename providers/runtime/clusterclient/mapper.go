package clusterclient

import (
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/kubernetes/scheme"
	"sigs.k8s.io/controller-runtime/pkg/client/apiutil"
)

// staticMapper maps the watched built-in kinds without discovery, so that setup never waits for a cluster.
type staticMapper struct {
	meta.RESTMapper // for all other kinds
	known           *meta.DefaultRESTMapper
}

func newStaticMapper(asks meta.RESTMapper) (staticMapper, error) {
	known := meta.NewDefaultRESTMapper(nil)
	for _, obj := range watched() {
		kind, err := apiutil.GVKForObject(obj, scheme.Scheme)
		if err != nil {
			return staticMapper{}, err
		}
		if !scheme.Scheme.Recognizes(kind) {
			continue // Leave this kind to discovery, since not every API server serves it.
		}
		scope := meta.RESTScopeNamespace
		if _, ok := obj.(*corev1.Namespace); ok {
			scope = meta.RESTScopeRoot
		}
		known.Add(kind, scope)
	}
	return staticMapper{RESTMapper: asks, known: known}, nil
}

// RESTMapping returns the static mapping of a watched built-in kind, and falls back to discovery for other kinds.
func (u staticMapper) RESTMapping(kind schema.GroupKind, versions ...string) (*meta.RESTMapping, error) {
	if m, err := u.known.RESTMapping(kind, versions...); err == nil {
		return m, nil
	}
	return u.RESTMapper.RESTMapping(kind, versions...)
}
