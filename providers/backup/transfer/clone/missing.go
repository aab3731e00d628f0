package clone

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
)

// explainMissing returns why the backup that spec.from names has no bundle, and which backup to use instead. It returns fallback as the
// cause if that backup did not fail.
func (c clone) explainMissing(ctx context.Context, fallback string) string {
	from := c.origin.Spec.ForProvider.From
	tenant, _ := names.TenantOf(c.Environment.Namespace)
	exports := &v1alpha1.TenantExportList{}
	if from.Export == "" || cmp.Or(from.Tenant, tenant) != tenant || c.Client.List(ctx, exports, client.InNamespace(c.Environment.Namespace)) != nil {
		return fallback
	}
	source, cause := cmp.Or(from.Environment, c.Environment.Name), fallback
	var other string
	var newest time.Time
	for _, x := range exports.Items {
		for _, e := range x.Status.Environments {
			at := cmp.Or(e.DataAt, &x.CreationTimestamp).Time
			switch {
			case e.Name != source:
			case x.Name == from.Export && !e.Sealed():
				cause = fmt.Sprintf("backup %s of %s failed: %s", x.Name, source, e.Message)
			case x.Name != from.Export && e.Good() && e.SafetyOf == "" && (other == "" || at.After(newest)):
				other, newest = x.Name, at
			}
		}
	}
	if other == "" {
		return cause
	}
	return fmt.Sprintf("%s. To use backup %s instead, delete %s, and clone that backup: kubectl steading clone %s/%s %[3]s --from %[2]s",
		cause, other, c.Environment.Name, tenant, source)
}
