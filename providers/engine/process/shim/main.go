// Command shim is the part of provider-engine that runs on a process node. The provider uploads and starts it:
//
//	shim serve ROOT          serves the provider's requests on standard input and output, until the SSH session closes
//	shim supervise ROOT ID   runs as the main process of a workload's unit
//	shim init ROOT ID        prepares the workload's namespaces, and execs its command
//
// Inside a workload of any engine, it acts as the agent, with the commands of package shimcmd.
package main

import (
	"context"
	"errors"
	"log"
	"os"
	"os/signal"
	"syscall"

	"github.com/steading-dev/steading/providers/engine/agent/shimcmd"
	"github.com/steading-dev/steading/providers/engine/process/internal/host"
	"github.com/steading-dev/steading/providers/engine/process/internal/sandbox"
	"github.com/steading-dev/steading/providers/engine/process/internal/store"
	"github.com/steading-dev/steading/providers/engine/process/internal/supervisor"
)

func main() {
	log.SetFlags(0)
	if os.Args[0] == shimcmd.Path {
		os.Exit(shimcmd.Main(context.Background(), os.Args[1:]))
	}
	syscall.Umask(0o022)
	// Catch SIGPIPE and SIGHUP, so that losing the SSH session or the journal does not interrupt an operation. The signals are handled
	// instead of ignored, because child processes would inherit an ignored disposition.
	signal.Notify(make(chan os.Signal, 1), syscall.SIGPIPE, syscall.SIGHUP)
	if err := run(os.Args[1:]); err != nil {
		log.Fatal(err)
	}
}

func run(args []string) error {
	if len(args) == 2 && args[0] == "serve" {
		return host.Serve(store.Root(args[1]))
	}
	if len(args) != 3 || args[0] != "supervise" && args[0] != "init" {
		return errors.New("this binary is started by Steading's provider-engine and is not meant to be run directly")
	}
	w, err := store.Root(args[1]).Workload(args[2])
	if err != nil {
		return err
	}
	if args[0] == "init" {
		return sandbox.Init(w)
	}
	return supervisor.Run(context.Background(), w)
}
