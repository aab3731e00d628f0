package helm

import (
	"cmp"
	"maps"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"

	"github.com/steading-dev/steading/providers/runtime/render"
)

// Rollback redeploys an earlier revision's objects and removes those of later attempts. It is implemented as an upgrade, so that the
// same checks apply and the record can name the failed request.
func (c *Client) Rollback(to int64, labels map[string]string, description string) error {
	defer c.cacheRecords()()
	if _, err := c.repaired(); err != nil {
		return err
	}
	old, err := c.cfg.Releases.Get(c.name, int(to))
	if err != nil {
		return errors.Wrapf(err, "cannot read revision %d of Helm release %s", to, c.name)
	}
	objs, err := render.Objects([]byte(old.Manifest))
	if err != nil {
		return errors.Wrapf(err, "cannot read the manifest of revision %d of Helm release %s", to, c.name)
	}
	if err := c.startInFull(objs); err != nil {
		return err
	}
	if err := c.skipOneOffs(objs); err != nil {
		return err
	}
	c.memory = nil // Add no default memory limit: the revision's containers keep their original limits.
	objs, closed := c.removeBypasses(objs)
	m, err := c.all(objs)
	if err != nil {
		return err
	}
	p := prepared{
		chart: recorded(old.Chart.Metadata.Name, old.Chart.Metadata.Version, old.Chart.Metadata.AppVersion), manifest: m,
		values: old.Config, labels: maps.Clone(labels), description: description, volumes: declaredBy(objs, hooksIn(old)),
	}
	for _, label := range []string{labelHooks, labelLeftOut, labelPartlyChecked, labelClass, labelEgress} {
		p.labels[label] = cmp.Or(old.Labels[label], Unset)
	}
	closed = append(closed, strings.FieldsFunc(old.Labels[labelClosed], func(r rune) bool { return r == '.' })...)
	p.labels[labelClosed] = cmp.Or(strings.Join(distinct(closed), "."), Unset)
	for _, h := range old.Hooks {
		p.addHook([]byte(h.Manifest))
	}
	return errors.Wrapf(c.upgrade(p), "cannot upgrade Helm release %s", c.name)
}
