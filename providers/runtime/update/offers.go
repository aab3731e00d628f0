package update

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/runtime/oci"
	"github.com/steading-dev/steading/providers/runtime/update/catalog"
	"github.com/steading-dev/steading/providers/runtime/update/decide"
)

// firstPinMaxAge is the maximum age of the cached digest to which a tag is first pinned. The age is short because the image may just have
// been pushed. It is not zero, so that environments that are created together share one lookup.
const firstPinMaxAge = 5 * time.Second

// readOffers looks up the available builds of each target, and returns the earliest expiry of the results.
func (e *external) readOffers(ctx context.Context, mg *v1alpha1.Updater, f *decide.Facts) (expiry time.Time, _ error) {
	p, st := mg.Spec.ForProvider, &mg.Status.AtProvider
	config, err := framework.ConfigOf[v1alpha1.ProviderConfigSpec](ctx, e.client, mg)
	if err != nil {
		return expiry, err
	}
	platform, errPlatform := e.credentials(ctx, config.PullSecretRef)
	tenant, errTenant := e.credentials(ctx, p.PullSecretRef)
	if err := errors.Join(errPlatform, errTenant); err != nil {
		return expiry, err
	}
	// Look up each source with the credentials that will pull it.
	credentials := map[v1alpha1.UpdateSource]oci.Credentials{
		v1alpha1.SourceImage: tenant, v1alpha1.SourceDefaultImage: tenant.Over(platform), v1alpha1.SourceChart: platform,
	}
	var since time.Time
	if decide.Requests(p, *st) {
		since = e.clock.Now()
	}
	f.Offers = map[string]decide.Offer{}
	for _, t := range p.Targets {
		if t.Repository == "" {
			continue
		}
		r := &catalog.Reader{
			Catalog: e.catalog, Repository: t.Repository, Since: since,
			Client: oci.Client{Credentials: credentials[t.Source], Insecure: config.InsecureRegistries},
		}
		runs := t.From
		if part := st.Part(t.Name(), t.Claimed); part != nil {
			runs = part.Build
		} else if t.Source == v1alpha1.SourceImage && since.IsZero() {
			r.Since = e.clock.Now().Add(-firstPinMaxAge)
		}
		offer, err := offerOf(ctx, r, t, runs)
		if err != nil {
			offer.Problem = framework.CleanMessage(err.Error())
		}
		f.Offers[t.Name()], expiry = offer, earliest(expiry, r.Until())
	}
	return expiry, nil
}

func offerOf(ctx context.Context, r *catalog.Reader, t v1alpha1.UpdateTarget, runs steading.Build) (offer decide.Offer, err error) {
	if runs.Digest == "" {
		if offer.Digest, err = digestOf(ctx, r, runs.Version); err != nil {
			return offer, err
		}
	}
	offer.Newest.Version = runs.Version
	if t.Policy.Range != "" {
		if offer.Newest.Version, err = newestThatFits(ctx, r, t, runs.Version); err != nil {
			return offer, err
		}
	}
	if offer.Newest.Version != runs.Version || t.Source == v1alpha1.SourceImage {
		offer.Newest.Digest, err = digestOf(ctx, r, offer.Newest.Version)
	}
	return offer, err
}

// maxUnfit limits how many charts are pulled to find a compatible one.
const maxUnfit = 20

// newestThatFits returns the newest version in the target's range, skipping charts that need a later version of Steading.
func newestThatFits(ctx context.Context, r *catalog.Reader, t v1alpha1.UpdateTarget, current string) (string, error) {
	tags, err := r.Tags(ctx)
	if err != nil {
		return current, fmt.Errorf("cannot list the tags of %s: %w", t.Repository, err)
	}
	for range maxUnfit {
		newest, err := decide.Newest(t.Source, current, t.Policy.Range, tags)
		if err != nil || newest == current || t.Source != v1alpha1.SourceChart {
			return newest, err
		}
		digest, err := digestOf(ctx, r, newest)
		if err != nil {
			return current, err
		}
		if fits, err := r.Compatible(ctx, digest); fits || err != nil {
			return newest, errors.Wrapf(err, "cannot pull %s:%s", t.Repository, newest)
		}
		tags = slices.DeleteFunc(slices.Clone(tags), func(tag string) bool { return tag == tagOf(newest) })
	}
	return current, fmt.Errorf("the %d newest versions of %s need a later Steading version: narrow update.range, or ask the operator to upgrade Steading", maxUnfit, t.Repository)
}

func digestOf(ctx context.Context, r *catalog.Reader, version string) (string, error) {
	digest, err := r.Digest(ctx, tagOf(version))
	return digest, errors.Wrapf(err, "cannot look up %s:%s", r.Repository, version)
}

// tagOf converts a version to a tag, as Helm does.
func tagOf(version string) string { return strings.ReplaceAll(version, "+", "_") }

// credentials reads a pull Secret in steading-system. If the Secret is missing or malformed, it returns no credentials, so registries are
// read anonymously, as they are for a Release.
func (e *external) credentials(ctx context.Context, ref *steading.LocalSecretReference) (oci.Credentials, error) {
	s := &corev1.Secret{}
	if ref != nil {
		if err := e.uncached.Get(ctx, client.ObjectKey{Namespace: names.SystemNamespace, Name: ref.Name}, s); client.IgnoreNotFound(err) != nil {
			return nil, errors.Wrapf(err, "cannot read Secret %s/%s", names.SystemNamespace, ref.Name)
		}
	}
	if c, err := oci.ParseCredentials(s.Data[corev1.DockerConfigJsonKey]); err == nil {
		return c, nil
	}
	return oci.Credentials{}, nil
}
