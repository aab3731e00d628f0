// Package draft evaluates an environment with a temporary Planned claim, which returns admission's decision and deploys nothing.
package draft

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/rand"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/trace"
)

const (
	// draftLabel marks the temporary claims of plan.
	draftLabel = "steading.dev/draft"
	// draftLifetime is the age after which a draft, the temporary claim of a plan, is assumed to have been left behind by a killed command.
	draftLifetime = time.Hour
)

// A Result is the result of a plan: the steps that the platform would take, and admission's decision.
type Result struct {
	Steps   []string
	Verdict steading.PlanVerdict
}

// draftOf returns a temporary Planned claim, which shows what would happen to an environment without deploying anything.
func draftOf(e *steading.Environment) *steading.Environment {
	draft := &steading.Environment{Spec: *e.Spec.DeepCopy(), ObjectMeta: metav1.ObjectMeta{
		Namespace: e.Namespace, Name: "plan-" + rand.String(8),
		Labels: map[string]string{draftLabel: "true"}, Annotations: map[string]string{names.AnnotationPlanFor: e.Name},
	}}
	draft.Spec.State, draft.Spec.From = steading.StatePlanned, nil
	return draft
}

// Evaluate creates a draft of an environment, waits for its plan, and deletes the draft, even after an interrupt.
func Evaluate(ctx context.Context, c *client.Client, e *steading.Environment, timeout time.Duration) (Result, error) {
	draft := draftOf(e)
	if stored, err := client.Get[steading.Environment](ctx, c, client.RefOf(e)); err == nil { // A new environment retains nothing.
		if sizes := retainedSizes(stored, e); len(sizes) > 0 {
			draft.Annotations[names.AnnotationPlanRetained] = strings.Join(sizes, ",")
		}
	}
	return evaluate(ctx, c, draft, timeout)
}

// EvaluateMove is like [Evaluate], for moving an existing environment with its retained volumes to the context in its spec.
func EvaluateMove(ctx context.Context, c *client.Client, e *steading.Environment, timeout time.Duration) (Result, error) {
	draft := draftOf(e)
	draft.Annotations[names.AnnotationPlanMove] = "true"
	var sizes []string
	for _, v := range e.Status.KeptVolumes {
		sizes = append(sizes, strconv.FormatInt(v.Size.Value(), 10))
	}
	draft.Annotations[names.AnnotationPlanRetained] = strings.Join(sizes, ",")
	return evaluate(ctx, c, draft, timeout)
}

func evaluate(ctx context.Context, c *client.Client, draft *steading.Environment, timeout time.Duration) (answer Result, err error) {
	sweep(ctx, c, draft.Namespace)
	lasting := context.WithoutCancel(ctx)
	if err := c.CreateEnvironment(lasting, draft, client.DryRunNone); err != nil {
		return answer, err
	}
	defer func() {
		if failure := c.Delete(lasting, client.RefOf(draft)); failure != nil {
			err = fmt.Errorf("cannot delete the temporary environment %s in %s; delete it with kubectl: %w", draft.Name, draft.Namespace, failure)
		}
	}()
	ctx, cancel := client.WithTimeout(ctx, timeout)
	defer cancel()
	err = trace.Until(ctx, c, client.RefOf(draft), func(now *trace.Chain) bool {
		if planned, ok := now.Claim.(*steading.Environment); ok && planned.Status.PlanVerdict != nil {
			answer = Result{Steps: planned.Status.Plan, Verdict: *planned.Status.PlanVerdict}
		}
		return len(answer.Steps) > 0
	})
	if errors.Is(err, context.DeadlineExceeded) {
		return Result{}, fmt.Errorf("admission did not answer within %s: ask an operator to check that the composition function and provider-runtime are running", timeout)
	}
	return answer, err
}

// sweep deletes the temporary claims that killed plan commands have left behind. It ignores errors, because the next plan tries again.
func sweep(ctx context.Context, c *client.Client, namespace string) {
	drafts, _ := client.List[*steading.Environment](ctx, c, client.Ref{Resource: client.Environments, Namespace: namespace, Labels: draftLabel})
	for _, d := range drafts {
		if Is(d) && d.Status.Phase == steading.EnvironmentRegistered && time.Since(d.CreationTimestamp.Time) > draftLifetime {
			_ = c.Delete(ctx, client.RefOf(d))
		}
	}
}

// Is reports whether a claim is a temporary claim created by [Evaluate]. A claim that has been placed is never a draft, since it may have
// data.
func Is(claim client.Claim) bool {
	e, ok := claim.(*steading.Environment)
	return ok && e.Labels[draftLabel] != "" && e.Spec.State == steading.StatePlanned && e.Status.Context == nil
}
