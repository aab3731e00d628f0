package transfer

import (
	"slices"
	"strings"
	"testing"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/mover"
	"github.com/steading-dev/steading/providers/backup/volumearchive"
	"github.com/steading-dev/steading/test/scenarios/faults/lostwrites"
)

// withLargeHome returns a world whose backup has a home of 600Mi, and whose data has changed since.
func withLargeHome(t *testing.T) *world {
	t.Helper()
	w := newWorld(t, &lostwrites.Line{})
	w.runtime.needs = map[string]volumearchive.Footprint{"home": {Bytes: 600 << 20, Inodes: 10}}
	w.want(w.export("first").Progress, v1alpha1.Complete)
	w.runtime.write("two")
	return w
}

func TestDataThatCannotFitIsRefusedBeforeThePause(t *testing.T) {
	for advice, fileSystem := range map[string]int64{"set spec.runtime.home.size to 1Gi": 448 << 20, "free space on that disk": 100 << 30} {
		w := withLargeHome(t)
		pauses := w.runtime.pauses
		w.runtime.fails["Measure volume devops/home"] = mover.Report{Reason: mover.DoesNotFit, OutOfSpace: true, FileSystemSize: fileSystem}
		w.want(w.restore("undo", "first").Progress, v1alpha1.Failed, advice, "no data was changed")
		w.wantData("two")
		if w.runtime.pauses != pauses {
			t.Error("the environment was paused")
		}
	}
}

// The fake volumes have a nominal size of 1Mi.
func TestNominalSizesDoNotPreventARestoreOrAClone(t *testing.T) {
	w := withLargeHome(t)
	w.want(w.restore("undo", "first").Progress, v1alpha1.Complete)
	w.wantData("one")
	origin := w.newOrigin()
	w.finish(origin, &origin.Status.AtProvider.Phase)
	w.want(origin.Status.AtProvider, v1alpha1.Complete)
}

func TestABundleWithoutFiguresIsRestoredUnmeasured(t *testing.T) {
	w := exported(t, &lostwrites.Line{}, firstExport(t))
	w.want(w.restore("undo", "").Progress, v1alpha1.Complete)
	if slices.ContainsFunc(w.runtime.ran, func(step string) bool { return strings.HasPrefix(step, "Measure") }) {
		t.Errorf("the steps were %q", w.runtime.ran)
	}
}

func TestALoadThatRunsOutOfSpaceNamesBothSizes(t *testing.T) {
	for step, c := range map[string]struct{ volume, advice string }{
		"Restore volume devops/home": {"home", "set spec.runtime.home.size to 1Gi"},
		"Restore postgres db/rows":   {"data", "enlarge PersistentVolumeClaim data of component db to 512Mi"},
	} {
		w := withLargeHome(t)
		w.runtime.needs[c.volume] = volumearchive.Footprint{Bytes: 2 << 30}
		w.runtime.fails[step] = mover.Report{Reason: mover.CommandFailed, OutOfSpace: true, Changed: true}
		w.want(w.restore("undo", "first").Progress, v1alpha1.Failed, c.advice, "a size of 3Gi is enough to bring back the safety copy")
	}
}
