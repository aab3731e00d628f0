// Package backupdefaults applies the platform's defaults to a Tenant's spec.backup. The defaults hold only on a platform that has backup
// storage, which the callers check.
package backupdefaults

import (
	"cmp"
	"net/url"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

const (
	nightly                 = "0 3 * * *"
	period  steading.Period = "30d"
)

// Explicit returns the settings that a Tenant has written. b may be nil.
func Explicit(b *steading.TenantBackup) steading.TenantBackup {
	return ptr.Deref(b, steading.TenantBackup{})
}

// Schedule returns the cron schedule of a tenant's backups, or "" if it is turned off.
func Schedule(b *steading.TenantBackup) string {
	return effective(Explicit(b).Schedule, nightly, steading.NoBackupSchedule)
}

// KeepDeleted returns how long a last backup is retained, or "" if none is taken.
func KeepDeleted(b *steading.TenantBackup) steading.Period {
	return effective(Explicit(b).KeepDeleted, period, steading.NoLastBackup)
}

// KeepObsolete returns how long an obsolete backup is retained, or "" if it is retained until an operator deletes it.
func KeepObsolete(b *steading.TenantBackup) steading.Period {
	return effective(Explicit(b).KeepObsolete, period, steading.KeepForever)
}

func effective[T ~string](explicit, fallback, off T) T {
	if explicit == off {
		return ""
	}
	return cmp.Or(explicit, fallback)
}

// HasOwnSchedule reports whether a Tenant sets a cron schedule, instead of using the default or turning the schedule off.
func HasOwnSchedule(b *steading.TenantBackup) bool {
	return Explicit(b).Schedule != "" && Schedule(b) != ""
}

// SkipsClaim returns why the defaults skip an Environment wherever it runs, or "".
func SkipsClaim(claim metav1.Object) steading.BackupSkipReason {
	switch {
	case claim.GetAnnotations()[names.AnnotationPullRequest] != "":
		return steading.SkippedPreview
	case claim.GetLabels()[names.LabelAgent] != "":
		return steading.SkippedAgent
	default:
		return ""
	}
}

// IsClusterLocal reports whether only the platform's own cluster can reach a destination. That is true for the built-in object store
// without a public URL.
func IsClusterLocal(d backupv1.Destination) bool {
	u, err := url.Parse(strings.ToLower(cmp.Or(d.UnitEndpoint, d.Endpoint)))
	return err == nil && u.Hostname() == names.ObjectStoreHost && d.PublicEndpoint == ""
}
