package writebundle

import (
	"encoding/json"
	"maps"
	"regexp"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// restoringClaim returns the Environment that a user applies to restore the backup. It omits spec.expireAt, which would have passed by
// then. It contains the versions that updates have installed, since those versions wrote the data.
func restoringClaim(claim *steading.Environment, export string) ([]byte, error) {
	claim = claim.DeepCopy()
	claim.TakeUpdates()
	claim.Spec.From = &steading.BackupSource{Export: export, Environment: claim.Name}
	claim.Spec.ExpireAt = nil
	return json.Marshal(map[string]any{
		"apiVersion": steading.GroupVersion.String(), "kind": steading.EnvironmentKind,
		"metadata": ownMetadata(claim.ObjectMeta), "spec": claim.Spec,
	})
}

// ofTools matches the labels and annotations that are not saved in a backup. Some mark a tool's ownership of an Environment: Argo CD would
// delete a restored Environment that it considers its own and does not find in git. The others are the platform's own, which request
// one-time actions.
var ofTools = regexp.MustCompile(`^app\.kubernetes\.io/(instance|managed-by)$|` +
	`(^|\.)(kubectl\.kubernetes\.io|argoproj\.io|fluxcd\.io|helm\.sh|crossplane\.io|steading\.dev)/`)

// ofProject lists annotations that are retained even though they match ofTools. They let the up command recognize a deleted environment
// that is restored, and preserve its git-ignored files.
var ofProject = []string{names.AnnotationProject, names.AnnotationSendIgnored}

// ownMetadata returns a claim's name, and the labels and annotations that its owner has given it.
func ownMetadata(claim metav1.ObjectMeta) metav1.ObjectMeta {
	own := func(all map[string]string) map[string]string {
		all = maps.Clone(all)
		maps.DeleteFunc(all, func(key, _ string) bool { return ofTools.MatchString(key) && !slices.Contains(ofProject, key) })
		return all
	}
	return metav1.ObjectMeta{Namespace: claim.Namespace, Name: claim.Name, Labels: own(claim.Labels), Annotations: own(claim.Annotations)}
}
