package kubectl

import (
	"context"
	"os"
	"os/signal"
	"runtime/debug"
	"syscall"
	"time"

	"github.com/go-logr/logr"
	"k8s.io/client-go/rest"
	"k8s.io/klog/v2"
)

// Main runs the plugin and exits the process. If version is empty, it uses the version that Go recorded in the binary.
func Main(version string) {
	if info, ok := debug.ReadBuildInfo(); ok && version == "" {
		version = info.Main.Version
	}
	klog.SetLogger(logr.Discard()) // Discard client-go's log: it also returns the errors that it logs.
	rest.SetDefaultWarningHandler(rest.NewWarningWriter(os.Stderr, rest.WarningWriterOptions{Deduplicate: true}))

	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	// Restore the default signal handling after the first interrupt, so that a second one terminates the process immediately. Delay this
	// briefly, because timeout(1) sends its signal twice, and the second signal must not abort the cleanup.
	context.AfterFunc(ctx, func() { time.AfterFunc(500*time.Millisecond, stop) })
	os.Exit(Run(ctx, Command(version)))
}
