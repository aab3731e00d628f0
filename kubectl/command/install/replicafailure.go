package install

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	jsonpatch "gopkg.in/evanphx/json-patch.v4"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/quotaerror"
	"github.com/steading-dev/steading/kubectl/command/install/helm"
)

const (
	// A ReplicaSet has failed once it has reported ReplicaFailure in failedPolls consecutive polls. A shorter failure can result from a
	// ServiceAccount or a webhook that is not ready yet.
	failedPolls, replicaPollInterval = 8, 2 * time.Second
	// annotationRetry is changed to make a controller process an object again.
	annotationRetry = "steading.dev/looked-at"
	// platformPods selects the pods of Steading's chart and of its packages, and their ReplicaSets.
	platformPods = labelPartOf + "=" + partOf
)

var replicaSets = client.NewRef("apps", "v1", "replicasets")

// A replicaWatch finds the ReplicaSets that cannot create their pods.
type replicaWatch struct {
	caller     *client.Client
	selector   string
	namespaces []string
	// ignored holds the ReplicaSets that the current step may replace.
	ignored map[types.UID]bool
	// failures counts the consecutive polls in which each ReplicaSet has reported a failure.
	failures map[types.UID]int
}

func watchReplicas(c *client.Client, selector string, namespaces ...string) *replicaWatch {
	return &replicaWatch{caller: c, selector: selector, namespaces: namespaces, ignored: map[types.UID]bool{}}
}

// watchRelease watches the ReplicaSets of a release that Helm is about to apply. If the release changes, it ignores the existing
// ReplicaSets, so that their failure does not stop the upgrade that fixes it.
func watchRelease(ctx context.Context, c *client.Client, r helm.Release) *replicaWatch {
	w := watchReplicas(c, "app.kubernetes.io/instance="+r.Last.Name, r.Last.Namespace)
	if r.Last.Name == partOf {
		w = watchReplicas(c, platformPods, r.Last.Namespace, names.SystemNamespace)
	}
	if r.Last.Version != r.Chart.Version || !jsonpatch.Equal(r.Last.Values, r.Values) {
		for _, rs := range w.list(ctx) {
			w.ignored[rs.UID] = true
		}
	}
	return w
}

// list ignores errors, because the caller's wait reports an unreachable cluster.
func (w *replicaWatch) list(ctx context.Context) (all []appsv1.ReplicaSet) {
	for _, namespace := range w.namespaces {
		found, _ := list[appsv1.ReplicaSet](ctx, w.caller, selected(replicaSets.Named(namespace, ""), w.selector, ""))
		all = append(all, found...)
	}
	return all
}

// during runs do. If a ReplicaSet fails meanwhile, it cancels do and returns the cluster's message.
func (w *replicaWatch) during(ctx context.Context, do func(context.Context) error) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	var (
		polling sync.WaitGroup
		failure error
	)
	polling.Go(func() {
		for failure == nil && client.Sleep(ctx, replicaPollInterval) {
			failure = w.poll(ctx)
		}
		cancel()
	})
	err := do(ctx)
	cancel()
	polling.Wait()
	if err == nil {
		return nil
	}
	return cmp.Or(failure, err)
}

// poll returns an error if a ReplicaSet keeps failing.
func (w *replicaWatch) poll(ctx context.Context) error {
	earlier := w.failures
	w.failures = map[types.UID]int{}
	for _, rs := range w.list(ctx) {
		message := replicaFailure(rs)
		if message == "" || w.ignored[rs.UID] {
			continue
		}
		w.failures[rs.UID] = earlier[rs.UID] + 1
		if w.failures[rs.UID] >= failedPolls {
			return fmt.Errorf("the cluster rejects the pods of %s in namespace %s: %s\n%s", rs.Name, rs.Namespace, message, rejectionAdvice)
		}
		// The controller backs off for up to 16 minutes, so the condition may predate a fix. A change makes it retry at once.
		retry := object{ObjectMeta: metav1.ObjectMeta{Annotations: map[string]string{annotationRetry: time.Now().Format(time.RFC3339Nano)}}}
		_ = w.caller.Patch(ctx, replicaSets.Named(rs.Namespace, rs.Name), retry) // Ignore the error: the next poll repeats the request.
	}
	return nil
}

// replicaFailure returns the reason why a ReplicaSet cannot create a pod, or "". It ignores a quota whose usage is still being computed.
func replicaFailure(rs appsv1.ReplicaSet) string {
	i := slices.IndexFunc(rs.Status.Conditions, func(c appsv1.ReplicaSetCondition) bool {
		return c.Type == appsv1.ReplicaSetReplicaFailure && c.Status == corev1.ConditionTrue && !quotaerror.Uncounted(c.Message)
	})
	if i < 0 {
		return ""
	}
	return rs.Status.Conditions[i].Message
}
