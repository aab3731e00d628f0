// Command agent provides the functions that Steading needs inside a runtime's pod. It is statically linked, so that it runs in any image:
//
//	agent install FILE [PLAN]    copies itself to a volume that the pod's containers share, and then acts like prepare-service
//	agent clone URL REF FOLDER   clones a repository unless it exists, and checks out a changed ref
//	agent credential get         acts as git's credential helper for that repository
//	agent ssh HOST COMMAND       acts as git's ssh for that repository
//	agent sample [PEER|PORT...]  prints an activity sample from /proc
//	agent inspect                prints the open ports, and the VOLUMEs that are not persisted
//	agent volumes PATH...        prints the free space and inodes of the file systems at these paths
//	agent redis-save PORT DIR    makes a Redis server save its keys, and prints whether that failed
//	agent init SECONDS COMMAND   runs the command, reaps orphans and forwards signals
//	agent stop SECONDS           terminates the processes that the main process would not terminate
//	agent post-start HOOKS       runs the postStart hooks
//	agent pre-stop HOOKS SECONDS runs the preStop hooks, and then acts like stop
//	agent setup PLAN COMMAND     runs the set-up steps, and execs the command
//	agent check -- [COMMAND]     fails during the set-up, and afterwards runs the command of a readiness check
//	agent probe PORT PATH        runs the readiness probe against a port, or with -- runs a command
//	agent start PLAN COMMAND     waits for the dependencies, and execs the command
//	agent await-data COMMAND     waits until a clone's data is restored, and execs the command
//	agent data-restored          ends that wait
//	agent prepare HOME WORKDIR VOLUME...   fills the home and the VOLUMEs from the image
//	agent freeze ID TIME ALL     suspends the container's processes for a backup, and starts agent thaw-later ID
//	agent thaw ID                resumes the suspended processes
//	agent prepare-service PLAN   fills a service's volumes, and waits for its dependencies
//	agent link LINK              maintains a service's aliases in /etc/hosts, forwards its local ports, and serves docker's resolver
//	agent forward PORT ADDRESS   forwards a local port, so that kubectl steading install can try a bucket from the cluster
//	agent once SECONDS COMMAND   runs the command unless it has completed for this change
//	agent finish SECONDS COMMAND is like once, but as the init of a long-running container, which idles afterwards
//	agent repeat-result          prints the result of once or finish, and makes the idle container exit with it again
//	agent hold TIME COMMAND      waits while one-off commands run, and execs the command
//	agent run ORDER COMMAND      execs a one-off command, for kubectl steading run
//	agent hand-over USER COMMAND makes a user of the image the home's owner, and execs the command as that user
//	agent as USER COMMAND        execs the command as a user of the image
//	agent unset COMMAND          execs the command without the variables in the service's unsetEnv
//	agent ulimit COMMAND         execs the command with the container's ulimits
//	agent rest                   idles until it is stopped
//	agent network-check ADDRESS  waits for the egress proxy, and fails unless the pod's network policy is enforced
//	agent trust CERTIFICATE      copies the image's trust stores, and adds the egress proxy's CA
//	agent sync [SESSION]         receives a project's files on standard input, for kubectl steading up and sync
//	agent builder BYTES HOST...  runs BuildKit in a builder, and limits its cache to the volume's size
//	agent build STEP IMAGE       receives contexts, builds, or exports the image, on standard input and output
//	agent note-jobs              records the processes that users left running, to show at the login after a stop
//	agent session [AUTHOR...]    runs a command for kubectl steading exec
//	agent sshd [AUTHOR...]       serves SSH on standard input and output, for kubectl steading ssh
//	agent commands [AUTHOR...]   runs a coding agent's commands and keeps their output; sshd starts it
//	agent hang-up [SESSION]      terminates every session, sshd, commands, sync and build, or only those with the argument SESSION
//	agent sessions-supported     succeeds, to show that sync and hang-up accept that argument
package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strconv"
	"syscall"

	"github.com/steading-dev/steading/agent"
	"github.com/steading-dev/steading/agent/activity"
	"github.com/steading-dev/steading/agent/background"
	"github.com/steading-dev/steading/agent/builder"
	"github.com/steading-dev/steading/agent/clone"
	"github.com/steading-dev/steading/agent/filesync"
	"github.com/steading-dev/steading/agent/freeze"
	"github.com/steading-dev/steading/agent/message"
	"github.com/steading-dev/steading/agent/networkcheck"
	"github.com/steading-dev/steading/agent/probe"
	"github.com/steading-dev/steading/agent/process"
	"github.com/steading-dev/steading/agent/redissave"
	"github.com/steading-dev/steading/agent/service"
	"github.com/steading-dev/steading/agent/session"
	"github.com/steading-dev/steading/agent/setupsteps"
	"github.com/steading-dev/steading/agent/truststores"
	"github.com/steading-dev/steading/agent/userprocs"
	"github.com/steading-dev/steading/agent/volumeusage"
)

func main() {
	service.UnsetVariables()
	err := run(context.Background(), os.Args[1:])
	if err == nil {
		return
	}
	fmt.Fprintln(os.Stderr, err)
	if isContainersCommand(os.Args[1:]) {
		// Write the error to the termination message. The kubelet copies it into the pod's status, from where it reaches the Environment's
		// status.
		_ = os.WriteFile(terminationLog, []byte(err.Error()), 0o600) //nolint:gosec // The path is fixed.
	}
	if failed, ok := errors.AsType[session.StartError](err); ok {
		os.Exit(failed.Code())
	}
	if !errors.As(err, new(clone.NonFatalError)) {
		os.Exit(1)
	}
}

// isContainersCommand reports whether the agent is its container's main process, so that the container exits with it. Checking for PID 1 is
// not enough: in a pod with a shared PID namespace, an init container's command has another PID.
func isContainersCommand(args []string) bool {
	return os.Getpid() == 1 || len(args) > 0 && slices.Contains([]string{"install", "clone", "prepare", service.PrepareCommand, service.StartCommand, networkcheck.Command, truststores.Command}, args[0])
}

// usersCommands are the subcommands that switch to the container's user if the container starts as root to look that user up. hang-up is
// not listed: it stays root, because the sessions that it terminates may belong to any user.
var usersCommands = []string{"session", "sshd", "sample", userprocs.Command}

func run(ctx context.Context, args []string) error {
	self, err := os.Executable()
	if err != nil {
		return fmt.Errorf("cannot find the agent's executable: %w", err)
	}
	switch {
	case len(args) == 2 && args[0] == "install":
		return install(self, args[1])
	case len(args) == 3 && args[0] == "install":
		return installAndPrepare(ctx, self, args[1], args[2])
	case len(args) == 4 && args[0] == "clone":
		setFallbackRoots()
		return clone.Ensure(ctx, self, args[1], args[2], args[3])
	case len(args) == 2 && args[0] == "credential":
		return clone.Credential(args[1], os.Stdin, os.Stdout)
	case len(args) > 0 && args[0] == "ssh":
		os.Exit(clone.SSH(ctx, args[1:]))
	case len(args) > 0 && slices.Contains(usersCommands, args[0]) && os.Getenv(service.UserVariable) != "":
		return asUser(self, args)
	case len(args) == 1 && args[0] == userprocs.Command:
		return noteJobs()
	case len(args) > 0 && args[0] == "sample":
		return sample(activity.ParseInternalTraffic(args[1:]))
	case len(args) == 1 && args[0] == "inspect":
		return inspect()
	case len(args) > 1 && args[0] == volumeusage.Command:
		return json.NewEncoder(os.Stdout).Encode(volumeusage.Measure(args[1:]))
	case len(args) == 3 && args[0] == redissave.Command:
		return saveKeys(ctx, args[1], args[2])
	case len(args) > 2 && args[0] == "init":
		return runInit(ctx, args[1], args[2:])
	case len(args) == 2 && args[0] == "stop":
		return stop(ctx, self, args[1])
	case len(args) == 2 && args[0] == service.PostStartCommand:
		return postStart(ctx, self, args[1])
	case len(args) == 3 && args[0] == service.PreStopCommand:
		return preStop(ctx, self, args[1], args[2])
	case len(args) > 2 && args[0] == setupsteps.Command:
		return setupsteps.Main(ctx, args[1], args[2:])
	case len(args) > 1 && args[0] == "check":
		return runCheck(ctx, args[2:])
	case len(args) > 1 && args[0] == probe.Command:
		return runProbe(ctx, args[1:])
	case len(args) > 2 && args[0] == service.StartCommand:
		return start(ctx, args[1], args[2:])
	case len(args) > 1 && args[0] == service.AwaitDataCommand:
		return awaitData(ctx, args[1:])
	case len(args) == 1 && args[0] == service.DataRestoredCommand:
		return process.SignalAgents(self, nil, map[string]syscall.Signal{service.AwaitDataCommand: dataRestored})
	case len(args) > 2 && args[0] == "prepare":
		return prepare(args[1], args[2], args[3:])
	case len(args) > 1 && (args[0] == freeze.Freeze || args[0] == freeze.Thaw || args[0] == freeze.Timer):
		return runFreeze(ctx, self, args)
	case len(args) == 2 && args[0] == service.PrepareCommand:
		return prepareService(ctx, args[1])
	case len(args) == 2 && args[0] == service.LinkCommand:
		return link(ctx, args[1])
	case len(args) == 3 && args[0] == service.ForwardCommand:
		return service.Forward(ctx, args[1], args[2])
	case len(args) > 2 && args[0] == service.OnceCommand:
		return once(ctx, args[1], args[2:])
	case len(args) > 2 && args[0] == service.FinishCommand:
		return finish(ctx, args[1], args[2:])
	case len(args) == 1 && args[0] == service.RepeatCommand:
		return repeatResult()
	case len(args) > 2 && args[0] == service.HoldCommand:
		return hold(ctx, args[1], args[2:])
	case len(args) > 1 && args[0] == service.RunCommand:
		return oneOff(args[1], args[2:])
	case len(args) > 2 && args[0] == service.HandOverCommand:
		return service.HandOver(volumeMount, args[1], args[2:])
	case len(args) > 2 && args[0] == service.AsCommand:
		return service.As(args[1], args[2:])
	case len(args) > 1 && args[0] == service.UnsetCommand: // main has already unset the variables.
		return service.Become(args[1:])
	case len(args) > 1 && args[0] == service.UlimitCommand:
		return withUlimits(args[1:])
	case len(args) > 0 && args[0] == filesync.Command:
		return filesync.Serve(filesync.Mount, os.Stdin, os.Stdout)
	case len(args) > 1 && args[0] == builder.DaemonCommand:
		return runBuilder(ctx, args[1], args[2:])
	case len(args) == 3 && args[0] == builder.Command:
		return builder.DefaultPod().Serve(ctx, builder.Step(args[1]), args[2], os.Stdin, os.Stdout)
	case len(args) == 2 && args[0] == networkcheck.Command:
		return networkcheck.Run(ctx, args[1])
	case len(args) == 2 && args[0] == truststores.Command:
		return truststores.Paths{Source: truststores.SourceDir, System: truststores.SystemDir, Result: truststores.Dir}.Extend(args[1])
	case len(args) == 1 && args[0] == service.RestCommand:
		return idle(ctx)
	case len(args) == 1 && args[0] == agent.SessionsSupported:
		return nil
	case len(args) > 0 && args[0] == agent.HangUp:
		return process.SignalAgents(self, args[1:], map[string]syscall.Signal{
			"session": session.Revoke, "sshd": session.Revoke, filesync.Command: syscall.SIGTERM, builder.Command: syscall.SIGTERM,
			background.Command: background.Revoke,
		})
	case len(args) > 0 && args[0] == "session":
		prepareSession(args[1:])
		return session.Serve(ctx)
	case len(args) > 0 && args[0] == "sshd":
		prepareSession(args[1:])
		return session.ServeSSH(ctx)
	case len(args) > 0 && args[0] == background.Command:
		return background.Serve(ctx)
	}
	return errors.New("the agent has " + message.NoSuchCommand + "; this binary is for Steading's internal use")
}

func install(from, to string) error {
	program, err := os.Open(from) //nolint:gosec // The agent's own file.
	if err != nil {
		return err
	}
	defer program.Close() //nolint:errcheck // The file is only read.

	installed, err := os.OpenFile(to, os.O_WRONLY|os.O_CREATE|os.O_TRUNC, 0o755) //nolint:gosec // The image may run as any user.
	if err != nil {
		return err
	}
	_, err = io.Copy(installed, program)
	return errors.Join(err, installed.Close())
}

func sample(inside activity.InternalTraffic) error {
	// STEADING_METRICS_PORT is set only in the default runtime image, which receives health checks on that port.
	healthPort, _ := strconv.ParseUint(os.Getenv("STEADING_METRICS_PORT"), 10, 16)
	readyPort, _ := strconv.ParseUint(os.Getenv("STEADING_READY_PORT"), 10, 16)
	s, err := activity.Take("/proc", os.Getpid(), activity.Ports{Health: healthPort, Ready: readyPort, Inside: inside})
	if err != nil {
		return err
	}
	return json.NewEncoder(os.Stdout).Encode(s)
}
