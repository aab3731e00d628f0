package child

import (
	"encoding/json"
	"fmt"
	"path"

	"github.com/steading-dev/steading/apis/forgejo/v1alpha1"
)

// registrationKey of the Secret is the file that `gitea-runner register` would have written.
const registrationKey = "runner.json"

// cleanUpTime is how long the runner may take for a job's post steps after its time limit, in seconds, with a margin.
const cleanUpTime = 600

// giteaRunner is gitea-runner.
type giteaRunner struct{}

func (giteaRunner) program() string { return "/usr/local/bin/gitea-runner" }

func (giteaRunner) arguments(*v1alpha1.RunnerInstance, string) []string {
	return []string{"daemon", "--config", path.Join(credentialsFolder, configKey)}
}

func (giteaRunner) credentialKey() string { return registrationKey }

func (giteaRunner) credential(mg *v1alpha1.RunnerInstance, r Registration) map[string][]byte {
	c := mg.Spec.ForProvider.Config
	file, _ := json.Marshal(struct { //nolint:errchkjson // Strings and numbers cannot fail.
		ID        int64    `json:"id"`
		UUID      string   `json:"uuid"`
		Name      string   `json:"name"`
		Token     string   `json:"token"`
		Address   string   `json:"address"`
		Labels    []string `json:"labels"`
		Ephemeral bool     `json:"ephemeral"`
	}{r.ID, r.UUID, mg.Name, r.Token, c.Forge().URL, labels(c), true})
	files := map[string][]byte{registrationKey: file}
	if c.VM != nil {
		files[urlKey] = []byte(c.Forge().URL)
	}
	return files
}

func (giteaRunner) configure(s *settings, c v1alpha1.RunnerConfig) {
	s.Runner.File = path.Join(credentialsFolder, registrationKey)
	if c.VM != nil {
		s.Runner.File = registrationKey // A guest mounts its disc where it likes, and starts the runner there.
	}
	s.Runner.Timeout = fmt.Sprintf("%ds", c.JobTimeoutSeconds)
	// Once this time has passed after SIGTERM, the runner cancels its job and reports it as a success. So it never passes: the job
	// ends by itself, or the runner is killed and the server fails the job.
	s.Runner.ShutdownTimeout = fmt.Sprintf("%ds", c.JobTimeoutSeconds+cleanUpTime)
	// The runner tries a job's last log and then its result ten times each, but only for three times this long. So all tries fit, and
	// last 100 seconds. It has no setting for more.
	s.Runner.ReportCloseTimeout = "20s"
	// A spare is there to take a job at once. By default an idle runner slows down, to one request in five seconds.
	s.Runner.FetchIntervalMax = "2s"
	switch {
	case s.Cache.ExternalServer != "":
	case s.Container != nil || len(c.Images) > 0:
		s.Cache.Enabled = new(false) // Containers could not reach the runner's own cache, which would end with the job anyway.
	default:
		s.Cache.Host = "127.0.0.1" // Else the runner looks for its address on the route to a public resolver.
	}
}

func (giteaRunner) shareCache(file string) cacheSettings {
	return cacheSettings{ExternalSecretFile: file}
}
