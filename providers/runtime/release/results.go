package release

import (
	"context"
	"encoding/json"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/agent"
	"github.com/steading-dev/steading/agent/service"
	"github.com/steading-dev/steading/agent/termination"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/providers/runtime/release/rollout"
)

const (
	// resultRetry is the delay after the first failed query for a task's result. The delay grows quickly, because the node may be
	// unreachable for a long time.
	resultRetry, resultBackoff = 2 * time.Second, 4
	// resultTTL is how long a query stays in memory.
	resultTTL = 24 * time.Hour
)

// A resultQuery holds the in-pod agent's response for one run of a task's container. The response does not change during that run.
type resultQuery struct {
	answered bool
	result   *termination.Result
	// failed is the time of the last failed query, and delay is the wait before the next query.
	failed time.Time
	delay  time.Duration
}

// resultReader returns a reader that queries the in-pod agent once for each run of a container. A failed query does not fail the
// reconcile, because an unreachable node must not prevent a stop or a change.
func (e *external) resultReader(ctx context.Context, release string) rollout.ResultReader {
	return func(pod *corev1.Pod, containerID string) *termination.Result {
		key := release + " " + containerID
		stored, _ := e.results.Get(key)
		q, _ := stored.(resultQuery)
		if !q.answered && e.o.Clock.Since(q.failed) >= q.delay {
			result, err := e.cluster.repeatResult(ctx, pod)
			if err == nil {
				q = resultQuery{answered: true, result: result}
			} else {
				q = resultQuery{failed: e.o.Clock.Now(), delay: max(resultRetry, q.delay*resultBackoff)}
			}
			e.results.Set(key, q, resultTTL)
		}
		// Longer delays are left to the poll interval, which a requeue would replace.
		if !q.answered && q.delay < time.Minute {
			e.resultAgain = resultRetry
		}
		return q.result
	}
}

func (c connectedCluster) repeatResult(ctx context.Context, pod *corev1.Pod) (result *termination.Result, _ error) {
	out, err := c.Exec(ctx, pod.Namespace, pod.Name, names.ServiceContainer, []string{agent.Path, service.RepeatCommand})
	if err != nil {
		return nil, err
	}
	err = json.Unmarshal(out, &result)
	return result, errors.Wrap(err, "cannot read the agent's response")
}
