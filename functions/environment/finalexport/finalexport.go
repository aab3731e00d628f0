// Package finalexport composes the FinalExport, which backs up data before it is deleted.
package finalexport

import (
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/functions/compose"
	"github.com/steading-dev/steading/functions/environment/observed"
)

// An Export is the backup that a deletion waits for, if any.
type Export struct {
	env *observed.Environment
	// keepFor is how long the backup is retained. It is empty if deletions are not backed up.
	keepFor steading.Period
	// waiting describes the deletion that is waiting for the export, or is nil.
	waiting *backupv1.FinalExportParameters
	// done is true in the run of the composer that finds the export complete, and lets the deletion proceed.
	done bool
}

// Emit adds the FinalExport, and delays a deletion until its export is done, if the Tenant requires that. During the delay, Emit adds
// removed components back to e.Spec, so that they keep their share of spec.size.
//
// While no deletion is waiting, the FinalExport is idle. It must exist in advance, because Crossplane does not run the function once the
// claim is deleted.
func Emit(e *observed.Environment, out *compose.Output) (Export, error) {
	x := Export{env: e, keepFor: keepFor(e)}
	// Check the Boundary as well as the Release. Deleting the Boundary removes the data, and Crossplane deletes children one by one, so the
	// Release can outlive the Boundary.
	gone := e.Release == nil || meta.WasDeleted(e.Release) || e.Boundary == nil || meta.WasDeleted(e.Boundary)
	if gone || x.keepFor == "" || e.Annotations[names.AnnotationSkipFinalExport] == "true" {
		return Export{env: e}, nil
	}
	idle := backupv1.FinalExportParameters{Identity: e.ID, Claim: e.Claim, KeepFor: x.keepFor}
	p := idle
	p.Components = removed(e)
	p.Expired = e.Schedule().Is(steading.ScheduleExpired)
	if !p.Idle() && e.FinalExport != nil {
		done, err := compose.Satisfied(e.Input, observed.ChildFinalExport, e.FinalExport, objectOf(e, p))
		if err != nil {
			return x, err
		}
		x.done = done
	}
	switch {
	case x.done && p.Expired:
	case x.done, p.Idle():
		out.Add(observed.ChildFinalExport, compose.Child{Object: objectOf(e, idle), Ready: true})
	default:
		out.Add(observed.ChildFinalExport, compose.Child{Object: objectOf(e, p)})
		e.Spec.Components = slices.Concat(e.Spec.Components, p.Components)
		x.waiting = &p
	}
	return x, nil
}

func objectOf(e *observed.Environment, p backupv1.FinalExportParameters) *backupv1.FinalExport {
	return &backupv1.FinalExport{
		TypeMeta:   observed.TypeMeta(backupv1.GroupVersion, backupv1.FinalExportKind),
		ObjectMeta: e.ChildMeta(),
		Spec:       backupv1.FinalExportSpec{ForProvider: p},
	}
}

// keepFor returns how long the Tenant retains final backups. While the Placement does not report the tenant's settings, it returns the
// value in the existing FinalExport.
func keepFor(e *observed.Environment) steading.Period {
	if e.Admission().Tenant == nil && e.FinalExport != nil {
		return e.FinalExport.Spec.ForProvider.KeepFor
	}
	return e.Tenant().KeepDeleted
}

// removed returns the components that are installed but no longer in the claim, with the specs that they had.
func removed(e *observed.Environment) (all []steading.Component) {
	if e.Planned() {
		return nil
	}
	for _, name := range slices.Sorted(maps.Keys(e.Components)) {
		r := e.Components[name]
		if e.ClaimsComponent(name) || meta.WasDeleted(r) || r.Status.AtProvider.Deployed == nil && r.Status.AtProvider.FirstDeployedAt == nil {
			continue
		}
		p := r.Spec.ForProvider
		c := steading.Component{Name: name, Chart: path.Base(p.Chart.Repository), Version: p.Chart.Version, Values: p.Values}
		if granted := e.Grant().Component(name); granted != nil {
			c.Chart = granted.ChartName
		}
		if p.Component != nil {
			c.ValuesFrom = p.Component.ValuesFrom
			c.KeepVolumes = p.Component.KeepVolumes
		}
		all = append(all, c)
	}
	return all
}

// BlocksDeletion reports whether a deletion is waiting for the export. An expired environment is then only stopped.
func (x Export) BlocksDeletion() bool { return x.waiting != nil }

// Conditions returns the condition DeletionSaved.
func (x Export) Conditions() []xpv2.Condition {
	const t = steading.ConditionDeletionSaved
	if !x.BlocksDeletion() {
		return x.env.ProblemCondition(t, "", "")
	}
	reason, message := steading.ReasonExporting, x.subject()+" is waiting for a backup"
	if x.env.FinalExport != nil {
		if said := compose.NotReady(t, x.env.FinalExport); said.Message != "" {
			reason = said.Reason
			message += ": " + said.Message
		}
	}
	if reason != steading.ReasonExporting {
		reason = steading.ReasonExportFailed
		message += "; to continue without a backup, annotate the Environment with " + names.AnnotationSkipFinalExport + "=true"
	}
	return []xpv2.Condition{compose.False(t, reason, message)}
}

func (x Export) subject() string {
	if x.waiting.Expired {
		return "the deletion of the expired environment"
	}
	var all []string
	for _, c := range x.waiting.Components {
		all = append(all, c.Name)
	}
	return "the removal of component " + strings.Join(all, " and ")
}

// Message explains why an expired environment has not been deleted yet, or returns "".
func (x Export) Message() string {
	if !x.BlocksDeletion() || !x.waiting.Expired {
		return ""
	}
	return x.Conditions()[0].Message
}

// SetStatus records in the status whether a deletion is backed up, and which components are waiting for a backup.
func (x Export) SetStatus(st *steading.EnvironmentStatus) {
	st.KeepDeleted = x.keepFor
	if !x.BlocksDeletion() {
		return
	}
	for i, c := range st.Components {
		if slices.ContainsFunc(x.waiting.Components, func(removed steading.Component) bool { return removed.Name == c.Name }) {
			st.Components[i].Message = "the component will be uninstalled after it is backed up"
		}
	}
}

// Events returns an event that names the backup once a deletion proceeds.
func (x Export) Events() []compose.Event {
	export := x.env.FinalExport
	if !x.done || export.Status.AtProvider.Export == "" {
		return nil
	}
	return []compose.Event{{
		Reason:  string(steading.ConditionDeletionSaved),
		Message: "backup " + export.Status.AtProvider.Export + " contains the data that is being deleted, and is kept for " + string(export.Spec.ForProvider.KeepFor),
	}}
}
