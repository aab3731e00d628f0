package doctor

import (
	"cmp"
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/utils/ptr"

	"github.com/steading-dev/steading/internal/client"
)

// volumesOfAStack is the number of volumes of a small stack: the home, the project's files and a database.
const volumesOfAStack = 3

// attachLimit returns a clause with the fewest volumes of a class that any node can attach. It returns "" if no node reports a limit.
func (c cluster) attachLimit(ctx context.Context, class storageClass) string {
	all, _ := client.List[csiNode](ctx, c.Caller, csiNodes) // Ignore the error: the limit is only information.
	var limit int
	for _, n := range all {
		for _, d := range n.Spec.Drivers {
			if count := d.Allocatable.Count; count > 0 && d.Name == cmp.Or(migrated[class.Provisioner], class.Provisioner) {
				limit = min(cmp.Or(limit, count), count)
			}
		}
	}
	if limit == 0 {
		return ""
	}
	return fmt.Sprintf("; a node attaches as few as %d volumes, which is enough for %d running environments with %d volumes each", limit, limit/volumesOfAStack, volumesOfAStack)
}

// roundedSize returns the smallest capacity among the volumes of a class, if the storage has rounded a request up to that capacity by more
// than half. Otherwise it returns nil.
func (c cluster) roundedSize(ctx context.Context, class storageClass) *resource.Quantity {
	claims, _ := client.List[corev1.PersistentVolumeClaim](ctx, c.Caller, client.NewRef("", "v1", "persistentvolumeclaims")) // Without claims, there is no advice.
	var smallest, rounded *resource.Quantity
	for _, claim := range claims {
		size := claim.Status.Capacity.Storage()
		if ptr.Deref(claim.Spec.StorageClassName, "") != class.Name || size.IsZero() {
			continue
		}
		if smallest == nil || size.Cmp(*smallest) < 0 {
			smallest, rounded = size, nil
		}
		if size.Equal(*smallest) && size.Value() > claim.Spec.Resources.Requests.Storage().Value()/2*3 {
			rounded = size
		}
	}
	return rounded
}
