package up

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/power"
	"github.com/steading-dev/steading/internal/client/trace"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
	"github.com/steading-dev/steading/kubectl/project"
	"github.com/steading-dev/steading/kubectl/project/compose"
)

// showAddresses prints how to reach each service, as the last output of up.
func (op *operation) showAddresses(p *project.Project, e *steading.Environment) error {
	out := op.Out
	if op.Format != "" {
		out = op.Err
	}
	s, table := terminal.NewScreen(out), terminal.Rows{}
	for _, service := range e.Spec.Services {
		if len(service.Ports) > 0 && !service.Once && !power.IsStopped(e, service.Name) {
			table.Add(service.Name, cmp.Or(trace.AddressOf(e, service.Name), "kubectl steading open "+client.NameOf(e)+" "+service.Name))
		}
	}
	s.Gap()
	s.Block(terminal.Wrap, table)
	if exposed := e.Status.GetCondition(steading.ConditionExposed); len(op.Expose) > 0 && trace.StateOf(exposed) != trace.Good {
		s.Paragraph("No URL is reachable yet: " + cmp.Or(exposed.Message, "the platform is still setting up the URLs"))
	}
	if public := cmp.Or(trace.PublicNote(e), pendingPublicWarning(e)); public != "" {
		s.Paragraph(public)
	}
	if access := e.Status.InheritedAccess; op.DataFrom != "" && op.Settings.Access == "" && access != "" && access == e.Status.Access {
		s.Paragraph(fmt.Sprintf("The URLs have the access %s, like those of %s. To choose another access, pass --access.", access, op.DataFrom))
	}
	if trace.AwaitsCertificate(e) {
		s.Paragraph("The certificate has not been issued yet, so these links may not work. In a moment, get the https links with: kubectl steading status " + client.NameOf(e))
	}
	if p.DevContainer != nil {
		s.Paragraph("Open the dev container in your editor: kubectl steading code " + client.NameOf(e) + " " + p.DevContainer.Folder)
	}
	return s.Flush()
}

// checkAddresses returns an error if the compose file uses a URL or hostname variable for a service that the claim does not expose. The
// variable would otherwise reach the container unexpanded.
func checkAddresses(spec *steading.EnvironmentSpec, stack *compose.Stack) error {
	var known []string
	hosts := spec.Expose.Hosts()
	for _, variable := range []string{names.VariableURL, names.VariableHostname} {
		if r := spec.Runtime; r != nil && len(r.Ports) > 0 || slices.ContainsFunc(hosts, func(h string) bool { return h != "mcp" }) {
			known = append(known, variable)
		}
		for _, host := range hosts {
			known = append(known, names.AddressVariable(variable, host))
		}
	}
	for _, variable := range stack.Addresses() {
		if enabled := spec.Expose.Enabled; enabled != nil && !*enabled || !slices.Contains(known, variable) {
			return fmt.Errorf("the compose file uses %s, but the environment has no such URL: expose the service with --expose", variable)
		}
	}
	return nil
}

// pendingPublicWarning returns a warning if the claim requests URLs that may be public and are not in the status yet. Otherwise it returns
// "". The warning is conditional, because the status shows the tenant's settings only once the platform starts to expose the URLs.
func pendingPublicWarning(e *steading.Environment) string {
	if len(e.Status.Addresses) > 0 || !exposes(e.Spec) || cmp.Or(e.Status.Access, e.Spec.Expose.Access).NeedsLogin() {
		return ""
	}
	if e.Spec.Expose.Access == "" {
		return "The environment's URLs will be public if the tenant's default access is Public. Pass --access Owners to require sign-in."
	}
	return "The environment's URLs will be public, unless the tenant requires sign-in. Pass --access Owners to require sign-in."
}

// exposes reports whether a claim requests a URL. The API server defaults spec.expose.services to mcp, so that value counts only if a
// container may serve mcp.
func exposes(spec steading.EnvironmentSpec) bool {
	if enabled := spec.Expose.Enabled; enabled != nil && !*enabled {
		return false
	}
	if !slices.Equal(spec.Expose.Services, []string{"mcp"}) {
		return len(spec.Expose.Services) > 0
	}
	return slices.ContainsFunc(spec.Containers(), func(c steading.Container) bool { return c.Name == "mcp" || c.Image == "" || len(c.NamedPorts) > 0 })
}
