package move

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"

	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/allowlist"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/power"
	"github.com/steading-dev/steading/internal/client/trace"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
	"github.com/steading-dev/steading/kubectl/cli/traceprint"
)

// The probe is a small, stopped and empty environment on the target. Only a pod in an environment's namespace can show that the target
// pulls the image of the backup pods, and that they reach the bucket.

// probeLabel on a probe names the environment that is being moved.
const probeLabel = "steading.dev/move-check"

// probeName returns the same name in each run, so that a run finds the probe of a killed run.
func (r *run) probeName() string {
	return fmt.Sprintf("move-check-%.4x", sha256.Sum256([]byte(r.subject.Name)))
}

func (r *run) probeOf(e *steading.Environment) *steading.Environment {
	probe := &steading.Environment{
		ObjectMeta: metav1.ObjectMeta{
			Namespace: e.Namespace, Name: r.probeName(),
			Labels: map[string]string{probeLabel: e.Name}, Annotations: map[string]string{names.AnnotationSkipFinalExport: "true"},
		},
		Spec: steading.EnvironmentSpec{
			Type: steading.TypeRuntime, State: steading.StateStopped, ContextRef: &steading.ContextReference{Name: r.On},
			Size: steading.MustResources("500m", "512Mi", "2Gi"), Expose: steading.Expose{Enabled: new(false)},
			Runtime: &steading.Runtime{}, Network: e.Spec.Network.DeepCopy(),
		},
	}
	if caps := e.Status.Caps; caps != nil {
		probe.Spec.Size = new(probe.Spec.Size.Min(*caps))
	}
	if n := probe.Spec.Network; n != nil {
		n.Egress = allowlist.WithoutCredentials(n.Egress)
	}
	for _, c := range e.Spec.Containers() { // The image never runs, but admission must allow it.
		probe.Spec.Runtime.Image = cmp.Or(probe.Spec.Runtime.Image, c.Image)
	}
	if probe.Spec.Runtime.Image == "" {
		probe.Spec.Version = e.Spec.Version
	}
	return probe
}

// probeTarget returns an error if the backup pods do not work on the target.
func (r *run) probeTarget(ctx context.Context, e *steading.Environment) (err error) {
	terminal.Sayf(r.Err, "Checking that context %s can read backups", r.On)
	probe := r.probeOf(e)
	if err := r.Caller.CreateEnvironment(ctx, probe, client.DryRunNone); err != nil {
		return fmt.Errorf("cannot create the temporary environment %s: %w", probe.Name, err)
	}
	defer func() {
		if ctx.Err() != nil {
			err = errors.Join(err, r.Caller.Discard(ctx, client.RefOf(probe)))
			return
		}
		err = errors.Join(err, r.deleteProbe(ctx))
	}()
	last, err := traceprint.Await(ctx, r.Caller, probe, 0, io.Discard, func(c *trace.Chain) bool {
		now, _ := c.Claim.(*steading.Environment)
		return c.Failed() || power.Stopped(now) && c.Reached(power.Change{State: steading.StateStopped})
	})
	switch {
	case err != nil:
		return err
	case last.Refused(): // A full quota must not prevent a move, which needs no further quota.
		terminal.Sayf(r.Err, "Skipped, because the tenant cannot have a temporary environment there (%s). If the restore fails, the move can be reversed.", last.Cause.Reason)
		return nil
	case last.Failed():
		now, _ := last.Claim.(*steading.Environment)
		return fmt.Errorf("an empty environment fails on context %s: %s", r.On, now.Status.Message)
	}
	if _, err := r.Caller.CheckBackup(ctx, probe); err != nil {
		return fmt.Errorf("context %s cannot read backups: %w", r.On, err)
	}
	return nil
}

// deleteProbe deletes the probe if it exists, and waits until it has released its quota.
func (r *run) deleteProbe(ctx context.Context) error {
	probe, err := client.Get[steading.Environment](ctx, r.Caller, client.Ref{Resource: client.Environments, Namespace: r.subject.Namespace, Name: r.probeName()})
	if kerrors.IsNotFound(err) || err == nil && probe.Labels[probeLabel] != r.subject.Name {
		return nil
	}
	if err == nil {
		err = r.Caller.DeleteEnvironment(ctx, probe, client.DeleteOptions{})
	}
	if err == nil {
		err = r.awaitGone(ctx, probe, io.Discard)
	}
	if err != nil {
		return fmt.Errorf("cannot delete the temporary environment %s: %w", r.probeName(), err)
	}
	return nil
}
