package runnerobjects

import (
	"fmt"
	"path"
	"strings"

	"github.com/steading-dev/steading/apis/forgejo/v1alpha1"
)

// Keys in the Secret of a Forgejo runner. A runner in a container gets all of these values except the token as arguments instead.
const (
	tokenKey  = "token"
	uuidKey   = "uuid"
	labelKey  = "label"
	handleKey = "handle"
)

// defaultJobTimeout is a pool's default job timeout, in seconds. It is just above the three hours after which the runner cancels a job by
// itself.
const defaultJobTimeout = 11400

// forgejoRunner is forgejo-runner 12.8 or newer.
type forgejoRunner struct{}

func (forgejoRunner) program() string { return "/bin/forgejo-runner" }

// arguments returns the runner's arguments. They always include --wait, which repeats the fetch, for two reasons. The server may withhold a
// job that it lists. Also, only a repeated fetch recovers a job whose response was lost.
func (forgejoRunner) arguments(mg *v1alpha1.RunnerInstance, uuid string) []string {
	c := mg.Spec.ForProvider.Config
	args := []string{"one-job", "--url", c.Forge().URL, "--uuid", uuid, "--token-url", "file://" + path.Join(credentialsFolder, tokenKey)}
	for _, l := range labels(c) {
		args = append(args, "--label", l)
	}
	if h := Handle(mg); h != "" {
		args = append(args, "--handle", h)
	}
	return append(args, "--config", path.Join(credentialsFolder, configKey), "--wait")
}

func (forgejoRunner) credentialKey() string { return tokenKey }

func (forgejoRunner) credential(mg *v1alpha1.RunnerInstance, r Registration) map[string][]byte {
	c := mg.Spec.ForProvider.Config
	files := map[string][]byte{tokenKey: []byte(r.Token)}
	if c.VM == nil {
		return files
	}
	files[urlKey] = []byte(c.Forge().URL)
	files[uuidKey] = []byte(r.UUID)
	files[labelKey] = []byte(strings.Join(labels(c), "\n") + "\n")
	if h := Handle(mg); h != "" {
		files[handleKey] = []byte(h)
	}
	return files
}

func (forgejoRunner) token(credential []byte) string { return string(credential) }

// configure sets the options that the runner has no flags for.
func (forgejoRunner) configure(s *settings, c v1alpha1.RunnerConfig) {
	// By default, the runner stops trying to report a job's result after the server has been unreachable for 52 seconds. These retries last
	// almost 14 minutes, by which time the server abandons the job.
	s.Runner.ReportRetry = retrySettings{MaxRetries: 90, MaxDelay: "10s"}
	if c.JobTimeoutSeconds > defaultJobTimeout {
		s.Runner.Timeout = fmt.Sprintf("%ds", c.JobTimeoutSeconds)
	}
}

func (forgejoRunner) shareCache(file string) cacheSettings {
	return cacheSettings{SecretURL: "file://" + file}
}
