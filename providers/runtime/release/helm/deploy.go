package helm

import (
	"cmp"
	"context"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"

	"github.com/steading-dev/steading/providers/internal/chartsecrets"
)

// A Deployment holds the input of a Helm install or upgrade. It is unrelated to the Kubernetes kind.
type Deployment struct {
	// Chart returns the chart's archive.
	Chart  func() ([]byte, error)
	Values map[string]any
	Labels map[string]string
	// Description goes into Helm's record.
	Description string
	// Saved returns the component's Secrets from a backup, for a first install. It may be nil.
	Saved func() (chartsecrets.List, error)
	// HasOtherOS is true if the cluster has nodes that do not run Linux. Only then do a component's pods get a selector for Linux nodes.
	HasOtherOS bool
	// BeforeUpgrade is called once an upgrade has been rendered and checked, with the names of the Deployments that keep their running pods.
	// It may be nil.
	BeforeUpgrade func(kept []string)
	Circumstances
}

// Circumstances holds the inputs of an install or upgrade that are not passed to the chart.
type Circumstances struct {
	// Content is a digest of the request without its power state. Hooks run once for each distinct value.
	Content string
	// Served is true if the release was ever ready. A failed install is then not cleaned up, even if Helm's records were lost.
	Served bool
	Wait   HookWait
	// Databases can hold back a change of a database's image.
	Databases DatabaseGuard
}

// Deploy installs or upgrades the release, after repairing any interrupted operation.
func (c *Client) Deploy(ctx context.Context, d Deployment) error {
	defer c.cacheRecords()()
	from, err := c.origin()
	if err != nil {
		return err
	}
	if from.succeeded != nil && from.installs() {
		if from.restored, err = c.restored(); err != nil {
			return err
		}
	}
	seeded, err := c.seed(ctx, d, from)
	if err != nil {
		return err
	}
	c.spareRunning(from)
	p, err := c.prepare(ctx, d, from)
	if err != nil {
		return err
	}
	c.wait, c.failedHook, c.keepSecrets = d.Wait, nil, seeded || from.repeats(d.Content)
	c.stopping = from.stoppedWith(d.Labels)
	defer func() { c.stopping = false }()
	if from.last == nil {
		err = c.install(p)
	} else {
		if d.BeforeUpgrade != nil {
			d.BeforeUpgrade(p.kept)
		}
		err = c.upgrade(p)
	}
	if errors.As(err, new(*RefusedError)) { // Helm has not run.
		return err
	}
	if err = cmp.Or(c.failedHook, err); err == nil || from.succeeded != nil {
		return errors.Wrapf(err, "cannot upgrade Helm release %s", c.name)
	}
	if !d.Served && !errors.As(err, new(*transientError)) {
		_ = c.cleanUp() // Ignore this error and return the install's. The next attempt cleans up again.
	}
	return errors.Wrapf(err, "cannot install Helm release %s", c.name)
}
