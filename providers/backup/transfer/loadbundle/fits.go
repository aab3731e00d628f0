package loadbundle

import (
	"cmp"
	"encoding/json"
	"path"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"k8s.io/utils/ptr"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/bundle"
	"github.com/steading-dev/steading/providers/backup/transfer/failure"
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
