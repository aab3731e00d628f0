package up

import (
	"cmp"
	"context"
	"strings"
	"time"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/client"
	"github.com/steading-dev/steading/kubectl/terminal"
	"github.com/steading-dev/steading/kubectl/trace"
)

const (
	// maxLastLines is the number of log lines that are printed after the cause of a failure.
	maxLastLines = 20
	logTimeout   = 15 * time.Second
)

// lastLines returns the end of the failed container's log. It is empty if the log cannot be read, since the cause already explains how to
// try again.
func (o *Options) lastLines(ctx context.Context, e *steading.Environment, cause *trace.Cause) terminal.Rows {
	if !hasLog(e, cause) {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, logTimeout)
	defer cancel()
	log := &strings.Builder{}
	err := o.Caller.Logs(ctx, client.ArgumentFor(e), client.Selector{Service: cause.Service()}, client.LogOptions{TailLines: new(int64(maxLastLines))}, log)
	if err != nil || log.Len() == 0 {
		return nil
	}
	table := terminal.Rows{{"The last lines of " + cmp.Or(cause.Service(), "the runtime") + ":"}}
	for line := range strings.Lines(log.String()) {
		table.Add("| " + strings.TrimRight(line, "\r\n"))
	}
	return table
}

// hasLog reports whether the cause is a service or the runtime that has run. After a rollback, the log would be the earlier version's.
func hasLog(e *steading.Environment, cause *trace.Cause) bool {
	if cause == nil || cause.Service() == "" && (e.Spec.ServicesAlone() || len(e.Spec.Components) > 0) {
		return false
	}
	return cause.Reason == string(steading.ReasonContainerCrashing) || cause.Reason == string(steading.ReasonCheckFailing)
}
