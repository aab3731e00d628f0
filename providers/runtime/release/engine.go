package release

import (
	"cmp"
	"context"
	"encoding/json"
	"maps"
	"regexp"
	"strconv"
	"strings"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"helm.sh/helm/v3/pkg/action"
	"helm.sh/helm/v3/pkg/chart"
	"helm.sh/helm/v3/pkg/kube"
	helm "helm.sh/helm/v3/pkg/release"
	"helm.sh/helm/v3/pkg/storage/driver"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"

	"github.com/steading-dev/steading/providers/runtime/render"
)

// operationTimeout bounds one Helm operation, without its hooks.
const operationTimeout = 5 * time.Minute

func init() { kube.ManagedFieldsManager = "steading-helm" }

// A helmEngine drives Helm for one release.
type helmEngine struct {
	cfg *action.Configuration
	// renderer runs each chart in a child process.
	renderer *render.Renderer
	// rest serves the template function lookup. If it is nil, lookup finds nothing.
	rest *rest.Config
	name string
	// live reads existing objects, to check their owner.
	live live
	// failures records transient request failures. May be nil.
	failures *failureRecorder
	// cluster is used to check the deployer's permissions. May be nil.
	cluster kubernetes.Interface
	// wait configures the wait for hooks. The error of a failed hook goes into failedHook.
	wait       hookWait
	failedHook error
	// keepSecrets preserves the Secrets of hooks: a volume may have been initialized with a generated password.
	keepSecrets bool
	stamp
}

// A deployment is the input of an install or upgrade.
type deployment struct {
	// chart returns the chart's archive.
	chart  func() ([]byte, error)
	values map[string]any
	labels map[string]string
	// description goes into Helm's record.
	description string
	circumstances
}

// circumstances are a deployment's inputs that the chart does not see.
type circumstances struct {
	// content of the request: see [contentOf].
	content string
	// served is true if the release was ever ready. A failed install is then not cleaned up, even if Helm's records were lost.
	served bool
	wait   hookWait
}

// A prepared deployment has been rendered and checked. Exactly that output is installed, because a second rendering could differ.
type prepared struct {
	// chart is what Helm records. The original templates are omitted.
	chart    *chart.Chart
	manifest manifest
	runHooks bool
	values   map[string]any
	labels   map[string]string
	// description goes into Helm's record.
	description string
}

// deploy installs or upgrades the release, after repairing any interrupted operation.
func (e *helmEngine) deploy(ctx context.Context, d deployment) error {
	from, err := e.origin()
	if err != nil {
		return err
	}
	if from.succeeded != nil && from.installs() {
		if from.restored, err = e.restored(); err != nil {
			return err
		}
	}
	p, err := e.prepare(ctx, d, from)
	if err != nil {
		return err
	}
	e.wait, e.failedHook, e.keepSecrets = d.wait, nil, from.repeats(d.content)
	if from.last == nil {
		err = e.install(p)
	} else {
		err = e.upgrade(p)
	}
	if err = cmp.Or(e.failedHook, err); err == nil || from.succeeded != nil {
		return errors.Wrapf(err, "cannot upgrade Helm release %s", e.name)
	}
	if !d.served && !errors.As(err, new(*lostError)) {
		_ = e.cleanUp() // Report the install's error. The next attempt cleans up again.
	}
	return errors.Wrapf(err, "cannot install Helm release %s", e.name)
}

// install and upgrade take no context. On cancellation Helm returns without stopping its work, and may mark a finished upgrade as
// failed. Each request has its own timeout instead.
func (e *helmEngine) install(p prepared) error {
	in := action.NewInstall(e.cfg)
	in.ReleaseName, in.Namespace = e.name, e.namespace
	in.Description = p.description
	in.Labels = set(p.labels)
	in.PostRenderer = p.manifest
	in.Timeout = operationTimeout
	in.DisableHooks, in.SkipCRDs, in.DisableOpenAPIValidation = !p.runHooks, true, true
	_, err := in.Run(p.chart, p.values)
	return e.failures.judge(err)
}

func (e *helmEngine) upgrade(p prepared) error {
	tried, err := e.attempts()
	if err != nil {
		return err
	}
	cfg := *e.cfg
	if cfg.Releases, err = e.comparedWith(tried); err != nil {
		return err
	}
	up := action.NewUpgrade(&cfg)
	up.Namespace = e.namespace
	up.Description = p.description
	up.Labels = p.labels
	up.PostRenderer = p.manifest
	up.Timeout = operationTimeout
	up.MaxHistory = historyMax
	up.ResetValues = true
	up.DisableHooks, up.SkipCRDs, up.DisableOpenAPIValidation = !p.runHooks, true, true
	_, err = up.Run(e.name, p.chart, p.values)
	return e.failures.judge(err)
}

// rollback redeploys an earlier revision's objects and removes those of later attempts. It is implemented as an upgrade, so that the
// same checks apply and the record can name the failed request.
func (e *helmEngine) rollback(to int64, labels map[string]string, description string) error {
	if _, err := e.repaired(); err != nil {
		return err
	}
	old, err := e.cfg.Releases.Get(e.name, int(to))
	if err != nil {
		return errors.Wrapf(err, "cannot read revision %d of Helm release %s", to, e.name)
	}
	objs, err := render.Objects([]byte(old.Manifest))
	if err != nil {
		return errors.Wrapf(err, "cannot read the manifest of revision %d of Helm release %s", to, e.name)
	}
	e.memory = nil // Its containers keep the limits that they had.
	m, err := e.all(objs)
	if err != nil {
		return err
	}
	p := prepared{
		chart: recorded(old.Chart.Metadata.Name, old.Chart.Metadata.Version, old.Chart.Metadata.AppVersion), manifest: m,
		values: old.Config, labels: maps.Clone(labels), description: description,
	}
	for _, label := range []string{labelHooks, labelLeftOut, labelPartlyChecked} {
		p.labels[label] = cmp.Or(old.Labels[label], unset)
	}
	for _, h := range old.Hooks {
		p.addHook([]byte(h.Manifest))
	}
	return errors.Wrapf(e.upgrade(p), "cannot upgrade Helm release %s", e.name)
}

// uninstall deletes the release, sparing objects that others own. A missing release is not an error.
func (e *helmEngine) uninstall() error {
	last, err := e.cfg.Releases.Last(e.name)
	if errors.Is(err, driver.ErrReleaseNotFound) {
		return nil
	}
	if err != nil {
		return errors.Wrapf(err, "cannot read Helm release %s", e.name)
	}
	tried, err := e.attempts()
	if err != nil {
		return err
	}
	if err := e.gather(tried); err != nil {
		return err
	}
	e.keepSecrets = false
	un := action.NewUninstall(e.cfg)
	un.IgnoreNotFound, un.Timeout = true, operationTimeout
	un.DisableHooks = !e.runsDeleteHooks(last)
	deadline := time.Now().Add(deleteHookTimeout)
	e.wait = hookWait{progress: func(rollout) bool { return time.Now().Before(deadline) }}
	if _, err = un.Run(e.name); err != nil && !un.DisableHooks {
		// Retry without hooks, so that a chart cannot prevent its own removal.
		un.DisableHooks = true
		_, err = un.Run(e.name)
	}
	if err != nil {
		return errors.Wrapf(err, "cannot uninstall Helm release %s", e.name)
	}
	return e.deleteHooks(tried)
}

// supersede marks revisions as superseded, skipping missing ones.
func (e *helmEngine) supersede(revisions []int64) error {
	for _, n := range revisions {
		r, err := e.cfg.Releases.Get(e.name, int(n))
		if errors.Is(err, driver.ErrReleaseNotFound) {
			continue
		}
		if err != nil {
			return errors.Wrapf(err, "cannot read revision %d of Helm release %s", n, e.name)
		}
		// Keep the description, as Helm does.
		r.Info.Status = helm.StatusSuperseded
		if err := e.cfg.Releases.Update(r); err != nil {
			return errors.Wrapf(err, "cannot mark revision %d of Helm release %s superseded", n, e.name)
		}
	}
	return nil
}

// imageOf is the image that a revision was deployed with.
func (e *helmEngine) imageOf(revision int64) (string, error) {
	r, err := e.cfg.Releases.Get(e.name, int(revision))
	if err != nil {
		return "", errors.Wrapf(err, "cannot read revision %d of Helm release %s", revision, e.name)
	}
	image, _ := r.Config["image"].(string)
	return image, nil
}

// repaired resolves an interrupted operation and returns the last revision, or nil. No other operation can be running: the caller
// ensures that within this process, and the lease across processes.
func (e *helmEngine) repaired() (*helm.Release, error) {
	last, err := e.cfg.Releases.Last(e.name)
	if errors.Is(err, driver.ErrReleaseNotFound) {
		return nil, nil //nolint:nilnil // Nil means not found.
	}
	if err != nil {
		return nil, errors.Wrapf(err, "cannot read Helm release %s", e.name)
	}
	switch status := last.Info.Status; {
	case status == helm.StatusUninstalling || status == helm.StatusUninstalled:
		return nil, e.uninstall()
	case status.IsPending():
		// Keep the record even of a first install, because nothing else lists the created objects.
		last.SetStatus(helm.StatusFailed, "interrupted")
		return last, errors.Wrapf(e.cfg.Releases.Update(last), "cannot mark an operation on Helm release %s that was interrupted", e.name)
	default:
		return last, nil
	}
}

// prepare renders and checks the chart, so that a refusal comes before Helm writes anything.
func (e *helmEngine) prepare(ctx context.Context, d deployment, from origin) (prepared, error) {
	r, err := e.render(ctx, d, from)
	if err != nil {
		return prepared{}, err
	}
	passed, err := e.review(ctx, r)
	if err != nil {
		return prepared{}, err
	}
	m, err := manifestOf(passed.objects)
	if err != nil {
		return prepared{}, err
	}
	l := maps.Clone(d.labels)
	l[labelWorkloads] = strconv.Itoa(len(workload.FindAll(m, -1)))
	l[labelLeftOut] = cmp.Or(strings.Join(passed.leftOut, "."), unset)
	l[labelPartlyChecked] = unset
	if r.PartlyChecked {
		l[labelPartlyChecked] = "true"
	}
	p := prepared{chart: recorded(r.Name, r.Version, r.AppVersion), manifest: m, values: d.values, labels: l, description: d.description}
	err = p.addHooks(passed.hooks, from, d.content)
	return p, err
}

// recorded returns a chart that has only metadata.
func recorded(name, version, appVersion string) *chart.Chart {
	return &chart.Chart{Metadata: &chart.Metadata{APIVersion: chart.APIVersionV2, Name: name, Version: version, AppVersion: appVersion}}
}

// workload matches Deployments and StatefulSets in a manifest. A regexp is safe because this package serialized the YAML.
var workload = regexp.MustCompile(`(?m)^kind: (Deployment|StatefulSet)$`)

func (e *helmEngine) render(ctx context.Context, d deployment, from origin) (*render.Rendered, error) {
	archive, err := d.chart()
	if err != nil {
		return nil, err
	}
	values, err := json.Marshal(d.values)
	if err != nil {
		return nil, errors.Wrap(err, "cannot write the values")
	}
	j := render.Job{Chart: archive, Values: values, Release: e.name, Namespace: e.namespace, Revision: 1, Capabilities: e.cfg.Capabilities}
	if !from.installs() {
		j.Revision, j.Upgrade = from.last.Version+1, true
	}
	r, err := e.renderer.Render(ctx, e.identity.Tenant, j, e.rest)
	if errors.As(err, new(*render.RefusedError)) {
		return nil, &refusedError{err}
	}
	return r, err
}

// set drops the unset markers, which only an upgrade needs.
func set(labels map[string]string) map[string]string {
	out := map[string]string{}
	for k, v := range labels {
		if v != unset {
			out[k] = v
		}
	}
	return out
}
