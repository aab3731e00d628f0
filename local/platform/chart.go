package platform

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"strings"

	xppkgv1beta1 "github.com/crossplane/crossplane/apis/v2/pkg/v1beta1"
	"helm.sh/helm/v3/pkg/chart"
	"helm.sh/helm/v3/pkg/chart/loader"
	helm "helm.sh/helm/v3/pkg/registry"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/local"
	"github.com/steading-dev/steading/package/build"
)

// privateCA is the name of the ConfigMap that holds Options.RegistryCA.
const privateCA = "private-ca"

// installChart installs the chart in cluster/install, which contains the objects that Crossplane packages cannot include.
func (p *Platform) installChart(ctx context.Context, a build.Artifact) error {
	p.logDetail("installing Steading's Helm chart")
	c, err := pullChart(a.Tagged())
	if err != nil {
		return err
	}
	values, err := p.chartValues(ctx)
	if err != nil {
		return err
	}
	if err := p.Plane.InstallChart(ctx, local.CrossplaneNamespace, "steading", c, values); err != nil {
		return err
	}
	for _, process := range Processes() {
		args, env := p.options.ProviderArgs, p.options.ProviderEnv
		if process == Function {
			args, env = p.options.FunctionArgs, nil
		}
		if err := p.runWith(ctx, process, args, env); err != nil {
			return err
		}
	}
	return nil
}

// chartValues derives the chart's values from the options, and creates the ConfigMap that they refer to.
func (p *Platform) chartValues(ctx context.Context) (map[string]any, error) {
	runtimes := map[string]any{}
	set := func(process, key string, value any) {
		settings, ok := runtimes[process].(map[string]any)
		if !ok {
			settings = map[string]any{}
			runtimes[process] = settings
		}
		settings[key] = value
	}
	if p.options.SingleReplica {
		for _, process := range Processes() {
			set(process, "replicas", 1)
		}
	}
	if len(p.options.RegistryCA) == 0 {
		return map[string]any{"runtimes": runtimes}, nil
	}
	set(Provider, "caBundle", privateCA)
	bundle := &corev1.ConfigMap{
		ObjectMeta: metav1.ObjectMeta{Namespace: local.CrossplaneNamespace, Name: privateCA}, Data: map[string]string{"ca.crt": string(p.options.RegistryCA)},
	}
	if err := p.Plane.Client().Create(ctx, bundle); err != nil && !kerrors.IsAlreadyExists(err) {
		return nil, fmt.Errorf("cannot write the registries' CA: %w", err)
	}
	return map[string]any{"runtimes": runtimes}, nil
}

func pullChart(ref string) (*chart.Chart, error) {
	puller, err := helm.NewClient(helm.ClientOptPlainHTTP())
	if err != nil {
		return nil, fmt.Errorf("cannot pull chart %s: %w", ref, err)
	}
	pulled, err := puller.Pull(ref)
	if err != nil {
		return nil, fmt.Errorf("cannot pull chart %s: %w", ref, err)
	}
	c, err := loader.LoadArchive(bytes.NewReader(pulled.Chart.Data))
	if err != nil {
		return nil, fmt.Errorf("cannot read chart %s: %w", ref, err)
	}
	return c, nil
}

// runWith adds arguments and environment variables to the DeploymentRuntimeConfig of a provider or the function. It patches the object
// directly, because the chart has no values for them. Crossplane reads the object when it installs the package.
func (p *Platform) runWith(ctx context.Context, process string, args, env []string) error {
	const container = "/spec/deploymentTemplate/spec/template/spec/containers/0"
	var steps []map[string]any
	if len(args) > 0 {
		steps = append(steps, map[string]any{"op": "add", "path": container + "/args", "value": args})
	}
	for _, variable := range env {
		name, value, _ := strings.Cut(variable, "=")
		steps = append(steps, map[string]any{"op": "add", "path": container + "/env/-", "value": corev1.EnvVar{Name: name, Value: value}})
	}
	if len(steps) == 0 {
		return nil
	}
	patch, err := json.Marshal(steps)
	if err != nil {
		return err
	}
	config := &xppkgv1beta1.DeploymentRuntimeConfig{ObjectMeta: metav1.ObjectMeta{Name: process}}
	if err := p.Plane.Client().Patch(ctx, config, client.RawPatch(types.JSONPatchType, patch)); client.IgnoreNotFound(err) != nil { // Ignore NotFound: an older release has fewer providers.
		return fmt.Errorf("cannot set the arguments of %s: %w", process, err)
	}
	return nil
}
