package instance

import (
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	"github.com/steading-dev/steading/apis/forgejo/v1alpha1"
	"github.com/steading-dev/steading/providers/forgejo/runnerobjects"
	"github.com/steading-dev/steading/providers/internal/framework"
)

const (
	// retry is the interval between deregistration attempts.
	retry = 5 * time.Second
	// abandonCheckAfter is how long a deletion runs before the RunnerPool's abandon annotation is read.
	abandonCheckAfter = 10 * time.Second
)

// reasonLetGo is the reason of the event on the RunnerPool when the controller gives up on cleaning up a runner.
const reasonLetGo event.Reason = "RunnerLetGo"

// A remainder describes the resources of a deleted runner that still exist.
type remainder struct {
	// child and credentials are true if the runner's child or its Secret still exists in the job namespace. Either could still be used to
	// run a job.
	child, credentials bool
	// childGoes is true if the child is already being deleted.
	childGoes bool
	// registration is true if the runner's registration may still exist on the server.
	registration bool
}

func (r remainder) none() bool { return !r.child && !r.credentials && !r.registration }

// observeDeletion returns Missing when none of the runner's resources is left, or when an operator has abandoned the pool. After letGoAfter
// it also returns Missing if only harmless leftovers remain: a registration, or a child that is already terminating.
func (e *external) observeDeletion(ctx context.Context, mg *v1alpha1.RunnerInstance) (framework.State, error) {
	mg.SetConditions(xpv2.Deleting().WithObservedGeneration(mg.GetGeneration()))
	left, err := e.left(ctx, mg)
	if err != nil {
		return framework.Unknown, err
	}
	if left.none() {
		if err := e.recordUsage(ctx, mg, mg.DeletionTimestamp.Time); err != nil {
			return framework.Unknown, err
		}
		e.forget(mg)
		return framework.Missing, nil
	}
	e.childGoes = left.childGoes
	age := e.o.Clock.Since(mg.DeletionTimestamp.Time)
	givenUp := age >= e.letGoAfter && !left.credentials && (!left.child || left.childGoes)
	if age >= abandonCheckAfter && !givenUp {
		p := mg.Spec.ForProvider
		if givenUp, err = e.o.Claims.Abandoned(ctx, claimOf(mg), p.Identity.UID); err != nil {
			return framework.Unknown, err
		}
	}
	if !givenUp {
		return framework.Differs, nil
	}
	if err := e.recordUsage(ctx, mg, mg.DeletionTimestamp.Time); err != nil {
		return framework.Unknown, err
	}
	e.reportLeftovers(ctx, mg, left)
	e.forget(mg)
	return framework.Missing, nil
}

// left reads the runner's remaining resources, uncached. Objects that are unreadable in a terminating namespace count as gone.
func (e *external) left(ctx context.Context, mg *v1alpha1.RunnerInstance) (remainder, error) {
	st := mg.Status.AtProvider
	r := remainder{registration: !st.Released && st.State != v1alpha1.StateGone && (st.Registration != nil || e.attempted)}
	o := empty(mg)
	err := e.children.uncached.Get(ctx, runnerobjects.Key(mg), o)
	switch {
	case err == nil:
		r.child = runnerobjects.Ours(mg, o) && (st.Child == nil || st.Child.UID == o.GetUID())
		r.childGoes = o.GetDeletionTimestamp() != nil
	case !absent(err) && !e.children.namespaceTerminating(ctx, mg):
		return r, errors.Wrapf(err, "cannot read the runner's Job, VirtualMachine or Workload %s", runnerobjects.Key(mg))
	}
	secret, err := e.children.credentials(ctx, mg)
	err = e.ignoreIfNamespaceTerminating(ctx, mg, err)
	if err != nil {
		return r, err
	}
	r.credentials = secret != nil
	return r, nil
}

// Delete removes the child and the credential, which disables the runner, and then the registration. A busy runner first gets time to
// report its job. A failed deregistration is retried until letGoAfter.
func (e *external) Delete(ctx context.Context, mg *v1alpha1.RunnerInstance) error {
	e.RequeueAfter(retry)
	err := errors.Join(
		e.ignoreIfNamespaceTerminating(ctx, mg, e.children.delete(ctx, mg)),
		e.deleteCredentials(ctx, mg))
	if err != nil || e.awaitReport(ctx, mg) {
		return err
	}
	if err := e.deregister(ctx, mg); err != nil {
		mg.Status.AtProvider.Message = framework.CleanMessage(fmt.Sprintf("%s; retrying for up to %s", err, e.letGoAfter))
		return nil
	}
	if !e.childGoes {
		e.RequeueNow()
	}
	return nil
}

// reportLeftovers lists the resources that could not be cleaned up in an event on the RunnerPool.
func (e *external) reportLeftovers(ctx context.Context, mg *v1alpha1.RunnerInstance, left remainder) {
	p := mg.Spec.ForProvider
	var what []string
	if left.child {
		what = append(what, fmt.Sprintf("%s %s", runnerobjects.KindOf(p.Config).Kind, runnerobjects.Key(mg)))
	}
	if left.credentials {
		what = append(what, fmt.Sprintf("Secret %s", runnerobjects.CredentialsKey(mg)))
	}
	if left.registration {
		what = append(what, fmt.Sprintf("%s at %s", registration(mg), p.Config.Forge().URL))
	}
	e.o.Claims.Event(ctx, claimOf(mg), event.Event{
		Type: event.TypeWarning, Reason: reasonLetGo,
		Message: fmt.Sprintf("runner %s was deleted, but may have left behind: %s. Delete any leftovers manually", mg.Name, strings.Join(what, ", ")),
	})
}

// registration describes the runner's registration for a message.
func registration(mg *v1alpha1.RunnerInstance) string {
	if r := mg.Status.AtProvider.Registration; r != nil {
		return fmt.Sprintf("registration %d (%s)", r.ID, mg.Name)
	}
	return "a registration called " + mg.Name
}

func claimOf(mg *v1alpha1.RunnerInstance) framework.Claim {
	return framework.RunnerPoolClaim(mg.Spec.ForProvider.Claim)
}
