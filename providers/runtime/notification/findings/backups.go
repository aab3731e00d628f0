package findings

import (
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/utils/ptr"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/problem"
)

// scheduleTopics lists the topics that a Tenant's status.backup reports.
var scheduleTopics = []problem.Topic{
	problem.BackupsBlocked, problem.BackupFailed, problem.BackupShrunk, problem.BackupHeld, problem.BackupsOverdue, problem.RehearsalFailed,
}

func tenantClaim(t *steading.Tenant) claim {
	return claim{t, steading.TenantKind, &t.Status.ConditionedStatus}
}

// hasBackupSchedule reports whether a Tenant has a BackupSchedule, from its own settings or from the platform's defaults.
func hasBackupSchedule(t *steading.Tenant) bool {
	reason := t.Status.GetCondition(steading.ConditionBackedUp).Reason
	return reason != steading.ReasonSuspended && (reason != "" || t.Spec.Backup != nil)
}

// checkTenant checks the Tenant and its scheduled backups. The environments must have been checked.
func (f *Findings) checkTenant(t *steading.Tenant, environments []steading.Environment) {
	c := tenantClaim(t)
	exists := f.checkConditions(c, steading.ConditionVolumesHealthy)
	backedUp := t.Status.GetCondition(steading.ConditionBackedUp)
	listed := ptr.Deref(t.Status.Backup, steading.BackupStatus{}).Problems
	state := Solved
	switch {
	case !exists, !hasBackupSchedule(t):
		state = Obsolete
	case backedUp.Reason == xpv2.ReasonReconcileError: // The list of problems may be outdated.
		state = Unknown
		f.add(c.problem(problem.TopicOf(backedUp), backedUp))
	case listed != nil:
		f.addBackupProblems(c, *listed, environments)
	case backedUp.Status != corev1.ConditionTrue:
		state = Unknown
	}
	for _, topic := range scheduleTopics {
		f.topics[topic] = state
	}
}

func (f *Findings) addBackupProblems(tenant claim, listed []steading.BackupProblem, environments []steading.Environment) {
	owners := map[string]claim{"": tenant}
	for i := range environments {
		e := &environments[i]
		if _, exists := f.objects[e.UID]; exists {
			owners[e.Name] = claim{Object: e, kind: steading.EnvironmentKind}
		}
	}
	for _, p := range listed {
		cause := xpv2.Condition{Type: steading.ConditionBackedUp, Status: corev1.ConditionFalse, Reason: xpv2.ConditionReason(p.Reason)}
		topic := problem.TopicOf(cause)
		owner, exists := owners[p.Environment]
		if exists && topic != "" && topic != problem.StoreNearlyFull && f.states[owner.key(topic)] != Obsolete { // AddPlatform checks the store.
			f.add(owner.problem(topic, cause))
		}
	}
}

// AddPlatform checks the object store and the recovery kits, given provider-backup's ClusterProviderConfig.
func (f *Findings) AddPlatform(t *steading.Tenant, config *backupv1.ClusterProviderConfig, now time.Time) {
	if t.DeletionTimestamp != nil {
		return
	}
	c, store := tenantClaim(t), config.Spec.ObjectStore
	f.topics[problem.StoreNearlyFull], f.topics[problem.RecoveryKitLate] = Solved, Solved
	switch {
	case store == nil, !equality.Semantic.DeepEqual(config.Spec.DestinationsOf(t.Name)[0], *store):
		f.topics[problem.StoreNearlyFull] = Obsolete
	case config.Status.StoreNearlyFull:
		f.add(c.problem(problem.StoreNearlyFull, xpv2.Condition{}))
	}
	switch {
	case config.Spec.RecoveryKit == nil, !hasBackupSchedule(t):
		f.topics[problem.RecoveryKitLate] = Obsolete
	case problem.KitIsLate(config.Status.RecoveryKit, now):
		f.add(c.problem(problem.RecoveryKitLate, xpv2.Condition{}))
	}
}
