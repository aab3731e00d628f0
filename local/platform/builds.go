package platform

import (
	"context"
	"fmt"
	"os"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// buildingTenant is the example Tenant for which builds are enabled. Its environments run on the real node.
const buildingTenant = "globex"

// StartBuilds pushes the builder image to this platform's registry, and configures builders to use it. The first call compiles BuildKit,
// which takes minutes.
func (p *Platform) StartBuilds(ctx context.Context) error {
	if _, err := p.Registry.PushBuildKit(ctx, p.logDetail); err != nil {
		return err
	}
	return p.useBuilderImage(ctx)
}

func (p *Platform) useBuilderImage(ctx context.Context) error {
	image := p.Registry.BuildKitImage()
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

// ensureBuilds is the step of "make up" that enables builds. BuildKit is not compiled until the first build. A missing buildingTenant is
// not an error, because other examples may be in use.
func (p *Platform) ensureBuilds(ctx context.Context) error {
	if err := p.useBuilderImage(ctx); err != nil {
		return err
	}
	if p.buildKit == nil {
		p.buildKit = startOnDemand(context.WithoutCancel(ctx), p.Plane.Client(), demandInterval, p.pushBuildKit)
	}
	p.buildKit.retry()
	if restricted, _ := os.ReadFile("/proc/sys/kernel/apparmor_restrict_unprivileged_userns"); strings.TrimSpace(string(restricted)) == "1" {
		p.announce("Warning: builders need user namespaces, but AppArmor restricts them on this machine. " +
			"If a build fails to start, run `sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0`.")
	}
	// Annotate the Tenants before allowing builds, so that a build always finds the annotation with the builder image's state.
	if err := p.buildKit.publish(ctx); err != nil {
		return err
	}
	return client.IgnoreNotFound(p.AllowBuilds(ctx, buildingTenant))
}

// pushBuildKit pushes the builder image, and reports progress both to the callback and to the platform's log.
func (p *Platform) pushBuildKit(ctx context.Context, progress func(string)) error {
	_, err := p.Registry.PushBuildKit(ctx, func(line string) {
		p.logDetail(line)
		progress(line)
	})
	return err
}

func (p *Platform) patchSpec(ctx context.Context, kind schema.GroupVersionKind, named metav1.ObjectMeta, spec string) error {
	o := &unstructured.Unstructured{}
	o.SetGroupVersionKind(kind)
	o.SetNamespace(named.Namespace)
	o.SetName(named.Name)
	return p.Plane.Client().Patch(ctx, o, client.RawPatch(types.MergePatchType, []byte(`{"spec": `+spec+`}`)))
}
