package stack

import (
	"slices"
	"strconv"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/steading-dev/steading/agent"
	"github.com/steading-dev/steading/agent/probe"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

func (p *pod) addProbes(c *corev1.Container) {
	switch check := p.Check(); {
	case !p.ordinary():
		p.addHealthChecks(c)
	case check != nil && p.env.earlier:
		c.StartupProbe = untilPassed(p.kubeletCheck(*check))
		c.ReadinessProbe = &corev1.Probe{ProbeHandler: p.kubeletCheck(*check), TimeoutSeconds: 10, PeriodSeconds: 10}
	case check != nil:
		c.ReadinessProbe = &corev1.Probe{ProbeHandler: byAgent(probe.Command, p.probeArguments(*check)...), TimeoutSeconds: int32(probe.Timeout.Seconds()), PeriodSeconds: 1}
	case (len(p.Setup) > 0 || p.heldSince() != "") && !p.Once:
		c.StartupProbe = untilBegun()
	}
}

func (p *pod) probeArguments(check steading.ReadyCheck) []string {
	command := slices.Concat([]string{"--"}, p.as(), check.Command)
	switch {
	case len(check.Command) == 0:
		return []string{strconv.Itoa(int(check.Port)), check.Path}
	case p.runsDatabase() && p.env.Chart.Has(FeatureComposeLike):
		return slices.Insert(command, 0, probe.DatabaseFlag)
	default:
		return command
	}
}

// untilBegun passes once the agent has become the command.
func untilBegun() *corev1.Probe { return untilPassed(byAgent("check", "--")) }

// untilPassed notices a start at once and never gives up, so that no check restarts the container.
func untilPassed(check corev1.ProbeHandler) *corev1.Probe {
	return &corev1.Probe{ProbeHandler: check, TimeoutSeconds: 10, PeriodSeconds: 1, FailureThreshold: 1_000_000_000}
}

func byAgent(command string, args ...string) corev1.ProbeHandler {
	return corev1.ProbeHandler{Exec: &corev1.ExecAction{Command: literal(slices.Concat([]string{agent.Program, command}, args)...)}}
}

// kubeletCheck is for an agent that answers no probe.
func (p *pod) kubeletCheck(check steading.ReadyCheck) corev1.ProbeHandler {
	switch {
	case len(check.Command) > 0:
		return byAgent("check", slices.Concat([]string{"--"}, p.as(), check.Command)...)
	case check.Path != "":
		return corev1.ProbeHandler{HTTPGet: &corev1.HTTPGetAction{Port: intstr.FromInt32(check.Port), Path: check.Path}}
	default:
		return corev1.ProbeHandler{TCPSocket: &corev1.TCPSocketAction{Port: intstr.FromInt32(check.Port)}}
	}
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
