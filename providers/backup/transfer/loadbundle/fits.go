package loadbundle

import (
	"cmp"
	"encoding/json"
	"path"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"k8s.io/utils/ptr"

	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/bundle"
	"github.com/steading-dev/steading/providers/backup/catalog"
	"github.com/steading-dev/steading/providers/backup/transfer/failure"
	"github.com/steading-dev/steading/providers/internal/datastores"
)

// SpecOf returns the spec that the environment had when a bundle was written.
func SpecOf(m bundle.Manifest) (steading.EnvironmentSpec, error) {
	var claim steading.Environment
	if err := json.Unmarshal(m.Claim, &claim); err != nil {
		return claim.Spec, failure.New(xpv2.ConditionReason(bundle.BundleInvalid), "the bundle's claim cannot be read: %v", err)
	}
	return claim.Spec, nil
}

// Fits returns an error if the runtime or components in the current spec could not use the wanted artifacts of a bundle.
func Fits(m bundle.Manifest, wanted []bundle.Artifact, now steading.EnvironmentSpec) error {
	then, err := SpecOf(m)
	if err != nil {
		return err
	}
	for _, a := range wanted {
		if err := cmp.Or(homeFits(a, then, now), chartFits(a, now)); err != nil {
			return err
		}
	}
	return nil
}

func homeFits(a bundle.Artifact, then, now steading.EnvironmentSpec) error {
	if a.Component != names.RuntimeContainer || a.Name != "home" {
		return nil
	}
	was, is := ptr.Deref(then.Runtime, steading.Runtime{}), ptr.Deref(now.Runtime, steading.Runtime{})
	if (was.Image == "") != (is.Image == "") {
		return failure.New(failure.ClaimDiffers, "the home in the bundle was created with %s, and %s would not find its files: set spec.runtime.image as it was at the time of the backup",
			cmp.Or(was.Image, "the default image"), cmp.Or(is.Image, "the default image"))
	}
	// Reject only a home that is smaller than it was at backup time. Some storage classes let a volume hold more than its nominal size, so
	// the data may exceed the size of an unchanged home.
	if size := homeSize(is); size < homeSize(was) && size < wholeSize(a) {
		return failure.New(failure.ClaimDiffers, "the home in the bundle needs %s, but this environment's home holds only %s: raise spec.runtime.home.size",
			catalog.Size(wholeSize(a)), catalog.Size(size))
	}
	return nil
}

func chartFits(a bundle.Artifact, now steading.EnvironmentSpec) error {
	for _, c := range now.Components {
		if c.Name == a.Component && a.Chart != "" && path.Base(c.Chart) != a.Chart {
			return failure.New(failure.ClaimDiffers, "the bundle has component %s from chart %s, but the claim uses chart %s: use the same chart, or rename the component",
				c.Name, a.Chart, c.Chart)
		}
	}
	return nil
}

// volumeFits rejects a volume that is too small for its files. A volume that has not shrunk always passes.
func volumeFits(a bundle.Artifact, found runtimev1.FoundStore) error {
	if a.Kind == datastores.Volume && found.Capacity < a.Capacity && found.Capacity < wholeSize(a) {
		return failure.New(failure.ClaimDiffers, "%s has %s of data in the bundle, but its PersistentVolumeClaim %s holds only %s: enlarge the volume",
			found.Describe(), catalog.Size(wholeSize(a)), found.VolumeClaim, catalog.Size(found.Capacity))
	}
	return nil
}

func wholeSize(a bundle.Artifact) int64 { return cmp.Or(a.WholeDataSize, a.DataSize) }

func homeSize(r steading.Runtime) int64 {
	if r.Home == nil || r.Home.Size == nil {
		return 2 << 30
	}
	return r.Home.Size.Value()
}
