package onejob

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"os"
	"regexp"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/clock"
	"sigs.k8s.io/yaml"
)

// Version is the version that the runner declares.
const Version = "v12.8.0-fake"

// Intervals and limits of the real runner.
const (
	FetchInterval  = 2 * time.Second
	ReportInterval = time.Second
	RetryDelay     = 100 * time.Millisecond

	jobTimeout   = 3 * time.Hour
	fetchTimeout = 5 * time.Second
	callTimeout  = time.Minute
	maxReports   = 10
)

// Options configures a runner.
type Options struct {
	// URL is the URL of the Forgejo server.
	URL string
	// UUID and Token are the credentials of the runner's registration.
	UUID, Token string
	// Labels are in the format of the command line: name:host.
	Labels []string
	// Handle selects one attempt of one job. Empty means any job.
	Handle string
	// Wait polls for a task indefinitely. Otherwise the runner fetches only once.
	Wait bool
	// ConfigFile is the file that the command line names. The caller reads it, and calls [Options.Configure].
	ConfigFile string
	// Timeout is the time after which the runner cancels a sleeping job. Default: three hours.
	Timeout time.Duration
	// FetchInterval is the time between two fetches. Default: [FetchInterval].
	FetchInterval time.Duration
	// FetchTimeout is how long a fetch waits for its response. Default: five seconds.
	FetchTimeout time.Duration
	// ReportInterval is the time between two reports on a task. Default: [ReportInterval].
	ReportInterval time.Duration
	// RetryDelay is the delay before the final report is retried. It doubles each time. Default: [RetryDelay].
	RetryDelay time.Duration
	// MaxRetryDelay limits the doubling of RetryDelay. Zero means no limit.
	MaxRetryDelay time.Duration
	// MaxReports is the total number of attempts to send the final report. Default: ten.
	MaxReports int
	// Clock measures intervals and sleeps. Default: the real clock.
	Clock clock.WithTicker
	// Log receives the runner's own log. It may be nil.
	Log io.Writer
	// Stop is the equivalent of SIGTERM. When it is closed, polling ends successfully, and a running task ends as failed. It may be nil.
	Stop <-chan struct{}
	// Client is the HTTP client. Default: a client with the real runner's timeout of one minute.
	Client *http.Client
}

// Configure applies a config file. The fake supports only the settings runner.timeout, runner.fetch_timeout and runner.report_retry.
func (o *Options) Configure(file []byte) error {
	var c struct {
		Runner struct {
			Timeout      metav1.Duration `json:"timeout"`
			FetchTimeout metav1.Duration `json:"fetch_timeout"`
			ReportRetry  struct {
				MaxRetries int             `json:"max_retries"`
				MaxDelay   metav1.Duration `json:"max_delay"`
			} `json:"report_retry"`
		} `json:"runner"`
	}
	err := yaml.UnmarshalStrict(file, &c)
	o.Timeout = c.Runner.Timeout.Duration
	o.FetchTimeout = c.Runner.FetchTimeout.Duration
	o.MaxReports = c.Runner.ReportRetry.MaxRetries
	o.MaxRetryDelay = c.Runner.ReportRetry.MaxDelay.Duration
	return err
}

func (o *Options) setDefaults() {
	o.Timeout = cmp.Or(o.Timeout, jobTimeout)
	o.FetchInterval = cmp.Or(o.FetchInterval, FetchInterval)
	o.FetchTimeout = cmp.Or(o.FetchTimeout, fetchTimeout)
	o.ReportInterval = cmp.Or(o.ReportInterval, ReportInterval)
	o.RetryDelay = cmp.Or(o.RetryDelay, RetryDelay)
	o.MaxReports = cmp.Or(o.MaxReports, maxReports)
	if o.Clock == nil {
		o.Clock = clock.RealClock{}
	}
	if o.Log == nil {
		o.Log = io.Discard
	}
	if o.Client == nil {
		o.Client = &http.Client{Timeout: callTimeout}
	}
}

var uuidForm = regexp.MustCompile(`^[0-9a-fA-F]{8}(-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12}$`)

// valid validates the options, and returns the names of the labels.
func (o *Options) valid() ([]string, error) {
	u, err := url.Parse(o.URL)
	if err != nil || u.Scheme != "http" && u.Scheme != "https" || u.Host == "" {
		return nil, fmt.Errorf("invalid url %q: http or https is required", o.URL)
	}
	if !uuidForm.MatchString(o.UUID) {
		return nil, fmt.Errorf("invalid uuid %q", o.UUID)
	}
	if o.Token == "" {
		return nil, errors.New("the token is empty")
	}
	names := make([]string, len(o.Labels))
	for i, l := range o.Labels {
		if names[i], err = label(l); err != nil {
			return nil, err
		}
	}
	return names, nil
}

// label parses a label of the form name:host. It accepts no other label type, because the real runner requires a docker socket for all
// other types except lxc.
func label(l string) (string, error) {
	l, _, _ = strings.Cut(l, "?")
	name, schema, _ := strings.Cut(l, ":")
	switch {
	case name == "" || strings.TrimSpace(name) != name:
		return "", fmt.Errorf("invalid label %q: names are not empty, and neither start nor end with a space", l)
	case schema != "host":
		return "", fmt.Errorf("label %q: cannot ping the docker daemon, is it running?", l)
	}
	return name, nil
}

// TokenFrom reads a token from a file: URL, expanding $CREDENTIALS_DIRECTORY to the value that systemd sets.
func TokenFrom(tokenURL string) (string, error) {
	const credentials = "$CREDENTIALS_DIRECTORY"
	tokenURL = strings.ReplaceAll(tokenURL, credentials, os.Getenv(strings.TrimPrefix(credentials, "$")))
	u, err := url.Parse(tokenURL)
	if err != nil || u.Scheme != "file" {
		return "", fmt.Errorf("invalid token-url %q: only file: is supported", tokenURL)
	}
	raw, err := os.ReadFile(u.Path) //nolint:gosec // The path comes from the command line.
	if err != nil {
		return "", fmt.Errorf("cannot read the token: %w", err)
	}
	token := strings.TrimSpace(string(raw))
	if token == "" || strings.ContainsAny(token, " \t\r\n") {
		return "", fmt.Errorf("there is no token in %q", tokenURL)
	}
	return token, nil
}
