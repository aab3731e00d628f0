package stackpods

import (
	"maps"
	"slices"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/steading-dev/steading/agent"
	"github.com/steading-dev/steading/agent/service"
	"github.com/steading-dev/steading/agent/setupsteps"
	"github.com/steading-dev/steading/providers/internal/setupplan"
	"github.com/steading-dev/steading/providers/runtime/imageconfig"
)

// main returns the container that runs the command, without its mounts.
func (p *pod) main(name, image string) corev1.Container {
	c := corev1.Container{
		Name: name, Image: image, WorkingDir: p.WorkingDir, Env: p.variables(), Stdin: p.Terminal, TTY: p.Terminal,
		Command: p.expanded(p.Command), Args: p.expanded(p.Args), Resources: *p.resources.DeepCopy(), SecurityContext: p.securityContext(),
	}
	c.EnvFrom = p.addressSource()
	for _, extended := range slices.Sorted(maps.Keys(p.ExtendedResources)) {
		c.Resources.Limits[corev1.ResourceName(extended)] = *resource.NewQuantity(p.ExtendedResources[extended], resource.DecimalSI)
	}
	// Wrap the command in the in-pod agent. That is impossible if the image's command is unknown, and a one-off service then runs at each
	// start.
	if front, line := p.agentWrappers(), p.commandLine(p.facts); len(front) > 0 && len(line) > 0 {
		c.Command, c.Args = slices.Concat(front, line), nil
	}
	if p.hasAgent() && !p.Once {
		c.Lifecycle = p.lifecycle()
	}
	p.addProbes(&c)
	return c
}

func (p *pod) stopSeconds() string { return strconv.Itoa(int(p.StopSeconds())) }

// agentWrappers returns the subcommands of the in-pod agent that precede the container's command. Each subcommand execs the next.
func (p *pod) agentWrappers() []string {
	front := slices.Concat(p.hold(), p.unset(), p.ulimit(), p.switchUserCommand())
	if len(p.Setup) > 0 {
		records := service.OnceFolder
		if p.IsRuntime() {
			records = p.HomePath()
		}
		front = append(front, literal(agent.Path, setupsteps.Command, setupplan.Encode(records, p.Image+" "+p.User, p.Setup))...)
	}
	switch {
	case p.Once:
		return append(front, agent.Path, service.OnceCommand, p.stopSeconds())
	case p.isOneOff():
		return append(front, agent.Path, service.FinishCommand, p.stopSeconds())
	case p.init() == imageconfig.Agent:
		return append(front, agent.Path, "init", p.stopSeconds())
	default:
		return front
	}
}

// heldSince returns the time at which a user requested to delay the container's own command, in order to run another command in the
// container. It returns "" if there is no such request.
func (p *pod) heldSince() string { return p.env.Restarts.Held[p.Name] }

func (p *pod) hold() []string {
	if p.heldSince() == "" {
		return nil
	}
	return literal(agent.Path, service.HoldCommand, p.heldSince())
}

func (p *pod) unset() []string {
	if len(p.UnsetEnv) == 0 {
		return nil
	}
	return []string{agent.Path, service.UnsetCommand}
}

func (p *pod) ulimit() []string {
	if len(p.Ulimits) == 0 {
		return nil
	}
	return []string{agent.Path, service.UlimitCommand}
}

func (p *pod) init() imageconfig.Init {
	switch {
	case p.isOneOff():
		return imageconfig.NoInit
	case p.env.ChooseInit != nil:
		return p.env.ChooseInit(p.facts, p.Service)
	default:
		return p.facts.InitFor(p.Service)
	}
}

// commandLine returns the whole command line, escaped for the kubelet. It returns nil if the image's command is needed but unknown.
func (p *pod) commandLine(image imageconfig.Facts) []string {
	line, written := image.CommandOf(p.Service), slices.Concat(p.Command, p.Args)
	if len(line) == 0 {
		return nil
	}
	return slices.Concat(literal(line[:len(line)-len(written)]...), p.expanded(written))
}

func (p *pod) securityContext() *corev1.SecurityContext {
	s := &corev1.SecurityContext{SeccompProfile: seccomp()}
	switch user, group, _ := strings.Cut(p.User, ":"); {
	case !p.customImage():
		s.RunAsUser, s.RunAsGroup = new(p.env.Chart.Runtime.User), new(p.env.Chart.Runtime.User)
		s.RunAsNonRoot = new(true)
		s.AllowPrivilegeEscalation = new(false)
		s.Capabilities = &corev1.Capabilities{Drop: []corev1.Capability{"ALL"}}
	case p.startsAsRoot():
		s.RunAsUser = new(int64(0))
	case p.User == "":
		s.RunAsGroup = id(p.facts.Group)
	default:
		s.RunAsUser, s.RunAsGroup = id(user), id(group)
	}
	return s
}

// startsAsRoot reports whether the container starts as root, so that the in-pod agent can switch to the configured user. That is needed if
// the user is a name that only the image can resolve, or if a hook runs as another user.
func (p *pod) startsAsRoot() bool {
	named := slices.ContainsFunc(strings.Split(p.User, ":"), func(part string) bool { return id(part) == nil })
	return p.User != "" && (named || p.hooksSwitchUser())
}

func (p *pod) switchUserCommand() []string {
	if p.startsAsRoot() {
		return []string{agent.Path, service.AsCommand, p.User}
	}
	return nil
}

func id(of string) *int64 {
	n, err := strconv.ParseInt(of, 10, 32)
	if err != nil && of != "root" {
		return nil
	}
	return &n
}

// literal escapes words so that the kubelet does not expand $(NAME).
func literal(words ...string) (out []string) {
	for _, word := range words {
		out = append(out, strings.ReplaceAll(word, "$", "$$"))
	}
	return out
}

// expanded escapes words so that the kubelet expands only the $(NAME) references to the variables that secretVariables returns.
func (p *pod) expanded(words []string) (out []string) {
	var pairs []string
	for _, name := range p.secretVariables() {
		pairs = append(pairs, "$("+name+")", "$("+name+")")
	}
	replacer := strings.NewReplacer(append(pairs, "$", "$$")...)
	for _, word := range words {
		out = append(out, replacer.Replace(word))
	}
	return out
}
