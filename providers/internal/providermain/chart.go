package providermain

import (
	"context"
	"fmt"

	authorizationv1 "k8s.io/api/authorization/v1"
	corev1 "k8s.io/api/core/v1"
	extv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
)

// checkChart fails if Crossplane runs the provider without Steading's chart. The provider would otherwise look healthy and do nothing.
// The error is also recorded as an event, since Crossplane reports only that the Deployment is unavailable.
func (p Provider) checkChart(ctx context.Context, cfg *rest.Config, env func(string) string) error {
	// Crossplane sets REVISION_NAME, and the chart's DeploymentRuntimeConfig sets LEADER_ELECT_NAMESPACE.
	if env("REVISION_NAME") == "" || env("LEADER_ELECT_NAMESPACE") != "" {
		return nil
	}
	c, err := kubernetes.NewForConfig(cfg)
	if err != nil {
		return err
	}
	// An operator's own DeploymentRuntimeConfig is fine if its ServiceAccount has the chart's roles. Test that with the permission to watch
	// CRDs, which Crossplane's own roles do not include.
	review, err := c.AuthorizationV1().SelfSubjectAccessReviews().Create(ctx, &authorizationv1.SelfSubjectAccessReview{
		Spec: authorizationv1.SelfSubjectAccessReviewSpec{ResourceAttributes: &authorizationv1.ResourceAttributes{
			Group: extv1.GroupName, Resource: "customresourcedefinitions", Verb: "watch",
		}},
	}, metav1.CreateOptions{})
	if err != nil {
		return fmt.Errorf("cannot query the API server for the provider's permissions: %w", err)
	}
	if review.Status.Allowed {
		return nil
	}
	missing := fmt.Errorf("%s has none of its roles, because Steading's chart is missing or is from another registry:"+
		" run kubectl steading install, or install charts/steading from the registry of this package", p.Name)
	// Ignore the error: after a restart the event already exists, and the log contains the same message.
	_, _ = c.CoreV1().Events(metav1.NamespaceDefault).Create(ctx, &corev1.Event{
		ObjectMeta: metav1.ObjectMeta{Name: env("REVISION_NAME") + ".chart-missing"},
		InvolvedObject: corev1.ObjectReference{
			APIVersion: "pkg.crossplane.io/v1", Kind: "ProviderRevision", Name: env("REVISION_NAME"), UID: types.UID(env("REVISION_UID")),
		},
		Type: corev1.EventTypeWarning, Reason: "ChartMissing", Message: missing.Error(),
		Source: corev1.EventSource{Component: p.Name}, FirstTimestamp: metav1.Now(), LastTimestamp: metav1.Now(), Count: 1,
	}, metav1.CreateOptions{})
	return missing
}
