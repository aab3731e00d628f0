package helm

import (
	"cmp"
	"context"
	"encoding/json"
	"maps"
	"regexp"
	"strconv"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"helm.sh/helm/v3/pkg/chart"

	"github.com/steading-dev/steading/providers/internal/class"
	"github.com/steading-dev/steading/providers/runtime/render"
	"github.com/steading-dev/steading/providers/runtime/retainedvolumes"
)

// prepared holds a deployment whose chart has been rendered and checked. Exactly this output is installed, because a second rendering could
// differ.
type prepared struct {
	// chart is the chart that Helm stores in its record. It does not contain the original templates.
	chart    *chart.Chart
	manifest manifest
	runHooks bool
	values   map[string]any
	labels   map[string]string
	// description goes into Helm's record.
	description string
	// volumes holds the volumes and Secrets that the manifest and the hooks declare.
	volumes retainedvolumes.Revision
	// checksRoom is true if the deployment is refused unless its volumes fit into the environment's storage.
	checksRoom bool
	// first is true if no revision of the release has succeeded.
	first bool
	// kept names the Deployments that keep their running pods.
	kept []string
}

// prepare renders and checks the chart, so that it is rejected before Helm writes anything.
func (c *Client) prepare(ctx context.Context, d Deployment, from origin) (prepared, error) {
	r, err := c.render(ctx, d, from)
	if err != nil {
		return prepared{}, err
	}
	passed, err := c.review(ctx, r)
	if err != nil {
		return prepared{}, err
	}
	if err := c.guardDatabases(ctx, d.Databases, from, passed.objects); err != nil {
		return prepared{}, err
	}
	if err := c.adapt(ctx, passed, d, from); err != nil {
		return prepared{}, err
	}
	m, err := manifestOf(passed.objects)
	if err != nil {
		return prepared{}, err
	}
	if err := c.manifests.add(string(m), passed.objects); err != nil {
		return prepared{}, err
	}
	l := maps.Clone(d.Labels)
	l[LabelWorkloads] = strconv.Itoa(len(workloadKind.FindAll(m, -1)))
	l[labelLeftOut] = cmp.Or(strings.Join(passed.leftOut, "."), Unset)
	l[labelClosed] = cmp.Or(strings.Join(passed.closed, "."), Unset)
	l[labelClass] = cmp.Or(class.Digest(c.class), Unset)
	l[labelEgress] = cmp.Or(c.egress, Unset)
	l[labelPartlyChecked] = Unset
	if r.PartlyChecked {
		l[labelPartlyChecked] = "true"
	}
	p := prepared{chart: recorded(r.Name, r.Version, r.AppVersion), manifest: m, values: d.Values, labels: l, description: d.Description}
	p.volumes = declaredBy(passed.objects, passed.hooks)
	p.checksRoom = c.component != "" && !from.stoppedWith(d.Labels) // Nothing may prevent a stop.
	p.first = from.succeeded == nil
	p.kept = passed.kept
	err = p.addHooks(passed.hooks, from, d.Content)
	return p, err
}

// recorded returns a chart that has only metadata.
func recorded(name, version, appVersion string) *chart.Chart {
	return &chart.Chart{Metadata: &chart.Metadata{APIVersion: chart.APIVersionV2, Name: name, Version: version, AppVersion: appVersion}}
}

// workloadKind matches Deployments and StatefulSets in a manifest. A regexp is safe because this package serialized the YAML.
var workloadKind = regexp.MustCompile(`(?m)^kind: (Deployment|StatefulSet)$`)

func (c *Client) render(ctx context.Context, d Deployment, from origin) (*render.Rendered, error) {
	archive, err := d.Chart()
	if err != nil {
		return nil, err
	}
	values, err := json.Marshal(d.Values)
	if err != nil {
		return nil, errors.Wrap(err, "cannot write the values")
	}
	j := render.Job{Chart: archive, Values: values, Release: c.name, Namespace: c.namespace, Revision: 1, Capabilities: c.cfg.Capabilities}
	if !from.installs() {
		j.Revision, j.Upgrade = from.last.Version+1, true
	}
	r, err := c.renderer.Render(ctx, c.identity.Tenant, j, c.rest)
	if errors.As(err, new(*render.RefusedError)) {
		return nil, &RefusedError{err}
	}
	return r, err
}
