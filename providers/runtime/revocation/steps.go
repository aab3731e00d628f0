package revocation

import (
	"cmp"
	"context"
	"fmt"
	"path"
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/agent"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/runtime/clusterclient"
)

// These are the reasons of the events that are recorded on the Environment.
const (
	reasonRevoked    event.Reason = "AccessRevoked"
	reasonIncomplete event.Reason = "RevocationIncomplete"
)

// clusters performs the steps of a revocation on the environments' clusters.
type clusters struct {
	set    *clusterclient.Set
	claims *framework.ClaimReporter
}

// of returns the environment's cluster, and an error unless the namespace there belongs to the environment.
func (cs clusters) of(ctx context.Context, p v1alpha1.BoundaryParameters) (*clusterclient.Cluster, error) {
	c, err := cs.set.Get(ctx, clusterclient.NameOf(p.Identity.Tenant, p.Context))
	if err != nil {
		return nil, err
	}
	namespace := &corev1.Namespace{}
	if err := c.Client.Get(ctx, client.ObjectKey{Name: p.Namespace}, namespace); err != nil {
		return nil, errors.Wrap(err, "cannot read the environment's namespace")
	}
	return c, framework.Ours(namespace, p.Identity, "")
}

// revokeTokens deletes the ServiceAccount that the environment's tokens belong to. The next token request recreates it.
func (cs clusters) revokeTokens(ctx context.Context, p v1alpha1.BoundaryParameters) error {
	c, err := cs.of(ctx, p)
	if err != nil {
		return err
	}
	err = c.Client.Delete(ctx, &corev1.ServiceAccount{ObjectMeta: metav1.ObjectMeta{Namespace: p.Namespace, Name: names.Visitor}})
	if kerrors.IsForbidden(err) { // Only warn: a Context's credential may not have this permission.
		cs.warn(ctx, p, fmt.Errorf("a user has lost access, and their token may stay valid for ten more minutes; restart the environment after that time: %w", err))
		return nil
	}
	return errors.Wrap(client.IgnoreNotFound(err), "cannot revoke the environment's tokens")
}

// closeConnections closes all connections to the environment. It tries each container only once, and warns about a failure instead of
// retrying, because every retry would close the connections to the other containers again.
func (cs clusters) closeConnections(ctx context.Context, p v1alpha1.BoundaryParameters) error {
	failed, err := cs.runAgents(ctx, p, agent.HangUp)
	if err != nil {
		return err
	}
	if failed != nil {
		cs.warn(ctx, p, fmt.Errorf("a user has lost access, and may still be connected; restart the environment: %w", failed))
	} else {
		cs.claims.Event(ctx, framework.EnvironmentClaim(p.Claim), event.Normal(reasonRevoked, "a user has lost access, so all ssh, exec and sync connections were closed"))
	}
	return nil
}

// closeSessionConnections closes the connections of one session. A failure only causes a warning, because closing all connections instead
// would interrupt other users.
func (cs clusters) closeSessionConnections(ctx context.Context, p v1alpha1.BoundaryParameters, session string) error {
	failed, err := cs.runAgents(ctx, p, agent.HangUp, agent.SessionArgument(session))
	if failed != nil {
		cs.warn(ctx, p, fmt.Errorf("a session has ended, and its connections may still be open; restart the environment to close them: %w", failed))
	}
	return client.IgnoreNotFound(err)
}

// runAgents runs the in-pod agent with args once in each container. The result "failed" is the first failure of such a command. The result
// err is set if no command could be tried.
func (cs clusters) runAgents(ctx context.Context, p v1alpha1.BoundaryParameters, args ...string) (failed, err error) {
	c, err := cs.of(ctx, p)
	if err != nil {
		return nil, err
	}
	pods := &corev1.PodList{}
	if err := c.Client.List(ctx, pods, client.InNamespace(p.Namespace)); err != nil {
		return nil, errors.Wrap(err, "cannot list the environment's pods")
	}
	for _, pod := range pods.Items {
		for container, program := range agentsOf(&pod) {
			_, err := c.Exec(ctx, pod.Namespace, pod.Name, container, append([]string{program}, args...))
			failed = cmp.Or(failed, err)
		}
	}
	return failed, nil
}

func (cs clusters) warn(ctx context.Context, p v1alpha1.BoundaryParameters, err error) {
	cs.claims.Event(ctx, framework.EnvironmentClaim(p.Claim), event.Warning(reasonIncomplete, err))
}

// agentsOf returns the path of the in-pod agent's binary in each running container that has it, keyed by container name.
func agentsOf(pod *corev1.Pod) map[string]string {
	programs := map[string]string{}
	for _, c := range pod.Spec.Containers {
		runs := slices.ContainsFunc(pod.Status.ContainerStatuses, func(s corev1.ContainerStatus) bool { return s.Name == c.Name && s.State.Running != nil })
		switch {
		case !runs:
		case slices.ContainsFunc(c.VolumeMounts, func(m corev1.VolumeMount) bool { return m.MountPath == path.Dir(agent.Path) }):
			programs[c.Name] = agent.Path
		case c.Name == names.SyncContainer:
			programs[c.Name] = agent.PathInAgentImage
		}
	}
	return programs
}
