package instance

import (
	"context"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	xpmeta "github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/forgejo/v1alpha1"
	"github.com/steading-dev/steading/internal/quotaerror"
	"github.com/steading-dev/steading/providers/forgejo/api"
	"github.com/steading-dev/steading/providers/forgejo/runnerobjects"
)

// bindingTimeout is how long Forbidden is retried in the job namespace, since a new RoleBinding takes a moment to work.
const bindingTimeout = 30 * time.Second

// soon is the requeue delay after creating a runner, which is usually enough for the caches to catch up. The next reconcile records the
// child in the status.
const soon = 20 * time.Millisecond

// create runs one creation attempt, and records its start and end times. The start time shows that a registration may exist, in case the
// provider crashes before it stores the ID. The pool uses the end time to determine which polls should list the runner.
func (e *external) create(ctx context.Context, mg *v1alpha1.RunnerInstance) error {
	if err := e.noteTime(ctx, mg, xpmeta.SetExternalCreatePending); err != nil {
		return errors.Wrap(err, "cannot record that the runner is being created")
	}
	if err := e.attempt(ctx, mg); err != nil {
		_ = e.noteTime(ctx, mg, xpmeta.SetExternalCreateFailed) // Ignore this error, and return the attempt's.
		return err
	}
	return errors.Wrap(e.noteTime(ctx, mg, xpmeta.SetExternalCreateSucceeded), "cannot record that the runner was created")
}

// attempt registers the runner, records the registration, verifies that it is ephemeral, writes the credential and creates the
// child. It resumes an interrupted attempt.
func (e *external) attempt(ctx context.Context, mg *v1alpha1.RunnerInstance) error {
	st := &mg.Status.AtProvider
	// Validate the template before registering anything.
	if _, err := runnerobjects.Of(mg, ""); err != nil {
		return e.fail(ctx, mg, err)
	}
	s, err := e.session(ctx, mg)
	if err != nil {
		return errors.Wrap(err, "cannot register the runner")
	}
	if err := e.register(ctx, s, mg); err != nil {
		return err
	}
	s.Track(st.Registration.ID, client.ObjectKeyFromObject(mg))
	if err := e.makeChild(ctx, mg); err != nil {
		return err
	}
	e.RequeueAfter(soon)
	return nil
}

// noteTime stores the current time in an annotation of the RunnerInstance. The update fails if mg is stale, which prevents a runner from
// being created twice.
func (e *external) noteTime(ctx context.Context, mg *v1alpha1.RunnerInstance, annotate func(metav1.Object, time.Time)) error {
	annotate(mg, e.o.Clock.Now())
	status := mg.Status.DeepCopy()
	err := e.children.client.Update(ctx, mg)
	mg.Status = *status // Restore the status, which Update replaced with the stored one.
	return err
}

// register registers the runner and writes its credential, unless both were done before.
func (e *external) register(ctx context.Context, s Server, mg *v1alpha1.RunnerInstance) error {
	known, err := e.known(ctx, mg)
	if known || err != nil {
		return err
	}
	if err := e.deregisterOld(ctx, s, mg); err != nil {
		return err
	}
	user, err := s.User(ctx)
	if err != nil {
		return err
	}
	r, err := s.Register(ctx, mg.Name, markOf(mg))
	switch {
	case errors.Is(err, api.ErrForbidden), errors.Is(err, api.ErrRefused):
		// Fail the runner to report the problem. Polls would not reveal it, because they succeed with a read-only token.
		return e.fail(ctx, mg, err)
	case err != nil:
		return err
	}
	e.memory.registered = e.o.Clock.Now()
	st := &mg.Status.AtProvider
	st.Phase, st.State, st.Registration = v1alpha1.RunnerPending, v1alpha1.StateOffline, &v1alpha1.Registration{ID: r.ID, UUID: r.UUID, OwnerID: user}
	if err := e.children.client.Status().Update(ctx, mg); err != nil {
		return errors.Wrap(err, "cannot record the runner's registration")
	}
	back, err := s.Runner(ctx, r.ID)
	switch {
	case err == nil && !isOwn(mg, back):
		return errors.New("cannot verify that the runner is registered for only one job: the registration ID belongs to another runner")
	case err != nil:
		return errors.Wrap(err, "cannot verify that the runner is registered for only one job")
	case !back.Ephemeral:
		return e.fail(ctx, mg, errors.New("the server ignored the ephemeral flag and registered the runner for any number of jobs: upgrade the server"))
	}
	return e.writeCredentials(ctx, mg, r)
}

// known reports whether the Secret exists and matches the recorded registration.
func (e *external) known(ctx context.Context, mg *v1alpha1.RunnerInstance) (bool, error) {
	if mg.Status.AtProvider.Registration == nil {
		return false, nil
	}
	secret, err := e.children.credentials(ctx, mg)
	if err != nil || secret == nil {
		return false, err
	}
	r, ok := runnerobjects.RegistrationOf(mg, secret)
	have := mg.Status.AtProvider.Registration
	return ok && r.ID == have.ID && r.UUID == have.UUID, nil
}

// deregisterOld removes the registration of an earlier attempt, whose token is lost. It finds the registration by its recorded ID, or else
// by the mark in its description (see markOf).
func (e *external) deregisterOld(ctx context.Context, s Server, mg *v1alpha1.RunnerInstance) error {
	if mg.Status.AtProvider.Registration != nil {
		return e.deregisterIfSame(ctx, s, mg)
	}
	if !e.attempted {
		return nil
	}
	return e.deregisterMarked(ctx, s, mg)
}

// deregisterMarked removes all registrations with the runner's name and mark. The pool's sweep catches any that the list misses.
func (e *external) deregisterMarked(ctx context.Context, s Server, mg *v1alpha1.RunnerInstance) error {
	all, err := s.Runners(ctx)
	if err != nil {
		return err
	}
	for _, r := range all {
		if r.Name == mg.Name && r.Description == markOf(mg) {
			if err := s.Deregister(ctx, r.ID); err != nil {
				return err
			}
		}
	}
	return nil
}

// writeCredentials creates the Secret. A Secret from an earlier registration is immutable, so it is deleted first.
func (e *external) writeCredentials(ctx context.Context, mg *v1alpha1.RunnerInstance, r api.Registration) error {
	for range 2 {
		s := runnerobjects.Credentials(mg, runnerobjects.Registration{ID: r.ID, UUID: r.UUID, Token: r.Token})
		err := e.children.client.Create(ctx, s)
		if err == nil {
			e.memory.secret, e.memory.seen = s.UID, e.o.Clock.Now()
			e.memory.credential = &r
			return nil
		}
		if !kerrors.IsAlreadyExists(err) {
			return e.final(ctx, mg, errors.Wrap(err, "cannot write the runner's credential"))
		}
		old, err := e.children.credentials(ctx, mg)
		if err != nil {
			return err
		}
		if old == nil {
			return e.fail(ctx, mg, errors.Errorf("Secret %s already exists and does not belong to the runner: delete it", runnerobjects.CredentialsKey(mg)))
		}
		if err := client.IgnoreNotFound(e.children.client.Delete(ctx, old, client.Preconditions{UID: ptr.To(old.UID)})); err != nil {
			return errors.Wrap(err, "cannot delete the credential of an earlier registration")
		}
	}
	return errors.Errorf("cannot write the runner's credential %s: another client is writing the same Secret", runnerobjects.CredentialsKey(mg))
}

func (e *external) makeChild(ctx context.Context, mg *v1alpha1.RunnerInstance) error {
	o, err := runnerobjects.Of(mg, mg.Status.AtProvider.Registration.UUID)
	if err != nil {
		return e.fail(ctx, mg, err)
	}
	if err := e.children.selectLinux(ctx, o); err != nil {
		return err
	}
	err = client.WithFieldValidation(e.children.client, "Strict").Create(ctx, o)
	if err == nil {
		e.memory.child = o.GetUID()
		return nil
	}
	if !kerrors.IsAlreadyExists(err) {
		return e.final(ctx, mg, errors.Wrapf(err, "cannot create the runner's Job, VirtualMachine or Workload %s", runnerobjects.Key(mg)))
	}
	have := empty(mg)
	if err := e.children.uncached.Get(ctx, runnerobjects.Key(mg), have); err != nil {
		return errors.Wrapf(err, "cannot read the runner's Job, VirtualMachine or Workload %s", runnerobjects.Key(mg))
	}
	if !runnerobjects.Ours(mg, have) {
		return e.fail(ctx, mg, errors.Errorf("%s %s already exists and does not belong to the runner: delete it", runnerobjects.KindOf(mg.Spec.ForProvider.Config).Kind, runnerobjects.Key(mg)))
	}
	return nil
}

// final marks the runner as failed if err shows that a write to the job namespace cannot succeed on retry. It returns other errors
// unchanged.
func (e *external) final(ctx context.Context, mg *v1alpha1.RunnerInstance, err error) error {
	switch {
	case err == nil:
		return nil
	case kerrors.IsInvalid(err), kerrors.IsBadRequest(err), kerrors.IsNotFound(err), kerrors.IsRequestEntityTooLargeError(err), meta.IsNoMatchError(err),
		kerrors.HasStatusCause(err, corev1.NamespaceTerminatingCause):
		return e.fail(ctx, mg, err)
	case kerrors.IsForbidden(err) && (quotaerror.Exceeded(err.Error()) || e.o.Clock.Since(mg.CreationTimestamp.Time) > bindingTimeout):
		return e.fail(ctx, mg, err)
	default:
		return err
	}
}

// fail records the result CreateFailed with the given error's message, and then returns that error.
func (e *external) fail(ctx context.Context, mg *v1alpha1.RunnerInstance, why error) error {
	if _, err := e.conclude(ctx, mg, runnerResult{reason: v1alpha1.CreateFailed, message: why.Error()}); err != nil {
		return err
	}
	return why
}
