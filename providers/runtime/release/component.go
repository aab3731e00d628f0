package release

import (
	"context"
	"encoding/json"
	"fmt"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/render"
)

// versionOf returns the runtime's version, or a component's chart version.
func versionOf(p v1alpha1.ReleaseParameters) string {
	if p.Component != nil {
		return p.Chart.Version
	}
	return p.Version
}

// componentRequest is the input of a component's request digest. It holds the versions of the valuesFrom objects, not their contents,
// which the digest could leak.
type componentRequest struct {
	UID       string          `json:"uid"`
	Component string          `json:"component"`
	Chart     string          `json:"chart"`
	Power     steading.Power  `json:"power"`
	Values    json.RawMessage `json:"values,omitempty"`
	From      []string        `json:"from,omitempty"`
	Memory    int64           `json:"memory,omitempty"`
}

func componentRequestOf(p v1alpha1.ReleaseParameters, from []string) componentRequest {
	r := componentRequest{UID: string(p.Identity.UID), Component: p.Component.Name, Chart: p.Chart.Digest, Power: p.Power, From: from}
	if p.Values != nil {
		r.Values = p.Values.Raw
	}
	if m := p.Component.DefaultMemory; m != nil {
		r.Memory = m.Value()
	}
	return r
}

// deployComponent deploys a component. Inline values override those of valuesFrom.
func (e *external) deployComponent(ctx context.Context, p v1alpha1.ReleaseParameters, want string) error {
	merged, secret, err := e.values.read(ctx, p)
	if err != nil {
		return err
	}
	if p.Values != nil && len(p.Values.Raw) > 0 {
		given, err := render.DecodeValues(p.Values.Raw)
		if err != nil {
			return errors.Wrap(err, "cannot read values")
		}
		merged = render.Merge(given, merged)
	}
	h, err := e.helm.engine(ctx, p)
	if err != nil {
		return err
	}
	l := labels(p.Identity)
	l[labelRequest], l[labelFailed], l[labelPower] = want, unset, string(p.Power)
	return secret.redact(h.deploy(ctx, deployment{
		chart: e.source.chart(ctx, p), values: merged, labels: l, circumstances: e.circumstances,
		description: fmt.Sprintf("chart version %s, %s", p.Chart.Version, p.Power),
	}))
}

// stop scales a workload to zero or suspends a Job or CronJob. The runtime chart does that itself.
func stop(obj *unstructured.Unstructured) error {
	var err error
	switch obj.GroupVersionKind().GroupKind().String() {
	case "Deployment.apps", "StatefulSet.apps":
		err = unstructured.SetNestedField(obj.Object, int64(0), "spec", "replicas")
	case "CronJob.batch", "Job.batch":
		err = unstructured.SetNestedField(obj.Object, true, "spec", "suspend")
	}
	if err != nil {
		return refuse("cannot stop %s: its spec is malformed: %w", describe(obj), err)
	}
	return nil
}
