package release

import (
	"cmp"
	"context"
	"fmt"
	"strconv"
	"sync"

	"k8s.io/apimachinery/pkg/types"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/release/helm"
	"github.com/steading-dev/steading/providers/runtime/render"
)

// Apply starts the planned Helm operation in the background. The actions supersede, move and backUp only write objects, and run synchronously.
func (e *external) Apply(ctx context.Context, mg *v1alpha1.Release) error {
	p, want := *e.parameters.DeepCopy(), e.want
	if err := e.clearAcceptedRestore(ctx, mg); err != nil {
		return err
	}
	switch e.verdict.act {
	case noAction:
		if err := e.deleteObsoletePods(ctx); err != nil {
			return err
		}
		return e.labelClaims(ctx, p)
	case supersede:
		h, err := e.cluster.helm(ctx, p)
		if err != nil {
			return err
		}
		return h.Supersede(e.history.Stale())
	case move:
		return e.move(ctx, mg)
	case backUp:
		return e.createBackup(ctx, mg)
	case deploy:
		image, key := mg.Status.AtProvider.Image.DeepCopy(), keyOf(mg)
		e.operations.begin(key, deploying, want, func(ctx context.Context) (*steading.ChosenImage, error) { //nolint:contextcheck // The operation outlives the reconcile.
			switch {
			case e.addsSignIn:
				return nil, e.addSignIn(ctx, p, want, *e.history.Last())
			case p.Component != nil:
				return nil, e.deployComponent(ctx, p, want)
			default:
				return e.deploy(ctx, key, p, image)
			}
		})
		e.operations.noteAsked(keyOf(mg), e.asked)
	case rollback:
		to, why := *e.history.Get(e.verdict.to), e.verdict.message
		e.operations.begin(keyOf(mg), rollingBack, want, func(ctx context.Context) (*steading.ChosenImage, error) { //nolint:contextcheck // The operation outlives the reconcile.
			e.keepLog(ctx, p, want)
			return nil, e.rollback(ctx, p, want, to, why)
		})
	}
	return nil
}

// rollbackRevisions returns the revisions to which a later failure may be rolled back.
func rollbackRevisions(st v1alpha1.ReleaseObservation) (revisions []int64) {
	for _, d := range []*v1alpha1.Deployed{st.Deployed, st.Ran} {
		if d != nil {
			revisions = append(revisions, d.Revision)
		}
	}
	return revisions
}

// deploy deploys the runtime. It reuses the previously chosen image if that image still matches the parameters.
func (e *external) deploy(ctx context.Context, key types.NamespacedName, p v1alpha1.ReleaseParameters, image *steading.ChosenImage) (*steading.ChosenImage, error) {
	if e.settings.problem != nil {
		return image, e.settings.problem
	}
	if e.onlyEndsWait(p) { // The pods then start while Helm runs.
		e.continueEarlyPods(ctx, p)
	}
	if err := e.generateForWorkspace(ctx, p); err != nil {
		return image, err
	}
	if p.Workspace.GetStack().Alone {
		image = &steading.ChosenImage{}
	} else if image = cmp.Or(claimedImage(p), image); !imageMatches(image, p) {
		var err error
		if image, err = e.source.image(ctx, p); err != nil {
			return nil, err
		}
	}
	vs, err := values(p, image.Ref)
	if err != nil {
		return image, err
	}
	chart := sync.OnceValues(e.source.chart(ctx, p))
	archive, err := chart()
	if err != nil {
		return image, err
	}
	pods, err := e.podValues(ctx, p, image.Ref, archive)
	if err != nil {
		return image, err
	}
	vs = render.Merge(render.Merge(vs, workspaceValues(p.Workspace, e.settings)), pods)
	if p.Workspace != nil && e.agentImage != "" {
		vs = render.Merge(vs, map[string]any{"workspace": map[string]any{"agent": e.agentImage}})
	}
	h, err := e.cluster.helm(ctx, p)
	if err != nil {
		return image, err
	}
	h.Retain(e.retained)
	h.UseProxy(e.site.Egress)
	l := helm.IdentityLabels(p.Identity)
	l[helm.LabelRequest], l[helm.LabelFailed], l[helm.LabelPower] = digest(p, e.settings.version.from()...), helm.Unset, string(p.Power)
	e.forWorkspace(h, p, l, e.settings.version)
	l[helm.LabelChoice], l[helm.LabelReason] = string(image.Choice), image.Reason
	e.prepareStop(ctx, h, p, l)
	e.keepStoppedLogs(ctx, p)
	err = h.Deploy(ctx, helm.Deployment{
		Chart: chart, Values: vs, Labels: l, Circumstances: e.circumstances,
		Description:   fmt.Sprintf("version %s, %s", p.Version, p.Power),
		BeforeUpgrade: func(kept []string) { e.saveBeforeStop(ctx, key, p, kept) },
	})
	if err == nil {
		e.continueEarlyPods(ctx, p)
	}
	return image, e.settings.redact(err)
}

func (e *external) rollback(ctx context.Context, p v1alpha1.ReleaseParameters, want string, to helm.Record, why string) error {
	if p.Component != nil {
		p.Power = to.Power
	}
	h, err := e.cluster.helm(ctx, p)
	if err != nil {
		return err
	}
	h.Retain(e.retained)
	l := helm.IdentityLabels(p.Identity)
	l[helm.LabelRequest], l[helm.LabelFailed] = to.Request, want
	l[helm.LabelChoice], l[helm.LabelReason], l[helm.LabelWorkloads] = string(to.Choice), to.Reason, strconv.Itoa(to.Workloads)
	l[helm.LabelPower] = cmp.Or(string(to.Power), helm.Unset)
	if p.Component == nil {
		e.forWorkspace(h, p, l, settingsVersion(to.Settings))
		quick, err := e.quickPods(ctx, p)
		if err != nil {
			return err
		}
		h.KeepQuickPods(quick)
		return h.Rollback(to.Revision, l, why)
	}
	delete(l, helm.LabelChoice)
	delete(l, helm.LabelReason)
	if err := h.Rollback(to.Revision, l, why); err != nil {
		// Withhold Helm's error: the secret values of the earlier revision are unknown here, so they cannot be redacted.
		return &redactedError{msg: fmt.Sprintf("cannot roll back to revision %d; Helm's error is withheld, because it may contain sensitive values", to.Revision), err: err}
	}
	return nil
}
