package doctor

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	kerrors "k8s.io/apimachinery/pkg/api/errors"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/display"
)

// suggestedPeriod is the value of spec.backup.keepObsolete that doctor suggests.
const suggestedPeriod steading.Period = "30d"

// checkRetention suggests spec.backup.keepObsolete, and lists the obsolete backups that this field does not delete. It never reports a
// failure.
func (c cluster) checkRetention(ctx context.Context) finding {
	tenants, err := client.List[steading.Tenant](ctx, c.Caller, client.Ref{Resource: client.Tenants, Namespace: names.SystemNamespace})
	if err != nil && !kerrors.IsNotFound(err) {
		return readFailed("Tenants", err)
	}
	tenants = slices.DeleteFunc(tenants, func(t steading.Tenant) bool { return t.Spec.Backup == nil || t.DeletionTimestamp != nil })
	if len(tenants) == 0 {
		return absent("no Tenant has spec.backup")
	}
	environments, err := client.List[steading.Environment](ctx, c.Caller, client.Ref{Resource: client.Environments})
	if err != nil {
		return readFailed("Environments", err)
	}
	exports, err := client.List[backupv1.TenantExport](ctx, c.Caller, client.Ref{Resource: client.TenantExports})
	if err != nil && !kerrors.IsNotFound(err) {
		return readFailed("TenantExports", err)
	}
	return evaluateRetention(tenants, environments, client.BackupsOf(exports, ""), time.Now())
}

func evaluateRetention(tenants []steading.Tenant, environments []steading.Environment, backups []client.Backup, now time.Time) finding {
	var unlimited, ids, advice []string
	var size int64
	var adopted bool
	for _, t := range tenants {
		if t.Spec.Backup.KeepObsolete == "" {
			unlimited = append(unlimited, t.Name)
		}
		for _, b := range leftovers(t, environments, backups, now) {
			ids = append(ids, b.Status.Bundle)
			size += b.Size
			adopted = adopted || t.Annotations[names.AnnotationAdoptFrom] != ""
		}
	}
	if len(unlimited) > 0 {
		advice = append(advice, fmt.Sprintf(`in %s, safety copies and the backups of deleted environments never expire. To limit new ones, set spec.backup.keepObsolete: `+
			`kubectl patch tenant %s -n %s --type merge -p '{"spec":{"backup":{"keepObsolete":"%s"}}}'`,
			strings.Join(unlimited, ", "), strings.Join(unlimited, " "), names.SystemNamespace, suggestedPeriod))
	}
	if len(ids) > 0 {
		caution := "If you no longer need them"
		if adopted {
			caution = "If the recovery is complete, no other platform uses them, and you no longer need them"
		}
		advice = append(advice, fmt.Sprintf("%s of safety copies and backups of deleted environments will not expire. %s, run kubectl steading bundles delete %s",
			display.Bytes(size), caution, strings.Join(ids, " ")))
	}
	return adviceOr(advice, good("each Tenant with spec.backup has keepObsolete, and no older leftovers remain"))
}

// leftovers returns a tenant's obsolete backups that have no end, and that no other backup depends on.
func leftovers(t steading.Tenant, environments []steading.Environment, backups []client.Backup, now time.Time) []client.Backup {
	var obsolete, retained []client.Backup
	for _, b := range backups {
		switch {
		case b.Tenant != t.Name, b.Phase.Final() && (!b.Status.Sealed() || b.Defect != nil && b.Defect.Reason == "BundleNotFound"):
		case b.Phase.Final() && b.ExpiresAt.IsZero() && b.ObsoletePeriod() == "" && isObsolete(t, environments, b, now):
			obsolete = append(obsolete, b)
		default:
			retained = append(retained, b)
		}
	}
	// The loop also visits the bases that it appends, because a base may depend on a further backup for another volume.
	for i := 0; i < len(retained); i++ {
		for _, s := range retained[i].Status.Stores {
			if j := slices.IndexFunc(obsolete, func(b client.Backup) bool { return b.Status.Bundle == s.Base }); j >= 0 {
				retained = append(retained, obsolete[j])
				obsolete = slices.Delete(obsolete, j, j+1)
			}
		}
	}
	return obsolete
}

// isObsolete reports whether a backup is a safety copy that no restore needs, or a scheduled backup whose environment no longer exists.
func isObsolete(t steading.Tenant, environments []steading.Environment, b client.Backup, now time.Time) bool {
	// The recent backups of a recovered tenant belong to environments that have new UIDs, or that have not been recreated yet.
	if t.Annotations[names.AnnotationAdoptFrom] != "" && now.Sub(b.AsOf) < cmp.Or(t.Spec.Backup.KeepObsolete, suggestedPeriod).Duration() {
		return false
	}
	i := slices.IndexFunc(environments, func(e steading.Environment) bool {
		return e.Namespace == names.TenantNamespace(t.Name) && e.Name == b.Environment && e.Status.Phase != steading.EnvironmentExpired
	})
	if i < 0 {
		return b.Status.Scheduled || b.Status.SafetyOf != ""
	}
	e := &environments[i]
	if e.AwaitsRestore() || e.Status.GetCondition(steading.ConditionDataKept).Reason == steading.ReasonRestoreUnfinished {
		return false
	}
	return b.Status.SafetyOf != "" || b.Status.Scheduled && b.Status.UID != e.UID
}
