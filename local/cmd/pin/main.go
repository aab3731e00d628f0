// Command pin writes the checksums of prebuilt binaries to local/toolchain/pins.txt. A maintainer runs it after
// changing a version, and compares the new checksums with those that the projects publish.
package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/signal"
	"syscall"

	"github.com/steading-dev/steading/local/toolchain"
)

func main() {
	if err := run(); err != nil {
		fmt.Fprintln(os.Stderr, "pin:", err)
		os.Exit(1)
	}
}

func run() error {
	if len(os.Args) > 1 {
		return errors.New("this command takes no arguments: see contributing/versions.md")
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	cache, err := toolchain.Open(ctx, toolchain.Options{Releases: true, Progress: func(line string) { fmt.Println(line) }})
	if err != nil {
		return err
	}
	return cache.Repin(ctx)
}
