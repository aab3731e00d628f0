package boundary

import (
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

func TestATaskDoesNotDelayTheReportThatALowerSizeFits(t *testing.T) {
	e, p := &external{hasTask: true}, v1alpha1.BoundaryParameters{Caps: *steading.MustResources("2", "1Gi", "4Gi")}
	for used, want := range map[string]bool{"1Gi": true, "1025Mi": false} {
		q := quota(p)
		e.raiseQuota(q, nil)
		q.Status = corev1.ResourceQuotaStatus{Hard: q.Spec.Hard, Used: corev1.ResourceList{corev1.ResourceLimitsMemory: resource.MustParse(used)}}
		if got := e.showsUsage(p, q); got != want {
			t.Errorf("with %s in use: got %t, want %t", used, got, want)
		}
	}
}
