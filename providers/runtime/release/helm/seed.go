package helm

import (
	"context"
	"encoding/json"
	"maps"
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/providers/internal/chartsecrets"
	"github.com/steading-dev/steading/providers/runtime/render"
)

// seed creates a bundle's Secrets before the chart first renders, and reports whether there were any. The chart's lookup then finds
// its old keys, and Helm overwrites the entries that come from values.
func (c *Client) seed(ctx context.Context, d Deployment, from origin) (bool, error) {
	if d.Saved == nil || from.succeeded != nil || c.cluster == nil {
		return false, nil
	}
	saved, err := d.Saved()
	if err != nil {
		return false, errors.Wrap(err, "cannot read the bundle's Secrets")
	}
	for _, s := range saved {
		_, err := c.cluster.CoreV1().Secrets(c.namespace).Create(ctx, chartsecrets.ForRelease(s, c.namespace, c.name), metav1.CreateOptions{})
		if client.IgnoreAlreadyExists(err) != nil {
			return false, errors.Wrapf(err, "cannot restore Secret %s", s.Name)
		}
	}
	return len(saved) > 0, nil
}

// Derived returns the Secrets that the deployed chart renders when its lookups find nothing. An entry that equals the one in the cluster is
// derived from the values. Any other entry was generated.
func (c *Client) Derived(ctx context.Context, chart []byte) (map[string]map[string][]byte, error) {
	deployed, err := c.cfg.Releases.Last(c.name)
	if err != nil {
		return nil, errors.Wrapf(err, "cannot read Helm release %s", c.name)
	}
	j := render.Job{Chart: chart, Release: c.name, Namespace: c.namespace, Revision: 1, Capabilities: c.cfg.Capabilities, Loose: true}
	if j.Values, err = json.Marshal(deployed.Config); err != nil {
		return nil, err
	}
	r, err := c.renderer.Render(ctx, c.identity.Tenant, j, nil)
	if err != nil {
		return nil, errors.Errorf("cannot render the chart of Helm release %s; its error is withheld, since it may quote values", c.name)
	}
	derived := map[string]map[string][]byte{}
	for _, raw := range slices.Concat(r.Objects, r.Hooks) {
		var s corev1.Secret
		if json.Unmarshal(raw, &s) != nil || s.Kind != kindSecret {
			continue
		}
		derived[s.Name] = map[string][]byte{}
		maps.Copy(derived[s.Name], s.Data)
		for key, text := range s.StringData {
			derived[s.Name][key] = []byte(text)
		}
	}
	return derived, nil
}
