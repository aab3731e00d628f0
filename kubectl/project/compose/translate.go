package compose

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// Options configure [Translate].
type Options struct {
	// Tenant and Name of the environment.
	Tenant, Name string
	// Images overrides the images of services, by service name. An entry for a service with a build key also applies to the services that
	// run its image. A service that has a build key and no entry here gets no image.
	Images map[string]string
	// Built lists the services whose entry in Images is the result of their own build, and so does not replace that build.
	Built []string
	// Runtime names the service that becomes spec.runtime. The caller is responsible for providing that service's source tree. Default:
	// none.
	Runtime string
	// Expose lists the services that get a URL, each as SERVICE or SERVICE:PORT. Default: none.
	Expose []string
	// Forwarded is true if the caller forwards all ports to localhost, or does not need them there.
	Forwarded bool
	// OwnImages is true if the images are built only for this environment, so that build arguments may use the environment's URLs.
	OwnImages bool
	// NoOutbound is true if the services can connect to nothing outside the environment. Internal networks require that.
	NoOutbound bool
	// GroupsVariables is true if the caller uses [Stack.GroupVariables]. The limits then apply to the result of that call.
	GroupsVariables bool
	// Inspect fetches an image's configuration. Default: no registry is queried.
	Inspect Inspect
}

// A translation is a Stack under construction.
type translation struct {
	*Stack
	project *Project
	options Options
	// hosts maps each lowercase hostname to the service that it resolves to.
	hosts map[string]string
}

// A service pairs a compose service with its translation.
type service struct {
	*translation
	in  types.ServiceConfig
	out steading.Service
}

// Translate converts a project into a stack. The stack is complete only if its report has no refused key.
func Translate(p *Project, o Options) *Stack {
	t := &translation{Stack: NewStack(o.Name), project: p, options: o, hosts: map[string]string{}}
	running := p.running()
	switch {
	case len(running) == 0:
		t.Report.Add(Refused, "", "services", "there is no service to start: add one, or enable one with --profile")
		return t.Stack
	case len(p.Services) > steading.MaxServices:
		t.Report.Add(Refused, "", "services", fmt.Sprintf("there are %d services, but an environment may have at most %d: disable some with a profile", len(p.Services), steading.MaxServices))
		return t.Stack
	}
	services := t.name(running)
	for _, step := range []func(*service){
		(*service).image, (*service).build, (*service).envFiles, (*service).variables, (*service).command, (*service).process,
		(*service).once, (*service).knownCommand,
		(*service).ports, (*service).health, (*service).resources, (*service).ulimits, (*service).secrets, (*service).mounts, (*service).develop,
		(*service).keepMountsOutOfStores, (*service).store, (*service).aliases, (*service).lifecycle,
		(*service).restart, (*service).pullPolicy, (*service).dockerOnly,
	} {
		for _, s := range services {
			step(s)
		}
	}
	for _, s := range services {
		s.order(services)
		s.links(services)
		s.network(services)
		s.internal()
	}
	for _, s := range services {
		t.Spec.Services = append(t.Spec.Services, s.preStart()...)
		s.limits()
		if s.in.Name == o.Runtime {
			s.becomeRuntime()
		} else {
			t.Spec.Services = append(t.Spec.Services, s.out)
		}
		s.otherKeys()
	}
	t.completeFolder(services)
	t.completeMountsVolume()
	t.expose(services)
	t.backup()
	t.topKeys()
	t.DropUnused(t.Spec) // Only the runtime referred to these keys.
	if o.GroupsVariables {
		t.findGroups()
	}
	t.limits()
	return t.Stack
}

// name assigns each service its name in the claim. It never assigns a name that another service has in the compose file.
func (t *translation) name(running []types.ServiceConfig) []*service {
	for _, in := range running {
		t.hosts[strings.ToLower(in.Name)] = in.Name
	}
	var all []*service
	for _, in := range running {
		s := &service{translation: t, in: in}
		s.out.Name = names.ComposeService(in.Name, func(name string) bool { return cmp.Or(t.hosts[name], in.Name) != in.Name })
		switch {
		case in.Name == t.options.Runtime:
			s.out.Name = runtimeName
		case s.out.Name != in.Name:
			s.changed("name", "the service is called %s in commands; it is still reachable as %s", s.out.Name, in.Name)
		}
		t.hosts[s.out.Name], t.Names[in.Name] = in.Name, s.out.Name
		all = append(all, s)
	}
	return all
}

func (s *service) changed(key, format string, args ...any) {
	s.Report.Add(Changed, s.in.Name, key, fmt.Sprintf(format, args...))
}

func (s *service) refuse(key, format string, args ...any) {
	s.Report.Add(Refused, s.in.Name, key, fmt.Sprintf(format, args...))
}

func find(services []*service, name string) *service {
	if i := slices.IndexFunc(services, func(s *service) bool { return s.in.Name == name }); i >= 0 {
		return services[i]
	}
	return nil
}

// Limits of a service. They are repeated here because package apis defines them only in kubebuilder markers.
const (
	maxMounts, maxPorts, maxAliases, maxLocalhost = 32, 32, 8, 8
	maxWords, maxWordsOfCheck                     = 128, 32
	maxValue, maxWordOfCheck                      = 16384, 4096
)

func (s *service) limits() {
	most := func(key, what string, have, limit int) {
		if have > limit {
			s.refuse(key, "the service has %d %s, but the maximum is %d: remove some", have, what, limit)
		}
	}
	most(s.keyOfMostVariables(), "variables", len(s.out.Env), steading.MostServiceVariables)
	most("environment", "variables without a value", len(s.out.UnsetEnv), steading.MostServiceVariables)
	most("volumes", "mounts", len(s.out.Mounts), maxMounts)
	most("secrets", "files", len(s.out.Files), steading.MostServiceFiles)
	most("entrypoint", "arguments", len(s.out.Command), maxWords)
	most("command", "arguments", len(s.out.Args), maxWords)
	most("network_mode", "services on its network", len(s.out.Localhost), maxLocalhost)
	if s.out.Ready != nil {
		most("healthcheck", "arguments", len(s.out.Ready.Command), maxWordsOfCheck)
	}
}

func (t *translation) limits() {
	slices.SortFunc(t.Spec.Volumes, func(a, b steading.Volume) int { return cmp.Compare(a.Name, b.Name) })
	if n := len(t.Spec.Services); n > steading.MaxServices {
		t.Report.Add(Refused, "", "services", fmt.Sprintf("there are %d services including the pre_start hooks, but an environment may have at most %d: combine some hooks", n, steading.MaxServices))
	}
	if n := len(t.Spec.Volumes); n > steading.MostVolumes {
		t.Report.Add(Refused, "", "volumes", fmt.Sprintf("there are %d volumes, but an environment may have at most %d: combine some volumes, and mount their directories with volume.subpath", n, steading.MostVolumes))
	}
	grouped, exempt := t.grouped()
	if size := sizeOf(grouped.Secret) + sizeOf(t.RuntimeSecret) - exempt; size > steading.MostServiceBytes {
		t.Report.Add(Refused, "", "secrets", fmt.Sprintf("files and secret values total %d KiB, but the maximum is %d KiB: put large files into an image",
			(size+1023)>>10, steading.MostServiceBytes>>10))
	}
	spec := grouped.Spec
	if spec.Runtime != nil {
		spec.Runtime.Image = cmp.Or(spec.Runtime.Image, "not-built-yet")
	}
	for _, problem := range spec.ServiceProblems(t.options.Tenant) {
		t.Report.Add(Refused, "", "services", problem)
	}
	if public := slices.Sorted(maps.Keys(t.project.origins.public)); len(public) > 0 {
		t.Report.Add(Changed, "", "variables", "any user who can read the environment can see the images, ports, names and paths that use "+strings.Join(public, ", "))
	}
}
