package stackpods

import (
	"slices"
	"strconv"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/steading-dev/steading/agent"
	"github.com/steading-dev/steading/agent/probe"
	"github.com/steading-dev/steading/agent/process"
	"github.com/steading-dev/steading/agent/service"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

func (p *pod) addProbes(c *corev1.Container) {
	switch check := p.Check(); {
	case !p.customImage():
		p.addHealthChecks(c)
	case check != nil:
		c.ReadinessProbe = readinessProbe(check.TimeoutSeconds, p.probeArguments(*check)...)
	case (len(p.Setup) > 0 || p.heldSince() != "") && !p.Once:
		c.StartupProbe = commandStartedProbe()
	case p.Retries != nil && !p.Once && p.isAwaitedHealthy():
		// Delay readiness with a startup probe. Otherwise, the pod would briefly be ready even if its command fails immediately, and again
		// when the container idles afterwards.
		c.StartupProbe = commandStartedProbe()
		c.StartupProbe.InitialDelaySeconds = survivalSeconds
	}
}

func readinessProbe(checkSeconds int32, args ...string) *corev1.Probe {
	timeout := probe.AnswerTimeout(time.Duration(checkSeconds) * time.Second)
	return &corev1.Probe{ProbeHandler: byAgent(probe.Command, args...), TimeoutSeconds: int32(timeout.Seconds()), PeriodSeconds: 1}
}

// endOfWaitProbe returns a readiness probe that passes once a container has stopped waiting for its dependencies. The kubelet runs a
// readiness probe as soon as it sees the container, and a startup probe only a second later.
func endOfWaitProbe() *corev1.Probe { return readinessProbe(0, "--") }

// minReadySeconds returns how long the pod must be ready before its Deployment is available. A runtime that only idles needs no delay,
// because it runs nothing that could crash.
func (p *pod) minReadySeconds() int32 {
	line := p.facts.CommandOf(p.Service)
	isOwn := slices.Equal(line, process.IdleCommand()) || slices.Equal(line, []string{agent.Path, service.RestCommand})
	isPrompt := len(p.Command)+len(p.Args) == 0 && p.Terminal && process.IsPrompt(line) // The image may not have a shell that the user names.
	if p.IsRuntime() && !p.env.DelayIdle && (isOwn || isPrompt) {
		return 0
	}
	return p.MinReadySeconds()
}

// survivalSeconds is how long a command without a ready check has to run before it counts as healthy.
const survivalSeconds = 3

// isAwaitedHealthy reports whether another container waits until this one is healthy.
func (p *pod) isAwaitedHealthy() bool {
	awaits := func(d steading.Dependency) bool { return d.Service == p.Name && d.Until == steading.UntilHealthy }
	return slices.ContainsFunc(p.env.containers, func(c steading.Container) bool { return slices.ContainsFunc(c.DependsOn, awaits) })
}

func (p *pod) probeArguments(check steading.ReadyCheck) []string {
	command := slices.Concat([]string{"--"}, p.switchUserCommand(), check.Command)
	switch {
	case len(check.Command) == 0:
		return []string{strconv.Itoa(int(check.Port)), check.Path}
	case p.runsDatabase():
		return slices.Insert(command, 0, probe.DatabaseFlag)
	default:
		return command
	}
}

// commandStartedProbe returns a startup probe that passes once the in-pod agent has started the command. The probe runs every second, and
// its failure threshold is so high that it never restarts a container.
func commandStartedProbe() *corev1.Probe {
	return &corev1.Probe{ProbeHandler: byAgent("check", "--"), TimeoutSeconds: 10, PeriodSeconds: 1, FailureThreshold: 1_000_000_000}
}

func byAgent(command string, args ...string) corev1.ProbeHandler {
	return corev1.ProbeHandler{Exec: &corev1.ExecAction{Command: literal(slices.Concat([]string{agent.Path, command}, args)...)}}
}

// addHealthChecks adds the ports and probes of the default image.
func (p *pod) addHealthChecks(c *corev1.Container) {
	get := func(path string) corev1.ProbeHandler {
		return corev1.ProbeHandler{HTTPGet: &corev1.HTTPGetAction{Path: path, Port: intstr.FromString("metrics")}}
	}
	ports := p.env.Chart.Runtime.Ports
	c.Ports = []corev1.ContainerPort{{Name: "mcp", ContainerPort: ports.MCP}, {Name: "metrics", ContainerPort: ports.Metrics}}
	c.StartupProbe = &corev1.Probe{ProbeHandler: get("/healthz"), PeriodSeconds: 2, FailureThreshold: 60}
	c.ReadinessProbe = &corev1.Probe{ProbeHandler: get("/readyz"), PeriodSeconds: 5}
	c.LivenessProbe = &corev1.Probe{ProbeHandler: get("/healthz"), PeriodSeconds: 20, FailureThreshold: 3}
}
