package helm

import (
	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	helmrelease "helm.sh/helm/v3/pkg/release"
	"helm.sh/helm/v3/pkg/storage/driver"
)

// repaired resolves an interrupted Helm operation and returns the last revision, or nil. A pending record always means an interruption,
// because no other operation can be running. The caller ensures that within this provider process, and leader election ensures it across
// processes.
func (c *Client) repaired() (*helmrelease.Release, error) {
	last, err := c.cfg.Releases.Last(c.name)
	if errors.Is(err, driver.ErrReleaseNotFound) {
		return nil, nil //nolint:nilnil // Nil means not found.
	}
	if err != nil {
		return nil, errors.Wrapf(err, "cannot read Helm release %s", c.name)
	}
	switch status := last.Info.Status; {
	case status == helmrelease.StatusUninstalling || status == helmrelease.StatusUninstalled:
		return nil, c.Uninstall()
	case status.IsPending():
		// Mark the record as failed instead of deleting it, even for a first install, because nothing else lists the created objects.
		last.SetStatus(helmrelease.StatusFailed, "interrupted")
		return last, errors.Wrapf(c.cfg.Releases.Update(last), "cannot mark the interrupted operation on Helm release %s as failed", c.name)
	default:
		return last, nil
	}
}
