package store

import (
	"encoding/json"
	"errors"
	"io/fs"
	"time"

	"github.com/steading-dev/steading/providers/engine/process/internal/wire"
)

// A Phase is the lifecycle state of a workload's supervisor.
type Phase string

// Phases of a run.
const (
	Starting   Phase = "starting"
	Running    Phase = "running"
	Restarting Phase = "restarting"
	Ended      Phase = "ended"
)

// Killed is the exit code of a run whose exit was not recorded.
const Killed = 137

// Status holds the state of a workload's current or last run. Start writes it first, and the supervisor updates it while the systemd unit
// is active.
type Status struct {
	Phase     Phase     `json:"phase"`
	StartedAt time.Time `json:"startedAt,omitzero"`
	// Runs counts the runs since Start.
	Runs int `json:"runs"`
	// Backoff is the delay between the last run and the next restart.
	Backoff     time.Duration `json:"backoff,omitzero"`
	ExitCode    int           `json:"exitCode"`
	OutOfMemory bool          `json:"outOfMemory,omitzero"`
	Healthy     bool          `json:"healthy,omitzero"`
	// Failure is the reason why the command could not be started.
	Failure *wire.Error `json:"failure,omitzero"`
}

// LiveStatus returns the path of the file with the latest status. The file is lost at a reboot.
func (w *Workload) LiveStatus() string { return RuntimeFolder + "/status-" + w.ID }

// Status reads the workload's status.
func (w *Workload) Status() (Status, error) {
	s := Status{Phase: Ended}
	for _, name := range []string{w.LiveStatus(), w.Path("status.json")} {
		if err := Load(name, &s); !errors.Is(err, fs.ErrNotExist) {
			return s, err
		}
	}
	return s, nil
}

// SetStatus writes a status that does not survive a reboot, and notifies watchers.
func (w *Workload) SetStatus(s Status) error {
	defer w.Announce()
	text, err := json.Marshal(s)
	if err != nil {
		return err
	}
	return replace(w.LiveStatus(), text)
}

// SaveStatus is like SetStatus, but also persists the status to disk. It is used at the start and the end of a run.
func (w *Workload) SaveStatus(s Status) error {
	return errors.Join(Save(w.Path("status.json"), s), w.SetStatus(s))
}
