package transfer

import (
	"testing"
	"time"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/test/scenarios/faults/lostwrites"
)

func (w *world) exportForClone(name string, edit func(*v1alpha1.TenantExport)) v1alpha1.EnvironmentExport {
	w.Helper()
	export := &v1alpha1.TenantExport{ObjectMeta: inTenant(name), Spec: v1alpha1.TenantExportSpec{Trigger: v1alpha1.TriggerRequest}}
	export.Annotations = map[string]string{v1alpha1.AnnotationForClone: "true"}
	if edit != nil {
		edit(export)
	}
	w.must(w.api.Create(w.Context(), export))
	w.finish(export, &export.Status.Phase)
	return export.Status.Environments[0]
}

// A backup that reads the damaged base needs a second attempt.
func TestOnlyTheBackupOfACloneSkipsARecentlyVerifiedBase(t *testing.T) {
	for name, tc := range map[string]struct {
		before func(*world)
		edit   func(*v1alpha1.TenantExport)
		skips  bool
	}{
		"for a clone":     {skips: true},
		"requested":       {edit: func(x *v1alpha1.TenantExport) { x.Annotations = nil }},
		"for a move":      {edit: func(x *v1alpha1.TenantExport) { x.Annotations[names.AnnotationMove] = "{}" }},
		"scheduled":       {edit: func(x *v1alpha1.TenantExport) { x.Spec.Trigger = v1alpha1.TriggerSchedule }},
		"after a restart": {before: (*world).restart},
		"two days later":  {before: func(w *world) { w.api.Clock.Step(48 * time.Hour) }},
		"verified by a later backup": {skips: true, before: func(w *world) {
			w.api.Clock.Step(20 * time.Hour)
			w.export("between")
			w.api.Clock.Step(20 * time.Hour)
		}},
		"skipped by a later backup": {before: func(w *world) {
			w.api.Clock.Step(20 * time.Hour)
			w.exportForClone("between", nil)
			w.api.Clock.Step(20 * time.Hour)
		}},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, &lostwrites.Line{})
			w.runtime.deltas = true
			base := w.exportLater("base").Bundle
			if tc.before != nil {
				tc.before(w)
			}
			w.spoil(base+dumpFile, truncate)
			if e := w.exportForClone("first", tc.edit); !e.Good() || (e.Attempts == 1) != tc.skips {
				t.Errorf("want that the base is skipped: %t, have %+v", tc.skips, e)
			}
		})
	}
}

func TestACloneFindsDamageInASkippedBase(t *testing.T) {
	w := newWorld(t, &lostwrites.Line{})
	w.runtime.deltas = true
	w.spoil(w.exportLater("base").Bundle+dumpFile, truncate)
	w.want(w.exportForClone("first", nil).Progress, v1alpha1.Complete)
	origin := w.newOrigin()
	w.finish(origin, &origin.Status.AtProvider.Phase)
	w.want(origin.Status.AtProvider, v1alpha1.Failed, "BundleDamaged")
	w.want(w.reviewed("first").Progress, v1alpha1.Failed, "BundleDamaged")
}
