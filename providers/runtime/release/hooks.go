package release

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"helm.sh/helm/v3/pkg/chart"
	helm "helm.sh/helm/v3/pkg/release"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	klabels "k8s.io/apimachinery/pkg/labels"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/render"
)

// hooksDue is the labelHooks of a release that was installed stopped. Its install Jobs run when it starts.
const hooksDue = "due"

// contentOf returns a request's digest without the power state and default memory, which Steading changes by itself. Hooks run once
// per content.
func contentOf(p v1alpha1.ReleaseParameters, from []string) string {
	p = *p.DeepCopy()
	p.Power = ""
	if p.Component != nil {
		p.Component.DefaultMemory = nil
	}
	return digest(p, from...)
}

// An origin is what a deployment starts from: the last revision, and the last one that succeeded. Both may be nil.
type origin struct {
	last, succeeded *helm.Release
	// restored is whether a release that never started has data from a backup.
	restored bool
}

func (e *helmEngine) origin() (origin, error) {
	last, err := e.repaired()
	if err != nil || last == nil || last.Info.Status == helm.StatusDeployed {
		return origin{last: last, succeeded: last}, err
	}
	o := origin{last: last}
	all, err := e.cfg.Releases.History(e.name)
	for _, r := range all {
		if s := r.Info.Status; (s == helm.StatusDeployed || s == helm.StatusSuperseded) && (o.succeeded == nil || r.Version > o.succeeded.Version) {
			o.succeeded = r
		}
	}
	return o, errors.Wrapf(err, "cannot read Helm release %s", e.name)
}

// installs reports whether the chart is rendered as an install. Helm may still run an upgrade, as after a failed install.
func (o origin) installs() bool {
	return o.succeeded == nil || o.succeeded.Labels[labelHooks] == hooksDue
}

// repeats reports whether the deployment continues an install, as its retry or its first start.
func (o origin) repeats(content string) bool {
	return o.last != nil && o.installs() && slices.Contains([]string{content, hooksDue}, o.last.Labels[labelHooks])
}

func stoppedBy(labels map[string]string) bool {
	return labels[labelPower] == string(steading.PowerStopped)
}

// addHooks gives Helm the checked hooks as the only templates of its chart, and decides whether and when they run. Stopping and
// starting are upgrades to Helm, but run no hooks.
func (p *prepared) addHooks(hooks []*unstructured.Unstructured, from origin, content string) error {
	p.labels[labelHooks] = content
	switch stopped := stoppedBy(p.labels); {
	case !stopped:
		p.runHooks = from.installs() || from.succeeded.Labels[labelHooks] != content
	case from.succeeded != nil:
		p.labels[labelHooks] = cmp.Or(from.succeeded.Labels[labelHooks], unset)
	case len(hooks) > 0:
		// Only Jobs wait. A restore starts the database before that, which may need the other hooks' Secrets and volumes.
		p.labels[labelHooks], p.runHooks = hooksDue, true
		hooks = slices.DeleteFunc(hooks, func(h *unstructured.Unstructured) bool { return h.GetKind() == kindJob })
	}
	for _, h := range hooks {
		switch {
		case from.last == nil:
		case from.restored && h.GetKind() == kindJob:
			postpone(h) // Helm sees an upgrade, so only the migrations run.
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

// addHook adds a hook as a file that a fixed template prints, so that this process never executes a tenant's template.
func (p *prepared) addHook(manifest []byte) {
	name := fmt.Sprintf("hook-%04d.yaml", len(p.chart.Files))
	p.chart.Files = append(p.chart.Files, &chart.File{Name: name, Data: manifest})
	p.chart.Templates = append(p.chart.Templates, &chart.File{Name: "templates/" + name, Data: fmt.Appendf(nil, "{{ .Files.Get %q }}", name)})
}

// postpone makes a pre-upgrade hook the first of the post-upgrade ones: a migration needs its database, which is still stopped.
func postpone(hook *unstructured.Unstructured) {
	const ahead = 1 << 30
	a := hook.GetAnnotations()
	if !strings.Contains(a[helm.HookAnnotation], helm.HookPreUpgrade.String()) {
		return
	}
	weight, _ := strconv.Atoi(a[helm.HookWeightAnnotation])
	annotate(hook, helm.HookWeightAnnotation, strconv.Itoa(weight-ahead))
	renameEvents(hook, helm.HookPreUpgrade.String(), helm.HookPostUpgrade.String())
}

func renameEvents(hook *unstructured.Unstructured, oldnew ...string) {
	events := strings.Split(strings.NewReplacer(oldnew...).Replace(hook.GetAnnotations()[helm.HookAnnotation]), ",")
	slices.Sort(events)
	annotate(hook, helm.HookAnnotation, strings.Join(slices.Compact(events), ","))
}

func annotate(obj *unstructured.Unstructured, key, value string) {
	obj.SetAnnotations(klabels.Merge(obj.GetAnnotations(), klabels.Set{key: value}))
}

// hook checks and stamps a hook like any object, and marks it as the release's, which Helm does not.
func (e *helmEngine) hook(obj *unstructured.Unstructured) error {
	if serves(obj) || obj.GetKind() == "CronJob" {
		return refuse("the chart wants %s as a hook, which would not stop with the environment; have it rendered without the annotation %s", describe(obj), helm.HookAnnotation)
	}
	s := e.stamp
	s.stopped = false
	if err := s.object(obj); err != nil {
		return err
	}
	// Keep a finished Job long enough to observe its result.
	const leastTTL = int64(60)
	if ttl, set, _ := unstructured.NestedInt64(obj.Object, "spec", "ttlSecondsAfterFinished"); set {
		_ = unstructured.SetNestedField(obj.Object, max(ttl, leastTTL), "spec", "ttlSecondsAfterFinished") // It was just read.
	}
	annotate(obj, releaseNameAnnotation, e.name)
	annotate(obj, "meta.helm.sh/release-namespace", e.namespace)
	obj.SetLabels(klabels.Merge(obj.GetLabels(), klabels.Set{"app.kubernetes.io/managed-by": "Helm"}))
	return nil
}

// runsDeleteHooks reports whether a release runs, and has hooks that would still be accepted.
func (e *helmEngine) runsDeleteHooks(last *helm.Release) bool {
	refused := func(h *helm.Hook) bool {
		objs, err := render.Objects([]byte(h.Manifest))
		return err != nil || len(objs) != 1 || e.hook(objs[0]) != nil
	}
	return len(last.Hooks) > 0 && last.Info.Status == helm.StatusDeployed && !stoppedBy(last.Labels) && !slices.ContainsFunc(last.Hooks, refused)
}
