// Package bundlerequest implements the BundleRequest controller. It lists the files in a bundle, or writes the bundle as one file that an owner
// can download.
//
// Reading a bundle takes too long for a reconcile, so it runs in the background. After a restart of the provider, it starts over.
package bundlerequest

import (
	"context"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/providers/backup/catalog"
	"github.com/steading-dev/steading/providers/backup/transfer/failure"
	"github.com/steading-dev/steading/providers/internal/framework"
)

const (
	// requestTTL is how long a request and its file are retained after completion.
	requestTTL = time.Hour
	// workLimit is the timeout for a job whose connection hangs, and for a request that never leaves the queue.
	workLimit = 6 * time.Hour
	// maxJobs is the maximum number of concurrent jobs. One tenant may use half of them.
	maxJobs = 4
	// maxAnswers bounds the listings that one tenant's requests hold, in memory and in etcd.
	maxAnswers = 20
	// firstPoll is the delay before a job's result is first polled. The interval then grows up to lastPoll.
	firstPoll, lastPoll = 50 * time.Millisecond, 3 * time.Second
)

// Setup adds the controller.
func Setup(mgr manager.Manager, o framework.Options, catalogs *catalog.Catalogs) error {
	r := &reconciler{client: mgr.GetClient(), clock: o.Clock, catalogs: catalogs, jobs: map[types.NamespacedName]*job{}}
	return framework.Controller[*v1alpha1.BundleRequest]{Name: "bundlerequest", Reconciler: r}.Setup(mgr, o)
}

type reconciler struct {
	client   client.Client
	clock    clock.PassiveClock
	catalogs *catalog.Catalogs

	mu   sync.Mutex
	jobs map[types.NamespacedName]*job
}

// A job holds the background work for one BundleRequest. It is retained until the request is deleted, so that a stale cache does not start
// the work again.
type job struct {
	request *v1alpha1.BundleRequest
	began   time.Time
	cancel  context.CancelFunc
	written atomic.Int64
	// done is set after answer and err have been set.
	done   atomic.Bool
	answer []byte
	err    error
}

// Reconcile processes a request once, and later deletes it. A failure is reported as the result instead of being retried, because a user is
// waiting.
func (r *reconciler) Reconcile(ctx context.Context, req reconcile.Request) (reconcile.Result, error) {
	q := &v1alpha1.BundleRequest{}
	if err := r.client.Get(ctx, req.NamespacedName, q); client.IgnoreNotFound(err) != nil {
		return reconcile.Result{}, err
	}
	if err := r.forgetOther(ctx, req.NamespacedName, q.UID); err != nil || q.UID == "" {
		return reconcile.Result{}, err
	}
	end := q.CreationTimestamp.Add(workLimit + requestTTL)
	if q.Status.CompletedAt != nil {
		end = q.Status.CompletedAt.Add(requestTTL)
	}
	left := end.Sub(r.clock.Now())
	if left <= 0 {
		return reconcile.Result{}, client.IgnoreNotFound(r.client.Delete(ctx, q, client.Preconditions{UID: &q.UID}))
	}
	if q.Status.Phase.Final() {
		return reconcile.Result{RequeueAfter: left}, nil
	}
	status, again := r.statusOf(r.jobFor(ctx, q))
	if status.Phase == q.Status.Phase && status.Message == q.Status.Message {
		return reconcile.Result{RequeueAfter: again}, nil
	}
	q.Status = status
	return errors.SilentlyRequeueOnConflict(reconcile.Result{RequeueAfter: again}, client.IgnoreNotFound(r.client.Status().Update(ctx, q)))
}

// forgetOther cancels the job for key, and deletes its download file, if the job's request no longer exists. present is the UID of the
// request that now has this key, if any. The catalog's hourly sweep deletes any files that are missed here.
func (r *reconciler) forgetOther(ctx context.Context, key types.NamespacedName, present types.UID) error {
	r.mu.Lock()
	j := r.jobs[key]
	gone := j != nil && j.request.UID != present
	if gone {
		j.cancel()
		delete(r.jobs, key)
	}
	r.mu.Unlock()
	if !gone || j.request.Spec.Type != v1alpha1.RequestFile {
		return nil
	}
	tenant, _ := names.TenantOf(key.Namespace)
	c, err := r.catalogs.Open(ctx, tenant)
	if err != nil {
		return err
	}
	return c.SweepDownloads(ctx)
}

// jobFor returns the request's job, and starts the job if the concurrency limits allow it. It returns nil while the request has to wait.
func (r *reconciler) jobFor(ctx context.Context, q *v1alpha1.BundleRequest) *job {
	r.mu.Lock()
	defer r.mu.Unlock()
	key := client.ObjectKeyFromObject(q)
	var all, own, listed int
	for of, j := range r.jobs {
		switch {
		case of == key:
			return j
		case j.done.Load() && (j.request.Spec.Type == v1alpha1.RequestList || j.err != nil):
			listed += sameTenant(of, key)
		case j.done.Load(): // A finished download still counts: its file stays in the bucket.
			own += sameTenant(of, key)
		default:
			all, own = all+1, own+sameTenant(of, key)
		}
	}
	if all >= maxJobs || own >= maxJobs/2 || listed >= maxAnswers {
		return nil
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), workLimit)
	j := &job{request: q.DeepCopy(), began: r.clock.Now(), cancel: cancel}
	r.jobs[key] = j
	go func() {
		defer cancel()
		j.answer, j.err = j.run(ctx, r.catalogs)
		j.done.Store(true)
	}()
	return j
}

func sameTenant(a, b types.NamespacedName) int {
	if a.Namespace == b.Namespace {
		return 1
	}
	return 0
}

func (r *reconciler) statusOf(j *job) (v1alpha1.BundleRequestStatus, time.Duration) {
	now := r.clock.Now()
	switch {
	case j == nil:
		message := fmt.Sprintf("waiting for its turn: a tenant can run %d listings or downloads at a time; kubectl get bundlerequests shows them", maxJobs/2)
		return v1alpha1.BundleRequestStatus{Phase: v1alpha1.Pending, Message: message}, lastPoll
	case !j.done.Load():
		status, age := v1alpha1.BundleRequestStatus{Phase: v1alpha1.Running}, now.Sub(j.began)
		if age > time.Second {
			status.Message = "reading the backup"
			if n := j.written.Load(); n > 0 {
				status.Message = "encrypting the backup to your key: " + catalog.Size(n)
			}
		}
		return status, min(max(age/2, firstPoll), lastPoll)
	case j.err != nil:
		return v1alpha1.BundleRequestStatus{
			Phase: v1alpha1.Failed, Reason: failure.Reason(j.err), Message: framework.CleanMessage(j.err.Error()), CompletedAt: new(metav1.NewTime(now)),
		}, requestTTL
	default:
		return v1alpha1.BundleRequestStatus{Phase: v1alpha1.Complete, Answer: j.answer, CompletedAt: new(metav1.NewTime(now))}, requestTTL
	}
}
