package reconciliation

import (
	"cmp"
	"context"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/catalog"
	"github.com/steading-dev/steading/providers/backup/mover"
	"github.com/steading-dev/steading/providers/backup/transfer/decide"
	"github.com/steading-dev/steading/providers/backup/transfer/failure"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/internal/precedence"
)

// MaxAttempts is the number of attempts before a transfer fails.
const MaxAttempts = 3

// A Run is one reconcile of one environment's transfer.
type Run struct {
	*Platform
	Status *Status
	// Owner is the object that requested the transfer, and Kind is its kind.
	Owner       client.Object
	Kind        string
	Environment runtimev1.ClaimReference

	// Catalog is set by OpenCatalog.
	Catalog *catalog.Catalog
	// Claim is the Environment, and Runtime is the Release of its runtime. ReadEnvironment sets both fields.
	Claim   *steading.Environment
	Runtime *runtimev1.Release
	// Rehearsal is set by ReadRehearsal.
	Rehearsal bool
	// Preparation extends the time limit of the Task, for work that precedes its first job. It must be set before ReadTask.
	Preparation time.Duration
	// Task is set by ReadTask.
	Task *Task
}

// Start returns the Run for one reconcile.
func (p *Platform) Start(owner client.Object, kind string, environment runtimev1.ClaimReference, progress *v1alpha1.Progress) *Run {
	status := &Status{Progress: progress, Now: p.Options.Clock.Now(), Again: AtOnce}
	return &Run{Platform: p, Status: status, Owner: owner, Kind: kind, Environment: environment}
}

// Advance runs one step, writes the Task, and records any error in the status. It returns the delay until the next step.
func (r *Run) Advance(ctx context.Context, step func(context.Context) error) time.Duration {
	status := r.Status
	status.Phase = cmp.Or(status.Phase, v1alpha1.Pending)
	status.Reason = ""
	status.Queued = false
	err := step(ctx)
	if err == nil && r.Task != nil {
		err = r.Task.write(ctx)
	}
	if failure.Reason(err) == runtimev1.ReasonSuperseded {
		err = failure.Retry(err)
		if status.Superseded < precedence.MaxSuperseded {
			status.Superseded++
			status.Attempts--
		}
	}
	reason := failure.Reason(err)
	mayPass := reason == runtimev1.ReasonInterrupted || reason == mover.StoreUnreachable && status.PausedSeconds > 0
	switch {
	case err == nil, kerrors.IsConflict(err):
	case reason == "":
		status.Wait(framework.CleanMessage(err.Error()))
		if r.Task != nil { // Retry soon, since the environment may be paused.
			status.Again = 2 * time.Second
		}
	case mayPass && status.Attempts < MaxAttempts:
		status.Task = ""
		status.Message = "starting again: " + err.Error()
		r.Options.Record.Event(r.Owner, event.Warning(event.Reason(reason), err))
	default:
		status.Finish(v1alpha1.Failed, reason, err.Error())
		r.Options.Claims.Event(ctx, framework.EnvironmentClaim(r.Environment), event.Warning(event.Reason(reason), errors.Wrapf(err, "%s failed", r.holder())))
	}
	return status.Again
}

func (r *Run) holder() steading.Holder { return steading.Holder{Kind: r.Kind, Name: r.Owner.GetName()} }

// Key returns the object key that the environment's Task, runtime Release and FinalExport share in steading-system.
func (r *Run) Key() client.ObjectKey {
	tenant, _ := names.TenantOf(r.Environment.Namespace)
	return client.ObjectKey{Namespace: names.SystemNamespace, Name: names.Environment(tenant, r.Environment.Name)}
}

// OpenCatalog opens the catalog of the environment's tenant, with the URLs for backup pods on the environment's context.
func (r *Run) OpenCatalog(ctx context.Context) error {
	tenant, _ := names.TenantOf(r.Environment.Namespace)
	release := r.Runtime
	if release == nil {
		release = &runtimev1.Release{}
		if err := r.Client.Get(ctx, r.Key(), release); client.IgnoreNotFound(err) != nil {
			return err
		}
	}
	c, err := r.Catalogs.OpenFor(ctx, tenant, release.Spec.ForProvider.Context)
	if err != nil {
		r.Status.Reason = steading.ReasonNoDestination
		return err
	}
	r.Catalog = c
	return nil
}

// ReadEnvironment reads the Environment, and its runtime's Release if there is one. If uid is set, the Environment must have that UID.
func (r *Run) ReadEnvironment(ctx context.Context, uid types.UID) error {
	r.Claim = &steading.Environment{}
	r.Runtime = &runtimev1.Release{}
	key := client.ObjectKey(r.Environment)
	err := r.Client.Get(ctx, key, r.Claim)
	if err != nil || cmp.Or(uid, r.Claim.UID) != r.Claim.UID {
		err = r.Uncached.Get(ctx, key, r.Claim)
	}
	missing := failure.New(failure.NoEnvironment, "there is no Environment %s in namespace %s", key.Name, key.Namespace)
	switch {
	case kerrors.IsNotFound(err):
		return missing
	case err != nil:
		return err
	case cmp.Or(uid, r.Claim.UID) != r.Claim.UID:
		return failure.New(failure.NoEnvironment, "the request is for the Environment with UID %.40s, but %s has UID %s", uid, key.Name, r.Claim.UID)
	}
	if err := r.Client.Get(ctx, r.Key(), r.Runtime); client.IgnoreNotFound(err) != nil {
		return err
	}
	if late, err := r.missesDeletion(ctx, r.Owner, r.Claim, r.Runtime); !late {
		return err
	}
	return missing
}

// CheckAccess returns an error if a member may neither copy nor replace the environment's data. A nil requester is an owner.
func (r *Run) CheckAccess(who *steading.Requester) error {
	if err := r.Claim.Spec.CheckWork(r.Claim.Name, who); err != nil {
		return failure.New(failure.AnotherPerson, "%v", err)
	}
	return nil
}

// CheckHasData returns an error if the environment has no data to copy or to replace.
func (r *Run) CheckHasData() error {
	switch {
	case r.Claim.Spec.Builder != nil:
		return failure.New(failure.NoData, "the environment is a builder, which has only a cache")
	case r.Runtime.Name == "" && r.Claim.Status.Power != "":
		return failure.New(failure.NotOnKubernetes, "the environment runs on a machine without Kubernetes, where backups are not supported")
	case r.Runtime.Name == "":
		return failure.New(failure.NoData, "the environment is not deployed")
	case r.Claim.AwaitsRestore():
		return failure.New(failure.NoData, "the environment has not been restored from spec.from yet")
	default:
		return nil
	}
}

// Inventory returns the Task's inventory. The List step must have completed.
func (r *Run) Inventory() decide.Inventory {
	in := *r.Task.Seen().Inventory
	power := cmp.Or(in.Power, r.Runtime.Spec.ForProvider.Power) // Before v0.8.0, the inventory had no power state.
	var failing []string
	for _, v := range r.Runtime.Status.AtProvider.Volumes.With("") {
		if v.Fault != nil {
			failing = append(failing, v.Name)
		}
	}
	return decide.Inventory{Inventory: in, Stopped: power == steading.PowerStopped, Failing: failing}
}

// Tenant returns the name of the environment's tenant.
func (r *Run) Tenant() string { return r.Catalog.Tenant.Tenant }
