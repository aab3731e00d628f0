package onejob

import (
	"context"
	"fmt"
	"net"
	"os"
	"time"

	"sigs.k8s.io/yaml"

	"github.com/steading-dev/steading/test/fakes/forgejo/internal/wire"
)

// A payload describes what a fake job does.
type payload struct {
	Sleep  string   `json:"sleep"`
	Log    []string `json:"log"`
	Dial   []string `json:"dial"`
	Touch  string   `json:"touch"`
	Result string   `json:"result"`

	sleep time.Duration
}

// The values of a payload's result.
const (
	success = "success"
	failure = "failure"
	crash   = "crash"
	hang    = "hang"
	silent  = "silent"
)

// parse parses a payload. An invalid payload becomes a failing job, whose log explains the error.
func parse(raw []byte) payload {
	p := payload{Result: success, Sleep: "0s"}
	err := yaml.UnmarshalStrict(raw, &p)
	if err == nil {
		p.sleep, err = time.ParseDuration(p.Sleep)
	}
	if err == nil {
		switch p.Result {
		case success, failure, crash, hang, silent:
		default:
			err = fmt.Errorf("there is no result %q", p.Result)
		}
	}
	if err != nil {
		return payload{Result: failure, Log: []string{"cannot read the payload: " + err.Error()}}
	}
	return p
}

// A report holds the data to report for a task, and how much of it the server has acknowledged.
type report struct {
	*runner
	state wire.TaskState
	rows  []wire.LogRow
	acked int64
}

// run runs a task until it finishes, the server cancels it, or the runner is stopped.
func (r *runner) run(ctx context.Context, t *wire.Task) error {
	p := parse(t.WorkflowPayload)
	now := r.Clock.Now()
	rep := &report{runner: r, state: wire.TaskState{ID: t.ID, StartedAt: &now}}
	for _, address := range p.Dial {
		p.Log = append(p.Log, dial(ctx, address))
	}
	for _, line := range p.Log {
		rep.rows = append(rep.rows, wire.LogRow{Time: now, Content: line})
		r.say("%s", line)
	}
	end, ticks := r.Clock.After(min(p.sleep, r.Timeout)), r.Clock.NewTicker(r.ReportInterval)
	defer ticks.Stop()
	if p.Result == hang || p.Result == silent {
		end = nil
	}
	for {
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-r.Stop:
			return rep.finish(ctx, wire.Failure)
		case <-end:
			if p.sleep > r.Timeout {
				return rep.finish(ctx, wire.Cancelled)
			}
			return rep.lastStep(ctx, p)
		case <-ticks.C():
			if p.Result == silent {
				continue
			}
			// Continue after an error. A deleted runner is not notified: it only gets errors, and retries.
			told, err := rep.update(ctx, wire.Unspecified)
			if err != nil {
				r.say("failed to report: %v", err)
			} else if told.Final() {
				return rep.finish(ctx, told)
			}
		}
	}
}

// lastStep runs after the sleep, regardless of the task's state on the server.
func (r *report) lastStep(ctx context.Context, p payload) error {
	if p.Touch != "" && os.WriteFile(p.Touch, nil, 0o600) != nil {
		p.Result = failure
	}
	switch p.Result {
	case crash:
		return ErrCrashed
	case failure:
		return r.finish(ctx, wire.Failure)
	default:
		return r.finish(ctx, wire.Success)
	}
}

// dial returns a log line that reports whether the job can reach a TCP address.
func dial(ctx context.Context, address string) string {
	c, err := (&net.Dialer{Timeout: fetchTimeout}).DialContext(ctx, "tcp", address)
	if err != nil {
		return address + " closed"
	}
	_ = c.Close()
	return address + " open"
}

// update sends the log and then the state. It returns the task's result according to the server.
func (r *report) update(ctx context.Context, result wire.Result) (wire.Result, error) {
	if r.acked < int64(len(r.rows)) {
		res, err := call[wire.UpdateLogRequest, wire.UpdateLogResponse](ctx, r.runner, "UpdateLog", wire.UpdateLogRequest{
			TaskID: r.state.ID, Index: wire.Int64(r.acked), Rows: r.rows[r.acked:], NoMore: result.Final(),
		})
		if err != nil {
			return "", err
		}
		r.acked = int64(res.AckIndex)
	}
	r.state.Result = result
	if result.Final() {
		now := r.Clock.Now()
		r.state.StoppedAt = &now
	}
	res, err := call[wire.UpdateTaskRequest, wire.UpdateTaskResponse](ctx, r.runner, "UpdateTask", wire.UpdateTaskRequest{State: r.state})
	return res.State.Result, err
}

// finish sends the rest of the log and then the result, retrying both until the server accepts them. The runner's exit code does not depend
// on whether the server accepted them.
func (r *report) finish(ctx context.Context, result wire.Result) error {
	delay := r.RetryDelay
	for n := 1; ; n++ {
		_, err := r.update(ctx, result)
		if err == nil {
			r.say("job %s", result)
			return nil
		}
		r.say("failed to report the result: %v", err)
		if n == r.MaxReports {
			return nil
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-r.Clock.After(delay):
			delay *= 2
		}
		if r.MaxRetryDelay > 0 {
			delay = min(delay, r.MaxRetryDelay)
		}
	}
}
