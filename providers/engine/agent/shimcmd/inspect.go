package shimcmd

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"strings"

	"github.com/steading-dev/steading/agent/imagevolumes"
	"github.com/steading-dev/steading/agent/portcheck"
	"github.com/steading-dev/steading/agent/setupsteps"
)

// An InspectRequest is the provider's request to inspect an environment's container.
type InspectRequest struct {
	// Check to run, if any.
	Check *Check `json:"check,omitempty"`
	// Home is spec.runtime.home.path, if it is set. Volumes are the mount paths of all volumes.
	Home    string   `json:"home,omitempty"`
	Volumes []string `json:"volumes,omitempty"`
}

// InspectResult is the response to an [InspectRequest].
type InspectResult struct {
	Ports portcheck.Ports `json:"ports"`
	// SettingUp is true while the set-up steps are running. The check does not run until they finish.
	SettingUp bool `json:"settingUp,omitempty"`
	// Failure is the reason why the check fails.
	Failure string `json:"failure,omitempty"`
	// NotKept is a warning about a directory in which users would lose their work.
	NotKept string `json:"notKept,omitempty"`
}

func inspect(ctx context.Context, question string, out io.Writer) (err error) {
	var q InspectRequest
	if err := json.Unmarshal([]byte(question), &q); err != nil {
		return fmt.Errorf("cannot parse the inspect request: %w", err)
	}
	f := InspectResult{SettingUp: setupsteps.Pending("/proc")}
	if f.SettingUp {
		f.Failure = "the set-up steps are running"
	} else if q.Check != nil {
		if err := q.Check.run(ctx); err != nil {
			f.Failure = err.Error()
		}
	}
	f.Ports, err = portcheck.Listening("/proc")
	if err != nil {
		return err
	}
	dir, _ := os.Getwd() // A deleted directory needs no warning.
	job := imagevolumes.Job{Home: q.Home, Declared: q.Volumes, Account: imagevolumes.OwnAccount(), WorkingDir: dir}
	// Reword the warning for machines. On a cluster, a stop deletes the pod and its files. On a machine, a stop keeps the container, so the
	// files are lost only when it is replaced.
	f.NotKept = strings.Replace(job.NotKept(), "at each stop", "whenever the container is replaced", 1)
	return json.NewEncoder(out).Encode(f)
}
