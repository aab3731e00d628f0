package legacychart

import (
	"encoding/json"
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/stackpods"
)

// Values returns the Helm values for a runtime chart with the given features. The parameter "own" holds the values of a hand-written
// Release, and is nil for the Release of an Environment.
func Values(in stackpods.Input, features []v1alpha1.ChartFeature, own []byte) (map[string]any, error) {
	if !slices.Contains(features, v1alpha1.FeatureDefaultInit) {
		in.DelayIdle = true
		in.ChooseInit = initOf010
		in.PassHomeSize = true
		in.WaitInInit = true
		in.PrepareInImage = true
		in.ImageVolumes = nil
		in.StartsEarly = false
		in.KeepEmptySettings = true
	}
	in.NoRevisionKey = !slices.Contains(features, v1alpha1.FeatureRevisionKey)
	if err := override(&in, own); err != nil {
		return nil, err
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
