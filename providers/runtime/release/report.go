package release

import (
	"context"
	"maps"

	"k8s.io/apimachinery/pkg/api/equality"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/runtime/release/helm"
	"github.com/steading-dev/steading/providers/runtime/usage"
)

// report writes the decision to the Release's status.
func (e *external) report(ctx context.Context, mg *v1alpha1.Release, s observation, v decision) error {
	st := &mg.Status.AtProvider
	if last := s.history.Last(); last != nil {
		e.reportRecord(st, *last)
	}
	if err := e.reportImage(ctx, mg, s); err != nil {
		return err
	}
	if v.served {
		if err := e.served(ctx, mg, s, v); err != nil {
			return err
		}
	}
	if !s.usable && s.status.Deployed == nil {
		st.Revision = 0
	}
	st.State, st.Reason, st.Message, st.FailedRequest = v.state, string(v.reason), v.message, v.failed
	st.Rollback = v.cause
	st.UpgradeBackup = s.backup.UpgradeBackup
	if v.served && st.Deployed != nil && st.Deployed.Power != steading.PowerStopped { // The data changes again, so the next change needs a new backup.
		st.UpgradeBackup = v1alpha1.UpgradeBackup{}
	}
	if v.state == v1alpha1.ReleaseDeployed {
		if s.parameters.Power != steading.PowerStopped {
			st.LastWorking = s.parameters.Snapshot()
		}
		st.Message = e.notes(ctx, mg, s)
		framework.MarkReady(mg)
		return nil
	}
	framework.MarkNotReady(mg, v.reason, v.message)
	return nil
}

// served records a completed rollout in the status and in usage events.
func (e *external) served(ctx context.Context, mg *v1alpha1.Release, s observation, v decision) error {
	p, st, last := mg.Spec.ForProvider, &mg.Status.AtProvider, *s.history.Last()
	now := v1alpha1.Deployed{Version: versionOf(p), Power: p.Power, Caps: p.Caps, Class: p.Class.GetName()}
	if extended := maps.Clone(p.Class.GetExtendedResources()); len(extended) > 0 {
		now.ExtendedResources = &extended
	}
	if volumes := s.volumesWithData(); len(volumes) > 0 {
		now.Volumes = &volumes
	}
	now.Image = st.Image.DeepCopy()
	if images := serviceImages(p); len(images) > 0 {
		now.ServiceImages = &images
	}
	if v.state != v1alpha1.ReleaseDeployed {
		before := rolledBackTo(*st, last)
		if before == nil {
			return nil
		}
		now = *before
	}
	now.Revision, now.Made = last.Revision, last.CreationTime()
	if equality.Semantic.DeepEqual(st.Deployed, &now) {
		return nil
	}
	for _, t := range e.transitions(p, st.Deployed, now) {
		err := e.usage.Record(ctx, usage.Entry{
			Identity: p.Identity, Transition: t, Revision: last.Revision, Made: last.Created, Time: e.o.Clock.Now(),
			Version: now.Version, Context: p.Context, Caps: now.Caps.DeepCopy(), Class: now.Class, ExtendedResources: now.ExtendedResources,
		})
		if err != nil {
			return err
		}
	}
	if st.Deployed == nil {
		st.FirstDeployedAt = framework.Now(e.o.Clock)
	}
	if st.Deployed == nil && p.Component == nil {
		e.recordTimeToReady(ctx, p)
	}
	switch {
	case now.Power != steading.PowerStopped:
		st.Ran = nil
	case st.Deployed != nil && st.Deployed.Power != steading.PowerStopped:
		st.Ran = st.Deployed
	}
	st.Deployed = &now
	return nil
}

func serviceImages(p v1alpha1.ReleaseParameters) map[string]string {
	images := map[string]string{}
	for _, s := range p.Workspace.GetStack().Services {
		images[s.Name] = s.Image
	}
	return images
}

// rolledBackTo returns the deployment that a rollback restored. That is the previous deployment or, after a failed start, the last
// deployment that was running.
func rolledBackTo(st v1alpha1.ReleaseObservation, last helm.Record) *v1alpha1.Deployed {
	if st.Ran != nil && last.Power == st.Ran.Power {
		return st.Ran
	}
	return st.Deployed
}

// recordTimeToReady records the time from the Environment's creation to its first readiness, if the Environment can be read.
func (e *external) recordTimeToReady(ctx context.Context, p v1alpha1.ReleaseParameters) {
	claim := framework.Metadata(steading.GroupVersion.WithKind(steading.EnvironmentKind))
	if e.boundaries.Get(ctx, client.ObjectKey{Namespace: p.Claim.Namespace, Name: p.Claim.Name}, claim) == nil {
		readySeconds.Observe(e.o.Clock.Since(claim.CreationTimestamp.Time).Seconds())
	}
}

// transitions returns the transitions between two deployments that are recorded as usage events. It returns nil for a component.
func (e *external) transitions(p v1alpha1.ReleaseParameters, before *v1alpha1.Deployed, now v1alpha1.Deployed) []v1alpha1.Transition {
	if p.Component != nil {
		return nil
	}
	return usage.Transitions(before, now)
}

// reportImage sets the status's image from the last operation, or else from Helm's record.
func (e *external) reportImage(ctx context.Context, mg *v1alpha1.Release, s observation) error {
	p, st := mg.Spec.ForProvider, &mg.Status.AtProvider
	if p.Component != nil || p.Workspace.GetStack().Alone {
		st.Image = nil
		return nil
	}
	if s.operation != nil && imageMatches(s.operation.image, p) {
		st.Image = s.operation.image
	}
	if imageMatches(st.Image, p) {
		return nil
	}
	last := s.history.Last()
	if last == nil || last.Request != s.want() || last.Choice == "" || (s.operation != nil && s.operation.running) {
		st.Image = nil
		return nil
	}
	h, err := e.cluster.helm(ctx, p)
	if err != nil {
		return err
	}
	ref, err := h.ImageOf(last.Revision)
	if err != nil {
		return err
	}
	st.Image = &steading.ChosenImage{Ref: ref, Choice: last.Choice, Reason: last.Reason}
	return nil
}

// reportRepositories records the image repositories of a component's chart in the status, as soon as Helm has a record. It reads each
// revision once.
func (e *external) reportRepositories(ctx context.Context, mg *v1alpha1.Release, s observation) error {
	p, st, last := mg.Spec.ForProvider, &mg.Status.AtProvider, s.history.Last()
	if p.Component == nil || last == nil || s.foreign != nil || st.Repositories != nil && st.Revision == last.Revision {
		return nil //nolint:nilerr // The reconcile's decision already reports a Helm release that has another owner.
	}
	h, err := e.cluster.helm(ctx, p)
	if err != nil {
		return err
	}
	repositories, err := h.RepositoriesOf(last.Revision)
	if err == nil {
		st.Repositories = &repositories
	}
	return err
}
