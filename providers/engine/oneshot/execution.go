package oneshot

import (
	"context"
	"fmt"
	"io"
	"maps"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/engine/v1alpha1"
	"github.com/steading-dev/steading/providers/engine"
	"github.com/steading-dev/steading/providers/engine/agent"
)

// executionVariable is the environment variable that marks the processes of an Execution with its UID. Docker has no call that kills a
// command, so the agent finds the processes by this variable.
const executionVariable = "STEADING_EXECUTION"

func (t targets) executions() kind[*v1alpha1.Execution] {
	return kind[*v1alpha1.Execution]{
		record:  func(x *v1alpha1.Execution) *v1alpha1.Run { return &x.Status.AtProvider.Run },
		timeout: func(x *v1alpha1.Execution) int32 { return x.Spec.ForProvider.TimeoutSeconds },
		adopt:   func(to, from *v1alpha1.Execution) { to.Status.AtProvider = from.Status.AtProvider },
		prepare: t.prepareExecution,
		abort:   t.killExecution,
		resume:  t.resumeExecution,
	}
}

func (t targets) prepareExecution(ctx context.Context, x *v1alpha1.Execution) (job[*v1alpha1.Execution], error) {
	in, err := t.find(ctx, x.Spec.ForProvider.Workload)
	if err != nil {
		return nil, err
	}
	if state := in.workload.Status.AtProvider.State; state != v1alpha1.WorkloadRunning {
		return nil, errors.Errorf("Workload %s is %s: start it", in.workload.Name, state)
	}
	return func(ctx context.Context, x *v1alpha1.Execution, output io.Writer) error {
		p := x.Spec.ForProvider
		command := engine.Command{Args: p.Command, Env: p.Env, User: p.User, WorkingDir: p.WorkingDir}
		if in.killable() {
			command.Env = map[string]string{executionVariable: string(x.UID)}
			maps.Copy(command.Env, p.Env)
		}
		command.Record = func(id string) error {
			x.Status.AtProvider.ID = id
			// Include the UID, so that the patch cannot apply to a later Execution with the same name.
			patch := fmt.Appendf(nil, `{"metadata":{"uid":%q},"status":{"atProvider":{"id":%q}}}`, x.UID, id)
			return t.client.Status().Patch(ctx, x.DeepCopy(), client.RawPatch(types.MergePatchType, patch))
		}
		streams := engine.Streams{Stdout: output, Stderr: output}
		if p.Stdin != "" {
			streams.Stdin = strings.NewReader(p.Stdin)
		}
		code, err := in.engine.Exec(ctx, in.id, command, streams)
		if err != nil {
			return t.awaitExit(ctx, x, err)
		}
		return exited(x, code)
	}, nil
}

// killable reports whether commands in the workload can be killed. That requires the agent, which cannot run in a virtual machine or a raw
// workload.
func (in target) killable() bool {
	host := in.workload.Spec.ForProvider.Host
	return in.node.Status.AtProvider.Type != "virt" && (host == nil || !host.Raw)
}

func (t targets) killExecution(ctx context.Context, x *v1alpha1.Execution) error {
	in, err := t.find(ctx, x.Spec.ForProvider.Workload)
	if err != nil {
		return err
	}
	if !in.killable() {
		return errors.New("a command in a virtual machine or a raw workload cannot be killed")
	}
	return agent.Container{Engine: in.engine, ID: in.id}.Kill(ctx, x.Spec.ForProvider.User, executionVariable, string(x.UID))
}

func (t targets) resumeExecution(ctx context.Context, x *v1alpha1.Execution, _ io.Writer) error {
	return t.awaitExit(ctx, x, errInterrupted)
}

// awaitExit polls the node for the exit code of a command whose Exec call was interrupted, until ctx times out. The command's further
// output is lost. If the node has no record of the command, awaitExit returns the error that interrupted the Exec call.
func (t targets) awaitExit(ctx context.Context, x *v1alpha1.Execution, interruption error) error {
	if x.Status.AtProvider.ID == "" {
		return interruption
	}
	return wait.PollUntilContextCancel(ctx, recheck, true, func(ctx context.Context) (bool, error) {
		var code int
		in, err := t.find(ctx, x.Spec.ForProvider.Workload)
		if err == nil {
			code, err = in.engine.WaitExec(ctx, in.id, x.Status.AtProvider.ID)
		}
		switch {
		case err == nil:
			return true, exited(x, code)
		case errors.Is(err, engine.ErrNotFound), kerrors.IsNotFound(err):
			return true, interruption
		default:
			return false, nil
		}
	})
}

func exited(x *v1alpha1.Execution, code int) error {
	x.Status.AtProvider.ExitCode = new(int32(code)) //nolint:gosec // An exit code fits into an int32.
	if code != 0 {
		return errors.Errorf("the command exited with code %d: see status.atProvider.output", code)
	}
	return nil
}
