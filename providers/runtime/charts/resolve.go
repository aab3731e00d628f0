package charts

import (
	"context"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/generatedsecrets"
	"github.com/steading-dev/steading/providers/runtime/minresources"
	"github.com/steading-dev/steading/providers/runtime/oci"
	"github.com/steading-dev/steading/providers/runtime/render"
)

// A Finder looks up charts in OCI registries, with the operator's credential.
type Finder struct {
	Secrets client.Reader
	Pulled  *oci.ChartCache
	Render  *render.Renderer
}

// Resolve finds a chart version's digest and renders the chart to compute its resource needs. The renderer attributes the work to the named
// tenant. The name may be empty.
func (f *Finder) Resolve(ctx context.Context, tenant string, s Source) (Resolved, error) {
	registry, err := f.registry(ctx, s)
	if err != nil {
		return Resolved{}, err
	}
	r := Resolved{Digest: s.Pinned}
	if r.Digest == "" {
		r.Digest, err = registry.Resolve(ctx, s.Repository, s.Version)
	}
	switch {
	case errors.Is(err, oci.ErrAbsent):
		return Resolved{}, &AbsentError{Err: err, Hidden: errors.Is(err, oci.ErrHidden)}
	case err != nil:
		return Resolved{}, err
	}
	archive, err := registry.PullChart(ctx, s.Repository, r.Digest)
	if err != nil {
		return Resolved{}, err
	}
	if err := CheckMinVersion(archive); err != nil {
		return Resolved{}, err
	}
	if s.Values != "" {
		return f.componentOf(ctx, tenant, archive, s, r)
	}
	return f.runtimeOf(ctx, tenant, archive, s, r)
}

// runtimeOf computes the runtime chart's minimum size, with and without docker. It rejects a chart that is too old.
func (f *Finder) runtimeOf(ctx context.Context, tenant string, archive []byte, s Source, r Resolved) (Resolved, error) {
	if _, err := Features(archive); err != nil {
		return Resolved{}, err
	}
	pods, err := ForPods(archive, "")
	if err != nil {
		return Resolved{}, errors.Wrapf(err, "cannot determine the resource requirements of chart %s version %s", s.Repository, s.Version)
	}
	for docker, to := range map[bool]*steading.Resources{false: &r.Floor, true: &r.DockerFloor} {
		values, err := minresources.Values(pods, docker)
		if err != nil {
			return Resolved{}, err
		}
		objects, err := f.objects(ctx, tenant, render.Job{Chart: archive, Values: values})
		if err == nil {
			*to, err = minresources.Sum(objects)
		}
		if err != nil {
			return Resolved{}, errors.Wrapf(err, "cannot determine the resource requirements of chart %s version %s", s.Repository, s.Version)
		}
	}
	r.Images, err = images(archive)
	return r, errors.Wrapf(err, "cannot determine the images of chart %s version %s", s.Repository, s.Version)
}

// componentOf computes a component's resource needs from the values in the Environment. Values from Secrets are not available here, so it
// renders the chart in loose mode, in which required values may be missing.
func (f *Finder) componentOf(ctx context.Context, tenant string, archive []byte, s Source, r Resolved) (Resolved, error) {
	values := generatedsecrets.Samples(generatedsecrets.In(s.Values)).Resolve(s.Values) // A chart may check the format of a key.
	objects, err := f.objects(ctx, tenant, render.Job{Chart: archive, Values: []byte(values), Loose: true})
	if err != nil && !errors.As(err, new(*render.RefusedError)) {
		return Resolved{}, err
	}
	if err == nil {
		r.Needs, err = minresources.OfComponent(objects)
	}
	if err != nil {
		r.NeedsProblem = errors.Wrapf(err, "cannot determine the resource requirements of chart %s version %s", s.Repository, s.Version).Error()
	}
	return r, nil
}

func (f *Finder) objects(ctx context.Context, tenant string, j render.Job) ([]*unstructured.Unstructured, error) {
	j.Release, j.Namespace, j.Revision = minresources.Release, minresources.Namespace, 1
	rendered, err := f.Render.Render(ctx, tenant, j, nil)
	if err != nil {
		return nil, err
	}
	if j.Loose {
		// Only components are rendered in loose mode. Include their hooks, which also need quota.
		rendered.Objects = append(rendered.Objects, rendered.Hooks...)
	}
	return rendered.Unstructured()
}

// registry returns a client for the chart's registry.
func (f *Finder) registry(ctx context.Context, s Source) (oci.Client, error) {
	registry := oci.Client{Charts: f.Pulled}
	if s.Insecure != "" {
		registry.Insecure = []string{s.Insecure}
	}
	if s.PullSecret == "" {
		return registry, nil
	}
	secret := &corev1.Secret{}
	if err := f.Secrets.Get(ctx, types.NamespacedName{Namespace: names.SystemNamespace, Name: s.PullSecret}, secret); err != nil {
		return oci.Client{}, errors.Wrapf(err, "cannot get Secret %s, the ClusterProviderConfig's pullSecretRef", s.PullSecret)
	}
	var err error
	registry.Credentials, err = oci.ParseCredentials(secret.Data[corev1.DockerConfigJsonKey])
	return registry, errors.Wrapf(err, "cannot read Secret %s, the ClusterProviderConfig's pullSecretRef", s.PullSecret)
}
