//go:build node && long

package node

import (
	"context"
	"fmt"
	"net/http"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	forgejov1 "github.com/steading-dev/steading/apis/forgejo/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/local/gitea"
	"github.com/steading-dev/steading/test/harness"
)

// makeForge pushes to a real Gitea server, whose real runner then clones the repository over TLS with a private CA.
func makeForge(t *testing.T) {
	t.Helper()
	typed(t, "platform forge", "job build: success", "job test: success", "Sign in as")
	example := suite.Forge.Example
	jobs, err := example.Jobs(t.Context())
	if err != nil || len(jobs) != 2 || jobs[0].Attempts != 1 || jobs[1].Attempts != 1 || jobs[0].RunnerID == jobs[1].RunnerID {
		t.Fatalf("want two jobs, each once on a runner of its own, have %+v: %v", jobs, err)
	}
	if log, err := example.Log(t.Context(), jobs[0]); !strings.Contains(log, "cloned .gitea/workflows/ci.yaml in pod demo-linux-") {
		t.Errorf("the first job has logged %s: %v", log, err)
	}

	pool := &steading.RunnerPool{ObjectMeta: metav1.ObjectMeta{Namespace: "tenant-demo", Name: "linux"}}
	waitForEnds(t, pool, forgejov1.RunnerConsumed, 2)
	if !strings.Contains(pool.Status.Unsupported, "spec.pod.docker") {
		t.Errorf("without a daemon the pool says %q", pool.Status.Unsupported)
	}
	typed(t, "kubectl get runnerpools -n tenant-demo -o wide", suite.Forge.URL)
	deletePool(t, pool)
}

// waitForEnds waits until at least n runners of a pool have ended for a reason.
func waitForEnds(t *testing.T, pool *steading.RunnerPool, reason forgejov1.RunnerReason, n int) {
	t.Helper()
	harness.Eventually(t, fmt.Sprintf("%d runners are %s", n, reason), func(ctx context.Context) error {
		if err := suite.Reload(ctx, pool); err != nil {
			return err
		}
		have := 0
		for _, ended := range pool.Status.Recent {
			// A busy node may report a runner's exit so late that its job counts as cancelled.
			if ended.Reason == string(reason) || reason == forgejov1.RunnerConsumed && ended.Reason == string(forgejov1.JobCancelled) {
				have++
			}
		}
		if have < n {
			return fmt.Errorf("the pool has %+v", pool.Status)
		}
		return nil
	})
}

// deletePool deletes a pool, and expects nothing of it to be left in its namespace or on the Gitea server.
func deletePool(t *testing.T, pool *steading.RunnerPool) {
	t.Helper()
	suite.Delete(t, pool)
	suite.WantGone(t, pool)
	harness.Eventually(t, "the job namespace is empty", (&runners{jobs: pool.Spec.JobNamespace}).nothing)
	for _, name := range registered(t) {
		if strings.HasPrefix(name, strings.TrimPrefix(pool.Namespace, "tenant-")+"-") {
			t.Errorf("runner %s is still registered", name)
		}
	}
}

// registered returns the names of Gitea's runners.
func registered(t *testing.T) (names []string) {
	t.Helper()
	var answer struct{ Runners []struct{ Name string } }
	if err := suite.Forge.Call(t.Context(), http.MethodGet, "/orgs/"+gitea.Organization+"/actions/runners", nil, &answer); err != nil {
		t.Fatal(err)
	}
	for _, r := range answer.Runners {
		names = append(names, r.Name)
	}
	return names
}
