package trace

import (
	"context"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/client"
)

// isBehind reports whether an environment's status still reflects an earlier spec. It rereads the claim as untyped JSON, because the spec
// may contain fields that this version of the plugin does not define. It returns false for a platform that does not set the Observed
// condition.
func isBehind(ctx context.Context, c *client.Client, claim client.Claim) (bool, error) {
	e, ok := claim.(*steading.Environment)
	if !ok || e.DeletionTimestamp != nil {
		return false, nil
	}
	observed := e.Status.GetCondition(steading.ConditionObserved)
	if synced := e.Status.GetCondition(xpv2.TypeSynced); observed.Reason != steading.ReasonCurrent || StateOf(synced) == Broken {
		return false, nil
	}
	now, err := client.Get[struct {
		Metadata metav1.ObjectMeta `json:"metadata"`
		Spec     map[string]any    `json:"spec"`
	}](ctx, c, client.RefOf(e))
	if err != nil {
		return false, err
	}
	return observed.Message != steading.ObservedMessage(now.Spec, now.Metadata.Annotations), nil
}
