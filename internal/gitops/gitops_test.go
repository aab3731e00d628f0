package gitops

import (
	"fmt"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

func applied(manager, owned string) *metav1.ObjectMeta {
	return &metav1.ObjectMeta{ManagedFields: []metav1.ManagedFieldsEntry{
		{Manager: manager, Operation: metav1.ManagedFieldsOperationApply, FieldsV1: metav1.NewFieldsV1(owned)},
	}}
}

func lastApplied(manager, manifest string) *metav1.ObjectMeta {
	return &metav1.ObjectMeta{
		Annotations:   map[string]string{corev1.LastAppliedConfigAnnotation: manifest},
		ManagedFields: []metav1.ManagedFieldsEntry{{Manager: manager, Operation: metav1.ManagedFieldsOperationUpdate}},
	}
}

func object(text string) map[string]any {
	fields, _ := decode([]byte(text)).(map[string]any)
	return fields
}

func TestOnlyChangesToFieldsFromGitAreUndone(t *testing.T) {
	const (
		before = `{"spec": {"state": "Running", "users": [{"name": "ben"}]}}`
		owned  = `{"f:spec": {"f:users": {"k:{\"name\":\"ben\"}": {".": {}, "f:name": {}}}}}`
		added  = `{"spec": {"state": "Running", "users": [{"name": "ben"}, {"name": "cy"}]}}`
		halted = `{"spec": {"state": "Stopped", "users": [{"name": "ben"}]}}`
	)
	disabled := applied("kustomize-controller", owned)
	disabled.Annotations = map[string]string{fluxReconcile: "disabled"}
	for name, tc := range map[string]struct {
		claim       *metav1.ObjectMeta
		after, want string
	}{
		"OwnedItemRemoved":     {applied("kustomize-controller", owned), `{"spec": {"state": "Running"}}`, "[remove spec.users]"},
		"ItemAddedServerSide":  {applied("argocd-controller", owned), added, "[]"},
		"ItemAddedClientSide":  {lastApplied("argocd-controller", before), added, `[set spec.users to [{"name":"ben"},{"name":"cy"}]]`},
		"DefaultedField":       {applied("kustomize-controller", owned), halted, "[]"},
		"FieldInManifest":      {lastApplied("argocd-controller", before), halted, `[set spec.state to "Stopped"]`},
		"FieldNotInManifest":   {lastApplied("argocd-controller", `{"spec": {}}`), halted, "[]"},
		"BackToTheManifest":    {lastApplied("argocd-controller", halted), halted, "[]"},
		"AppliedByKubectl":     {lastApplied("kubectl-client-side-apply", before), halted, "[]"},
		"ReconcileDisabled":    {disabled, `{}`, "[]"},
		"UnreadableAnnotation": {lastApplied("argocd-controller", "{"), halted, "[]"},
	} {
		if got := fmt.Sprint(Undone(tc.claim, object(before), object(tc.after))); got != tc.want {
			t.Errorf("%s: got %s, want %s", name, got, tc.want)
		}
	}
}

// The API server transfers a changed field to the manager of the change. The revocation of a second member must still get a warning.
func TestSecondChangeBeforeASyncOfFluxIsUndoneToo(t *testing.T) {
	both, one, none := object(`{"spec": {"members": ["ben", "cy"]}}`), object(`{"spec": {"members": ["cy"]}}`), object(`{"spec": {}}`)
	manager := FieldManager(applied("kustomize-controller", `{"f:spec": {"f:members": {}, "f:owners": {}}}`), both, one)

	claim := applied("kustomize-controller", `{"f:spec": {"f:owners": {}}}`)
	claim.ManagedFields = append(claim.ManagedFields, metav1.ManagedFieldsEntry{
		Manager: manager, Operation: metav1.ManagedFieldsOperationUpdate, FieldsV1: metav1.NewFieldsV1(`{"f:spec": {"f:members": {}}}`),
	})
	if got := fmt.Sprint(Undone(claim, one, none)); got != "[remove spec.members]" {
		t.Errorf("got %s", got)
	}
}

// FuzzUndone checks that no annotation or field set, which a user can write, makes an unchanged claim count as changed.
func FuzzUndone(f *testing.F) {
	f.Add(`{"f:a": {"k:{\"n\":1}": {}, "v:2": {}, "k:": 3}}`, `{"a": [{"n": 1}, 2]}`)
	f.Add(`[null]`, `{"a": null}`)
	f.Fuzz(func(t *testing.T, fromGit, stored string) {
		for _, claim := range []*metav1.ObjectMeta{applied("kustomize-controller", fromGit), lastApplied("argocd-controller", fromGit)} {
			if undone := Undone(claim, object(stored), object(stored)); len(undone) > 0 {
				t.Errorf("got %v", undone)
			}
		}
	})
}
