package doctor

import (
	"context"
	"slices"
	"strings"

	rbacv1 "k8s.io/api/rbac/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/trace"
	"github.com/steading-dev/steading/kubectl/command/version"
)

// ExamineTeamCluster runs the checks that apply to a cluster that runs a tenant's environments, and not the platform. It fails only if the
// cluster is unreachable.
func ExamineTeamCluster(ctx context.Context, c *client.Client) ([]version.Check, error) {
	kubernetes, err := version.Kubernetes(ctx, c)
	if err != nil {
		return nil, err
	}
	at := cluster{Caller: c, kubernetes: kubernetes}
	return runChecks(ctx, []namedCheck{
		{"Kubernetes", at.checkKubernetes}, {"Storage", at.checkStorage}, {"Network policies", at.checkPolicies}, {"Ingress", at.checkTeamIngress},
	})
}

func (c cluster) checkTeamIngress(ctx context.Context) finding {
	return c.withIngresses(ctx, func(offers string) finding {
		return good("%s can serve the hostnames of a Context with a zone", offers)
	})
}

// registeredAs returns a check that names the Contexts of a tenant's cluster. It returns false for any other cluster, and if the caller may
// not find that out.
func (c cluster) registeredAs(ctx context.Context) (version.Check, bool) {
	if _, err := c.about(ctx); !kerrors.IsNotFound(err) {
		return version.Check{}, false
	}
	if _, err := client.Get[metav1.PartialObjectMetadata](ctx, c.Caller, settingsRef()); !kerrors.IsNotFound(err) {
		return version.Check{}, false
	}
	role, err := client.Get[metav1.PartialObjectMetadata](ctx, c.Caller, client.NewRef(rbacv1.GroupName, "v1", "clusterroles").Named("", names.EnvironmentDeployerRole))
	if err != nil {
		return version.Check{}, false
	}
	var contexts []string
	for key := range role.Annotations {
		if name, ok := strings.CutPrefix(key, names.AnnotationGuards); ok {
			contexts = append(contexts, name)
		}
	}
	slices.Sort(contexts)
	message := "this cluster runs the environments of " + strings.Join(contexts, ", ") + ". The platform is on another cluster, and is not checked"
	return version.Check{Name: "Contexts", State: trace.Good, Message: message}, len(contexts) > 0
}
