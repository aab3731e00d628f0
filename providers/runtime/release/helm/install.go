package helm

import (
	"helm.sh/helm/v3/pkg/action"
)

// install installs the release. Like upgrade, it takes no context, and relies on the timeout of each request instead. On cancellation, Helm
// would return without stopping its work, and might mark a finished upgrade as failed.
func (c *Client) install(p prepared) error {
	in := action.NewInstall(c.cfg)
	in.ReleaseName, in.Namespace = c.name, c.namespace
	in.Description = p.description
	in.Labels = withoutUnset(p.labels)
	in.PostRenderer = p.manifest
	in.Timeout = OperationTimeout
	in.DisableHooks, in.SkipCRDs, in.DisableOpenAPIValidation = !p.runHooks, true, true
	return c.retainVolumes(nil, p, func() error {
		_, err := in.Run(p.chart, p.values)
		return c.failures.classify(err)
	})
}

// withoutUnset returns the labels without those whose value is Unset, which only an upgrade needs.
func withoutUnset(labels map[string]string) map[string]string {
	out := map[string]string{}
	for k, v := range labels {
		if v != Unset {
			out[k] = v
		}
	}
	return out
}
