package transfer

import (
	"maps"
	"regexp"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// ofTools matches the labels and annotations by which a tool owns a claim, and those of the platform, which ask for something once.
// Argo CD would delete a restored claim that it takes for its own and does not find in git.
var ofTools = regexp.MustCompile(`^app\.kubernetes\.io/(instance|managed-by)$|` +
	`(^|\.)(kubectl\.kubernetes\.io|argoproj\.io|fluxcd\.io|helm\.sh|crossplane\.io|steading\.dev)/`)

// ownMetadata returns a claim's name, and the labels and annotations that its owner has given it.
func ownMetadata(claim metav1.ObjectMeta) metav1.ObjectMeta {
	own := func(all map[string]string) map[string]string {
		all = maps.Clone(all)
		maps.DeleteFunc(all, func(key, _ string) bool { return ofTools.MatchString(key) })
		return all
	}
	return metav1.ObjectMeta{Namespace: claim.Namespace, Name: claim.Name, Labels: own(claim.Labels), Annotations: own(claim.Annotations)}
}
