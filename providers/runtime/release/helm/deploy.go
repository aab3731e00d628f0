package helm

import (
	"cmp"
	"context"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"

	"github.com/steading-dev/steading/providers/internal/chartsecrets"
)

// A Deployment is the input of an install or upgrade.
type Deployment struct {
	// Chart returns the chart's archive.
	Chart  func() ([]byte, error)
	Values map[string]any
	Labels map[string]string
	// Description goes into Helm's record.
	Description string
	// Saved returns the Secrets from a bundle, for a first install. It is optional.
	Saved func() (chartsecrets.List, error)
	Circumstances
}

// Circumstances are the inputs of a deployment that are not passed to the chart.
type Circumstances struct {
	// Content identifies the request without its power state. Hooks run once for each content.
	Content string
	// Served is true if the release was ever ready. A failed install is then not cleaned up, even if Helm's records were lost.
	Served bool
	Wait   HookWait
}

// Deploy installs or upgrades the release, after repairing any interrupted operation.
func (c *Client) Deploy(ctx context.Context, d Deployment) error {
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
	if from.last == nil {
		err = c.install(p)
	} else {
		err = c.upgrade(p)
	}
	if err = cmp.Or(c.failedHook, err); err == nil || from.succeeded != nil {
		return errors.Wrapf(err, "cannot upgrade Helm release %s", c.name)
	}
	if !d.Served && !errors.As(err, new(*transientError)) {
		_ = c.cleanUp() // Report the install's error. The next attempt cleans up again.
	}
	return errors.Wrapf(err, "cannot install Helm release %s", c.name)
}
