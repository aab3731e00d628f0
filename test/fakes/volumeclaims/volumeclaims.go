// Package volumeclaims simulates the PersistentVolumeClaims in an environment's namespace. It evaluates them with provider-runtime's own
// logic, so that a test of another provider gets the status that the Environment would report.
package volumeclaims

import (
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/volumetracking"
)

// A Namespace holds simulated PersistentVolumeClaims. The zero value has none.
type Namespace struct {
	claims []corev1.PersistentVolumeClaim
	made   int
	record *runtimev1.VolumeRecord
}

// Deploy creates the missing PersistentVolumeClaims, as Helm does. Each is bound immediately, and has a new UID.
func (n *Namespace) Deploy(claims ...string) {
	for _, name := range claims {
		if n.index(name) >= 0 {
			continue
		}
		n.made++
		n.claims = append(n.claims, corev1.PersistentVolumeClaim{
			ObjectMeta: metav1.ObjectMeta{Name: name, UID: types.UID(fmt.Sprint("claim-", n.made))},
			Status:     corev1.PersistentVolumeClaimStatus{Phase: corev1.ClaimBound},
		})
	}
}

// Delete deletes a PersistentVolumeClaim that no pod uses.
func (n *Namespace) Delete(claim string) {
	n.claims = slices.DeleteFunc(n.claims, func(c corev1.PersistentVolumeClaim) bool { return c.Name == claim })
}

// Fill marks the replacements of all lost volumes as restored, as a restore does when it finishes.
func (n *Namespace) Fill() {
	for _, lost := range n.record.Lost() {
		n.claims[n.index(lost.Name)].Annotations = map[string]string{names.AnnotationReplaces: string(lost.UID)}
	}
}

// Judge returns the volume record of the environment's Release. acceptLoss is the value of the Environment's annotation that accepts the
// loss of a volume.
func (n *Namespace) Judge(acceptLoss string) *runtimev1.VolumeRecord {
	n.record = volumetracking.Evaluate(n.record, volumetracking.Observed{Claims: n.claims, AcceptLoss: acceptLoss})
	return n.record
}

func (n *Namespace) index(claim string) int {
	return slices.IndexFunc(n.claims, func(c corev1.PersistentVolumeClaim) bool { return c.Name == claim })
}
