package helm

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"helm.sh/helm/v3/pkg/chart"
	helmrelease "helm.sh/helm/v3/pkg/release"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/release/rollout"
	"github.com/steading-dev/steading/providers/runtime/render"
)

// hooksDue is the value of labelHooks while a release's install Jobs wait for its first start.
const hooksDue = "due"

// An origin holds the starting point of an install or upgrade: the last revision, and the last successful revision. Both may be nil.
type origin struct {
	last, succeeded *helmrelease.Release
	// restored is true if the release has never started and has data from a backup.
	restored bool
}

func (c *Client) origin() (origin, error) {
	last, err := c.repaired()
	if err != nil || last == nil || last.Info.Status == helmrelease.StatusDeployed {
		return origin{last: last, succeeded: last}, err
	}
	o := origin{last: last}
	all, err := c.cfg.Releases.History(c.name)
	for _, r := range all {
		if s := r.Info.Status; (s == helmrelease.StatusDeployed || s == helmrelease.StatusSuperseded) && (o.succeeded == nil || r.Version > o.succeeded.Version) {
			o.succeeded = r
		}
	}
	return o, errors.Wrapf(err, "cannot read Helm release %s", c.name)
}

// installs reports whether the chart is rendered as an install. Helm may run an upgrade even then, for example after a failed install.
func (o origin) installs() bool {
	return o.succeeded == nil || o.succeeded.Labels[labelHooks] == hooksDue
}

// repeats reports whether the deployment continues an earlier install: either it retries that install, or it is the first start of a
// release that was installed while stopped.
func (o origin) repeats(content string) bool {
	return o.last != nil && o.installs() && slices.Contains([]string{content, hooksDue}, o.last.Labels[labelHooks])
}

func stoppedBy(labels map[string]string) bool {
	return labels[LabelPower] == string(steading.PowerStopped)
}

// addHooks adds the checked hooks as the only templates of the chart that Helm receives, and decides whether and when they run. Helm treats
// stopping or starting an environment as an upgrade, but a stop or a start alone does not run upgrade hooks.
func (p *prepared) addHooks(hooks []*unstructured.Unstructured, from origin, content string) error {
	p.labels[labelHooks] = content
	switch stopped := stoppedBy(p.labels); {
	case !stopped:
		p.runHooks = from.installs() || from.succeeded.Labels[labelHooks] != content
	case from.succeeded != nil:
		p.labels[labelHooks] = cmp.Or(from.succeeded.Labels[labelHooks], Unset)
	case len(hooks) > 0:
		// The release is installed while stopped. Defer only the Job hooks to the first start. A restore starts the database before then,
		// and the database may need the Secrets and volumes that the other hooks create.
		p.labels[labelHooks], p.runHooks = hooksDue, true
		hooks = slices.DeleteFunc(hooks, func(h *unstructured.Unstructured) bool { return h.GetKind() == kindJob })
	}
	for _, h := range hooks {
		switch {
		case from.last == nil:
		case from.restored && h.GetKind() == kindJob:
			postpone(h) // Helm sees an upgrade, so only upgrade hooks such as migrations run.
		case from.installs():
			renameEvents(h, "install", "upgrade", "upgrade", "install")
		case stoppedBy(from.succeeded.Labels):
			postpone(h)
		}
		raw, err := h.MarshalJSON()
		if err != nil {
			return errors.Wrapf(err, "cannot write %s", describe(h))
		}
		p.addHook(raw)
	}
	return nil
}

// addHook adds a hook to the chart as a file that a fixed template prints, so that the provider's process never executes a tenant's
// template.
func (p *prepared) addHook(manifest []byte) {
	name := fmt.Sprintf("hook-%04d.yaml", len(p.chart.Files))
	p.chart.Files = append(p.chart.Files, &chart.File{Name: name, Data: manifest})
	p.chart.Templates = append(p.chart.Templates, &chart.File{Name: "templates/" + name, Data: fmt.Appendf(nil, "{{ .Files.Get %q }}", name)})
}

// postpone turns a pre-upgrade hook into a post-upgrade hook that runs before the other post-upgrade hooks. A migration needs its database,
// which is still stopped before the upgrade.
func postpone(hook *unstructured.Unstructured) {
	const ahead = 1 << 30
	a := hook.GetAnnotations()
	if !strings.Contains(a[helmrelease.HookAnnotation], helmrelease.HookPreUpgrade.String()) {
		return
	}
	weight, _ := strconv.Atoi(a[helmrelease.HookWeightAnnotation])
	annotate(hook, helmrelease.HookWeightAnnotation, strconv.Itoa(weight-ahead))
	renameEvents(hook, helmrelease.HookPreUpgrade.String(), helmrelease.HookPostUpgrade.String())
}

func renameEvents(hook *unstructured.Unstructured, oldnew ...string) {
	events := strings.Split(strings.NewReplacer(oldnew...).Replace(hook.GetAnnotations()[helmrelease.HookAnnotation]), ",")
	slices.Sort(events)
	annotate(hook, helmrelease.HookAnnotation, strings.Join(slices.Compact(events), ","))
}

func annotate(obj *unstructured.Unstructured, key, value string) {
	obj.SetAnnotations(labels.Merge(obj.GetAnnotations(), labels.Set{key: value}))
}

// hook checks and labels a hook like any other object, and marks it as owned by the release, which Helm does not do for hooks.
func (c *Client) hook(obj *unstructured.Unstructured) error {
	if isLongRunning(obj) || obj.GetKind() == "CronJob" {
		return refuse("the chart contains %s as a hook, which would not stop with the environment; configure the chart to render it without the annotation %s", describe(obj), helmrelease.HookAnnotation)
	}
	s := c.stamp
	s.stopped = false
	if err := s.object(obj); err != nil {
		return err
	}
	// Keep a finished Job long enough to observe its result.
	const leastTTL = int64(60)
	if ttl, set, _ := unstructured.NestedInt64(obj.Object, "spec", "ttlSecondsAfterFinished"); set {
		_ = unstructured.SetNestedField(obj.Object, max(ttl, leastTTL), "spec", "ttlSecondsAfterFinished") // This cannot fail: the field was just read.
	}
	annotate(obj, rollout.ReleaseNameAnnotation, c.name)
	annotate(obj, "meta.helm.sh/release-namespace", c.namespace)
	obj.SetLabels(labels.Merge(obj.GetLabels(), labels.Set{"app.kubernetes.io/managed-by": "Helm"}))
	return nil
}

// runsDeleteHooks reports whether an uninstall should run the release's delete hooks. That requires that the release is deployed and not
// stopped, and that all of its hooks still pass the checks.
func (c *Client) runsDeleteHooks(last *helmrelease.Release) bool {
	refused := func(h *helmrelease.Hook) bool {
		objs, err := render.Objects([]byte(h.Manifest))
		return err != nil || len(objs) != 1 || c.hook(objs[0]) != nil
	}
	return len(last.Hooks) > 0 && last.Info.Status == helmrelease.StatusDeployed && !stoppedBy(last.Labels) && !slices.ContainsFunc(last.Hooks, refused)
}
