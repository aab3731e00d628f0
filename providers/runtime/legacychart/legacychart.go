package legacychart

import (
	"encoding/json"
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/stackpods"
)

// Values returns the Helm values for a runtime chart with the given features. The values depend on the features, because each chart
// version rejects unknown values. The parameter "own" holds the values of a hand-written Release, and is nil for the Release of an
// Environment.
func Values(in stackpods.Input, features []v1alpha1.ChartFeature, own []byte) (map[string]any, error) {
	if !slices.Contains(features, v1alpha1.FeatureSingleCopy) {
		in.Convert = to07
	}
	if !slices.Contains(features, v1alpha1.FeatureTrustStores) { // Before chart 0.8.0, only variables refer to the CA.
		in.Site.ProxyCA = ""
	}
	in.NoRevisionKey = !slices.Contains(features, v1alpha1.FeatureRevisionKey)
	switch {
	case slices.Contains(features, v1alpha1.FeatureComposeLike): // Chart 0.5.0 or later.
		if err := override(&in, own); err != nil {
			return nil, err
		}
	case !slices.Contains(features, v1alpha1.FeatureDockerLike):
		return stackpods.Map(valuesOf02(in))
	case !slices.Contains(features, v1alpha1.FeatureWorkloads), own != nil: // Chart 0.4.0 still has the templates that read hand-written values.
		v, err := valuesOf03(inputOf04(in))
		if err != nil {
			return nil, err
		}
		return stackpods.Map(v)
	default:
		in = inputOf04(in)
	}
	v, err := stackpods.Build(in)
	if err != nil {
		return nil, err
	}
	return stackpods.Map(v)
}

// override copies into the input of stackpods.Build the hand-written values that the templates of earlier charts read directly.
func override(in *stackpods.Input, own []byte) error {
	if len(own) == 0 {
		return nil
	}
	given := struct {
		Image       *string                        `json:"image"`
		Version     *string                        `json:"version"`
		Stopped     *bool                          `json:"stopped"`
		PullSecrets *[]corev1.LocalObjectReference `json:"imagePullSecrets"`
		Docker      struct {
			Enabled *bool `json:"enabled"`
		} `json:"docker"`
	}{Image: &in.Image, Version: &in.Version, Stopped: &in.Stopped, PullSecrets: &in.PullSecrets}
	given.Docker.Enabled = &in.Docker
	return errors.Wrap(errors.Join(json.Unmarshal(own, &given), json.Unmarshal(own, &in.Chart)), "cannot read values")
}
