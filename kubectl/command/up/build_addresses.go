package up

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/url"
	"slices"
	"strings"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client/draft"
	"github.com/steading-dev/steading/internal/client/trace"
	"github.com/steading-dev/steading/kubectl/project"
	"github.com/steading-dev/steading/kubectl/project/compose"
)

// resolveAddresses substitutes the environment's URLs and hostnames into the project's build arguments, if a build uses them. registry is
// the tenant's registry prefix.
func (ib *imageBuilder) resolveAddresses(ctx context.Context, p *project.Project, e *steading.Environment, builds []compose.Build, registry string) error {
	needed := addressesInArguments(builds)
	if len(needed) == 0 || !ib.Build.OwnImages {
		return nil
	}
	values := currentAddresses(e)
	isMissing := func(variable string) bool { return values[variable] == "" }
	if slices.ContainsFunc(needed, isMissing) {
		var err error
		values, err = ib.plannedAddresses(ctx, e, registry)
		if err != nil {
			return fmt.Errorf("a build argument uses %s, but %w", needed[0], err)
		}
	}
	if i := slices.IndexFunc(needed, isMissing); i >= 0 {
		return fmt.Errorf("a build argument uses %s, but the environment has no such URL: expose its service with --expose", needed[i])
	}
	substituteAddresses(p.Compose, values)
	return nil
}

func addressesInArguments(builds []compose.Build) (variables []string) {
	for _, b := range builds {
		if b.Config == nil {
			continue
		}
		for _, value := range b.Config.Args.ToMapping() {
			variables = append(variables, names.AddressesIn(value)...)
		}
	}
	return slices.Compact(slices.Sorted(slices.Values(variables)))
}

// currentAddresses returns the URL and hostname variables of the exposed services that already have a URL. It returns an empty map while a
// certificate is being issued, because the URL scheme is about to change.
func currentAddresses(e *steading.Environment) map[string]string {
	values := map[string]string{}
	if trace.AwaitsCertificate(e) {
		return values
	}
	for i, service := range e.Spec.Expose.Hosts() {
		link, err := url.Parse(trace.AddressOf(e, service))
		if err != nil {
			continue
		}
		for variable, value := range map[string]string{names.VariableURL: link.String(), names.VariableHostname: link.Hostname()} {
			values[names.AddressVariable(variable, service)] = value
			if i == 0 {
				values[variable] = value
			}
		}
	}
	return values
}

// plannedAddresses requests the URL and hostname variables from the platform, because computing them requires the platform's DNS zone and
// ingress settings.
func (ib *imageBuilder) plannedAddresses(ctx context.Context, e *steading.Environment, registry string) (map[string]string, error) {
	// Send only each service's name, image and ports. The other fields may refer to the Secret, whose name does not have the member's
	// prefix yet, and a member may not use that name.
	subject := e.DeepCopy()
	subject.Spec.Volumes = nil
	for i, s := range subject.Spec.Services {
		subject.Spec.Services[i] = steading.Service{Name: s.Name, Image: cmp.Or(s.Image, registry+"/not-built-yet"), Ports: s.Ports}
	}
	answer, err := draft.Evaluate(ctx, ib.Caller, subject, ib.Timeout)
	switch {
	case err != nil:
		return nil, fmt.Errorf("the platform cannot plan the environment: %w", err)
	case answer.Verdict.Addresses != nil:
		return *answer.Verdict.Addresses, nil
	case !answer.Verdict.Admitted:
		return nil, fmt.Errorf("the platform would refuse the environment: %s", answer.Verdict.Message)
	default:
		return nil, errors.New("the platform reports no URL for the environment. Ask an operator to set up an ingress for the environment's context")
	}
}

// substituteAddresses replaces the URL and hostname variables in the build arguments. It does so for every service, because one service's
// image may be the base image of another.
func substituteAddresses(p *compose.Project, values map[string]string) {
	var pairs []string
	for variable, value := range values {
		pairs = append(pairs, names.AddressReference(variable), value)
	}
	replacer := strings.NewReplacer(pairs...)
	for _, s := range p.AllServices() {
		if s.Build == nil {
			continue
		}
		for name, value := range s.Build.Args.ToMapping() {
			s.Build.Args[name] = new(replacer.Replace(value))
		}
	}
}
