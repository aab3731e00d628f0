package compose

import (
	"strings"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// runtimeName is the name by which services refer to the runtime.
const runtimeName = "devops"

// Limits of spec.runtime.
const maxRuntimePorts, maxRuntimeVariables, maxRuntimeValue = 16, 64, 4096

// carriesWord reports whether the translation has added a variable for a word of a command.
func (s *service) carriesWord(variable string) bool {
	_, isOwn := s.in.Environment[variable]
	return !isOwn && strings.HasPrefix(variable, wordVariablePrefix)
}

// becomeRuntime converts the service into spec.runtime.
func (s *service) becomeRuntime() {
	out := s.out
	r := &steading.Runtime{
		Image: out.Image, Command: out.Command, Args: out.Args, WorkingDir: out.WorkingDir, Ready: out.Ready, Init: out.Init,
		StopTimeoutSeconds: out.StopTimeoutSeconds, ShmSize: out.ShmSize.Quantity(), Links: out.Links,
		User: out.User, Files: out.Files, Setup: out.Setup, Stores: out.Stores, Hooks: out.Hooks, Common: out.Common,
	}
	s.Spec.Runtime = r
	if len(s.project.running()) == 1 { // There is no other service that could use an alias.
		r.Aliases = nil
	}
	for _, port := range out.Ports[:min(len(out.Ports), maxRuntimePorts)] {
		r.Ports = append(r.Ports, steading.Port{Name: names.ComposePort(port), Port: port})
	}
	for _, v := range out.Env {
		switch {
		// Keep the words of commands and the variables with URL placeholders in env, because neither is expanded with envFrom.
		case v.From != nil && (s.carriesWord(v.Name) || len(names.AddressesIn(string(s.Secret[v.From.Key]))) > 0):
			r.Env = append(r.Env, steading.Variable(v))
		case v.From != nil:
			s.SetRuntimeSecret(v.Name, string(s.Secret[v.From.Key]))
		case len(r.Env) == maxRuntimeVariables, len(v.Value) > maxRuntimeValue:
			s.SetRuntimeSecret(v.Name, v.Value)
		default:
			r.Env = append(r.Env, steading.Variable{Name: v.Name, Value: v.Value})
		}
	}
	const rest = "the runtime gets the environment's CPU and memory that are not assigned to services"
	if out.CPU != nil {
		s.changed(s.cpuKey(), rest)
	}
	if out.Memory != "" {
		s.changed(s.memoryKey(), rest)
	}
}
