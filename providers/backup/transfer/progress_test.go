package transfer

import (
	"slices"
	"strings"
	"testing"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/catalog"
	"github.com/steading-dev/steading/providers/backup/mover"
	"github.com/steading-dev/steading/test/scenarios/faults/lostwrites"
)

func TestTheLiveCopyOfAServiceVolumeShowsItsProgress(t *testing.T) {
	w := newWorld(t, &lostwrites.Line{})
	volume := inventory(true).Stores[0]
	volume.Name = "files"
	volume.VolumeClaim = "files"
	volume.Users = []string{"Deployment/web"}
	w.runtime.further = append(w.runtime.further, volume)
	w.runtime.progress = map[string]mover.Report{"Dump volume devops/files": {DataSize: 1 << 30, Total: 3 << 30}}
	export := w.newExport("slow")
	w.until(export, func() bool { return export.Status.Message == "dev: exporting volume devops/files: 1.0Gi of 3.0Gi" })
	w.runtime.progress = nil
	w.finish(export, &export.Status.Phase)
	w.want(export.Status.Environments[0].Progress, v1alpha1.Complete)
}

func TestARestoreShowsTheSizeOfADumpAsItsTotal(t *testing.T) {
	w := newWorld(t, &lostwrites.Line{})
	want := "restoring postgres db/rows: 1B of " + catalog.Size(w.export("first").Stores[1].DataSize)
	w.runtime.progress = map[string]mover.Report{"Restore postgres db/rows": {DataSize: 1}}
	restore := w.newRestore("back", "first")
	w.until(restore, func() bool { return restore.Status.Message == want })
}

func TestACloneShowsTheTotalOfItsVolumesWithFewStatusWrites(t *testing.T) {
	w := withStack(t)
	origin, messages := w.newOrigin(), []string{}
	const home = "Restore volume devops/home"
	w.runtime.progress = map[string]mover.Report{home: {}}
	p := &origin.Status.AtProvider
	w.until(origin, func() bool { return p.PausedSeconds > 0 && strings.Contains(p.Message, "and 2 more") })
	var total int64
	for _, s := range p.Stores {
		if s.Component == "devops" {
			total += s.WholeDataSize
		}
	}
	for second := range int64(60) {
		w.runtime.progress[home] = mover.Report{DataSize: second * total / 200}
		w.reconcile(origin)
		if strings.HasSuffix(p.Message, " of "+catalog.Size(total)) {
			messages = slices.Compact(append(messages, p.Message))
		}
	}
	if total == 0 || len(messages) == 0 || len(messages) > 5 {
		t.Errorf("within a minute, a clone of %d bytes had the messages %q, and now has %q", total, messages, p.Message)
	}
}
