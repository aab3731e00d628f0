package transfer

import (
	"slices"
	"testing"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/datastores"
	"github.com/steading-dev/steading/test/scenarios/faults/lostwrites"
)

// useBucket gives the environment a folder in an external bucket, containing this text.
func (w *world) useBucket(prefix, text string) {
	options := map[string]string{"endpoint": "https://s3.example.org", "bucket": "uploads", "prefix": prefix}
	w.runtime.data["app"] = text
	w.runtime.further = []runtimev1.FoundStore{{
		StoreReference: runtimev1.StoreReference{Component: "app", Name: "uploads", Kind: datastores.S3},
		Declaration:    steading.Store{Name: "uploads", Recipe: datastores.S3, Options: options}, Workload: "Deployment/app", Capacity: 1 << 20,
	}}
}

func (w *world) wantObjects(text string) {
	w.Helper()
	if have := w.runtime.data["app"]; have != text {
		w.Errorf("the bucket has %q, want %q", have, text)
	}
}

// rehearse marks an environment as the scratch environment of the tenant's schedule.
func (w *world) rehearse(environment string) {
	w.Helper()
	schedule := &v1alpha1.BackupSchedule{ObjectMeta: inSystem("acme")}
	w.must(w.api.Create(w.Context(), schedule))
	schedule.Status.AtProvider.Scratch = &v1alpha1.Scratch{Name: environment}
	w.must(w.api.Status().Update(w.Context(), schedule))
}

func exportedWithBucket(t *testing.T) map[string][]byte {
	t.Helper()
	w := newWorld(t, &lostwrites.Line{})
	w.useBucket("dev", "one")
	w.want(w.export("first").Progress, v1alpha1.Complete)
	// The export pauses the environment once. The fake runtime expects each dump to run during a hold.
	w.wantOnce("Ask postgres db/rows", "Ask s3 app/uploads", "Dump volume devops/home", "Dump postgres db/rows", "Dump s3 app/uploads")
	return w.bucket.Objects()
}

func TestABucketOutsideIsRestoredOnlyOnRequest(t *testing.T) {
	w := exported(t, &lostwrites.Line{}, exportedWithBucket(t))
	w.useBucket("dev", "two")
	w.want(w.restore("plain", "first").Progress, v1alpha1.Complete, "PartiallyRestored", "s3 app/uploads is not restored", "restoreExternalBuckets")
	w.wantData("one")
	w.wantObjects("two")
	if slices.Contains(w.runtime.ran, "Dump s3 app/uploads") {
		t.Error("a bucket that stays has got a safety copy")
	}

	asked := w.restoreFrom("asked", steading.BackupSource{Export: "first", RestoreExternalBuckets: true})
	w.want(asked.Progress, v1alpha1.Complete, "Restored: ")
	w.wantObjects("one")
	w.want(w.restoreFrom("back", steading.BackupSource{Export: asked.SafetyExport, RestoreExternalBuckets: true}).Progress, v1alpha1.Complete)
	w.wantObjects("two")
}

func TestAStoppedEnvironmentHasItsBucketSaved(t *testing.T) {
	w := newWorld(t, &lostwrites.Line{})
	w.useBucket("dev", "one")
	w.stop()
	w.want(w.export("first").Progress, v1alpha1.Complete)
	w.wantOnce("Reach", "Ask s3 app/uploads", "Dump volume devops/home", "Dump volume db/data", "Dump s3 app/uploads")
}

func TestACloneNeverUsesTheBucketOfItsSource(t *testing.T) {
	first := exportedWithBucket(t)
	for name, tc := range map[string]struct {
		name, prefix string
		rehearsal    bool
		phase        v1alpha1.Phase
		says         string
		objects      string
	}{
		"the same folder":       {name: "copy", prefix: "dev", phase: v1alpha1.Failed, says: "s3.example.org/uploads/dev/, which environment dev uses too"},
		"the whole bucket":      {name: "copy", phase: v1alpha1.Failed, says: "SharedBucket"},
		"a folder of its own":   {name: "copy", prefix: "dev2", phase: v1alpha1.Complete, says: "Restored: ", objects: "one"},
		"the source made again": {name: "dev", prefix: "dev", phase: v1alpha1.Complete, says: "Restored: ", objects: "one"},
		"a rehearsal":           {name: "copy", prefix: "dev", rehearsal: true, phase: v1alpha1.Complete, says: "Restored: restored from"},
	} {
		t.Run(name, func(t *testing.T) {
			w := exported(t, &lostwrites.Line{}, first)
			w.useBucket(tc.prefix, "")
			if tc.name != "dev" {
				w.claim, w.release = w.addEnvironment(tc.name)
			}
			// Anyone can set the rehearsal label, so it must have no effect. Only the BackupSchedule's status identifies a rehearsal.
			change(w, w.claim, func(e *steading.Environment) { e.Labels = map[string]string{names.LabelRehearsal: "dev"} })
			if tc.rehearsal {
				w.rehearse(tc.name)
			}
			origin := w.newOrigin()
			change(w, origin, func(o *v1alpha1.Origin) {
				o.Spec.ForProvider.From = steading.BackupSource{Export: "first", Environment: "dev", RestoreExternalBuckets: true}
			})
			w.finish(origin, &origin.Status.AtProvider.Phase)
			w.want(origin.Status.AtProvider, tc.phase, tc.says)
			w.wantObjects(tc.objects)
		})
	}
}
