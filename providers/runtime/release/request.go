package release

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"helm.sh/helm/v3/pkg/chartutil"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/class"
	"github.com/steading-dev/steading/providers/runtime/release/helm"
	"github.com/steading-dev/steading/providers/runtime/render"
)

// digest returns a hash that identifies a request. The parameter "from" lists the versions of referenced objects. An unchanged digest
// causes no deployment. The digest covers the spec rather than derived Helm values, so that upgrading the provider redeploys nothing.
func digest(p v1alpha1.ReleaseParameters, from ...string) string {
	if p.Component != nil {
		return digestOf(componentRequestOf(p, from))
	}
	type request struct {
		UID        string              `json:"uid"`
		Chart      string              `json:"chart"`
		Version    string              `json:"version"`
		Power      steading.Power      `json:"power"`
		CPU        int64               `json:"cpu"`
		Memory     int64               `json:"memory"`
		Storage    int64               `json:"storage"`
		Docker     bool                `json:"docker"`
		Registry   string              `json:"registry"`
		PullSecret bool                `json:"pullSecret"`
		Values     json.RawMessage     `json:"values,omitempty"`
		Workspace  *v1alpha1.Workspace `json:"workspace,omitempty"`
		From       []string            `json:"from,omitempty"`
		Login      bool                `json:"login,omitempty"`
		Class      string              `json:"class,omitempty"`
		Extended   map[string]int64    `json:"extended,omitempty"`
		Addresses  *map[string]string  `json:"addresses,omitempty"`
		Egress     string              `json:"egress,omitempty"`
		Early      bool                `json:"early,omitempty"`
	}
	r := request{
		UID:       string(p.Identity.UID),
		Chart:     p.Chart.Digest,
		Version:   p.Version,
		Power:     p.Power,
		CPU:       p.Caps.CPU.MilliValue(),
		Memory:    p.Caps.Memory.Value(),
		Storage:   p.Caps.Storage.Value(),
		Docker:    p.Docker,
		Workspace: p.Workspace,
		From:      from,
		Login:     p.BehindLogin,
		Addresses: p.Addresses,
		Egress:    helm.EgressDigest(p.Egress),
		Early:     p.StartsEarly,
	}
	if p.Class != nil {
		r.Class, r.Extended = class.Digest(p.Class), p.Class.RuntimeResources
	}
	if p.Registry != nil {
		r.Registry, r.PullSecret = p.Registry.Prefix, p.Registry.PullSecretRef != nil
	}
	if p.Values != nil {
		r.Values = p.Values.Raw
	}
	if p.Restarts == nil {
		return digestOf(r)
	}
	return digestOf(r) + "." + digestOf(p.Restarts)[:16]
}

// sameChange reports whether two request digests are equal, ignoring the suffix for restarts of individual containers.
func sameChange(a, b string) bool {
	a, _, _ = strings.Cut(a, ".")
	b, _, _ = strings.Cut(b, ".")
	return a == b
}

func digestOf(request any) string {
	raw, err := json.Marshal(request)
	if err != nil {
		// Marshal fails only for invalid JSON in the values, which the API server rejects.
		raw = []byte(err.Error())
	}
	sum := sha256.Sum256(raw)
	// Truncate the hash, because it is stored in a label of Helm's record, and labels are limited to 63 characters.
	return hex.EncodeToString(sum[:16])
}

// values returns the runtime chart's values.
func values(p v1alpha1.ReleaseParameters, image string) (map[string]any, error) {
	derived := map[string]any{
		"tenant":      p.Identity.Tenant,
		"environment": p.Identity.Environment,
		"namespace":   p.Namespace,
		"version":     p.Version,
		"stopped":     p.Power == steading.PowerStopped,
		"docker":      map[string]any{"enabled": p.Docker},
		"caps": map[string]any{
			"cpu":     p.Caps.CPU.String(),
			"memory":  p.Caps.Memory.String(),
			"storage": p.Caps.Storage.String(),
		},
	}
	if image != "" {
		derived["image"] = image
	}
	if p.Registry != nil && p.Registry.PullSecretRef != nil {
		derived["imagePullSecrets"] = []any{map[string]any{"name": names.PullSecret}}
	}
	if p.Values == nil || len(p.Values.Raw) == 0 {
		return derived, nil
	}
	given, err := render.DecodeValues(p.Values.Raw)
	if err != nil {
		return nil, errors.Wrap(err, "cannot read values")
	}
	return chartutil.CoalesceTables(given, derived), nil
}

// contentOf returns a request's digest without the power state, the sign-in setting, the class, the egress proxy and the default memory,
// which are not inputs of the chart. Hooks run once per content digest.
func contentOf(p v1alpha1.ReleaseParameters, from []string) string {
	p = *p.DeepCopy()
	p.Power, p.BehindLogin, p.Class = "", false, nil
	p.Restarts, p.Egress = nil, nil
	p.StartsEarly = false
	if p.Component != nil {
		p.Component.DefaultMemory = nil
	}
	return digest(p, from...)
}
