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
	klog.SetLogger(logr.Discard()) // client-go logs errors that it also returns.
	rest.SetDefaultWarningHandler(rest.NewWarningWriter(os.Stderr, rest.WarningWriterOptions{Deduplicate: true}))

	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	// A second interrupt terminates the process immediately. The delay is for the timeout command, which sends its signal twice and must
	// not cut the cleanup short.
	context.AfterFunc(ctx, func() { time.AfterFunc(500*time.Millisecond, stop) })
	os.Exit(Run(ctx, Command(version)))
}
