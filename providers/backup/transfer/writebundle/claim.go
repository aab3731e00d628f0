package writebundle

import (
	"context"
	"encoding/json"
	"maps"
	"regexp"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/bundle"
	"github.com/steading-dev/steading/providers/backup/transfer/lastworking"
	"github.com/steading-dev/steading/providers/backup/transfer/secrets"
)

// changeNotRunning is the omission reason for one of two specs, if the claim's spec is not the one that last worked.
const changeNotRunning = "ChangeNotRunning"

// claimToSave returns the Environment as it last worked, with the versions that updates have installed, because that definition matches
// the data. It returns the current claim if the earlier definition could not be recreated. The manifest lists the other one as omitted.
func (w Writer) claimToSave(ctx context.Context, m *bundle.Manifest) (*steading.Environment, error) {
	current := w.Claim.DeepCopy()
	current.TakeUpdates()
	spec, differs, err := lastworking.Spec(current.Spec, w.Runtime.Spec.ForProvider, w.Inventory().Inventory)
	if err != nil || !differs {
		return current, err
	}
	working := &steading.Environment{ObjectMeta: current.ObjectMeta, Spec: spec}
	unavailable, err := secrets.Unavailable(ctx, w.Run, working)
	if err != nil {
		return nil, err
	}
	if problems := slices.Concat(unavailable, spec.ServiceProblems(w.Tenant())); len(problems) > 0 {
		m.NotIncluded = append(m.NotIncluded, bundle.Omission{
			Name: "the last working spec", Reason: changeNotRunning, Message: problems[0] + "; the backup has the current spec, which has not run successfully",
		})
		return current, nil
	}
	m.NotIncluded = append(m.NotIncluded, bundle.Omission{
		Name: "the claim's latest change", Reason: changeNotRunning, Message: "the change has not run successfully, so the backup has the last working spec",
	})
	return working, nil
}

// restoringClaim returns the Environment that a user applies to restore the backup. It omits spec.expireAt, which would have passed by
// then.
func restoringClaim(claim *steading.Environment, export string) ([]byte, error) {
	claim = claim.DeepCopy()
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
// that is restored, preserve its git-ignored files, and keep a default access from counting as the user's choice.
var ofProject = []string{names.AnnotationProject, names.AnnotationSendIgnored, names.AnnotationDefaultAccess}

// ownMetadata returns a claim's name, and the labels and annotations that its owner has given it.
func ownMetadata(claim metav1.ObjectMeta) metav1.ObjectMeta {
	own := func(all map[string]string) map[string]string {
		all = maps.Clone(all)
		maps.DeleteFunc(all, func(key, _ string) bool { return ofTools.MatchString(key) && !slices.Contains(ofProject, key) })
		return all
	}
	return metav1.ObjectMeta{Namespace: claim.Namespace, Name: claim.Name, Labels: own(claim.Labels), Annotations: own(claim.Annotations)}
}
