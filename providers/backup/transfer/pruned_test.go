package transfer

import (
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/finalexport"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/test/scenarios/faults/lostwrites"
)

// idleFinalExport creates the environment's FinalExport. The returned function reconciles it, and reports whether it still exists.
func (w *world) idleFinalExport() (*v1alpha1.FinalExport, func() bool) {
	w.Helper()
	of := w.release.Spec.ForProvider
	mg := &v1alpha1.FinalExport{ObjectMeta: inSystem(w.release.Name)}
	mg.Spec.ForProvider = v1alpha1.FinalExportParameters{Identity: of.Identity, Claim: of.Claim, KeepFor: "30d"}
	w.must(w.api.Create(w.Context(), mg))
	r := framework.Managed[*v1alpha1.FinalExport]{Connect: finalexport.Connector(w.api, w.api, w.provider.Options)}.Reconciler(w.api, w.provider.Options)
	return mg, func() bool {
		_, err := r.Reconcile(w.Context(), reconcile.Request{NamespacedName: client.ObjectKeyFromObject(mg)})
		w.must(err)
		return w.api.Get(w.Context(), client.ObjectKeyFromObject(mg), mg) == nil
	}
}

// wantCopies expects the number of copies for the last backup. The provider must have access to the originals only while there are copies.
func (w *world) wantCopies(want int) {
	w.Helper()
	all, bindings := &corev1.SecretList{}, &rbacv1.RoleBindingList{}
	w.must(w.api.List(w.Context(), all))
	w.must(w.api.List(w.Context(), bindings))
	copies := slices.DeleteFunc(all.Items, func(s corev1.Secret) bool { return s.Type != names.ReferenceCopyType })
	if len(copies) != want || len(bindings.Items) != min(want, 1) {
		w.Fatalf("there are %d copies and %d RoleBindings, want %d copies", len(copies), len(bindings.Items), want)
	}
}

func appliedByFlux(e *steading.Environment) {
	e.Labels = map[string]string{"kustomize.toolkit.fluxcd.io/name": "apps"}
}

func TestTheLastBackupHasTheSecretsThatWerePrunedWithTheClaim(t *testing.T) {
	w := newWorld(t, &lostwrites.Line{})
	settings := &corev1.ConfigMap{ObjectMeta: inTenant("settings"), Data: map[string]string{"level": "info"}, BinaryData: map[string][]byte{"logo": {0xff}}}
	w.must(w.api.Create(t.Context(), settings))
	change(w, w.claim, func(e *steading.Environment) {
		appliedByFlux(e)
		e.Spec.Components[0].ValuesFrom = append(e.Spec.Components[0].ValuesFrom, steading.ValuesFrom{Kind: "ConfigMap", Name: settings.Name})
	})
	mg, remains := w.idleFinalExport()
	remains()
	change(w, w.values, func(s *corev1.Secret) { s.Data["password"] = []byte("two") })
	remains()

	w.must(w.api.Delete(t.Context(), w.values))
	w.must(w.api.Delete(t.Context(), settings))
	remains() // A tool may delete the Secret first.
	w.wantCopies(2)
	w.deleteClaim()
	w.must(w.api.Delete(t.Context(), mg))
	remains()
	last := &v1alpha1.TenantExport{ObjectMeta: inTenant(names.FinalExport("dev", w.api.Clock.Now()))}
	w.finish(last, &last.Status.Phase)
	if remains() {
		t.Fatalf("the deletion is stuck: %+v", last.Status)
	}
	w.wantCopies(0)

	change(w, w.claim, func(e *steading.Environment) { e.Finalizers = nil })
	w.claim.ObjectMeta = inTenant("dev")
	w.must(w.api.Create(t.Context(), w.claim))
	origin := w.newOrigin()
	change(w, origin, func(o *v1alpha1.Origin) { o.Spec.ForProvider.From = steading.BackupSource{} })
	w.until(origin, func() bool { return origin.Status.AtProvider.Bundle != "" })
	secret, restored := &corev1.Secret{}, &corev1.ConfigMap{}
	w.must(w.api.Get(t.Context(), client.ObjectKeyFromObject(w.values), secret))
	w.must(w.api.Get(t.Context(), client.ObjectKeyFromObject(settings), restored))
	if got := string(secret.Data["password"]); got != "two" || !cmp.Equal(restored.Data, settings.Data) || !cmp.Equal(restored.BinaryData, settings.BinaryData) {
		t.Errorf("the restored password is %q, and the restored ConfigMap is %+v", got, restored)
	}
}

func TestOnlyTheReferencesOfAnAppliedClaimAreCopied(t *testing.T) {
	w := newWorld(t, &lostwrites.Line{})
	_, remains := w.idleFinalExport()
	remains()
	w.wantCopies(0)
	change(w, w.claim, appliedByFlux)
	remains()
	w.wantCopies(1)
	change(w, w.claim, func(e *steading.Environment) { e.Spec.Components[0].ValuesFrom = nil })
	remains()
	w.wantCopies(0)
}
