package helm

import (
	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"helm.sh/helm/v3/pkg/action"
	helmrelease "helm.sh/helm/v3/pkg/release"
	"helm.sh/helm/v3/pkg/storage/driver"
)

func (c *Client) upgrade(p prepared) error {
	if len(p.chart.Templates) == 0 { // Enable the read cache only without hooks, because waiting for a hook polls its Job.
		defer c.rereads.enable()()
	}
	tried, err := c.attempts()
	if err != nil {
		return err
	}
	return c.retainVolumes(tried, p, func() error { return c.replace(tried, p) })
}

// replace upgrades from the revisions in tried to p.
func (c *Client) replace(tried []*helmrelease.Release, p prepared) (err error) {
	cfg := *c.cfg
	if cfg.Releases, err = c.comparedWith(tried); err != nil {
		return err
	}
	cfg.Releases = c.retaining(cfg.Releases)
	up := action.NewUpgrade(&cfg)
	up.Namespace = c.namespace
	up.Description = p.description
	up.Labels = p.labels
	up.PostRenderer = p.manifest
	up.Timeout = OperationTimeout
	up.MaxHistory = historyMax
	up.ResetValues = true
	up.DisableHooks, up.SkipCRDs, up.DisableOpenAPIValidation = !p.runHooks, true, true
	_, err = up.Run(c.name, p.chart, p.values)
	return c.failures.classify(err)
}

// Supersede marks revisions as superseded, skipping missing ones.
func (c *Client) Supersede(revisions []int64) error {
	for _, n := range revisions {
		r, err := c.cfg.Releases.Get(c.name, int(n))
		if errors.Is(err, driver.ErrReleaseNotFound) {
			continue
		}
		if err != nil {
			return errors.Wrapf(err, "cannot read revision %d of Helm release %s", n, c.name)
		}
		// Change only the status and keep the description, as Helm does.
		r.Info.Status = helmrelease.StatusSuperseded
		if err := c.cfg.Releases.Update(r); err != nil {
			return errors.Wrapf(err, "cannot mark revision %d of Helm release %s superseded", n, c.name)
		}
	}
	return nil
}
