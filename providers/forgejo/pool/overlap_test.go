package pool

import (
	"context"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	forgejov1 "github.com/steading-dev/steading/apis/forgejo/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// more is the key of a second pool of tenant acme. It is newer than the pool linux, and serves the same jobs.
var more = client.ObjectKey{Namespace: names.SystemNamespace, Name: "acme-more"}

func (w *world) overlap() {
	w.t.Helper()
	younger := w.runner()
	younger.Name, younger.UID, younger.CreationTimestamp = more.Name, "runner-more", metav1.NewTime(epoch.Add(time.Hour))
	younger.Spec.ForProvider.Identity.UID, younger.Spec.ForProvider.Claim.Name = "xr-more", "more"
	w.must(w.kube.Create(context.Background(), younger))
}

// passAll reconciles these pools, in this order.
func (w *world) passAll(pools ...client.ObjectKey) {
	w.t.Helper()
	for _, p := range pools {
		_, err := w.r.Reconcile(context.Background(), reconcile.Request{NamespacedName: p})
		w.must(err)
	}
}

// another polls the server of the pool named more again, without reconciling any pool.
func (w *world) another() {
	w.t.Helper()
	s := w.r.memories.of(more).session
	w.clock.Step(30 * time.Second)
	w.until("the server is looked at", func() bool {
		l, ok := s.Listing()
		return ok && l.Number > w.looked
	})
	l, _ := s.Listing()
	w.looked = l.Number
}

// madeBy counts the created runners by pool.
func (w *world) madeBy() map[string]int {
	w.t.Helper()
	made := map[string]int{}
	for _, i := range w.instances() {
		made[i.Labels[names.LabelPool]]++
	}
	return made
}

// TestOverlappingPoolsCreateOneRunnerForEachJob checks that the older pool takes the jobs that it has room for, and the other pool the
// rest, in either reconcile order. Neither creates more runners after later polls.
func TestOverlappingPoolsCreateOneRunnerForEachJob(t *testing.T) {
	for name, pools := range map[string][]client.ObjectKey{"OlderFirst": {linux, more}, "YoungerFirst": {more, linux}} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, func(s *steading.RunnerPoolSpec) { s.MaxRunners = 2 })
			w.overlap()
			w.poll()
			w.passAll(pools...) // Register both pools with the assignments.
			w.queue(5)
			for range 3 {
				w.another()
				w.passAll(pools...)
			}
			jobs := map[string]int{}
			for _, i := range w.instances() {
				jobs[i.Spec.ForProvider.Job.Handle]++
			}
			if made := w.madeBy(); made["acme-linux"] != 2 || made["acme-more"] != 3 {
				t.Errorf("they made %v", made)
			}
			if len(jobs) != 5 {
				t.Errorf("5 jobs, and runners for %d of them: %v", len(jobs), jobs)
			}
			r := &forgejov1.Runner{}
			w.clock.Step(statusInterval)
			w.passAll(pools...)
			w.must(w.kube.Get(context.Background(), more, r))
			if n := r.Status.AtProvider.Waiting + w.get().Status.AtProvider.Waiting; n != 5 {
				t.Errorf("5 jobs wait, and the pools count %d", n)
			}
		})
	}
}

// TestABlockedPoolReleasesItsJobsToOtherPools checks that a pool that cannot create runners releases the jobs that it only had room for,
// but keeps the jobs that it has already created runners for.
func TestABlockedPoolReleasesItsJobsToOtherPools(t *testing.T) {
	cases := map[string]func(w *world){
		"Paused": func(w *world) {
			r := w.get()
			meta.AddAnnotations(r, map[string]string{meta.AnnotationKeyReconciliationPaused: "true"})
			w.must(w.kube.Update(context.Background(), r))
		},
		"TokenMissing": func(w *world) {
			w.edit(func(s *steading.RunnerPoolSpec) { s.Forgejo.TokenSecretRef.Name = "typo" })
		},
		"ServerUnreachable": func(w *world) {
			w.edit(func(s *steading.RunnerPoolSpec) { s.Forgejo.URL = "http://127.0.0.1:1" })
		},
	}
	for name, spoil := range cases {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			w.overlap()
			w.poll()
			w.passAll(linux, more)
			w.queue(1)
			w.another()
			w.passAll(linux, more) // The older pool creates a runner.
			spoil(w)
			w.passAll(linux)
			w.queue(3)
			for range 2 {
				w.another()
				w.passAll(more, linux, more)
			}
			if made := w.madeBy(); made["acme-linux"] != 1 || made["acme-more"] != 3 {
				t.Errorf("they made %v", made)
			}
		})
	}
}
