package contexts

import (
	"context"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/trace"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
	"github.com/steading-dev/steading/kubectl/cli/traceprint"
)

// Remove holds the options of context remove.
type Remove struct {
	terminal.Streams
	Caller *client.Client
	Name   string
	// Cluster is optional. Without it, only the platform cleans up, with the Context's credential.
	Cluster Kubeconfig
	Yes     bool
	// Timeout limits the whole command. Zero means no limit.
	Timeout time.Duration
}

// Run deletes the Context, removes Steading's objects from its cluster, and prints what is left. With a kubeconfig, it also cleans up after
// a Context that has already been deleted.
func (o *Remove) Run(parent context.Context) error {
	ctx, cancel := client.WithTimeout(parent, o.Timeout)
	defer cancel()
	claim, err := o.find(ctx)
	if err != nil {
		return err
	}
	if err := checkEmpty(ctx, o.Caller, claim); err != nil {
		return err
	}
	cleaner, err := o.connect(ctx, claim)
	if err != nil {
		return err
	}
	if !o.Yes && terminal.Is(o.In) {
		if err := confirm(parent, o.Streams, "Remove the Context "+nameOf(claim)+"?"); err != nil {
			return err
		}
		ctx, cancel = client.WithTimeout(parent, o.Timeout) // The time at the prompt does not count.
		defer cancel()
	}
	if exists(claim) {
		if err := o.deleteClaim(ctx, claim); err != nil {
			return err
		}
	}
	if cleaner == nil {
		o.printLeft(o.leftByPlatform(ctx, claim))
		return nil
	}
	left, err := cleaner.run(ctx)
	o.printLeft(left)
	if err == nil && len(left) == 0 {
		terminal.Sayf(o.Err, "Nothing of %s is left on the cluster.", nameOf(claim))
	}
	return err
}

func exists(claim *steading.Context) bool { return claim.UID != "" }

// find returns the Context. If it has been deleted and there is a kubeconfig, the result has only a namespace and a name.
func (o *Remove) find(ctx context.Context) (*steading.Context, error) {
	named, err := contextNamed(ctx, o.Caller, o.Name)
	if err != nil {
		return nil, err
	}
	stored, err := client.Get[steading.Context](ctx, o.Caller, client.RefOf(named))
	switch {
	case !kerrors.IsNotFound(err):
		return stored, err
	case o.Cluster.isSet():
		return named, nil
	}
	return nil, fmt.Errorf("there is no Context %s. To clean up the cluster of a deleted Context, pass --from-kubeconfig", nameOf(named))
}

// connect returns the cleanup of the kubeconfig's cluster, or nil without a kubeconfig. It refuses another cluster than the Context's.
func (o *Remove) connect(ctx context.Context, claim *steading.Context) (*cleanup, error) {
	switch {
	case !o.Cluster.isSet():
		return nil, nil //nolint:nilnil // Nil means that there is no kubeconfig.
	case claim.Spec.Machine != nil:
		return nil, terminal.UsageError("the Context is a machine: omit --from-kubeconfig and --from-context")
	}
	cluster, config, err := o.Cluster.connect(ctx, o.Caller)
	if err != nil {
		return nil, err
	}
	r := &registration{stored: claim}
	r.trust, err = readTrust(ctx, cluster, config)
	if err != nil {
		return nil, err
	}
	r.account, err = findAccount(ctx, cluster, claim)
	if err != nil {
		return nil, err
	}
	if exists(claim) && !r.keepsCluster() {
		return nil, fmt.Errorf("the cluster at %s is not the Context's cluster, %s: select that cluster, or omit the kubeconfig", config.Host, claim.Spec.Server)
	}
	return &cleanup{cluster: cluster, account: r.account, tenant: client.TenantOf(claim), context: claim.Name}, nil
}

// deleteClaim deletes the Context and the Secret of context add, and waits until the platform has cleaned up. The platform has its own copy
// of the credential. The Secret is deleted before the wait, because a second run cannot identify it once the Context is gone.
func (o *Remove) deleteClaim(ctx context.Context, claim *steading.Context) error {
	ref := client.RefOf(claim)
	ref.UID = claim.UID
	if err := o.Caller.Delete(ctx, ref); err != nil {
		return err
	}
	if err := o.deleteSecret(ctx, claim); err != nil {
		return err
	}
	last, err := traceprint.Await(ctx, o.Caller, claim, o.Timeout, o.Err, func(c *trace.Chain) bool { return c.Claim.GetUID() != claim.UID })
	if err != nil && !kerrors.IsNotFound(err) {
		if last != nil && last.Cause != nil && last.State == trace.Broken {
			err = fmt.Errorf("%s: %w", last.Cause.Message, err)
		}
		return err
	}
	_, err = fmt.Fprintf(o.Out, "context.%s/%s deleted\n", steading.Group, claim.Name)
	return err
}

// deleteSecret deletes the Context's Secret if context add has created it, and no other Context uses it.
func (o *Remove) deleteSecret(ctx context.Context, claim *steading.Context) error {
	own := claim.Spec.Credentials.SecretRef
	if own == nil {
		return nil
	}
	all, err := client.List[steading.Context](ctx, o.Caller, client.Ref{Resource: client.Contexts, Namespace: claim.Namespace})
	if err != nil {
		return err
	}
	shared := slices.ContainsFunc(all, func(c steading.Context) bool {
		return c.Name != claim.Name && c.Spec.Credentials.SecretRef != nil && c.Spec.Credentials.SecretRef.Name == own.Name
	})
	if shared || !wasAdded(claim) {
		terminal.Sayf(o.Err, "The Secret %s/%s is not deleted, because other claims may use it.", claim.Namespace, own.Name)
		return nil
	}
	return o.Caller.Delete(ctx, secrets.Named(claim.Namespace, own.Name))
}

// wasAdded reports whether a Context uses the Secret that context add creates.
func wasAdded(claim *steading.Context) bool {
	ref := claim.Spec.Credentials.SecretRef
	return claim.Spec.Machine == nil && ref != nil && ref.Name == secretName(claim)
}

// leftByPlatform describes what the platform has reported as left on the cluster, and the account, which the platform cannot remove.
func (o *Remove) leftByPlatform(ctx context.Context, claim *steading.Context) (left []string) {
	ref := client.Ref{Resource: client.Events, Namespace: claim.Namespace, Fields: "reason=Abandoned,involvedObject.uid=" + string(claim.UID)}
	events, err := client.List[corev1.Event](ctx, o.Caller, ref)
	if err != nil {
		left = append(left, "unknown, because the Context's events cannot be read: "+err.Error())
	}
	for _, e := range events {
		left = append(left, e.Message)
	}
	if wasAdded(claim) {
		left = append(left, fmt.Sprintf("the cluster-admin ServiceAccount %s. To remove it: kubectl steading context remove %s --from-kubeconfig FILE",
			names.ContextAccount(client.TenantOf(claim), claim.Name), nameOf(claim)))
	}
	return left
}

func (o *Remove) printLeft(left []string) {
	for _, what := range left {
		terminal.Say(o.Err, "Left on the cluster: "+what)
	}
}
