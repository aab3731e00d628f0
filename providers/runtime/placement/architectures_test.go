package placement

import (
	"slices"
	"strconv"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
)

func TestEachArchitectureOfLinuxNodesIsFoundOnce(t *testing.T) {
	cluster := fake.NewClientBuilder()
	for i, n := range [][2]string{{"linux", "arm64"}, {"windows", "386"}, {"linux", "arm64"}, {"linux", "amd64"}} {
		cluster.WithObjects(&corev1.Node{ObjectMeta: metav1.ObjectMeta{
			Name: strconv.Itoa(i), Labels: map[string]string{corev1.LabelOSStable: n[0], corev1.LabelArchStable: n[1]},
		}})
	}
	if got, err := findArchitectures(t.Context(), cluster.Build()); err != nil || !slices.Equal(got, []string{"amd64", "arm64"}) {
		t.Errorf("got %q, %v", got, err)
	}
}
