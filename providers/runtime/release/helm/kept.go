package helm

import "github.com/steading-dev/steading/providers/runtime/skipinit"

// keptDeployments returns the names of the Deployments whose running pods an upgrade neither stops nor replaces.
func keptDeployments(all []workload) (kept []string) {
	for _, w := range all {
		if w.GetKind() == "Deployment" && (w.keepsPods() || w.followsRestore()) {
			kept = append(kept, w.GetName())
		}
	}
	return kept
}

// followsRestore reports whether a workload differs from Helm's record only in that it no longer uses a quick start. A restore has then
// already applied that change to the cluster.
func (w workload) followsRestore() bool {
	if w.deployed == nil || isScaledToZero(w.Unstructured) || !skipinit.SkipsInitContainers(w.deployed) || skipinit.SkipsInitContainers(w) {
		return false
	}
	return w.GetAnnotations()[skipinit.AnnotationTemplate] == w.deployed.GetAnnotations()[skipinit.AnnotationTemplate]
}
