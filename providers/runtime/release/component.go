package release

import (
	"context"
	"encoding/json"
	"fmt"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/chartsecrets"
	"github.com/steading-dev/steading/providers/internal/class"
	"github.com/steading-dev/steading/providers/internal/linuxnodes"
	"github.com/steading-dev/steading/providers/runtime/clusterclient"
	"github.com/steading-dev/steading/providers/runtime/release/helm"
	"github.com/steading-dev/steading/providers/runtime/render"
	"github.com/steading-dev/steading/providers/runtime/task"
)

// versionOf returns the runtime's version, or a component's chart version.
func versionOf(p v1alpha1.ReleaseParameters) string {
	if p.Component != nil {
		return p.Chart.Version
	}
	return p.Version
}

// componentRequest is the input of a component's request digest. It holds the versions of the valuesFrom objects instead of their contents,
// because the digest could leak the contents.
type componentRequest struct {
	UID       string          `json:"uid"`
	Component string          `json:"component"`
	Chart     string          `json:"chart"`
	Power     steading.Power  `json:"power"`
	Values    json.RawMessage `json:"values,omitempty"`
	From      []string        `json:"from,omitempty"`
	Memory    int64           `json:"memory,omitempty"`
	Login     bool            `json:"login,omitempty"`
	Class     string          `json:"class,omitempty"`
	Egress    string          `json:"egress,omitempty"`
}

func componentRequestOf(p v1alpha1.ReleaseParameters, from []string) componentRequest {
	r := componentRequest{UID: string(p.Identity.UID), Component: p.Component.Name, Chart: p.Chart.Digest, Power: p.Power, From: from}
	r.Login, r.Class = p.BehindLogin, class.Digest(p.Class)
	r.Egress = helm.EgressDigest(p.Egress)
	if p.Values != nil {
		r.Values = p.Values.Raw
	}
	if m := p.Component.DefaultMemory; m != nil {
		r.Memory = m.Value()
	}
	return r
}

// deployComponent deploys a component. Inline values override the values from valuesFrom.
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
	merged, err = e.generateForComponent(ctx, p, merged, &secret)
	if err != nil {
		return err
	}
	hasOtherOS, err := linuxnodes.HasOthers(ctx, e.client)
	if err != nil {
		return err
	}
	h, err := e.cluster.helm(ctx, p)
	if err != nil {
		return err
	}
	h.Retain(e.retained)
	h.UseLevel(e.site.Level)
	h.UseProxy(e.site.Egress)
	l := helm.IdentityLabels(p.Identity)
	l[helm.LabelRequest], l[helm.LabelFailed], l[helm.LabelPower] = want, helm.Unset, string(p.Power)
	return secret.redact(h.Deploy(ctx, helm.Deployment{
		Chart: e.source.chart(ctx, p), Values: merged, Labels: l, Circumstances: e.circumstances, HasOtherOS: hasOtherOS,
		Description: fmt.Sprintf("chart version %s, %s", p.Chart.Version, p.Power),
		Saved: func() (chartsecrets.List, error) {
			saved, err := chartsecrets.Read(ctx, e.system, names.OriginSecrets(string(p.Identity.UID)))
			return saved.Of(p.Component.Name), err
		},
	}))
}

// SecretRenderer returns a function that renders a component's Secrets. The Task controller uses the result to distinguish the Secret
// entries that a chart generated from the entries that come from the chart's values.
func SecretRenderer(r *render.Renderer, key RecordKeySource) task.SecretRenderer {
	return func(ctx context.Context, c *clusterclient.Cluster, p v1alpha1.ReleaseParameters, chart []byte) (map[string]map[string][]byte, error) {
		h, err := connectedCluster{c, r, key}.helm(ctx, p)
		if err != nil {
			return nil, err
		}
		return h.Derived(ctx, chart)
	}
}
