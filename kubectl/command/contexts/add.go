package contexts

import (
	"context"
	"errors"
	"fmt"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/trace"
	"github.com/steading-dev/steading/kubectl/cli/applyenv"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
	"github.com/steading-dev/steading/kubectl/cli/traceprint"
	"github.com/steading-dev/steading/kubectl/command/doctor"
	"github.com/steading-dev/steading/kubectl/command/install"
)

// Add holds the options of context add. An empty setting keeps the value of an existing Context.
type Add struct {
	applyenv.Writer
	Name    string
	Cluster Kubeconfig
	// Server is the URL that the platform uses. The command itself connects to the kubeconfig's URL, which may be a tunnel.
	Server              string
	MaxEnvironments     *int32
	Addresses           install.Addresses
	WildcardCertificate *bool
	Yes                 bool
}

// Run registers the cluster with a new token, and waits until its Context is ready. It changes nothing until the platform has accepted a dry
// run.
func (o *Add) Run(parent context.Context) error {
	if !o.Cluster.isSet() {
		return terminal.UsageError("select the cluster with --from-kubeconfig or --from-context")
	}
	ctx, cancel := client.WithTimeout(parent, o.Timeout)
	defer cancel()
	cluster, r, err := o.prepare(ctx)
	if err != nil {
		return err
	}
	if o.IsDryRun() {
		return o.report(r)
	}
	terminal.Sayf(o.Err, "The ServiceAccount %s/%s gets the role cluster-admin on %s. All owners of the tenant can read its token.",
		r.account.Namespace, r.account.Name, r.claim.Spec.Server)
	if r.isNew() {
		terminal.Sayf(o.Err, "Warning: new environments of all users in %s are placed on the tenant's own clusters by default.", client.TenantOf(r.claim))
	}
	if !o.Yes && terminal.Is(o.In) {
		if err := confirm(parent, o.Streams, "Register the cluster?"); err != nil {
			return err
		}
		ctx, cancel = client.WithTimeout(parent, o.Timeout) // The time at the prompt does not count.
		defer cancel()
	}
	return o.register(ctx, cluster, r)
}

func confirm(ctx context.Context, s terminal.Streams, question string) error {
	if yes, err := s.Confirm(ctx, question); !yes {
		return errors.Join(err, errors.New("nothing was changed"))
	}
	return nil
}

// prepare returns a client of the cluster and the registration to save. It changes nothing.
func (o *Add) prepare(ctx context.Context) (*client.Client, *registration, error) {
	r, err := readRegistration(ctx, o.Caller, o.Name)
	if err != nil {
		return nil, nil, err
	}
	cluster, config, err := o.Cluster.connect(ctx, o.Caller)
	if err != nil {
		return nil, nil, err
	}
	if err := o.configure(ctx, cluster, config, r); err != nil {
		return nil, nil, err
	}
	o.warnOfProblems(ctx, cluster)
	if o.DryRun == client.DryRunClient {
		return cluster, r, nil
	}
	return cluster, r, r.check(ctx)
}

// warnOfProblems prints the findings of doctor that need attention. None of them prevents the registration: for example, a class of
// environments may name its own StorageClass.
func (o *Add) warnOfProblems(ctx context.Context, cluster *client.Client) {
	checks, err := doctor.ExamineTeamCluster(ctx, cluster)
	if err != nil {
		terminal.Sayf(o.Err, "Warning: cannot check the cluster: %v", err)
	}
	for _, c := range checks {
		switch {
		case c.State.Urgency() > 0:
			terminal.Sayf(o.Err, "Warning: %s: %s", c.Name, c.Message)
		case c.State == trace.Off:
			terminal.Sayf(o.Err, "Note: %s", c.Message)
		}
	}
}

func (o *Add) register(ctx context.Context, cluster *client.Client, r *registration) (err error) {
	r.superseded, err = r.account.tokens(ctx, cluster)
	if err != nil {
		return err
	}
	if err := r.account.ensure(ctx, cluster); err != nil {
		return err
	}
	token, err := r.account.issueToken(ctx, cluster)
	if err != nil {
		return err
	}
	if err := r.save(ctx, token); err != nil {
		return err
	}
	if err := o.report(r); err != nil {
		return err
	}
	if o.Wait {
		err = o.awaitReady(ctx, r)
	}
	switch {
	case len(r.superseded) == 0:
		return err
	case err != nil || !o.Wait:
		terminal.Say(o.Err, "The previous token stays valid until this command has waited for the Context to be ready.")
		return err
	}
	if err := deleteAll(ctx, cluster, r.superseded...); err != nil {
		return fmt.Errorf("the previous token is still valid, so repeat the command: %w", err)
	}
	terminal.Say(o.Err, "The platform uses a new token. The previous token is revoked.")
	return nil
}

func (o *Add) report(r *registration) error {
	if o.Format != "" {
		return terminal.Encode(o.Out, o.Format, manifestOf(r.claim))
	}
	verb := "configured"
	if r.isNew() {
		verb = "created"
	}
	_, err := fmt.Fprintf(o.Out, "context.%s/%s %s%s\n", steading.Group, r.claim.Name, verb, o.DryRunSuffix())
	return err
}

// awaitReady waits until the platform uses the new token at the Context's URL, or has rejected these settings. An existing Context may be
// broken until then, so only a new Context fails at its first problem.
func (o *Add) awaitReady(ctx context.Context, r *registration) error {
	var ready bool
	last, err := traceprint.Await(ctx, o.Caller, r.claim, o.Timeout, o.Err, func(c *trace.Chain) bool {
		now, ok := c.Claim.(*steading.Context)
		if !ok {
			return false
		}
		rejected := now.Status.RejectedCredential == r.credential
		ready = !rejected && now.Status.Credential == r.credential && now.Status.GetCondition(xpv2.TypeReady).Status == corev1.ConditionTrue
		return ready || rejected && c.State.Urgency() > 0 || r.isNew() && c.State == trace.Broken
	})
	if err != nil || ready {
		return err
	}
	s := terminal.NewScreen(o.Err)
	s.Gap()
	traceprint.Why(s, last)
	if r.isNew() {
		s.Paragraph("The Context was not deleted, so the tenant's new environments may wait for it. Fix the cause and repeat this command, or run: " +
			"kubectl steading context remove " + nameOf(r.claim))
	} else {
		s.Paragraph("The platform keeps the last settings that worked. Fix the cause and repeat this command. If the cluster has a new URL, pass it as --server.")
	}
	return errors.Join(s.Flush(), terminal.Exit(1))
}

func nameOf(claim *steading.Context) string { return client.TenantOf(claim) + "/" + claim.Name }
