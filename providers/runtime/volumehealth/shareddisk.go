package volumehealth

import (
	"context"
	"fmt"
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// maxDisks limits how many disks a message describes.
const maxDisks = 3

var diskStates = map[xpv2.ConditionReason]string{
	steading.ReasonVolumeNearlyFull: "is nearly full", steading.ReasonVolumeOutOfInodes: "has used nearly all its inodes",
	steading.ReasonVolumeFull: "is full", steading.ReasonVolumeReadOnly: "is read-only",
}

// reportDisks sets the condition VolumesHealthy of each Home whose shared disks have crossed a threshold.
func (m *Monitor) reportDisks(ctx context.Context, releases []v1alpha1.Release) error {
	failing, unmeasured := map[string][]string{}, map[string]bool{}
	for i := range releases {
		p := &releases[i].Spec.ForProvider
		s, measured := m.last(releases[i].Name)
		tenant := p.Identity.Tenant
		unmeasured[tenant] = unmeasured[tenant] || !measured
		for _, d := range s.disks {
			if d.fault != "" {
				failing[tenant] = append(failing[tenant], fmt.Sprintf("on node %s of context %s, the disk that volumes share %s", d.node, p.Context, diskStates[d.fault]))
			}
		}
	}
	homes := &v1alpha1.HomeList{}
	err := m.Client.List(ctx, homes, client.InNamespace(names.SystemNamespace), client.UnsafeDisableDeepCopy)
	for i := range homes.Items {
		home := &homes.Items[i]
		tenant := home.Spec.ForProvider.Identity.Tenant
		// End a problem only after all Releases were measured, so that a restart of the provider does not end it.
		ends := !unmeasured[tenant] && home.GetCondition(steading.ConditionVolumesHealthy).Status == corev1.ConditionFalse
		if len(failing[tenant]) > 0 || ends {
			err = errors.Join(err, m.setCondition(ctx, home, diskCondition(failing[tenant])))
		}
	}
	return err
}

func diskCondition(failing []string) xpv2.Condition {
	c := xpv2.Condition{Type: steading.ConditionVolumesHealthy, Status: corev1.ConditionTrue, Reason: steading.ReasonCurrent, LastTransitionTime: metav1.Now()}
	slices.Sort(failing)
	for i, sentence := range slices.Compact(failing) {
		c.Status, c.Reason = corev1.ConditionFalse, steading.ReasonSharedDiskFailing
		switch {
		case i == 0:
			c.Message = sentence
		case i < maxDisks:
			c.Message += "; " + sentence
		case i == maxDisks:
			c.Message += "; further nodes are affected too"
		}
	}
	return c
}

// setCondition writes a condition of a cached Home, unless the Home has it already.
func (m *Monitor) setCondition(ctx context.Context, cached *v1alpha1.Home, c xpv2.Condition) error {
	if cached.GetCondition(c.Type).Equal(c) {
		return nil
	}
	home := cached.DeepCopy()
	home.SetConditions(c)
	err := m.Client.Status().Patch(ctx, home, client.MergeFromWithOptions(cached, client.MergeFromWithOptimisticLock{}))
	return errors.Wrapf(client.IgnoreNotFound(err), "cannot write the status of Home %s", home.Name)
}
