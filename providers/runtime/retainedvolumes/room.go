package retainedvolumes

import (
	"fmt"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/utils/ptr"

	"github.com/steading-dev/steading/providers/runtime/volumetracking"
)

// A NoRoomError means that the environment's storage is too small for a change's new volumes beside the existing ones.
type NoRoomError struct{ msg string }

func (e *NoRoomError) Error() string { return e.msg }

// CheckRoom returns a [NoRoomError] if the change requests more storage, and the namespace's volumes would then exceed the limit.
func (c *Change) CheckRoom(limit resource.Quantity) error {
	need := c.addedStorage()
	if need.Sign() <= 0 {
		return nil
	}
	for _, claim := range c.all {
		need.Add(*claim.Spec.Resources.Requests.Storage())
	}
	if need.Cmp(limit) <= 0 {
		return nil
	}
	var unused []string
	for _, claim := range c.own {
		if !c.after.Wants(claim.Name) {
			unused = append(unused, fmt.Sprintf("%s (%s)", claim.Name, claim.Spec.Resources.Requests.Storage()))
		}
	}
	cause := fmt.Sprintf("the environment's volumes would need %s, but spec.size.storage is %s", &need, &limit)
	if len(unused) > 0 {
		cause += "; that includes " + strings.Join(unused, ", ") + ", which would be retained"
	}
	return &NoRoomError{fmt.Sprintf("%s. Raise spec.size.storage to %s, or delete a retained volume that status lists: kubectl steading purge %s/%s VOLUME",
		cause, &need, c.Identity.Tenant, c.Identity.Environment)}
}

// addedStorage returns the storage of the claims that the change creates, and by which it grows existing claims.
func (c *Change) addedStorage() (sum resource.Quantity) {
	for name, size := range c.after.Sizes {
		more := size.DeepCopy()
		if i := slices.IndexFunc(c.all, func(claim corev1.PersistentVolumeClaim) bool { return claim.Name == name }); i >= 0 {
			more.Sub(*c.all[i].Spec.Resources.Requests.Storage())
		}
		if more.Sign() > 0 {
			sum.Add(more)
		}
	}
	for _, set := range c.after.Sets {
		for _, template := range set.Spec.VolumeClaimTemplates {
			more := template.Spec.Resources.Requests.Storage().DeepCopy()
			more.Mul(c.missingClaims(set, template))
			sum.Add(more)
		}
	}
	return sum
}

// missingClaims returns how many of a StatefulSet's replicas have no claim for a template yet.
func (c *Change) missingClaims(set appsv1.StatefulSet, template corev1.PersistentVolumeClaim) int64 {
	set.Spec.VolumeClaimTemplates = []corev1.PersistentVolumeClaim{template}
	declared := volumetracking.Declared{Sets: []appsv1.StatefulSet{set}}
	missing := int64(ptr.Deref(set.Spec.Replicas, 1))
	for _, claim := range c.all {
		if declared.Wants(claim.Name) {
			missing--
		}
	}
	return max(missing, 0)
}
