package release

import (
	"context"
	"math"
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/util/json"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// restoreLargeIntegers restores the exact large integers in a component's values from the Environment. Crossplane passes numbers to
// functions as float64, which rounds integers from 2^53 up. Nothing else is taken from the Environment, because its current spec may not be
// admitted. Values without such integers keep their exact bytes, and therefore their digest.
func restoreLargeIntegers(ctx context.Context, claims client.Reader, p v1alpha1.ReleaseParameters) (v1alpha1.ReleaseParameters, error) {
	if !mayBeRounded(p) {
		return p, nil
	}
	claim := &steading.Environment{}
	if err := claims.Get(ctx, client.ObjectKey{Namespace: p.Claim.Namespace, Name: p.Claim.Name}, claim); err != nil {
		return p, errors.Wrap(err, "cannot read the Environment to get the exact large integers in the component's values")
	}
	var written any
	i := slices.IndexFunc(claim.Spec.Components, func(c steading.Component) bool { return c.Name == p.Component.Name })
	if i >= 0 && claim.Spec.State != steading.StatePlanned {
		written = decoded(claim.Spec.Components[i].Values)
	}
	r := restoration{}
	values := r.restore(decoded(p.Values), written)
	if r.unknown {
		return p, errors.New("the component is not updated until the change to the Environment is admitted, because its values contain large integers that must be read from the Environment to avoid rounding")
	}
	if !r.changed {
		return p, nil
	}
	raw, err := json.Marshal(values)
	p.Values = &apiextensionsv1.JSON{Raw: raw}
	return p, errors.Wrap(err, "cannot write the values")
}

// readsClaim reports whether a Release restores large integers from the given Environment. Such a Release must watch the Environment,
// because editing only the last digits of a large integer leaves the Release's spec unchanged.
func readsClaim(mg *v1alpha1.Release, claim client.Object) bool {
	return componentOf(mg, claim) && mayBeRounded(mg.Spec.ForProvider)
}

// mayBeRounded reports whether a component's values contain an integer too large for a float64.
func mayBeRounded(p v1alpha1.ReleaseParameters) bool {
	r := restoration{}
	r.restore(decoded(p.Values), nil)
	return p.Component != nil && r.unknown
}

func decoded(values *apiextensionsv1.JSON) (v any) {
	if values != nil {
		_ = json.Unmarshal(values.Raw, &v) // Ignore the error: the API server accepts only valid JSON.
	}
	return v
}

// A restoration records whether a large number was replaced, and whether a large number was not found in the Environment.
type restoration struct{ changed, unknown bool }

// restore replaces each large number in value with the number at the same path in the Environment's original values, if both round to the
// same float64.
func (r *restoration) restore(value, written any) any {
	switch v := value.(type) {
	case map[string]any:
		w, _ := written.(map[string]any)
		for k := range v {
			v[k] = r.restore(v[k], w[k])
		}
	case []any:
		list, _ := written.([]any)
		w := make([]any, len(v))
		copy(w, list)
		for i := range v {
			v[i] = r.restore(v[i], w[i])
		}
	}
	switch n := rounded(value); {
	case math.Abs(n) < 1<<53, math.Abs(n) > 1<<63: // Beyond the range of an int64, the API server itself rounds numbers.
		return value
	case n != rounded(written):
		r.unknown = true
		return value
	}
	r.changed = r.changed || value != written
	return written
}

// rounded converts a number to float64. It returns 0 for other types.
func rounded(value any) float64 {
	if n, ok := value.(int64); ok {
		return float64(n)
	}
	n, _ := value.(float64)
	return n
}
