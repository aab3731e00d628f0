// Package status implements the read-only commands status, why and ps.
package status

import (
	"context"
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

// Options holds the options of the status command.
type Options struct {
	terminal.Streams
	Caller *client.Client
	// Name is [KIND/][TENANT/]NAME, or empty for the overview.
	Name   string
	Format string
	// All lists every claim, not only the most urgent.
	All bool
	// Watch waits until the claim is ready, at most for Timeout. Zero is no limit.
	Watch   bool
	Timeout time.Duration
}

// Run shows one claim, or the overview.
func (o *Options) Run(ctx context.Context) error {
	if o.Name == "" {
		return o.showAll(ctx)
	}
	c, err := o.readChain(ctx)
	if err != nil {
		return err
	}
	if o.Watch {
		name, deleting := c.Title(), c.Claim.GetDeletionTimestamp() != nil
		c, err = traceprint.Await(ctx, o.Caller, c.Claim, o.Timeout, o.Err, isSettled)
		if err == nil && !c.Unprocessed() { // A short wait does not read all parts.
			c, err = trace.Read(ctx, o.Caller, c.Claim)
		}
		if kerrors.IsNotFound(err) {
			terminal.Say(o.Err, name+" is deleted")
			if !deleting {
				return terminal.Exit(1) // Fail: the user was waiting for the claim to become ready.
			}
			return nil
		}
		if err != nil {
			return err
		}
	}
	if err := o.showOne(ctx, c); err != nil || !o.Watch || !hasFailed(c) {
		return err
	}
	return terminal.Exit(1)
}

// isSettled reports whether --watch can stop waiting. A paused environment is not settled: its Ready condition stays true, but its
// processes do not respond.
func isSettled(c *trace.Chain) bool {
	if e, ok := c.Claim.(*steading.Environment); ok && e.Status.GetCondition(steading.ConditionPaused).Status == corev1.ConditionTrue {
		return false
	}
	return c.State.Urgency() == 0 || hasFailed(c)
}

// hasFailed reports whether a claim has a failure that persists until its next change. A rejection by admission does not count, since it
// may be temporary.
func hasFailed(c *trace.Chain) bool { return wasRolledBack(c) || c.RestoreFailed() }

// wasRolledBack reports whether an environment's last change was undone.
func wasRolledBack(c *trace.Chain) bool {
	e, ok := c.Claim.(*steading.Environment)
	return ok && c.State == trace.Broken && e.Status.Phase == steading.EnvironmentRunning &&
		e.Status.GetCondition(steading.ConditionDeployed).Reason == steading.ReasonRolledBack
}

func findClaim(ctx context.Context, c *client.Client, text string) (client.Claim, error) {
	name, err := client.ParseName(text)
	if err != nil {
		return nil, err
	}
	return c.Find(ctx, name)
}

func (o *Options) readChain(ctx context.Context) (*trace.Chain, error) {
	claim, err := findClaim(ctx, o.Caller, o.Name)
	if err != nil {
		return nil, err
	}
	if !o.Watch && trace.MayBeUnprocessed(claim) {
		return readAnswered(ctx, o.Caller, claim, answerTimeout)
	}
	return trace.Read(ctx, o.Caller, claim)
}

func (o *Options) showOne(ctx context.Context, c *trace.Chain) error {
	if o.Format != "" {
		return terminal.Encode(o.Out, o.Format, c)
	}
	s := terminal.NewScreen(o.Out)
	traceprint.Status(s, c)
	if c.Kind == steading.TenantKind || c.Kind == steading.ContextKind {
		entries, err := readOverview(ctx, o.Caller, client.Scope{Namespaces: []string{names.TenantNamespace(c.Tenant)}})
		if err != nil && !kerrors.IsForbidden(err) { // Ignore Forbidden: an unready tenant has no namespace for its owners yet.
			return err
		}
		addOverview(s, slices.DeleteFunc(entries, func(e entry) bool { return !holds(c, e) }), o.All)
	}
	return s.Flush()
}

// holds reports whether the claim e should be listed in the status of c, which is a Tenant or a Context of the same tenant.
func holds(c *trace.Chain, e entry) bool {
	if c.Kind == steading.TenantKind {
		return e.Kind != c.Kind
	}
	env, ok := e.claim.(*steading.Environment)
	return ok && env.Status.Context != nil && env.Status.Context.Name == c.Name
}

func (o *Options) showAll(ctx context.Context) error {
	if o.Watch {
		return terminal.UsageError("--watch needs a name; to watch everything, run kubectl steading ui")
	}
	scope, err := o.Caller.Scope(ctx)
	if err != nil {
		return err
	}
	entries, err := readOverview(ctx, o.Caller, scope)
	if err != nil {
		return err
	}
	if o.Format != "" {
		return terminal.Encode(o.Out, o.Format, map[string]any{"items": entries})
	}
	s := terminal.NewScreen(o.Out)
	addOverview(s, entries, o.All)
	s.Block(terminal.Wrap, nextStep(entries))
	return s.Flush()
}

func nextStep(entries []entry) terminal.Rows {
	switch {
	case len(entries) == 0:
		return terminal.Rows{{"No tenant found. An operator must create a Tenant in namespace " + names.SystemNamespace + "."}}
	case entries[0].State == trace.Broken:
		return terminal.Rows{{"Find the cause: kubectl steading why " + entries[0].Argument()}}
	case !slices.ContainsFunc(entries, func(e entry) bool { return e.Kind == steading.EnvironmentKind }):
		return terminal.Rows{{"No environments yet. To get started: kubectl steading create --help"}}
	default:
		return nil
	}
}
