package enter

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/client"
	"github.com/steading-dev/steading/kubectl/cmdline"
)

func (ch *choice) addServiceFlag(cmd *cobra.Command) {
	cmd.Flags().StringVar(&ch.service, "service", "", "Use this service instead of the runtime")
}

// serviceAndCommand accepts [ENVIRONMENT] [SERVICE] [-- COMMAND...].
func serviceAndCommand(cmd *cobra.Command, args []string) error {
	if before, _ := cmdline.SplitAtDash(cmd, args); len(before) <= 2 {
		return nil
	}
	return fmt.Errorf("put -- before a command: kubectl steading %s", cmd.Use)
}

// completeService completes an environment's name, and then those of its services.
func completeService(c *client.Client) cobra.CompletionFunc {
	return func(cmd *cobra.Command, args []string, typed string) ([]string, cobra.ShellCompDirective) {
		if len(args) != 1 {
			return c.CompleteEnvironment(cmd, args, typed)
		}
		ctx, cancel := context.WithTimeout(cmd.Context(), 10*time.Second)
		defer cancel()
		var offers []string
		if env, err := c.Environment(ctx, args[0]); err == nil {
			offers = slices.DeleteFunc(serviceNames(env), func(name string) bool { return !strings.HasPrefix(name, typed) })
		}
		return offers, cobra.ShellCompDirectiveNoFileComp
	}
}

func serviceNames(env *steading.Environment) []string {
	var all []string
	for _, s := range env.Spec.Services {
		all = append(all, s.Name)
	}
	return all
}

// serviceCalled finds a service or the runtime by its name or an alias, since people know it by the name in their compose file.
func serviceCalled(env *steading.Environment, name string) (steading.Service, bool) {
	for _, m := range env.Spec.Members() {
		if slices.ContainsFunc(append([]string{m.Name}, m.Aliases...), func(host string) bool { return strings.EqualFold(host, name) }) {
			return m, true
		}
	}
	return steading.Service{}, false
}

// resolveService replaces the service that was asked for by its own name, or by "" for the runtime.
func (v *visit) resolveService() error {
	switch m, found := serviceCalled(v.env, v.service); {
	case v.service == "":
	case v.component != "":
		return errors.New("name a service or a component, not both")
	case m.Name == names.RuntimeContainer:
		v.service = ""
	case found:
		v.service = m.Name
	case len(v.env.Spec.Services) == 0:
		return fmt.Errorf("environment %s has no services: name one environment, and put -- before a command", v.env.Name)
	default:
		return fmt.Errorf("environment %s has no service %s; it has %s", v.env.Name, v.service, listOf(serviceNames(v.env)))
	}
	return nil
}

// chosenService returns the service to enter. Its name is empty for the runtime.
func (v *visit) chosenService() (steading.Service, error) {
	if v.service != "" || !v.env.Spec.ServicesAlone() {
		m, _ := serviceCalled(v.env, v.service)
		return m, nil
	}
	lasting := slices.DeleteFunc(slices.Clone(v.env.Spec.Services), func(s steading.Service) bool { return s.Once })
	if len(v.env.Spec.Services) == 1 {
		return v.env.Spec.Services[0], nil
	}
	if len(lasting) != 1 {
		return steading.Service{}, fmt.Errorf("environment %s has no runtime: name one of its services: %s", v.env.Name, listOf(serviceNames(v.env)))
	}
	return lasting[0], nil
}

// Service returns the service that a command enters, by its name or an alias. Without a name that is the runtime, or else the only
// service that keeps running. The result's name is empty for the runtime.
func Service(env *steading.Environment, name string) (steading.Service, error) {
	if name != "" && len(env.Spec.Services) == 0 {
		return steading.Service{}, fmt.Errorf("environment %s has no services: name none", env.Name)
	}
	v := &visit{choice: choice{service: name}, env: env}
	if err := v.resolveService(); err != nil {
		return steading.Service{}, err
	}
	return v.chosenService()
}

// ContainerNames returns the names in the claim of services that are given by their names or aliases. The runtime is among them as devops.
func ContainerNames(env *steading.Environment, services []string) (all []string, _ error) {
	for _, name := range services {
		if name == "" {
			return nil, errors.New("a service's name is empty")
		}
		m, err := Service(env, name)
		if err != nil {
			return nil, err
		}
		all = append(all, cmp.Or(m.Name, names.RuntimeContainer))
	}
	return all, nil
}

// checkLasting refuses a service that leaves no container to enter.
func (v *visit) checkLasting() error {
	if s, _ := serviceCalled(v.env, v.service); s.Once {
		return fmt.Errorf("service %s runs once and ends, so it cannot be entered: run kubectl steading logs %s %[1]s, or kubectl steading run %[2]s %[1]s -- COMMAND", s.Name, v.name())
	}
	return nil
}

// serviceTarget returns the service and the port that a target of open means. The name is empty if it means none.
func serviceTarget(env *steading.Environment, service, port string) (name, number string, _ error) {
	m, found := serviceCalled(env, service)
	if service == "" && env.Spec.ServicesAlone() {
		having := slices.DeleteFunc(slices.Clone(env.Spec.Services), func(s steading.Service) bool {
			return len(env.Spec.Services) > 1 && !slices.ContainsFunc(s.Ports, func(p int32) bool { return strconv.Itoa(int(p)) == port })
		})
		if len(having) != 1 {
			return "", "", fmt.Errorf("environment %s has no runtime: write SERVICE:%s, with one of %s", env.Name, port, listOf(serviceNames(env)))
		}
		m, found = having[0], true
	}
	// A port of the runtime may have its alias as its name.
	if !found || slices.ContainsFunc(runtimePorts(env), func(p steading.Port) bool { return p.Name == service && m.Name == names.RuntimeContainer }) {
		return "", "", nil
	}
	switch n, err := strconv.ParseUint(port, 10, 16); {
	case err == nil && n > 0:
		return m.Name, port, nil
	case port != "" || len(m.Ports) == 0:
		return "", "", fmt.Errorf("name a port of service %s by its number, as in %[1]s:8080", service)
	case slices.Contains(m.Ports, 80):
		return m.Name, "80", nil
	default:
		return m.Name, strconv.Itoa(int(m.Ports[0])), nil
	}
}
