package doctor

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/backupdefaults"
	"github.com/steading-dev/steading/internal/bytesize"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/retention"
)

// checkRetention lists the obsolete backups that spec.backup.keepObsolete does not delete. It never reports a failure.
func (c cluster) checkRetention(ctx context.Context) finding {
	tenants, err := client.List[steading.Tenant](ctx, c.Caller, client.Ref{Resource: client.Tenants, Namespace: names.SystemNamespace})
	if err != nil && !kerrors.IsNotFound(err) {
		return readFailed("Tenants", err)
	}
	tenants = slices.DeleteFunc(tenants, func(t steading.Tenant) bool {
		return backupdefaults.KeepObsolete(t.Spec.Backup) == "" || t.DeletionTimestamp != nil
	})
	if len(tenants) == 0 {
		return absent("no Tenant limits the age of obsolete backups")
	}
	exports, err := client.List[backupv1.TenantExport](ctx, c.Caller, client.Ref{Resource: client.TenantExports})
	if err != nil && !kerrors.IsNotFound(err) {
		return readFailed("TenantExports", err)
	}
	var events []runtimev1.UsageEvent
	var dependents retention.Dependents
	// Read the other objects only if a backup can be a leftover, because there may be very many usage events.
	if slices.ContainsFunc(retention.BackupsOf(exports), func(b retention.Backup) bool { return (b.Scheduled || b.SafetyOf != "") && b.Period() == 0 }) {
		events, err = listIfServed[runtimev1.UsageEvent](ctx, c, runtimev1.GroupVersion.WithResource("usageevents"))
		if err != nil {
			return readFailed("UsageEvents", err)
		}
		dependents, err = c.dependents(ctx)
		if err != nil {
			return readFailed("the environments, restores and clones", err)
		}
	}
	return evaluateRetention(tenants, retention.ForAdvice(time.Now(), exports, dependents), events)
}

// dependents returns the objects that may still need a backup.
func (c cluster) dependents(ctx context.Context) (retention.Dependents, error) {
	claims, claimsErr := client.List[steading.Environment](ctx, c.Caller, client.Ref{Resource: client.Environments})
	releases, releasesErr := listIfServed[runtimev1.Release](ctx, c, runtimev1.GroupVersion.WithResource("releases"))
	restores, restoresErr := listIfServed[backupv1.TenantRestore](ctx, c, backupv1.GroupVersion.WithResource("tenantrestores"))
	origins, originsErr := listIfServed[backupv1.Origin](ctx, c, backupv1.GroupVersion.WithResource("origins"))
	if err := cmp.Or(claimsErr, releasesErr, restoresErr, originsErr); err != nil {
		return retention.Dependents{}, err
	}
	return retention.DependentsOf(claims, releases, restores, origins), nil
}

// listIfServed lists a resource in all namespaces. A resource that the platform does not have is empty.
func listIfServed[T any](ctx context.Context, c cluster, resource schema.GroupVersionResource) ([]T, error) {
	all, err := client.List[T](ctx, c.Caller, client.Ref{Resource: resource})
	if kerrors.IsNotFound(err) {
		return nil, nil
	}
	return all, err
}

func evaluateRetention(tenants []steading.Tenant, state *retention.State, events []runtimev1.UsageEvent) finding {
	var ids, advice []string
	var size int64
	var adopted bool
	for _, t := range tenants {
		for _, b := range state.Leftovers(&t, events) {
			ids = append(ids, b.Bundle)
			size += b.Size
			adopted = adopted || t.Annotations[names.AnnotationAdoptFrom] != ""
		}
	}
	if len(ids) > 0 {
		what, caution := "safety copies and backups of deleted environments", "If you no longer need them"
		if adopted {
			what = "safety copies, backups of deleted environments and backups from before a recovery"
			caution = "If the recovery is complete, no other platform uses them, and you no longer need them"
		}
		advice = append(advice, fmt.Sprintf("%s of %s will not expire. %s, run kubectl steading bundles delete %s",
			bytesize.Format(size), what, caution, strings.Join(ids, " ")))
	}
	return adviceOr(advice, good("no obsolete backup is left without an end"))
}
