package move

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/move"
)

// ofOriginal lists the annotations that request a one-time action, or that refer to the original's objects.
var ofOriginal = []string{
	names.AnnotationMove, names.AnnotationRestart, names.AnnotationStopTimeout, names.AnnotationRollbackNotBefore, names.AnnotationStartEmpty,
	names.AnnotationPurgeVolumes, names.AnnotationAcceptLoss, names.AnnotationAcceptRestore,
	names.AnnotationAdoptFrom, names.AnnotationAbandon, names.AnnotationBreakGlass,
}

// movable returns the labels or annotations that the target gets.
func movable(all map[string]string) map[string]string {
	all = maps.Clone(all)
	maps.DeleteFunc(all, func(key, _ string) bool {
		prefix, _, _ := strings.Cut(key, "/")
		return slices.Contains(ofOriginal, key) || prefix == "kubectl.kubernetes.io" || strings.HasSuffix("."+prefix, ".crossplane.io")
	})
	return all
}

// recordOf returns the record for the backup of a claim.
func recordOf(e *steading.Environment) *move.Record {
	record := &move.Record{
		State: cmp.Or(e.Spec.State, steading.StateRunning), UID: e.UID, Generation: e.Generation,
		Labels: movable(e.Labels), Annotations: movable(e.Annotations), ExpireAt: e.Spec.ExpireAt,
	}
	if isStoppedByMove(e) {
		record.State = move.RecordOf(e).State
	}
	return record
}

// targetOf returns the claim on the requested context. It filters the record again, because any user who can back up the environment can
// write a record.
func (r *run) targetOf(spec steading.EnvironmentSpec, record *move.Record, export string) *steading.Environment {
	e := &steading.Environment{Spec: *spec.DeepCopy(), ObjectMeta: metav1.ObjectMeta{
		Namespace: r.subject.Namespace, Name: r.subject.Name, Labels: movable(record.Labels), Annotations: movable(record.Annotations),
	}}
	e.Spec.State = record.State
	e.Spec.ContextRef = &steading.ContextReference{Name: r.On}
	e.Spec.From = &steading.BackupSource{Export: export, Environment: e.Name, KeySecretRef: r.key.Secret}
	e.Spec.ExpireAt = nil
	if at := record.ExpireAt; at != nil && at.After(time.Now()) { // The target would otherwise expire during its restore.
		e.Spec.ExpireAt = at
	}
	return e
}
