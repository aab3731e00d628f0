package environment

import (
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/functions/compose"
)

// final is the name of the child that exports data before it is deleted.
const final = "final-export"

// emitFinalExport holds a deletion back until its export is done, where the Tenant asks for that. Until then, removed components count
// as claimed, so they keep their share of the size, and an expired environment is only stopped.
func (s *stages) emitFinalExport(out *compose.Output) (err error) {
	if s.final, err = compose.DecodeChild[backupv1.FinalExport](s.in, final); err != nil {
		return err
	}
	p := backupv1.FinalExportParameters{Identity: s.id, Claim: s.claim, KeepFor: s.keepDeleted()}
	// Crossplane deletes children one by one, so the Release can outlast the Boundary, which takes the data with it.
	gone := s.release == nil || meta.WasDeleted(s.release) || s.boundary == nil || meta.WasDeleted(s.boundary)
	if p.KeepFor == "" || gone || s.env.Annotations[names.AnnotationSkipFinalExport] == "true" {
		return nil
	}
	if p.Components, p.Expired = s.removed(), s.schedule().Is(steading.ScheduleExpired); len(p.Components) == 0 && !p.Expired {
		return nil
	}
	desired := &backupv1.FinalExport{
		TypeMeta:   metav1.TypeMeta{APIVersion: backupv1.GroupVersion.String(), Kind: backupv1.FinalExportKind},
		ObjectMeta: s.meta(),
		Spec:       backupv1.FinalExportSpec{ForProvider: p},
	}
	if s.final != nil {
		if s.saved, err = compose.Satisfied(s.in, final, s.final, desired); s.saved || err != nil {
			return err
		}
	}
	out.Add(final, compose.Child{Object: desired})
	s.saving, s.env.Spec.Components = &p, slices.Concat(s.env.Spec.Components, p.Components)
	return nil
}

// keepDeleted returns the Tenant's setting. While the Placement does not tell it, an export that has begun goes on.
func (s *stages) keepDeleted() steading.Period {
	switch {
	case s.placement != nil && s.placement.Status.AtProvider.Tenant != nil:
		return s.placement.Status.AtProvider.Tenant.KeepDeleted
	case s.final != nil:
		return s.final.Spec.ForProvider.KeepFor
	default:
		return ""
	}
}

// removed returns the components that are installed and no longer claimed, as they were claimed.
func (s *stages) removed() (all []steading.Component) {
	if s.env.Spec.State == steading.StatePlanned {
		return nil
	}
	for _, name := range slices.Sorted(maps.Keys(s.components)) {
		r := s.components[name]
		if s.claims(name) || meta.WasDeleted(r) || r.Status.AtProvider.Deployed == nil && r.Status.AtProvider.FirstDeployedAt == nil {
			continue
		}
		p := r.Spec.ForProvider
		c := steading.Component{Name: name, Chart: path.Base(p.Chart.Repository), Version: p.Chart.Version, Values: p.Values}
		if granted := s.grant().Component(name); granted != nil {
			c.Chart = granted.ChartName
		}
		if p.Component != nil {
			c.ValuesFrom, c.KeepVolumes = p.Component.ValuesFrom, p.Component.KeepVolumes
		}
		all = append(all, c)
	}
	return all
}

func (s *stages) claims(component string) bool {
	return slices.ContainsFunc(s.env.Spec.Components, func(c steading.Component) bool { return c.Name == component })
}

// deletionSaved returns the condition DeletionSaved.
func (s *stages) deletionSaved() []xpv2.Condition {
	const t = steading.ConditionDeletionSaved
	if s.saving == nil {
		return s.note(t, "", "")
	}
	c := compose.False(t, steading.ReasonExporting, "")
	if s.final != nil {
		if said := compose.NotReady(t, s.final); said.Message != "" {
			c.Reason, c.Message = said.Reason, ": "+said.Message
		}
	}
	if c.Reason != steading.ReasonExporting {
		c.Reason = steading.ReasonExportFailed
		c.Message += "; to go on without a backup, annotate the Environment with " + names.AnnotationSkipFinalExport + "=true"
	}
	c.Message = s.doomed() + " waits for a backup" + c.Message
	return []xpv2.Condition{c}
}

func (s *stages) doomed() string {
	if s.saving.Expired {
		return "the deletion of the expired environment"
	}
	var all []string
	for _, c := range s.saving.Components {
		all = append(all, c.Name)
	}
	return "the removal of component " + strings.Join(all, " and ")
}

// savedEvents tells where the data is once a deletion goes on.
func (s *stages) savedEvents() []compose.Event {
	if !s.saved || s.final.Status.AtProvider.Export == "" {
		return nil
	}
	return []compose.Event{{
		Reason:  string(steading.ConditionDeletionSaved),
		Message: "backup " + s.final.Status.AtProvider.Export + " keeps what is deleted now for " + string(s.final.Spec.ForProvider.KeepFor),
	}}
}

// showSaving says in the status what waits for the export.
func (s *stages) showSaving(st *steading.EnvironmentStatus) {
	if s.saving == nil {
		return
	}
	if s.saving.Expired && s.pause() == "" {
		st.Message = s.deletionSaved()[0].Message
	}
	for i, c := range st.Components {
		if slices.ContainsFunc(s.saving.Components, func(removed steading.Component) bool { return removed.Name == c.Name }) {
			st.Components[i].Message = "it is uninstalled once it is backed up"
		}
	}
}
