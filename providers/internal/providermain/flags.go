package providermain

import (
	"fmt"
	"io"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/logging"
	"go.uber.org/zap/zapcore"
	"k8s.io/klog/v2"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/log/zap"

	"github.com/steading-dev/steading/providers/internal/addressfilter"
)

// Flags holds the command-line flags of a provider binary, which kong parses. The API server is found through KUBECONFIG or the in-cluster
// config.
type Flags struct {
	PollInterval         time.Duration `help:"How often to reconcile ready resources, as a fallback to watches. Has a jitter of 10 percent." default:"10m" env:"POLL_INTERVAL"`
	PollIntervalNotReady time.Duration `help:"How often to reconcile resources that are not ready, as a fallback to watches." default:"5s" env:"POLL_INTERVAL_NOT_READY"`
	DeletionBackoff      time.Duration `help:"How long to wait before retrying a blocked deletion. Doubles up to --max-deletion-backoff." default:"5m" env:"DELETION_BACKOFF"`
	MaxDeletionBackoff   time.Duration `help:"Maximum time between retries of a blocked deletion." default:"2h" env:"MAX_DELETION_BACKOFF"`
	MaxReconciles        int           `help:"Maximum number of concurrent reconciles for each controller." default:"10" env:"MAX_RECONCILES"`
	MaxReconcileRate     int           `help:"Maximum reconciles per second across all controllers. Requests to the API server are limited to five times as many." default:"100" env:"MAX_RECONCILE_RATE"`
	MetricsAddress       string        `help:"Address to serve Prometheus metrics at; 0 disables metrics." default:":8080" env:"METRICS_ADDRESS"`
	HealthAddress        string        `help:"Address to serve /healthz and /readyz at; 0 disables both." default:":8081" env:"HEALTH_ADDRESS"`
	LeaderElect          bool          `help:"Reconcile only while holding the provider's lease." default:"true" negatable:"" env:"LEADER_ELECT"`
	LeaderElectNamespace string        `help:"Namespace of the lease." default:"steading-system" env:"LEADER_ELECT_NAMESPACE"`
	LeaseDuration        time.Duration `help:"How long a standby replica waits to take over after the leader crashes. The leader tolerates an API server outage slightly shorter than this duration." default:"80s" env:"LEASE_DURATION"`
	Debug                bool          `help:"Enable debug logging." short:"d" env:"DEBUG"`

	APIServerPorts addressfilter.APIServerPorts `help:"API server ports in addition to 443 and 6443. Network policies allow egress on these ports to all IP addresses." env:"API_SERVER_PORTS"`
}

// Validate checks the flags, and is called by kong. Without it, kong would not check flags that come from environment variables.
func (f Flags) Validate() error {
	if f.LeaseDuration != 0 && f.LeaseDuration < leastLease {
		return fmt.Errorf("a lease of %s is too short to be renewed: set --lease-duration to %s or more", f.LeaseDuration, leastLease)
	}
	return f.APIServerPorts.Validate()
}

const leastLease = 5 * time.Second

// Logger creates the binary's logger, and configures controller-runtime and client-go to use it too.
func (f Flags) Logger(w io.Writer, name string) logging.Logger {
	zl := zap.New(zap.UseDevMode(f.Debug), zap.WriteTo(w)).WithName(name)
	theirs := zl
	if !f.Debug {
		// Log only errors from controller-runtime and client-go. Their other messages are only useful for debugging those libraries.
		theirs = zap.New(zap.WriteTo(w), zap.Level(zapcore.ErrorLevel)).WithName(name)
	}
	log.SetLogger(theirs)
	klog.SetLogger(theirs)
	return logging.NewLogrLogger(zl)
}
