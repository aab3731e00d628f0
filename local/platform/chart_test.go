package platform

import (
	"strings"
	"testing"

	"helm.sh/helm/v3/pkg/chart/loader"
	"helm.sh/helm/v3/pkg/chartutil"
	"helm.sh/helm/v3/pkg/engine"
)

func TestMakeUpRunsOneReplicaOfEachProcess(t *testing.T) {
	for single, replicas := range map[bool]string{true: "replicas: 1\n", false: "replicas: 2\n"} {
		values, err := (&Platform{options: Options{SingleReplica: single}}).chartValues(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		c, err := loader.LoadDir("../../cluster/install")
		if err != nil {
			t.Fatal(err)
		}
		all, err := chartutil.ToRenderValues(c, values, chartutil.ReleaseOptions{Name: "steading"}, nil)
		if err != nil {
			t.Fatal(err)
		}
		files, err := engine.Render(c, all)
		if err != nil {
			t.Fatal(err)
		}
		if got := strings.Count(files["steading/templates/install.yaml"], replicas); got != len(Processes()) {
			t.Errorf("%d processes have %q, want %d", got, replicas, len(Processes()))
		}
	}
}
