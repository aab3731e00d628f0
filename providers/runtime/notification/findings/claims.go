package findings

import (
	"slices"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/disposable"
	"github.com/steading-dev/steading/internal/gitops"
	"github.com/steading-dev/steading/internal/problem"
)

// A claim is the part that all kinds of claims share.
type claim struct {
	metav1.Object

	kind   string
	status *xpv2.ConditionedStatus
}

func (c claim) key(topic problem.Topic) Key { return Key{topic, c.GetUID()} }

func (c claim) problem(topic problem.Topic, cause xpv2.Condition) Problem {
	return Problem{Key: c.key(topic), Kind: c.kind, Name: c.GetName(), Reason: cause.Reason, Since: cause.LastTransitionTime.Time}
}

// checkConditions records the problems that the given conditions report. It returns false if the claim is being deleted. Such a claim can
// only have a blocked deletion, because its other conditions are outdated.
func (f *Findings) checkConditions(c claim, types ...xpv2.ConditionType) (exists bool) {
	if c.GetDeletionTimestamp() != nil {
		f.states[c.key(problem.DeletionBlocked)] = Unknown
		if blocked := c.status.GetCondition(steading.ConditionDeletionBlocked); problem.TopicOf(blocked) != "" {
			f.add(c.problem(problem.DeletionBlocked, blocked))
		}
		return false
	}
	f.objects[c.GetUID()] = Solved
	for _, condition := range c.status.Conditions {
		if condition.Status == corev1.ConditionUnknown { // Crossplane cannot call the composition function.
			f.objects[c.GetUID()] = Unknown
		}
		if topic := problem.TopicOf(condition); topic != "" && slices.Contains(types, condition.Type) {
			f.add(c.problem(topic, condition))
		}
	}
	return true
}

// unknownUnlessTrue marks a problem as unknown while a condition exists and is not true.
func (f *Findings) unknownUnlessTrue(c claim, t xpv2.ConditionType, topic problem.Topic) {
	if c.status.GetCondition(t).Status == corev1.ConditionFalse {
		f.mark(c.key(topic), Unknown)
	}
}

func (f *Findings) checkEnvironment(e *steading.Environment, now time.Time) {
	c := claim{e, steading.EnvironmentKind, &e.Status.ConditionedStatus}
	owner := metav1.GetControllerOfNoCopy(e)
	isRehearsal := owner != nil && owner.Kind == steading.XTenantKind // The Tenant reports the result of a rehearsal.
	if (isRehearsal || e.Status.Phase == steading.EnvironmentExpired) && e.DeletionTimestamp == nil {
		return
	}
	if !f.checkConditions(c, steading.ConditionDataKept, steading.ConditionDeletionSaved, steading.ConditionUpdated) {
		return
	}
	f.unknownUnlessTrue(c, steading.ConditionDeletionSaved, problem.FinalBackupFailed)
	f.unknownUnlessTrue(c, steading.ConditionUpdated, problem.UpdateFailed)
	f.checkExpiry(c, e, now)
	f.mark(c.key(problem.KeysLost), Obsolete) // The status stops reporting the loss, but the keys do not return.
	if !disposable.Is(e) {
		f.checkConditions(c, steading.ConditionVolumesHealthy)
	}
	if !isShared(e) {
		for _, topic := range []problem.Topic{problem.EnvironmentFailed, problem.CloneFailed, problem.ChangeRolledBack, problem.BackupShrunk} {
			f.mark(c.key(topic), Obsolete)
		}
		return
	}
	f.checkCopy(c, e)
	f.checkRollback(c, e)
	f.checkFailure(c, e)
}

// isShared reports whether an environment concerns the team, as a seed or a staging environment does.
func isShared(e *steading.Environment) bool { return e.Spec.Person == "" && !disposable.Is(e) }

// checkExpiry records the expiry of an environment that has data, unless it was created with a lifetime shorter than the period of notice.
func (f *Findings) checkExpiry(c claim, e *steading.Environment, now time.Time) {
	s := e.Status.Schedule
	if s == nil || s.ExpiresAt == nil || s.Is(steading.ScheduleExpired) || e.Status.Context == nil || disposable.Is(e) {
		return
	}
	deadline, lifetime := s.ExpiresAt.Time, s.ExpiresAt.Sub(e.CreationTimestamp.Time)
	if lifetime <= problem.ExpiryNotice && !s.Overdue {
		return
	}
	requested := e.Spec.ExpireAfter != "" && e.Spec.ExpireAfter.Duration() <= lifetime || e.Spec.ExpireAt != nil && !e.Spec.ExpireAt.After(deadline)
	f.addExpiry(Problem{Key: c.key(problem.EnvironmentExpiring), Kind: c.kind, Name: e.Name, Deadline: deadline, Requested: requested && !s.Overdue}, now)
}

// isManagedByPlugin reports whether users change an environment with the plugin, which reports the result of each change to its user.
func isManagedByPlugin(e *steading.Environment) bool {
	return e.Annotations[names.AnnotationUpBy] != "" && gitops.ToolOf(e) == gitops.None
}

// checkCopy records a clone that was refused or has failed, and an incomplete copy that the plugin does not manage.
func (f *Findings) checkCopy(c claim, e *steading.Environment) {
	restored := e.Status.GetCondition(steading.ConditionRestored)
	switch {
	case !problem.IsIncompleteCopy(restored):
		f.checkConditions(c, steading.ConditionRestored)
		f.unknownUnlessTrue(c, steading.ConditionRestored, problem.CloneFailed)
	case isManagedByPlugin(e):
		f.mark(c.key(problem.CloneFailed), Obsolete)
	default:
		// The delay starts with the first check, because provider-backup may still withdraw a result that an earlier release has written.
		f.add(c.problem(problem.CloneFailed, xpv2.Condition{Reason: restored.Reason}))
	}
}

// checkRollback records a change that was rolled back, unless the plugin manages the environment.
func (f *Findings) checkRollback(c claim, e *steading.Environment) {
	change := c.key(problem.ChangeRolledBack)
	if isManagedByPlugin(e) || f.states[c.key(problem.UpdateFailed)] == Present {
		f.mark(change, Obsolete)
		return
	}
	for _, deployed := range []xpv2.ConditionType{steading.ConditionDeployed, steading.ConditionComponentsDeployed} {
		if condition := e.Status.GetCondition(deployed); problem.TopicOf(condition) == change.Topic {
			f.add(c.problem(change.Topic, condition))
		}
		f.unknownUnlessTrue(c, deployed, change.Topic)
	}
}

// checkFailure records the failure of an environment that has run before.
func (f *Findings) checkFailure(c claim, e *steading.Environment) {
	key := c.key(problem.EnvironmentFailed)
	hasComponent := func(states ...steading.ComponentState) bool {
		return slices.ContainsFunc(e.Status.Components, func(s steading.ComponentStatus) bool { return slices.Contains(states, s.State) })
	}
	explained := f.states[c.key(problem.VolumeLost)] == Present || f.states[c.key(problem.RestoreInterrupted)] == Present
	switch {
	case e.Status.DeployedVersion == "", e.AwaitsRestore():
		f.mark(key, Obsolete)
	case explained, e.Status.Stale:
		f.mark(key, Unknown)
	case e.Status.Phase == steading.EnvironmentFailed:
		f.add(c.problem(key.Topic, e.Status.GetCondition(steading.ConditionDeployed)))
	case hasComponent(steading.ComponentFailed):
		f.add(c.problem(key.Topic, e.Status.GetCondition(steading.ConditionComponentsDeployed)))
	case e.Status.Phase != steading.EnvironmentRunning, e.Status.Power != steading.PowerRunning, hasComponent(steading.ComponentDeploying):
		f.mark(key, Unknown)
	}
}

// checkContext checks a Context whose credential expires at the given time, which may be nil.
func (f *Findings) checkContext(on *steading.Context, expiry *metav1.Time) {
	c := claim{on, steading.ContextKind, &on.Status.ConditionedStatus}
	if !f.checkConditions(c, steading.ConditionReachable) {
		return
	}
	f.unknownUnlessTrue(c, steading.ConditionReachable, problem.ContextUnreachable)
	f.unknownUnlessTrue(c, steading.ConditionCredentialCurrent, problem.CredentialExpiring)
	if current := on.Status.GetCondition(steading.ConditionCredentialCurrent); expiry != nil {
		p := c.problem(problem.CredentialExpiring, current)
		p.Deadline = expiry.Time
		f.add(p)
	}
}

func (f *Findings) checkPool(pool *steading.RunnerPool) {
	c := claim{pool, steading.RunnerPoolKind, &pool.Status.ConditionedStatus}
	if pool.Spec.Suspend && pool.DeletionTimestamp == nil || !f.checkConditions(c, steading.ConditionQueueWatched, steading.ConditionRunnersMade) {
		return
	}
	f.unknownUnlessTrue(c, steading.ConditionQueueWatched, problem.PoolBlocked)
	f.unknownUnlessTrue(c, steading.ConditionRunnersMade, problem.PoolBlocked)
}
