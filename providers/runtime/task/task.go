package task

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/datastores"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/runtime/clusterclient"
	"github.com/steading-dev/steading/providers/runtime/pendingbackups"
	"github.com/steading-dev/steading/providers/runtime/secretstore"
)

const (
	// poll is the interval between two progress reports.
	poll = 5 * time.Second
	// podStartTimeout is how long a pod may take to start.
	podStartTimeout = 5 * time.Minute
)

// external holds the state of one reconcile of a Task.
type external struct {
	framework.Requeue
	system     client.Client
	uncached   client.Reader
	clusterSet *clusterclient.Set
	pull       ChartPuller
	render     SecretRenderer
	commands   *commands
	// warn records an event on the Environment.
	warn func(context.Context, event.Event)
	now  time.Time

	task     *v1alpha1.Task
	want     v1alpha1.TaskParameters
	seen     *v1alpha1.TaskObservation
	boundary v1alpha1.BoundaryParameters
	// proxy is the state of the environment's egress proxy, or the zero value.
	proxy v1alpha1.ProxyObservation
	// hasSidecars is true if the cluster is known to inject containers into the environment's pods.
	hasSidecars bool
	// needed are the dependencies of the workloads that the hold keeps running.
	needed []string
	// earlyNode is the node of the pods that wait for this restore, or "".
	earlyNode string

	// connect sets the fields below.
	connect func(context.Context) error
	cluster *clusterclient.Cluster
	// generated lists the variables of the generated secrets that the environment should have.
	generated []string
	// provider accesses the cluster as the provider. The other clients act as the namespace's deployer.
	provider client.Client
	deployer client.Client
	logs     kubernetes.Interface
	exec     func(ctx context.Context, namespace, pod, container string, command []string) ([]byte, error)
	run      func(ctx context.Context, namespace, pod, container string, command []string) (clusterclient.Output, error)
}

// Observe ends a Task that has expired or lost its environment, and reports whether there is anything to do or to undo.
func (e *external) Observe(ctx context.Context, mg *v1alpha1.Task) (framework.State, error) {
	b := &v1alpha1.Boundary{}
	if err := e.system.Get(ctx, client.ObjectKeyFromObject(mg), b); client.IgnoreNotFound(err) != nil {
		return framework.Unknown, err
	}
	e.boundary = b.Spec.ForProvider
	e.proxy = *cmp.Or(b.Status.AtProvider.Proxy, &v1alpha1.ProxyObservation{})
	e.hasSidecars = b.Status.Sidecars != nil
	leaves, err := e.isBeingDeleted(ctx, b)
	if err != nil {
		return framework.Unknown, err
	}
	running := slices.ContainsFunc(e.seen.Steps(), func(s *v1alpha1.StepObservation) bool { return !s.Exited })
	if e.seen.PausedAt != nil && e.want.Step != nil && e.want.Step.Limit != nil {
		running = false // A step with a time limit may be waiting for provider-backup, so it does not keep the Task alive.
	}
	switch {
	case e.boundary.Identity != e.want.Identity || e.boundary.Context != e.want.Context || leaves:
		e.end(v1alpha1.ReasonCannotRun, "the environment was deleted")
		e.seen.PausedAt, e.seen.Step, e.seen.Beside = nil, nil, nil
	case meta.WasDeleted(mg):
		e.end(v1alpha1.ReasonInterrupted, "the Task was deleted")
	case e.seen.PausedAt != nil && e.want.Hold != nil && e.left() <= 0:
		e.end(v1alpha1.ReasonPauseTooLong, "the pause has reached its time limit")
	case e.now.After(e.want.RenewedUntil.Time) && !running:
		e.end(v1alpha1.ReasonInterrupted, "provider-backup has stopped renewing the Task")
	}
	if e.seen.Ended != nil && e.seen.PausedAt == nil && len(e.seen.Steps()) == 0 {
		if meta.WasDeleted(mg) {
			return framework.Missing, nil
		}
		return framework.Current, nil
	}
	e.RequeueAfter(e.pollEvery())
	resuming := e.want.Hold == nil && e.seen.PausedAt != nil
	return framework.CurrentIf(!e.seen.Frozen() && !resuming && framework.IsReady(mg) && mg.GetCondition(xpv2.TypeReady).ObservedGeneration == mg.Generation), nil
}

// isBeingDeleted reports whether the Boundary or a Release is being deleted, and is not retained for a backup.
func (e *external) isBeingDeleted(ctx context.Context, mg resource.Managed) (bool, error) {
	spared, err := pendingbackups.Environment{Cache: e.system, Uncached: e.uncached, Identity: e.want.Identity, Claim: e.want.Claim}.Spares(ctx, mg)
	return meta.WasDeleted(mg) && !spared, err
}

// left returns the remaining time of the hold.
func (e *external) left() time.Duration {
	if e.want.Hold == nil || e.seen.PausedAt == nil {
		return 0
	}
	return e.seen.PausedAt.Add(e.want.Hold.Limit.Duration).Sub(e.now)
}

// end aborts the Task. Only the first reason is recorded.
func (e *external) end(reason xpv2.ConditionReason, message string) {
	if e.seen.Ended == nil {
		e.seen.Ended = &v1alpha1.TaskEnd{At: metav1.NewTime(e.now), Reason: reason, Message: framework.CleanMessage(message)}
		framework.MarkNotReady(e.task, reason, e.seen.Ended.Message)
		e.RequeueNow()
	}
}

// Apply runs the Task's stages in order until one of them has to wait.
func (e *external) Apply(ctx context.Context, mg *v1alpha1.Task) error {
	if e.seen.Ended != nil {
		return e.Delete(ctx, mg)
	}
	if err := e.connect(ctx); err != nil {
		return err
	}
	all, err := e.workloads(ctx)
	if err != nil {
		return err
	}
	stages := []func(context.Context, workloads) (waiting string, _ error){e.takeInventory, e.excludeDeployments, e.markOverwritten, e.restoreSecrets}
	if !e.restoreHasFinished() { // The last step may be a failed check, whose server never becomes ready.
		stages = append(stages, e.awaitEarlyPods, e.pause, e.runSteps)
	}
	for _, stage := range append(stages, e.markRestored) {
		waiting, err := stage(ctx, all)
		if err != nil || e.seen.Ended != nil {
			return err
		}
		if waiting != "" {
			framework.MarkNotReady(mg, v1alpha1.ReasonWorking, framework.CleanMessage(waiting))
			return nil
		}
	}
	framework.MarkReady(mg)
	return nil
}

// Delete stops the steps and the hooks, lifts the hold, and ends maintenance mode.
func (e *external) Delete(ctx context.Context, _ *v1alpha1.Task) error {
	if err := e.connect(ctx); err != nil {
		return err
	}
	// Thaw without waiting for the step's pod, because the copied data is discarded anyway. Ignore the error: lift thaws again and reports
	// it.
	_, _ = e.thaw(ctx, e.seen.Freezes())
	if stopped, err := e.removeSteps(ctx); err != nil || !stopped && !e.resumeTimedOut() {
		return err
	}
	e.seen.Step, e.seen.Beside = nil, nil
	if stopped, err := e.stopHooks(ctx); err != nil || !stopped {
		return err
	}
	if e.seen.Overwrites != nil {
		// Remove a store that has refused the restore from the record. Ignore an error, which must not keep the environment paused.
		_, _ = e.markOverwritten(ctx, nil)
	}
	if err := e.lift(ctx); err != nil || e.seen.PausedAt != nil {
		return err
	}
	e.RequeueNow()
	return nil
}

func (e *external) connectToCluster(ctx context.Context) error {
	t, err := e.clusterSet.Get(ctx, clusterOf(e.task))
	if err != nil {
		return err
	}
	ns := &corev1.Namespace{}
	if err := t.Cache.Get(ctx, client.ObjectKey{Name: e.boundary.Namespace}, ns); err != nil {
		return errors.Wrap(err, "cannot read the environment's namespace")
	}
	if err := framework.Ours(ns, e.want.Identity, ""); err != nil {
		e.seen.PausedAt, e.seen.Step, e.seen.Beside = nil, nil, nil // The namespace belongs to someone else, so there is nothing to undo.
		return err
	}
	e.generated = secretstore.Recorded(ns)
	cfg, err := t.Deployer(ctx, ns.Name)
	if err != nil {
		return err
	}
	c, err := client.New(cfg, client.Options{Scheme: t.Client.Scheme(), Mapper: t.Mapper})
	if err != nil {
		return errors.Wrap(err, "cannot create a client for the deployer ServiceAccount")
	}
	e.provider, e.deployer = t.Client, client.NewNamespacedClient(c, ns.Name)
	e.cluster, e.exec = t, t.Exec
	e.run = t.Run
	e.logs, err = kubernetes.NewForConfig(cfg)
	return errors.Wrap(err, "cannot create a client for the deployer ServiceAccount")
}

// list fills each list with the objects of its kind in the environment's namespace.
func (e *external) list(ctx context.Context, lists ...client.ObjectList) error {
	for _, l := range lists {
		if err := e.deployer.List(ctx, l); err != nil {
			return errors.Wrapf(err, "cannot read namespace %s", e.boundary.Namespace)
		}
	}
	return nil
}

// releases lists the environment's Releases, sorted by name, except those for which [external.isBeingDeleted] is true.
func (e *external) releases(ctx context.Context) ([]v1alpha1.Release, error) {
	l := &v1alpha1.ReleaseList{}
	err := e.system.List(ctx, l, client.InNamespace(names.SystemNamespace), client.MatchingLabels{names.LabelComposite: string(e.want.Identity.UID)})
	slices.SortFunc(l.Items, func(a, b v1alpha1.Release) int { return strings.Compare(a.Name, b.Name) })
	staying := slices.DeleteFunc(l.Items, func(r v1alpha1.Release) bool {
		leaves, unknown := e.isBeingDeleted(ctx, &r)
		err = cmp.Or(err, unknown)
		return leaves
	})
	return staying, errors.Wrap(err, "cannot list Releases")
}

// AnnotationRestoredComponents is an annotation on the home volume's PersistentVolumeClaim. It lists the components that were restored,
// separated by spaces.
const AnnotationRestoredComponents = "steading.dev/restored-components"

// restoreHasFinished reports whether a restore has run its last step and its last hook, so that only its record remains to be written.
func (e *external) restoreHasFinished() bool {
	return e.want.RestoredFrom != "" && !strings.HasPrefix(e.want.RestoredFrom, datastores.Unfinished)
}

// markRestored records which backup was restored, or that a restore is unfinished. It annotates the home volume's PersistentVolumeClaim, so
// that the record survives the loss of the control plane.
func (e *external) markRestored(ctx context.Context, all workloads) (string, error) {
	if e.want.RestoredFrom == "" || e.want.RestoredFrom == e.seen.RestoredFrom {
		return "", nil
	}
	home := &corev1.PersistentVolumeClaim{ObjectMeta: metav1.ObjectMeta{Name: names.HomeClaim(e.want.Identity.Tenant), Namespace: e.boundary.Namespace}}
	patch := client.MergeFrom(home.DeepCopy())
	var components []string
	finished := e.restoreHasFinished()
	if finished {
		if err := e.markReplacements(ctx); err != nil {
			return "", err
		}
		if err := e.clearOverwritten(ctx); err != nil {
			return "", err
		}
	}
	for _, s := range e.want.Expected {
		if finished && find(e.seen.Inventory.Stores, s) != nil && !slices.Contains(components, s.Component) {
			components = append(components, s.Component)
		}
	}
	home.Annotations = map[string]string{names.AnnotationRestoredFrom: e.want.RestoredFrom, AnnotationRestoredComponents: strings.Join(components, " ")}
	if err := e.deployer.Patch(ctx, home, patch); err != nil {
		return "", errors.Wrap(err, "cannot record the restore on the home volume's PersistentVolumeClaim")
	}
	e.seen.RestoredFrom = e.want.RestoredFrom
	if finished && slices.ContainsFunc(all, workload.isEarly) { // The start need not wait for the steps' pods to be removed.
		e.seen.Precedence.Yielded = true
	}
	return "", nil
}
