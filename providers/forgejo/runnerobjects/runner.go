package runnerobjects

import (
	"path"
	"slices"

	"sigs.k8s.io/yaml"

	"github.com/steading-dev/steading/apis/forgejo/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// A runner describes the runner binary for one kind of server, Forgejo or Gitea.
type runner interface {
	// program returns the binary's path in the runner image. The copy in the job's container has the same base name.
	program() string
	// arguments returns the arguments that run one job, with the runner's files in credentialsFolder.
	arguments(mg *v1alpha1.RunnerInstance, uuid string) []string
	// credentialKey is the key of the Secret that holds the token.
	credentialKey() string
	// credential returns the credential file, and the other files that a VM guest needs instead of arguments.
	credential(mg *v1alpha1.RunnerInstance, r Registration) map[string][]byte
	// token extracts the token from the file at credentialKey.
	token(credential []byte) string
	// configure adds the settings that are specific to this binary.
	configure(s *settings, c v1alpha1.RunnerConfig)
	// shareCache returns the settings with which a runner or a cache server reads the cache's shared secret from file.
	shareCache(file string) cacheSettings
}

func runnerOf(c v1alpha1.RunnerConfig) runner {
	if c.Forge().Kind == steading.ForgeGitea {
		return giteaRunner{}
	}
	return forgejoRunner{}
}

// programCopy returns the path of the runner binary in a job's container.
func programCopy(c v1alpha1.RunnerConfig) string {
	return path.Join(programFolder, path.Base(runnerOf(c).program()))
}

// settings is the part of a runner's config file that pools set. The Forgejo and Gitea runners derive from the same code base, and share
// most keys.
type settings struct {
	Runner    runnerSettings     `json:"runner,omitzero"`
	Cache     cacheSettings      `json:"cache,omitzero"`
	Container *containerSettings `json:"container,omitempty"`
	Host      *hostSettings      `json:"host,omitempty"`
}

type runnerSettings struct {
	File             string `json:"file,omitempty"`
	Timeout          string `json:"timeout,omitempty"`
	ShutdownTimeout  string `json:"shutdown_timeout,omitempty"`
	FetchTimeout     string `json:"fetch_timeout,omitempty"`
	FetchIntervalMax string `json:"fetch_interval_max,omitempty"`
	// ReportRetry applies to Forgejo's runner, and ReportCloseTimeout to Gitea's.
	ReportRetry        retrySettings `json:"report_retry,omitzero"`
	ReportCloseTimeout string        `json:"report_close_timeout,omitempty"`
}

type retrySettings struct {
	MaxRetries int    `json:"max_retries"`
	MaxDelay   string `json:"max_delay"`
}

type cacheSettings struct {
	Enabled        *bool  `json:"enabled,omitempty"`
	Host           string `json:"host,omitempty"`
	ExternalServer string `json:"external_server,omitempty"`
	// SecretURL applies to Forgejo's runner, and ExternalSecretFile to Gitea's.
	SecretURL          string `json:"secret_url,omitempty"`
	ExternalSecretFile string `json:"external_secret_file,omitempty"`
}

type containerSettings struct {
	DockerHost   string   `json:"docker_host"`
	Options      string   `json:"options,omitempty"`
	ValidVolumes []string `json:"valid_volumes,omitempty"`
}

type hostSettings struct {
	WorkdirParent string `json:"workdir_parent"`
}

// fetchTimeout is how long a runner waits for the response to a request for a job. The default is five seconds. The server assigns the job
// even if the runner has stopped waiting. Gitea then loses the job, and Forgejo's runner does not start it until a response is fast enough.
const fetchTimeout = "60s"

// configFile returns the runner's config file.
func configFile(mg *v1alpha1.RunnerInstance) []byte {
	c := mg.Spec.ForProvider.Config
	s := settings{Runner: runnerSettings{FetchTimeout: fetchTimeout}}
	useCache(&s, mg)
	useDocker(&s, c)
	runnerOf(c).configure(&s, c)
	return s.file()
}

func (s settings) file() []byte {
	file, _ := yaml.Marshal(s) // Strings, numbers and booleans cannot fail.
	return file
}

// labels returns the runner's labels, each with the place where its jobs run: in an image, or directly in the runner's container or
// machine.
func labels(c v1alpha1.RunnerConfig) []string {
	all := make([]string, 0, len(c.Labels))
	for _, l := range c.Labels {
		where := "host"
		if n := slices.IndexFunc(c.Images, func(i steading.LabelImage) bool { return i.Label == l }); n >= 0 {
			where = "docker://" + c.Images[n].Image
		}
		all = append(all, l+":"+where)
	}
	return all
}
