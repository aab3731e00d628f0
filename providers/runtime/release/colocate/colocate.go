package colocate

import (
	"context"
	"encoding/json"
	"slices"
	"sync"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
)

const (
	// grace is how long to wait for the scheduler before intervening.
	grace = 10 * time.Second
	// surveyEvery is the minimum interval between two node surveys for a stack that is not moved.
	surveyEvery = 30 * time.Second
	// minMoveDelay and maxMoveDelay bound the delay between two moves of a stack. The delay doubles with each move. Otherwise a node limit
	// that the survey cannot detect would restart the stack continuously.
	minMoveDelay, maxMoveDelay = 15 * time.Second, 30 * time.Minute
	// lostAfter is how long a pod may exceed its grace period before its node is considered lost.
	lostAfter = time.Minute
)

const (
	labelInstance = "app.kubernetes.io/instance"
	// annotationMoved is the pod template annotation that holds the time of the last move.
	annotationMoved = "steading.dev/moved"
	// annotationAvoids marks a Deployment whose pods avoid nodes. It is needed because cached Deployments have no pod template.
	annotationAvoids = "steading.dev/avoids-nodes"
)

// A Cluster holds a cached and an uncached reader with the provider's permissions.
type Cluster struct{ Cache, Live client.Reader }

// A Colocator tracks how often each stack was moved since it was last ready. Its zero value is ready for use.
type Colocator struct{ records sync.Map }

type record struct {
	moves   int
	next    time.Time
	problem string
	limits  volumeLimits
}

// A Plan holds the result of [Colocator.Observe].
type Plan struct {
	// Problem explains why pods are unscheduled, if the scheduler's message would be misleading.
	Problem string
	// Again is the delay after which to observe again even if nothing changes, or zero.
	Again time.Duration

	change []appsv1.Deployment
	avoid  []string
	// restarts is true if applying the plan restarts pods. It is false for a stack that has no pods.
	restarts bool
}

// Changes reports whether the plan has to be applied.
func (p Plan) Changes() bool { return len(p.change) > 0 }

// Restarts reports whether applying the plan restarts pods.
func (p Plan) Restarts() bool { return p.restarts }

// Forget discards the state for an environment's namespace.
func (g *Colocator) Forget(namespace string) { g.records.Delete(namespace) }

func (g *Colocator) recordOf(namespace string) record {
	stored, _ := g.records.Load(namespace)
	r, _ := stored.(record)
	return r
}

// Observe returns the plan for a stack whose rollout is not complete. The parameter served is true if the stack has been ready since its
// last start. Observe reads only the cache unless a pod has been unschedulable for a while.
func (g *Colocator) Observe(ctx context.Context, c Cluster, p v1alpha1.ReleaseParameters, served bool, now time.Time) (Plan, error) {
	s, err := read(ctx, c.Cache, p, served)
	if err != nil || len(s.waiting) == 0 {
		return Plan{}, err
	}
	if len(s.holding) > 0 {
		return held(s, now), nil
	}
	r := g.recordOf(p.Namespace)
	if left := max(s.waitsSince().Add(grace).Sub(now), r.next.Sub(now)); left > 0 {
		return Plan{Problem: r.problem, Again: left}, nil
	}
	// Read again without the cache. Wait if no pod is scheduled and some are still being processed, because such a pod may be waiting for
	// its volume on a node.
	if s, err = read(ctx, c.Live, p, served); err != nil || len(s.waiting) == 0 || len(s.holding) > 0 || len(s.placed) == 0 && len(s.undecided) > 0 {
		return Plan{Again: grace}, err
	}
	found, err := takeSurvey(ctx, c, s)
	var d decision
	switch {
	case kerrors.IsForbidden(err): // The credential may not list nodes. Keep the scheduler's message.
	case err != nil:
		return Plan{}, err
	default:
		r.limits = r.limits.observe(s, found)
		r.limits.mark(found)
		d = decide(s, found)
	}
	plan := Plan{Problem: d.problem, Again: surveyEvery}
	r.problem = d.problem
	if d.move {
		plan.change, plan.avoid, plan.restarts = s.deployments, d.avoid, true
	} else {
		r.next = now.Add(surveyEvery)
	}
	g.records.Store(p.Namespace, r)
	return plan, nil
}

// held returns a plan that waits for pods that cannot be moved. It does not delete the pods of a lost node, which may still be writing to
// the volumes.
func held(s *stack, now time.Time) Plan {
	plan := Plan{Again: lostAfter}
	if slices.ContainsFunc(s.holding, func(pod corev1.Pod) bool {
		return pod.DeletionTimestamp != nil && now.Sub(pod.DeletionTimestamp.Time) > lostAfter
	}) {
		plan.Problem = "the services are waiting for old pods whose node has not confirmed their termination: " +
			"if the node is lost, ask the operator to delete the Node or to add the taint node.kubernetes.io/out-of-service"
	}
	return plan
}

// Stopped returns a plan that removes the node restrictions from a stopped stack.
func Stopped(ctx context.Context, cache client.Reader, p v1alpha1.ReleaseParameters) (Plan, error) {
	s, err := read(ctx, cache, p, false)
	return Plan{change: slices.DeleteFunc(s.deployments, func(d appsv1.Deployment) bool { return d.Annotations[annotationAvoids] == "" })}, err
}

func read(ctx context.Context, from client.Reader, p v1alpha1.ReleaseParameters, served bool) (*stack, error) {
	s, deployments, pods := &stack{served: served}, &appsv1.DeploymentList{}, &corev1.PodList{}
	for _, l := range []client.ObjectList{deployments, pods} {
		if err := from.List(ctx, l, client.InNamespace(p.Namespace), client.MatchingLabels{labelInstance: p.ReleaseName}); err != nil {
			return s, errors.Wrapf(err, "cannot list the workloads in namespace %s", p.Namespace)
		}
	}
	s.deployments = deployments.Items
	s.add(pods.Items...)
	return s, nil
}

// Apply applies a plan by patching the stack's Deployments. It restarts pods through their template, because the deployer may not delete
// pods.
func (g *Colocator) Apply(ctx context.Context, deployer client.Writer, plan Plan, now time.Time) error {
	patch := client.RawPatch(types.MergePatchType, plan.patch(now))
	for i := range plan.change {
		if err := deployer.Patch(ctx, &plan.change[i], patch); client.IgnoreNotFound(err) != nil {
			return errors.Wrapf(err, "cannot change the node affinity of Deployment %s", plan.change[i].Name)
		}
	}
	if plan.restarts {
		namespace := plan.change[0].Namespace
		r := g.recordOf(namespace)
		r.next = now.Add(min(minMoveDelay<<min(r.moves, 10), maxMoveDelay))
		r.moves++
		g.records.Store(namespace, r)
	}
	return nil
}

func (p Plan) patch(now time.Time) []byte {
	type object = map[string]any
	var (
		nodes *corev1.NodeAffinity
		mark  *string
	)
	if len(p.avoid) > 0 {
		mark = new("true")
		nodes = &corev1.NodeAffinity{RequiredDuringSchedulingIgnoredDuringExecution: &corev1.NodeSelector{NodeSelectorTerms: []corev1.NodeSelectorTerm{{
			MatchExpressions: []corev1.NodeSelectorRequirement{{Key: corev1.LabelHostname, Operator: corev1.NodeSelectorOpNotIn, Values: p.avoid}},
		}}}}
	}
	raw, _ := json.Marshal(object{ //nolint:errchkjson // Strings and Kubernetes types always encode.
		"metadata": object{"annotations": object{annotationAvoids: mark}},
		"spec": object{"template": object{
			"metadata": object{"annotations": object{annotationMoved: now.UTC().Format(time.RFC3339)}},
			"spec":     object{"affinity": object{"nodeAffinity": nodes}},
		}},
	})
	return raw
}
