// Package harness supports the suites that test a whole platform. It starts one platform for each test binary, and provides an
// administrator's client, claims to apply and conditions to wait for.
package harness

import (
	"context"
	"flag"
	"fmt"
	"os"
	"sync"
	"testing"
	"time"

	"github.com/go-logr/logr"
	"k8s.io/apimachinery/pkg/runtime"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/rest"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	enginev1 "github.com/steading-dev/steading/apis/engine/v1alpha1"
	forgejov1 "github.com/steading-dev/steading/apis/forgejo/v1alpha1"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/local/platform"
)

// startup limits a platform's start, including the build of its tools.
const startup = 30 * time.Minute

// parallel is the default of -test.parallel. Tests mostly wait for the platform, so it may exceed the number of cores.
const parallel = "8"

// Suite is the platform that all tests of a test binary share. Each test has tenants of its own.
type Suite struct {
	// Platform is the running platform. It is nil until Main has started it.
	*platform.Platform
	// Admin is the administrator's client of the control plane.
	Admin client.Client
}

// Main starts a platform, runs the tests, stops the platform and exits. With -short it skips the suite and prints a notice.
func (s *Suite) Main(m *testing.M, o platform.Options) { os.Exit(s.Run(m, o)) }

// Run is like Main, but returns the exit code, so that the suite can clean up afterwards.
func (s *Suite) Run(m *testing.M, o platform.Options) int {
	return s.RunOn(m, o.Name, func(ctx context.Context, progress func(string)) (*platform.Platform, error) {
		o.Progress = progress
		return platform.Start(ctx, o)
	}, func() error {
		_ = s.Stop() // The process exits, which terminates all platform processes.
		return nil
	})
}

// RunOn is like Run, for a suite that starts and stops its platform in its own way. An error from stop fails the suite.
func (s *Suite) RunOn(m *testing.M, name string, start func(context.Context, func(string)) (*platform.Platform, error), stop func() error) (code int) {
	_ = flag.Set("test.parallel", parallel) // A default that the command line can override.
	flag.Parse()
	if testing.Short() {
		fmt.Printf("suite %s is skipped: it starts a platform, and -short is set\n", name)
		return 0
	}
	ctrl.SetLogger(logr.Discard())
	ctx, cancel := context.WithTimeout(context.Background(), startup)
	defer cancel()
	started := time.Now()
	p, err := start(ctx, func(line string) { fmt.Printf("%6.1fs %s\n", time.Since(started).Seconds(), line) })
	if err != nil {
		fmt.Println("cannot start the platform:", err)
		return 1
	}
	defer func() {
		if err := stop(); err != nil {
			fmt.Println("cannot stop the platform:", err)
			code = 1
		}
	}()
	s.Platform = p
	if s.Admin, err = Client(p.Plane.Config()); err != nil {
		fmt.Println("cannot make a client:", err)
		return 1
	}
	fmt.Printf("%6.1fs the platform takes claims\n", time.Since(started).Seconds())
	code = m.Run()
	if code != 0 {
		s.tellRestarts()
	}
	return code
}

// NoPolling returns provider flags that delay polls and deletion retries by an hour, so that tests depend on watches alone.
func NoPolling() []string {
	return []string{"--poll-interval=1h", "--poll-interval-not-ready=1h", "--deletion-backoff=1h", "--max-deletion-backoff=1h"}
}

// Client returns an uncached client of an API server, whose scheme has our kinds and Kubernetes' own.
func Client(cfg *rest.Config) (client.Client, error) {
	return client.New(cfg, client.Options{Scheme: scheme()})
}

var scheme = sync.OnceValue(func() *runtime.Scheme {
	s := runtime.NewScheme()
	utilruntime.Must(clientgoscheme.AddToScheme(s))
	utilruntime.Must(steading.AddToScheme(s))
	utilruntime.Must(runtimev1.AddToScheme(s))
	utilruntime.Must(backupv1.AddToScheme(s))
	utilruntime.Must(enginev1.AddToScheme(s))
	utilruntime.Must(forgejov1.AddToScheme(s))
	return s
})
