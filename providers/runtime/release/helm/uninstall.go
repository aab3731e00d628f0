package helm

import (
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"helm.sh/helm/v3/pkg/action"
	helmrelease "helm.sh/helm/v3/pkg/release"
	"helm.sh/helm/v3/pkg/storage/driver"

	"github.com/steading-dev/steading/providers/runtime/release/rollout"
)

// Uninstall deletes the release, except for a component's volumes and for objects that others own. A missing release is not an error.
func (c *Client) Uninstall() error {
	last, err := c.cfg.Releases.Last(c.name)
	if errors.Is(err, driver.ErrReleaseNotFound) {
		return nil
	}
	if err != nil {
		return errors.Wrapf(err, "cannot read Helm release %s", c.name)
	}
	tried, err := c.attempts()
	if err != nil {
		return err
	}
	withHooks := c.runsDeleteHooks(last)
	return c.retainAtUninstall(tried, func() error { return c.uninstall(tried, withHooks) })
}

func (c *Client) uninstall(tried []*helmrelease.Release, withHooks bool) (err error) {
	if err := c.mergeIntoLast(tried); err != nil {
		return err
	}
	if err := c.excludeRetained(tried[len(tried)-1]); err != nil {
		return err
	}
	un := action.NewUninstall(c.cfg)
	un.IgnoreNotFound, un.Timeout = true, OperationTimeout
	un.DisableHooks = !withHooks
	deadline := time.Now().Add(deleteHookTimeout)
	c.wait = HookWait{Progress: func(rollout.Progress) bool { return time.Now().Before(deadline) }}
	if _, err = un.Run(c.name); err != nil && !un.DisableHooks {
		// Retry without hooks, so that a chart cannot prevent its own removal.
		un.DisableHooks = true
		_, err = un.Run(c.name)
	}
	if err != nil {
		return errors.Wrapf(err, "cannot uninstall Helm release %s", c.name)
	}
	return c.deleteHooks(tried)
}
