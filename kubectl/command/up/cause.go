package up

import (
	"context"
	"errors"
	"fmt"
	"io"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/trace"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
	"github.com/steading-dev/steading/kubectl/cli/traceprint"
	"github.com/steading-dev/steading/kubectl/command/containercmd"
)

// details returns the writer for the output that can quote a service's log.
func (r *rollout) details() io.Writer {
	if r.private != nil {
		return r.private
	}
	return r.Err
}

// sayCause prints why the services are not running, with the last lines of the failed service's log.
func (r *rollout) sayCause(ctx context.Context, e *steading.Environment, last *trace.Chain) {
	s := terminal.NewScreen(r.details())
	s.Gap()
	traceprint.Why(s, last)
	s.Block(terminal.Cut, r.lastLines(ctx, e, last.Cause))
	_ = s.Flush() // The command fails in any case.
	r.sayPublicCause(last)
}

// sayPublicCause prints the cause without any output of a container, if the details go to another writer. last may be nil.
func (r *rollout) sayPublicCause(last *trace.Chain) {
	if r.private == nil || last == nil || last.Cause == nil {
		return
	}
	table := terminal.Rows{{"Cause", last.CauseWithoutOutput()}}
	if last.Cause.Advice != "" {
		table.Add("To do", last.Cause.Advice)
	}
	s := terminal.NewScreen(r.Err)
	s.Gap()
	s.Block(terminal.Wrap, table)
	_ = s.Flush() // The command fails in any case.
}

// withoutOutput replaces the error of a failed restart, which can quote a hook's output, if the details go to another writer.
func (r *rollout) withoutOutput(err error) error {
	if r.private == nil || !errors.As(err, new(containercmd.StartError)) {
		return err
	}
	terminal.Say(r.private, err.Error())
	return fmt.Errorf("a service has failed to restart: run kubectl steading why %s", client.NameOf(r.claim))
}
