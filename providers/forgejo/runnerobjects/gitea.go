package runnerobjects

import (
	"encoding/json"
	"fmt"
	"path"

	"github.com/steading-dev/steading/apis/forgejo/v1alpha1"
)

// registrationKey is the Secret's key for the file that `gitea-runner register` would have written.
const registrationKey = "runner.json"

// cleanUpTime is the time in seconds that the runner may take for a job's post steps after the job's time limit. It includes a margin.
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

func (giteaRunner) token(credential []byte) string {
	var file struct {
		Token string `json:"token"`
	}
	_ = json.Unmarshal(credential, &file) // Ignore the error: the server rejects the empty token.
	return file.Token
}

func (giteaRunner) configure(s *settings, c v1alpha1.RunnerConfig) {
	s.Runner.File = path.Join(credentialsFolder, registrationKey)
	if c.VM != nil {
		s.Runner.File = registrationKey // Use a relative path: a guest may mount its disc anywhere, and starts the runner there.
	}
	s.Runner.Timeout = fmt.Sprintf("%ds", c.JobTimeoutSeconds)
	// When this timeout expires after SIGTERM, the runner cancels its job and reports it as a success. The value is long enough to never
	// expire: either the job finishes, or the runner is killed and the provider reports the job as failed.
	s.Runner.ShutdownTimeout = fmt.Sprintf("%ds", c.JobTimeoutSeconds+cleanUpTime)
	// The runner tries ten times to send a job's last log, and then ten times to send its result, but gives up after three times this
	// timeout. With this value all attempts fit, and last 100 seconds. The runner has no setting for more attempts.
	s.Runner.ReportCloseTimeout = "20s"
	// Poll at least every two seconds, so that a spare runner picks up a job immediately. By default, an idle runner slows down to one
	// request every five seconds.
	s.Runner.FetchIntervalMax = "2s"
	switch {
	case s.Cache.ExternalServer != "":
	case s.Container != nil || len(c.Images) > 0:
		s.Cache.Enabled = new(false) // Containers cannot reach the runner's own cache, which is lost after the job anyway.
	default:
		s.Cache.Host = "127.0.0.1" // Otherwise the runner derives its IP address from the route to a public resolver.
	}
}

func (giteaRunner) shareCache(file string) cacheSettings {
	return cacheSettings{ExternalSecretFile: file}
}
