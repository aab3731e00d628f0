package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/signal"
	"syscall"

	"github.com/steading-dev/steading/agent/imagevolumes"
	"github.com/steading-dev/steading/agent/resolver"
	"github.com/steading-dev/steading/agent/service"
	"github.com/steading-dev/steading/agent/session"
)

var hosts = service.Hosts{Kubelet: "/etc/hosts", Own: service.HostsFile}

// stopSignals are the signals that images commonly declare as their stop signal.
var stopSignals = []os.Signal{syscall.SIGTERM, syscall.SIGINT, syscall.SIGQUIT}

// errStopped makes a container that is stopped before its command began exit with an error. With exit code 0, the command of a one-off
// service would count as completed.
var errStopped = errors.New("stopped before the command started")

// installAndPrepare does the work of both init containers, for a plan that needs nothing from the service's image.
func installAndPrepare(ctx context.Context, self, to, plan string) error {
	if err := install(self, to); err != nil {
		return err
	}
	return prepareService(ctx, plan)
}

func prepareService(ctx context.Context, argument string) error {
	plan, err := service.Parse[service.Plan](argument)
	if err != nil {
		return err
	}
	mounts, err := imagevolumes.ReadMounts()
	if err != nil {
		return err
	}
	report, err := plan.Run(ctx, service.Pod{Home: service.HomeMount, Mounts: mounts, Hosts: hosts, DNS: service.OwnDNS(), Log: os.Stderr})
	if err != nil {
		return err
	}
	report.Filled = plan.Filled()
	if plan.KeepAgent {
		report = withAgent(report, service.HomeMount)
	}
	return writeReport(report)
}

// dataRestored is the signal that ends [awaitData].
const dataRestored = syscall.SIGUSR1

// awaitData waits until a clone's data is restored, and then execs the command.
func awaitData(ctx context.Context, command []string) error {
	ctx, restore := signal.NotifyContext(ctx, stopSignals...)
	defer restore()
	restored := make(chan os.Signal, 1)
	signal.Notify(restored, dataRestored)
	if service.AwaitData(ctx, service.RestoredFile, restored, os.Stderr) != nil {
		return errStopped
	}
	return service.Become(command)
}

// start waits for the service's dependencies, and then execs the command. In a quick start, it also checks that the volumes that an
// earlier pod has prepared still have their files.
func start(ctx context.Context, argument string, command []string) error {
	plan, err := service.Parse[service.Start](argument)
	if err != nil {
		return err
	}
	if plan.Kept != nil {
		if err := checkVolumes(*plan.Kept); err != nil {
			return err
		}
	}
	ctx, restore := signal.NotifyContext(ctx, stopSignals...)
	defer restore()
	switch emptied, err := plan.Run(ctx, service.OwnDNS(), os.Stderr); {
	case err != nil:
		return errStopped
	case len(emptied) > 0:
		fmt.Fprintln(os.Stderr, "restarting the container to repopulate these directories:", emptied)
		return service.ErrUnprepared
	default:
		return service.Become(command)
	}
}

// checkVolumes reports the image's VOLUMEs that are not among the kept paths, and exits the process if there are any. The command would
// otherwise write data that is deleted with the container.
func checkVolumes(kept []string) error {
	mounts, err := imagevolumes.ReadMounts()
	if err != nil {
		return err
	}
	if missing := (imagevolumes.Job{Mounts: mounts}).Unmounted(kept); len(missing) > 0 {
		return writeReport(imagevolumes.Report{Missing: missing})
	}
	return nil
}

func link(ctx context.Context, argument string) error {
	l, err := service.Parse[service.Link](argument)
	if err != nil {
		return err
	}
	ctx, cancel := signal.NotifyContext(ctx, syscall.SIGTERM)
	defer cancel()
	dns := service.OwnDNS()
	if l.Resolver {
		nameservers, err := resolver.NameserversIn("/etc/resolv.conf")
		if err != nil {
			return err
		}
		if err := (resolver.Server{Nameservers: nameservers, Suffix: dns.Suffix, Aliases: l.Aliases}).Listen(ctx, resolver.Address); err != nil {
			return fmt.Errorf("cannot serve docker's resolver: %w", err)
		}
	}
	return l.Run(ctx, dns, hosts)
}

// applyUlimits applies the container's ulimits, if it has any, to this process.
func applyUlimits(log io.Writer) error {
	argument := os.Getenv(service.UlimitsVariable)
	if argument == "" {
		return nil
	}
	limits, err := service.Parse[service.Ulimits](argument)
	if err != nil {
		return err
	}
	return limits.Apply(log)
}

func withUlimits(command []string) error {
	if err := applyUlimits(os.Stderr); err != nil {
		return err
	}
	return service.Become(command)
}

// prepareSession sets the git author and the ulimits for a user's commands. It ignores errors: git then asks for the author's name as
// usual, and the container's own command has reported any problem with the ulimits.
func prepareSession(author []string) {
	_ = session.ParseAuthor(author).SetAsDefault()
	_ = applyUlimits(io.Discard)
}

func idle(ctx context.Context) error {
	ctx, cancel := signal.NotifyContext(ctx, stopSignals...)
	defer cancel()
	<-ctx.Done()
	return nil
}

// asUser runs a command of the agent as the container's user, as docker exec does.
func asUser(self string, args []string) error {
	user := os.Getenv(service.UserVariable)
	if err := os.Unsetenv(service.UserVariable); err != nil {
		return err
	}
	return service.As(user, append([]string{self}, args...))
}
