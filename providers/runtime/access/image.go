package access

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"sync"

	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/agent/builder"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/rebuildtag"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/runtime/clusterclient"
	"github.com/steading-dev/steading/providers/runtime/oci"
)

const reasonBuildsCanPush event.Reason = "BuildsCanPush"

// image looks up an image of a builder in the registry, or pushes the image if the request has a digest. The repository name is derived
// from spec.person of the builder's Environment, which admission has checked.
func (r *reconciler) image(ctx context.Context, q *v1alpha1.AccessRequest) (*v1alpha1.BuiltImage, error) {
	tenant, _ := names.TenantOf(q.Namespace)
	home, claim := &v1alpha1.Home{}, &steading.Environment{}
	if err := r.client.Get(ctx, client.ObjectKey{Namespace: names.SystemNamespace, Name: names.Home(tenant)}, home); err != nil {
		return nil, fmt.Errorf("cannot read the settings of tenant %s: %w", tenant, err)
	}
	if err := r.uncached.Get(ctx, client.ObjectKey{Namespace: q.Namespace, Name: q.Spec.Environment}, claim); err != nil {
		return nil, fmt.Errorf("cannot read the builder: %w", err)
	}
	settings := home.Spec.ForProvider.Settings
	switch {
	case settings.Builds == nil || settings.Registry == nil:
		return nil, fmt.Errorf("tenant %s may not build in the cluster: ask the operator to set the Tenant's spec.builds", tenant)
	case claim.Spec.Builder == nil:
		return nil, errors.New("the environment is not a builder")
	case q.Spec.Requester != nil && q.Spec.Requester.User != claim.Spec.Person:
		return nil, fmt.Errorf("the builder builds only for %s", claim.Spec.Person)
	}
	if err := checkMember(&settings, tenant, q.Spec.Requester); err != nil {
		return nil, err
	}
	registry, err := r.registry(ctx, home)
	if err != nil {
		return nil, err
	}
	asked := q.Spec.Image
	repository := names.BuilderRepository(settings.Registry.Prefix, tenant, claim.Spec.Person, claim.Spec.Builder.Scope, asked.Name)
	tags := tagsOf(ctx, registry, repository)
	if asked.Digest == "" {
		if _, digest := tags.Lookup(asked.Tag); digest != "" {
			return &v1alpha1.BuiltImage{Repository: repository, Digest: digest}, nil
		}
	}
	// Check after a lookup that found nothing too, so that the user does not wait for a build that cannot be pushed.
	if !settings.Registry.Public {
		if err := registry.CheckPrivate(ctx, repository); err != nil {
			return nil, fmt.Errorf("cannot push to %s: %w", repository, err)
		}
	}
	if asked.Digest == "" {
		return &v1alpha1.BuiltImage{Repository: repository}, nil
	}
	upload, err := r.upload(ctx, q)
	if err == nil {
		_, err = tags.Push(asked.Tag, func(tag string) error { return registry.Push(ctx, repository+":"+tag, upload) })
	}
	if err != nil {
		return nil, fmt.Errorf("cannot push to %s: %w", repository, err)
	}
	return &v1alpha1.BuiltImage{Repository: repository, Digest: asked.Digest}, nil
}

// tagsOf returns a reader for a repository, and starts to list the repository's tags in the background.
func tagsOf(ctx context.Context, registry oci.Client, repository string) rebuildtag.Repository {
	tags := sync.OnceValues(func() ([]string, error) { return registry.Tags(ctx, repository) })
	go tags() //nolint:errcheck // A later call returns the same error.
	return rebuildtag.Repository{Tags: tags, Digest: func(tag string) string {
		digest, _ := registry.Digest(ctx, repository+":"+tag) // Ignore the error: many registries deny access to missing images. The push reports real errors.
		return digest
	}}
}

// registry returns a registry client that uses the tenant's push credential, if the tenant has one.
func (r *reconciler) registry(ctx context.Context, home *v1alpha1.Home) (oci.Client, error) {
	config, err := framework.ConfigOf[v1alpha1.ProviderConfigSpec](ctx, r.client, home)
	c, ref := oci.Client{Insecure: config.InsecureRegistries}, home.Spec.ForProvider.Settings.Builds.PushSecretRef
	if err != nil || ref == nil {
		return c, err
	}
	c.Credentials, err = r.credentials(ctx, ref.Name)
	if err != nil {
		return c, fmt.Errorf("cannot use the push Secret (%w): ask the operator to check the Tenant's spec.builds.pushSecretRef", err)
	}
	r.warnIfBuildsCanPush(ctx, home, c.Credentials)
	return c, nil
}

func (r *reconciler) credentials(ctx context.Context, name string) (oci.Credentials, error) {
	secret := &corev1.Secret{}
	if err := r.uncached.Get(ctx, client.ObjectKey{Namespace: names.SystemNamespace, Name: name}, secret); err != nil {
		return nil, err
	}
	return oci.ParseCredentials(secret.Data[corev1.DockerConfigJsonKey])
}

// warnIfBuildsCanPush records an event on the Tenant if the pull Secret, which every build can read, contains a password for pushes. The
// build continues, because earlier releases accepted such Tenants. The warning is not returned to the requester, since a CI job's log can
// be public.
func (r *reconciler) warnIfBuildsCanPush(ctx context.Context, home *v1alpha1.Home, push oci.Credentials) {
	registry := home.Spec.ForProvider.Settings.Registry
	if registry.PullSecretRef == nil {
		return
	}
	pull, _ := r.credentials(ctx, registry.PullSecretRef.Name) // The builder's Boundary reports a Secret that cannot be read.
	host, path, _ := strings.Cut(registry.Prefix, "/")
	for _, login := range push.For(host, path) {
		if pull.SharesPassword(oci.Credentials{host: login}) {
			r.claims.Event(ctx, framework.TenantClaim(home.Spec.ForProvider.Claim), event.Warning(reasonBuildsCanPush, fmt.Errorf(
				"the pull Secret %s contains the push password, so any build can overwrite the tenant's images: put a read-only credential into the pull Secret, "+
					"and rotate the push credential", registry.PullSecretRef.Name)))
			return
		}
	}
}

// upload returns an Upload that reads the image from the agent in the builder's pod until ctx is done.
func (r *reconciler) upload(ctx context.Context, q *v1alpha1.AccessRequest) (oci.Upload, error) {
	p, err := r.placement(ctx, q)
	if err != nil {
		return oci.Upload{}, err
	}
	id, grant := p.Spec.ForProvider.Identity, p.Status.AtProvider.Grant
	if grant.Builder == nil {
		return oci.Upload{}, errors.New("the builder is not admitted: see its status message")
	}
	on, err := r.clusterSet.Get(ctx, clusterclient.NameOf(id.Tenant, grant.Context))
	if err != nil {
		return oci.Upload{}, err
	}
	pods := &corev1.PodList{}
	if err := on.Client.List(ctx, pods, client.InNamespace(names.EnvironmentNamespace(id.Tenant, id.Environment))); err != nil {
		return oci.Upload{}, fmt.Errorf("cannot find the builder's pod: %w", err)
	}
	i := slices.IndexFunc(pods.Items, func(p corev1.Pod) bool { return p.Status.Phase == corev1.PodRunning && p.DeletionTimestamp == nil })
	if i < 0 {
		return oci.Upload{}, errors.New("the builder has stopped: run kubectl steading up again")
	}
	pod := pods.Items[i]
	blobs := &builder.Blobs{Dial: func() (io.ReadWriteCloser, error) {
		return on.Stream(ctx, pod.Namespace, pod.Name, names.RuntimeContainer, builder.Export.CommandFor(q.Spec.Image.Name))
	}}
	return oci.Upload{Digest: q.Spec.Image.Digest, Open: blobs.Open, MaxSize: grant.Caps.Storage.Value()}, nil
}
