package api

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"time"
)

// The calls in this file use the runner protocol with a runner's own credential, because the REST API has no equivalent.

// Withdraw removes a runner's labels, so that the server assigns it no job that has labels. A job that the runner already has is not
// affected. A runner declares its labels only once, when it connects.
func (c *Client) Withdraw(ctx context.Context, r Registration) error {
	if err := c.do(ctx, asRunner(r, OperationWithdraw, "Declare", struct{}{})); err != nil {
		return c.wrap(fmt.Sprintf("remove the labels of runner %d", r.ID), settle(err))
	}
	return nil
}

// Fail reports that the task of a terminated runner has failed, and appends the cause to the job's log. The server then deletes the
// registration, and resolves the jobs that depend on the failed job.
func (c *Client) Fail(ctx context.Context, r Registration, task int64, cause string, at time.Time) error {
	type state struct {
		ID        int64     `json:"id,string"`
		Result    string    `json:"result"`
		StoppedAt time.Time `json:"stoppedAt"`
	}
	_ = c.closeLog(ctx, r, task, logRow{Time: at.UTC(), Content: cause}) // Ignore the error: the runner may have closed the log already.
	err := c.do(ctx, asRunner(r, OperationFail, "UpdateTask", struct {
		State state `json:"state"`
	}{state{task, "RESULT_FAILURE", at.UTC()}}))
	if err != nil {
		return c.wrap(fmt.Sprintf("report the failed job of runner %d", r.ID), settle(err))
	}
	return nil
}

type logRow struct {
	Time    time.Time `json:"time"`
	Content string    `json:"content"`
}

type logUpdate struct {
	TaskID int64       `json:"taskId,string"`
	Index  json.Number `json:"index,omitempty"`
	Rows   []logRow    `json:"rows,omitempty"`
	NoMore bool        `json:"noMore,omitempty"`
}

// closeLog appends a last row to a task's log. It first sends an empty update, whose response has the log's length.
func (c *Client) closeLog(ctx context.Context, r Registration, task int64, last logRow) error {
	var stored struct {
		Rows json.Number `json:"ackIndex"`
	}
	length := asRunner(r, OperationFail, "UpdateLog", logUpdate{TaskID: task})
	length.decode = func(body []byte) error { return json.Unmarshal(body, &stored) }
	if err := c.do(ctx, length); err != nil {
		return err
	}
	return c.do(ctx, asRunner(r, OperationFail, "UpdateLog", logUpdate{TaskID: task, Index: stored.Rows, Rows: []logRow{last}, NoMore: true}))
}

func asRunner(r Registration, operation, procedure string, body any) call {
	return call{operation: operation, method: http.MethodPost, procedure: procedure, as: &r, body: body, want: http.StatusOK, decode: func(response []byte) error {
		return json.Unmarshal(response, &struct{}{}) // A proxy's web page must not count as success.
	}}
}
