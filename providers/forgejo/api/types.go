package api

import (
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"strconv"
	"strings"
	"time"
)

// Limits on values that are stored in the cluster. They come from an untrusted server, and all tenants share etcd.
const (
	// maxName limits a job's handle and a registration's UUID, in bytes.
	maxName = 128
	// maxToken limits a runner's token, in bytes. Forgejo's tokens have 40 bytes.
	maxToken = 256
)

// A Version holds the version of a Forgejo or Gitea server.
type Version struct {
	// Text is the version as the server reports it, such as 15.0.2+gitea-1.22.0.
	Text string
	// Major is the leading number of Text. It is 1 for Gitea up to 1.27.
	Major int
}

// namesForgejo reports whether the version has the suffix with which Forgejo names the Gitea version that it is based on.
func (v Version) namesForgejo() bool { return strings.Contains(v.Text, "+gitea-") }

func decodeVersion(body []byte, into *Version) error {
	var answer struct {
		Version string `json:"version"`
	}
	if err := json.Unmarshal(body, &answer); err != nil {
		return err
	}
	major, err := leadingNumber(answer.Version)
	if err != nil {
		return fmt.Errorf("%q is not a version", Shorten(answer.Version))
	}
	*into = Version{Text: Shorten(answer.Version), Major: major}
	return nil
}

func leadingNumber(s string) (int, error) {
	return strconv.Atoi(s[:len(s)-len(strings.TrimLeft(s, "0123456789"))])
}

func decodeUser(body []byte, into *int64) error {
	var answer struct {
		ID int64 `json:"id"`
	}
	if err := json.Unmarshal(body, &answer); err != nil {
		return err
	}
	if answer.ID <= 0 {
		return errors.New("a user has no id")
	}
	*into = answer.ID
	return nil
}

// maxLabels is the maximum number of labels that are decoded for a job or runner. It is one more than a pool may have, so no pool matches a
// truncated list.
const maxLabels = 33

// Labels are a job's distinct labels. A workflow may list any number, with duplicates.
type Labels []string

// UnmarshalJSON drops duplicates and keeps at most maxLabels.
func (l *Labels) UnmarshalJSON(list []byte) error {
	return each(list, func(label string) error {
		if len(*l) < maxLabels && !slices.Contains(*l, label) {
			*l = append(*l, label)
		}
		return nil
	})
}

// A JobStatus is the status of a listed job.
type JobStatus string

// The statuses of listed jobs. Blocked and finished ones are not listed.
const (
	JobWaiting JobStatus = "waiting"
	JobRunning JobStatus = "running"
)

// A Job is a waiting or running CI job. Gitea does not report its attempt, handle, task, or the IDs of its repository and owner.
type Job struct {
	ID    int64 `json:"id"`
	RunID int64 `json:"run_id"`
	// Attempt is the number of the job's attempt, starting at 1.
	Attempt int64 `json:"attempt"`
	// Handle uniquely identifies this attempt of the job. A runner can request the job by its handle.
	Handle  string    `json:"handle"`
	RepoID  int64     `json:"repo_id"`
	OwnerID int64     `json:"owner_id"`
	Name    string    `json:"name"`
	RunsOn  Labels    `json:"runs_on"`
	TaskID  int64     `json:"task_id"` // 0 if no runner has the job.
	Status  JobStatus `json:"status"`
	// RunnerID is the runner of a running job, or 0 if the server does not report it. It is more reliable than that runner's status.
	RunnerID int64 `json:"-"`
	// Repository is the job's repository as owner/name, and Started is when a running job was assigned. Only Gitea reports them.
	Repository string    `json:"-"`
	Started    time.Time `json:"-"`
	// Call is set for a Gitea job without labels, which the server gives to any runner. Such a job calls a reusable workflow.
	Call *WorkflowCall `json:"-"`
}

func (j Job) valid() error {
	if j.ID <= 0 || j.Status == "" {
		return errors.New("a job has no id or no status")
	}
	if len(j.Handle) > maxName {
		return fmt.Errorf("a job's handle has more than %d bytes", maxName)
	}
	return nil
}

// A RunnerStatus is derived by the server from the runner's last contact.
type RunnerStatus string

// The statuses of a runner. A busy runner shows as idle for about a second after taking its job. It also shows as idle after ten seconds
// without a report.
const (
	// RunnerOffline means that the runner has had no contact with the server for a minute, or has never connected.
	RunnerOffline RunnerStatus = "offline"
	RunnerIdle    RunnerStatus = "idle"
	// RunnerActive means that the runner has reported on a job within the last ten seconds.
	RunnerActive RunnerStatus = "active"
)

// A Runner describes a runner's registration on the server.
type Runner struct {
	ID int64 `json:"id"`
	// UUID is empty if the server does not show it.
	UUID string `json:"uuid"`
	// Name is not unique, and shortened to 255 bytes.
	Name        string `json:"name"`
	Description string `json:"description"`
	// Version and Labels are empty until the runner first connects.
	Version   string       `json:"version"`
	Labels    []string     `json:"labels"`
	OwnerID   int64        `json:"owner_id"`
	RepoID    int64        `json:"repo_id"`
	Status    RunnerStatus `json:"status"`
	Ephemeral bool         `json:"ephemeral"` // False if the server ignored the requested flag.
}

func (r Runner) valid() error {
	if r.ID <= 0 || r.UUID == "" || r.Status == "" {
		return errors.New("a runner has no id, no uuid or no status")
	}
	return nil
}

// A Registration holds a runner's credentials, which the server returns only once. It prints without its token.
type Registration struct {
	ID    int64
	UUID  string
	Token string
}

func decodeRegistration(body []byte, into *Registration) error {
	var answer struct {
		ID    json.Number `json:"id"` // Gitea sends the ID as a JSON string.
		UUID  string      `json:"uuid"`
		Token string      `json:"token"`
	}
	// The decoding error is dropped, because it could quote the token.
	err := json.Unmarshal(body, &answer)
	id, invalid := answer.ID.Int64()
	if err != nil || invalid != nil || id <= 0 || answer.UUID == "" || answer.Token == "" {
		return errors.New("a registration has no id, no uuid or no token")
	}
	if len(answer.UUID) > maxName || len(answer.Token) > maxToken {
		return fmt.Errorf("a registration's uuid has more than %d bytes, or its token more than %d", maxName, maxToken)
	}
	*into = Registration{ID: id, UUID: answer.UUID, Token: answer.Token}
	return nil
}

// String omits the token.
func (r Registration) String() string { return fmt.Sprintf("registration %d (%s)", r.ID, r.UUID) }

// GoString omits the token.
func (r Registration) GoString() string { return r.String() }

// LogValue omits the token.
func (r Registration) LogValue() slog.Value { return slog.StringValue(r.String()) }

type validated interface{ valid() error }

func decodeOne[T validated](body []byte, into *T) error {
	if err := json.Unmarshal(body, into); err != nil {
		return err
	}
	return (*into).valid()
}
