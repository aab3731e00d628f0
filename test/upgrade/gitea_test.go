//go:build node

package upgrade

import (
	"context"
	"fmt"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/test/harness"
)

// giteaTenant is the tenant of the runner pool that `make forge` creates.
const giteaTenant = "demo"

// giteaPool is the scenario of a runner pool that serves a real Gitea server.
type giteaPool struct{}

func (giteaPool) create(t *testing.T, _ version) { must(t, suite.StartForge(t.Context())) }

func (giteaPool) check(t *testing.T, _ version) {
	repository := suite.Forge.Example
	before, err := repository.Jobs(t.Context())
	must(t, err)
	must(t, repository.PushWorkflow(t.Context(), fmt.Sprintf("on: push\njobs:\n  next: {runs-on: linux, steps: [{run: echo %d}]}\n", len(before))))
	harness.Eventually(t, "a further job passes", func(ctx context.Context) error {
		jobs, err := repository.Jobs(ctx)
		if err == nil && (len(jobs) != len(before)+1 || jobs[len(before)].Conclusion != "success") {
			return fmt.Errorf("the jobs are %+v", jobs)
		}
		return err
	})
}

// change deletes the pool, whose finalizers were added by the release, and then the namespace that the operator created for the pool's
// jobs.
func (giteaPool) change(t *testing.T, _ version) {
	pool := &steading.RunnerPool{ObjectMeta: metav1.ObjectMeta{Namespace: names.TenantNamespace(giteaTenant), Name: "linux"}}
	suite.Delete(t, pool)
	suite.WantGone(t, pool)
	suite.Delete(t, &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: "demo-jobs"}})
}
