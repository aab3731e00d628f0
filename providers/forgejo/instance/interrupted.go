package instance

import (
	"cmp"
	"context"
	"strconv"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/forgejo/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/providers/forgejo/api"
	"github.com/steading-dev/steading/providers/forgejo/runnerobjects"
)

// Gitea's runner cannot report an interrupted job: on SIGTERM it either keeps running or reports success. Without a report, the server shows
// the job as running for ten minutes or more, and never resolves the jobs that depend on it. The controller therefore sends the report.

// maxReports limits the attempts to report a job. The server returns the same status for an outage as for a report that it can never accept.
const maxReports = 5

// observeTask finds the task of a Gitea runner in a pod. It stores the task in an annotation, because a node drain may restart the provider
// while it deletes the pod.
func (e *external) observeTask(ctx context.Context, mg *v1alpha1.RunnerInstance) error {
	c, st := mg.Spec.ForProvider.Config, &mg.Status.AtProvider
	if c.Gitea == nil || c.Pod == nil {
		return nil
	}
	task := e.task(mg)
	if task == 0 {
		if e.child.Pod != "" && !e.child.StartTime.IsZero() {
			e.logs.follow(ctx, mg.Name, client.ObjectKey{Namespace: c.JobNamespace, Name: e.child.Pod}, c.Pod.JobContainer)
		}
		return nil
	}
	now := metav1.NewTime(e.o.Clock.Now())
	st.OnlineTime = cmp.Or(st.OnlineTime, &now)
	st.ActiveTime = cmp.Or(st.ActiveTime, &now)
	if metav1.HasAnnotation(mg.ObjectMeta, names.AnnotationTask) {
		return nil
	}
	metav1.SetMetaDataAnnotation(&mg.ObjectMeta, names.AnnotationTask, strconv.FormatInt(task, 10))
	return errors.Wrap(e.updateMetadata(ctx, mg), "cannot record the runner's task")
}

// task returns the ID of the runner's task, or zero if it is unknown.
func (e *external) task(mg *v1alpha1.RunnerInstance) int64 {
	if task, err := strconv.ParseInt(mg.Annotations[names.AnnotationTask], 10, 64); err == nil {
		return task
	}
	return e.logs.task(mg.Name)
}

// keepCredential reads the runner's credential into memory before its Secret is deleted, if the job may have to be reported.
func (e *external) keepCredential(ctx context.Context, mg *v1alpha1.RunnerInstance) error {
	if e.task(mg) == 0 || mg.Status.AtProvider.State == v1alpha1.StateGone {
		return nil
	}
	return e.ignoreIfNamespaceTerminating(ctx, mg, e.readCredential(ctx, mg))
}

// readCredential reads the runner's credential into memory, unless it is there already or its Secret is gone.
func (e *external) readCredential(ctx context.Context, mg *v1alpha1.RunnerInstance) error {
	r := mg.Status.AtProvider.Registration
	if e.memory.credential != nil || r == nil {
		return nil
	}
	secret, err := e.children.credentials(ctx, mg)
	if secret != nil {
		e.memory.credential = &api.Registration{ID: r.ID, UUID: r.UUID, Token: runnerobjects.TokenOf(mg, secret)}
	}
	return err
}

// failJob reports the job of a stopped runner as failed. It returns an error only if the report should be retried.
func (e *external) failJob(ctx context.Context, s Server, mg *v1alpha1.RunnerInstance) error {
	task, st := e.task(mg), mg.Status.AtProvider
	if task == 0 || e.memory.credential == nil || e.memory.reports >= maxReports {
		return nil
	}
	cause := "the runner was killed, or its pool was deleted"
	if st.Reason != "" {
		cause = st.Message
	}
	err := s.Fail(ctx, *e.memory.credential, task, "Steading failed this job: "+cause, e.o.Clock.Now())
	if errors.Is(err, api.ErrUnavailable) || ctx.Err() != nil {
		e.memory.reports++
		return err
	}
	if err != nil {
		e.o.Log.Info("Cannot report an interrupted job", "runner", mg.Name, "error", err)
	}
	e.memory.reports = maxReports
	return nil
}
