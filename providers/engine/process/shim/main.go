// Command shim is the part of provider-engine that runs on a process node. The provider uploads and starts it:
//
//	shim serve ROOT          answers the provider on standard input and output, for as long as the SSH session lasts
//	shim supervise ROOT ID   is the main process of a workload's unit
//	shim init ROOT ID        prepares the workload's namespaces, and becomes its command
//
// Inside a workload of any engine it is the agent, with the commands of package inside.
package main

import (
	"context"
	"errors"
	"log"
	"os"
	"os/signal"
	"syscall"

	"github.com/steading-dev/steading/providers/engine/agent/inside"
	"github.com/steading-dev/steading/providers/engine/process/internal/host"
	"github.com/steading-dev/steading/providers/engine/process/internal/sandbox"
	"github.com/steading-dev/steading/providers/engine/process/internal/store"
	"github.com/steading-dev/steading/providers/engine/process/internal/supervisor"
)

func main() {
	log.SetFlags(0)
	if os.Args[0] == inside.Path {
		os.Exit(inside.Main(context.Background(), os.Args[1:]))
	}
	syscall.Umask(0o022)
	// A lost session or journal must not end a step halfway. Children would inherit signals that are ignored.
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
		return errors.New("this program belongs to Steading's provider-engine, which starts it")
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
