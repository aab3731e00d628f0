package podsecurity

import (
	"fmt"
	"strconv"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
)

func TestLevelsHaveTwoCategoriesAndDiffer(t *testing.T) {
	ns, seen := &corev1.Namespace{}, map[string]bool{}
	for i := range 5000 {
		level := Level(ns, types.UID(strconv.Itoa(i)))
		var low, high int
		if _, err := fmt.Sscanf(level, "s0:c%d,c%d", &low, &high); err != nil || low >= high || high >= categories {
			t.Fatalf("%q is no level of a container: %v", level, err)
		}
		seen[level] = true
	}
	if len(seen) < 4950 {
		t.Errorf("5000 environments have %d levels", len(seen))
	}
	ns.Annotations = map[string]string{"openshift.io/sa.scc.mcs": "s0:c26,c5"}
	if level := Level(ns, "1"); level != "" {
		t.Errorf("OpenShift would refuse %s", level)
	}
}
