package podmetrics

import (
	"encoding/json"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
)

// items holds pod metrics in the units that metrics-server uses.
const items = `[
  {"metadata": {"name": "app"}, "window": "15.003s", "containers": [
    {"name": "a", "usage": {"cpu": "249000001n", "memory": "1024Ki"}}, {"name": "b", "usage": {"cpu": "0", "memory": "1Mi"}}]},
  {"metadata": {"name": "db"}, "containers": [{"name": "a", "usage": {"cpu": "1", "memory": "2Mi"}}]}]`

var itemsUse = v1alpha1.Use{MilliCPU: 1250, Memory: 4 << 20}

func TestAPodWithoutMetricsCausesAGapInsteadOfALowerValue(t *testing.T) {
	var measured []podMetrics
	if err := json.Unmarshal([]byte(items), &measured); err != nil {
		t.Fatal(err)
	}
	running := []corev1.Pod{{ObjectMeta: metav1.ObjectMeta{Name: "app"}}, {ObjectMeta: metav1.ObjectMeta{Name: "db"}}}
	if use, err := sum(running, measured); err != nil || use != itemsUse {
		t.Errorf("have %+v, %v", use, err)
	}
	if use, err := sum(running, measured[:1]); err == nil {
		t.Errorf("without one pod: %+v", use)
	}
}
