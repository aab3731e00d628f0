// Package wire defines the messages between Forgejo and its runners, in the JSON encoding of the Connect protocol.
package wire

import (
	"encoding/json"
	"fmt"
	"strconv"
	"strings"
	"time"
)

// Base is the path prefix of the procedures, relative to the server's URL.
const Base = "/api/actions/runner.v1.RunnerService/"

// Headers of every call except Register.
const (
	HeaderUUID  = "X-Runner-Uuid"
	HeaderToken = "X-Runner-Token"
	// HeaderRequestKey is the header with the request key. The key stays the same until a fetch succeeds, so that the server sends a task
	// again if its response was lost.
	HeaderRequestKey = "X-Runner-Request-Key"
)

// Int64 is an integer that is encoded as a JSON string, as protobuf does.
type Int64 int64

// MarshalJSON encodes the integer as a string.
func (i Int64) MarshalJSON() ([]byte, error) {
	return []byte(`"` + strconv.FormatInt(int64(i), 10) + `"`), nil
}

// UnmarshalJSON accepts a string or a number.
func (i *Int64) UnmarshalJSON(raw []byte) error {
	n, err := strconv.ParseInt(strings.Trim(string(raw), `"`), 10, 64)
	if err != nil {
		return fmt.Errorf("%s is not an int64", raw)
	}
	*i = Int64(n)
	return nil
}

// A Result is the outcome of a task or a step.
type Result string

// The values of Result.
const (
	Unspecified Result = "RESULT_UNSPECIFIED"
	Success     Result = "RESULT_SUCCESS"
	Failure     Result = "RESULT_FAILURE"
	Cancelled   Result = "RESULT_CANCELLED"
	Skipped     Result = "RESULT_SKIPPED"
)

// Final reports whether the result means that a task has finished.
func (r Result) Final() bool { return r != "" && r != Unspecified }

// An Error is the error response of a procedure.
type Error struct {
	Code    string `json:"code"`
	Message string `json:"message"`
}

func (e *Error) Error() string { return e.Code + ": " + e.Message }

// The values of Error.Code.
const (
	Unauthenticated = "unauthenticated"
	Internal        = "internal"
	AlreadyExists   = "already_exists"
	InvalidArgument = "invalid_argument"
	Unimplemented   = "unimplemented"
)

// The messages. Fields that the fakes do not read are omitted.
type (
	// DeclareRequest describes a runner.
	DeclareRequest struct {
		Version string   `json:"version,omitempty"`
		Labels  []string `json:"labels,omitempty"`
	}
	// DeclareResponse contains the server's record of the runner.
	DeclareResponse struct {
		Runner Runner `json:"runner"`
	}
	// Runner is the server's record of a runner.
	Runner struct {
		ID        Int64    `json:"id,omitempty"`
		UUID      string   `json:"uuid,omitempty"`
		Name      string   `json:"name,omitempty"`
		Version   string   `json:"version,omitempty"`
		Labels    []string `json:"labels,omitempty"`
		Ephemeral bool     `json:"ephemeral,omitempty"`
	}
	// FetchTaskRequest requests any task. The server skips the search if TasksVersion equals its own tasks version.
	FetchTaskRequest struct {
		TasksVersion Int64 `json:"tasksVersion,omitempty"`
		TaskCapacity Int64 `json:"taskCapacity,omitempty"`
	}
	// FetchTaskResponse contains a task, or nil if there is none.
	FetchTaskResponse struct {
		Task         *Task `json:"task,omitempty"`
		TasksVersion Int64 `json:"tasksVersion,omitempty"`
	}
	// FetchSingleTaskRequest requests one attempt of one job.
	FetchSingleTaskRequest struct {
		TasksVersion Int64  `json:"tasksVersion,omitempty"`
		Handle       string `json:"handle,omitempty"`
	}
	// FetchSingleTaskResponse contains the requested task, or nil if it is not available.
	FetchSingleTaskResponse = FetchTaskResponse
	// Task is an attempt of a job that the server assigns to a runner.
	Task struct {
		ID              Int64             `json:"id"`
		WorkflowPayload []byte            `json:"workflowPayload,omitempty"`
		Context         map[string]string `json:"context,omitempty"`
		Secrets         map[string]string `json:"secrets,omitempty"`
		Vars            map[string]string `json:"vars,omitempty"`
	}
	// StepState is the state of one step of a task.
	StepState struct {
		ID        Int64      `json:"id"`
		Result    Result     `json:"result,omitempty"`
		StartedAt *time.Time `json:"startedAt,omitempty"`
		StoppedAt *time.Time `json:"stoppedAt,omitempty"`
		LogIndex  Int64      `json:"logIndex,omitempty"`
		LogLength Int64      `json:"logLength,omitempty"`
	}
	// TaskState is the state of a task.
	TaskState struct {
		ID        Int64       `json:"id"`
		Result    Result      `json:"result,omitempty"`
		StartedAt *time.Time  `json:"startedAt,omitempty"`
		StoppedAt *time.Time  `json:"stoppedAt,omitempty"`
		Steps     []StepState `json:"steps,omitempty"`
	}
	// UpdateTaskRequest reports the state of a task. A final result completes the task.
	UpdateTaskRequest struct {
		State   TaskState         `json:"state"`
		Outputs map[string]string `json:"outputs,omitempty"`
	}
	// UpdateTaskResponse contains the server's state of the task, which may have been canceled.
	UpdateTaskResponse struct {
		State       TaskState `json:"state"`
		SentOutputs []string  `json:"sentOutputs,omitempty"`
	}
	// LogRow is a line of a task's log.
	LogRow struct {
		Time    time.Time `json:"time"`
		Content string    `json:"content"`
	}
	// UpdateLogRequest appends log rows, starting at an index.
	UpdateLogRequest struct {
		TaskID Int64    `json:"taskId"`
		Index  Int64    `json:"index"`
		Rows   []LogRow `json:"rows,omitempty"`
		NoMore bool     `json:"noMore,omitempty"`
	}
	// UpdateLogResponse contains the number of log rows that the server has stored.
	UpdateLogResponse struct {
		AckIndex Int64 `json:"ackIndex"`
	}
)

// Decode decodes a message. An empty body is a message without fields.
func Decode(raw []byte, into any) error {
	if len(raw) == 0 {
		return nil
	}
	return json.Unmarshal(raw, into)
}
