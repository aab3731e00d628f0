package transfer

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/test/scenarios/faults/lostwrites"
)

type secretData = map[string][]byte

// withChangedKeys returns a world with the backup "first". Since that backup, the Secret has lost two keys, of which the claim refers to
// one, and another key has changed.
func withChangedKeys(t *testing.T) *world {
	t.Helper()
	w := newWorld(t, &lostwrites.Line{})
	w.runServices(`{name: web, env: [{name: A, from: {kind: Secret, name: values, key: removed}}], files: [{path: /b, from: {kind: Secret, name: values, key: changed}}]}`)
	change(w, w.values, func(s *corev1.Secret) {
		s.Data = secretData{"removed": []byte("one"), "changed": []byte("one"), "unused": []byte("one")}
	})
	w.exportLater("first")
	change(w, w.values, func(s *corev1.Secret) { s.Data = secretData{"changed": []byte("two"), "added": []byte("two")} })
	return w
}

func (w *world) wantSecret(want secretData) {
	w.Helper()
	secret := &corev1.Secret{}
	w.must(w.api.Get(w.Context(), client.ObjectKeyFromObject(w.values), secret))
	if diff := cmp.Diff(want, secret.Data); diff != "" {
		w.Errorf("the Secret: -want, +got:\n%s", diff)
	}
}

func TestACloneAndARestoreGetTheMissingKeysOfTheirClaim(t *testing.T) {
	for name, run := range map[string]func(*world) v1alpha1.Progress{
		"Restore": func(w *world) v1alpha1.Progress { return w.restore("undo", "first").Progress },
		"Clone": func(w *world) v1alpha1.Progress {
			origin := w.newOrigin()
			w.finish(origin, &origin.Status.AtProvider.Phase)
			return origin.Status.AtProvider
		},
	} {
		t.Run(name, func(t *testing.T) {
			w := withChangedKeys(t)
			w.want(run(w), v1alpha1.Complete, "Secret values got the missing removed from", "keeps its current value of changed,")
			w.wantSecret(secretData{"removed": []byte("one"), "changed": []byte("two"), "added": []byte("two")})
		})
	}
}

func TestAnImmutableSecretDoesNotBlockARestore(t *testing.T) {
	w := withChangedKeys(t)
	change(w, w.values, func(s *corev1.Secret) { s.Immutable = new(true) })
	w.want(w.restore("undo", "first").Progress, v1alpha1.Complete, "is immutable, so it did not get removed")
	w.wantSecret(secretData{"changed": []byte("two"), "added": []byte("two")})
}

func TestACloneIsRefusedUntilASecretThatItsBackupOmitsExists(t *testing.T) {
	w := newWorld(t, &lostwrites.Line{})
	w.must(w.api.Delete(w.Context(), w.values))
	w.export("first")
	origin := w.newOrigin()
	w.until(origin, func() bool { return origin.Status.AtProvider.Reason == steading.ReasonBundleRefused })
	if p := origin.Status.AtProvider; p.Bundle != "" || !strings.Contains(p.Message, "Secret values, which is neither in the backup nor") {
		t.Errorf("the clone has accepted bundle %q: %s", p.Bundle, p.Message)
	}

	w.must(w.api.Create(w.Context(), &corev1.Secret{ObjectMeta: inTenant(w.values.Name)}))
	w.finish(origin, &origin.Status.AtProvider.Phase)
	w.want(origin.Status.AtProvider, v1alpha1.Complete)
}

// Retention matches the omission in one backup with the object in another by their names.
func TestABackupListsItsSecretsUnderTheNamesOfTheirOmissions(t *testing.T) {
	w := withChangedKeys(t)
	saved := w.export("whole").Objects
	if len(saved) != 1 || saved[0].Name != "Secret values" || len(saved[0].Keys) != 2 {
		t.Fatalf("the backup lists %+v, want the Secret with two keys", saved)
	}
	w.must(w.api.Delete(w.Context(), w.values))
	if e := w.export("partial"); len(e.Objects) > 0 || len(e.NotIncluded) != 1 || e.NotIncluded[0].Name != saved[0].Name {
		t.Errorf("the backup lists %+v and omits %+v, want it to omit %s", e.Objects, e.NotIncluded, saved[0].Name)
	}
}
