// Package gitops detects whether Argo CD or Flux manages a claim, and which changes to the claim the next sync would undo. The client
// library applies these rules to every write. Commands also check them beforehand, so that they fail before a prompt or a partial change.
package gitops

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// A Tool applies manifests from git.
type Tool string

// The supported tools.
const (
	None   Tool = ""
	ArgoCD Tool = "Argo CD"
	Flux   Tool = "Flux"
)

// The annotation and the labels with which the tools mark the objects that they apply.
const (
	ArgoCDTrackingID  = "argocd.argoproj.io/tracking-id"
	FluxKustomization = "kustomize.toolkit.fluxcd.io/name"
	FluxHelmRelease   = "helm.toolkit.fluxcd.io/name"
)

// fluxReconcile is the annotation or label that excludes an object from Flux's reconciliation if its value is "disabled".
const fluxReconcile = "kustomize.toolkit.fluxcd.io/reconcile"

// The field managers of writes to a claim that git manages. Flux takes over the fields of every manager whose name starts with "kubectl",
// and removes those that are not in git. Other claims keep the plugin's default name, which has that prefix, so that Flux takes over all
// fields when it adopts one of them.
const (
	// keptManager owns the fields that remain after a sync.
	keptManager = "steading-plugin"
	// overrideManager owns the fields that a write has taken from Flux, until Flux takes them back. Without a separate manager, a second
	// change of such a field would look like a change of a field that git does not set.
	overrideManager = "kubectl-steading-override"
)

// managers maps the field managers of the tools to the tools.
var managers = map[string]Tool{"argocd-controller": ArgoCD, "kustomize-controller": Flux, "helm-controller": Flux}

// marks lists the annotations and labels that the tools add to a manifest.
var marks = []string{
	ArgoCDTrackingID, FluxKustomization, "kustomize.toolkit.fluxcd.io/namespace", FluxHelmRelease, "helm.toolkit.fluxcd.io/namespace",
}

// ToolOf returns the tool that applies a claim's manifest, or None.
func ToolOf(claim metav1.Object) Tool {
	annotations, labels := claim.GetAnnotations(), claim.GetLabels()
	switch {
	case annotations[ArgoCDTrackingID] != "":
		return ArgoCD
	case annotations[fluxReconcile] == "disabled", labels[fluxReconcile] == "disabled":
		return None
	case labels[FluxKustomization] != "", labels[FluxHelmRelease] != "":
		return Flux
	}
	for _, entry := range claim.GetManagedFields() {
		if tool, ok := managers[entry.Manager]; ok {
			return tool
		}
	}
	return None
}

// FieldManager returns the field manager for a change of a claim that git manages. before and after are decoded JSON of the claim.
func FieldManager(claim metav1.Object, before, after map[string]any) string {
	if ToolOf(claim) == Flux && len(Undone(claim, before, after)) > 0 {
		return overrideManager
	}
	return keptManager
}

// IsMark reports whether a tool adds an annotation or a label with this key. A copy of a claim must not have such a key.
func IsMark(key string) bool { return slices.Contains(marks, key) }
