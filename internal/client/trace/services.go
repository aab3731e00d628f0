package trace

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// KindService is the kind of a [Part] that represents an entry of spec.services.
const KindService = "Service"

var serviceStates = map[steading.ServiceState]State{
	steading.ServiceRunning: Good, steading.ServiceCompleted: Good, steading.ServiceStopped: Off, steading.ServiceFailed: Broken,
}

// StateOfService maps the state of a service to a [State].
func StateOfService(s steading.ServiceState) State { return cmp.Or(serviceStates[s], Waiting) }

// ImageOf returns the image of one of an environment's services. After a rollback, that is not the image in the spec.
func ImageOf(e *steading.Environment, s steading.Service) string {
	for _, seen := range e.Status.Services {
		if seen.Name == s.Name && seen.Image != "" {
			return seen.Image
		}
	}
	return s.Image
}

// services adds each service below the part that deploys it, and adds a fact with the service's image, ports and share of the environment's
// size.
func (c *Chain) services(e *steading.Environment) {
	c.Services = e.Status.Services
	parent := c.runtimePart()
	for _, s := range e.Status.Services {
		state := StateOfService(s.State)
		parent.Parts = append(parent.Parts, Part{Kind: KindService, Name: s.Name, State: state, Reason: string(s.State), Message: s.Message})
	}
	for _, s := range e.Spec.Services {
		image, _, _ := strings.Cut(ImageOf(e, s), "@")
		words := []string{s.Name + ": " + image}
		for _, port := range s.Ports {
			words = append(words, fmt.Sprintf("port %d", port))
		}
		for _, seen := range e.Status.Services {
			if seen.Name == s.Name && seen.CPU != nil && seen.Memory != nil {
				words = append(words, seen.CPU.String()+" CPU", Short(seen.Memory)+" memory")
			}
		}
		c.fact("Services", words...)
	}
}

// Service returns the name of the service that is the cause, or "".
func (c *Cause) Service() string {
	if i := slices.IndexFunc(c.Path, func(p Part) bool { return p.Kind == KindService }); i >= 0 {
		return c.Path[i].Name
	}
	return ""
}
