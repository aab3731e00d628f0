package platform

import (
	"context"
	"fmt"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// buildingTenant is the example whose environments run on the real node.
const buildingTenant = "globex"

// StartBuilds has builders run an image of this platform's registry. The first time, BuildKit is compiled for it, which takes minutes.
func (p *Platform) StartBuilds(ctx context.Context) error {
	image, err := p.Registry.PushBuildKit(ctx, p.say)
	if err != nil {
		return err
	}
	config := runtimev1.GroupVersion.WithKind(runtimev1.ClusterProviderConfigKind)
	if err := p.patchSpec(ctx, config, metav1.ObjectMeta{Name: names.DefaultProviderConfig}, fmt.Sprintf(`{"builderImage": %q}`, image)); err != nil {
		return err
	}
	p.canBuild.Store(true)
	return nil
}

// AllowBuilds gives a tenant small builders, and a path in this platform's registry.
func (p *Platform) AllowBuilds(ctx context.Context, tenant string) error {
	const spec = `{"registry": {"prefix": %q}, "builds": {"size": {"cpu": "2", "memory": "2Gi", "storage": "10Gi"}}}`
	named := metav1.ObjectMeta{Namespace: names.SystemNamespace, Name: tenant}
	return p.patchSpec(ctx, steading.GroupVersion.WithKind(steading.TenantKind), named, fmt.Sprintf(spec, p.Registry.Host()+"/"+tenant))
}

// ensureBuilds is the step of make up. Other examples may lack the tenant.
func (p *Platform) ensureBuilds(ctx context.Context) error {
	if err := p.StartBuilds(ctx); err != nil {
		return err
	}
	return client.IgnoreNotFound(p.AllowBuilds(ctx, buildingTenant))
}

func (p *Platform) patchSpec(ctx context.Context, kind schema.GroupVersionKind, named metav1.ObjectMeta, spec string) error {
	o := &unstructured.Unstructured{}
	o.SetGroupVersionKind(kind)
	o.SetNamespace(named.Namespace)
	o.SetName(named.Name)
	return p.Plane.Client().Patch(ctx, o, client.RawPatch(types.MergePatchType, []byte(`{"spec": `+spec+`}`)))
}
