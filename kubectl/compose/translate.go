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

// Options complete a project.
type Options struct {
	// Tenant and Name of the environment.
	Tenant, Name string
	// Images replace those of services, and of the services that run what these build. A service that is built and not here stays
	// without an image.
	Images map[string]string
	// Runtime names the service that becomes spec.runtime. Its source tree is left to the caller. Default: none.
	Runtime string
	// Expose names the services that get an address, each as SERVICE or SERVICE:PORT. Default: none.
	Expose []string
	// Forwarded is whether the caller puts all ports on localhost, or has no use for them there.
	Forwarded bool
	// OwnImages is whether the images are built for this environment alone, so that build arguments may use its URLs.
	OwnImages bool
	// Inspect tells what an image says of itself. Default: nobody is asked.
	Inspect Inspect
}

// A translation is a stack while it is put together.
type translation struct {
	*Stack
	project *Project
	options Options
	// hosts has the service that answers to each name, in lower case.
	hosts map[string]string
}

// A service is one of the file, and what it becomes.
type service struct {
	*translation
	in  types.ServiceConfig
	out steading.Service
}

// Translate a project. The stack is complete only if its report refuses nothing.
func Translate(p *Project, o Options) *Stack {
	t := &translation{Stack: NewStack(o.Name), project: p, options: o, hosts: map[string]string{}}
	running := p.running()
	switch {
	case len(running) == 0:
		t.Report.Add(Refused, "", "services", "there is none to start: add one, or enable one with --profile")
		return t.Stack
	case len(p.Services) > steading.MostServices:
		t.Report.Add(Refused, "", "services", fmt.Sprintf("there are %d, and an environment may have %d: put some under a profile", len(p.Services), steading.MostServices))
		return t.Stack
	}
	services := t.name(running)
	for _, step := range []func(*service){
		(*service).image, (*service).build, (*service).envFiles, (*service).variables, (*service).command, (*service).process,
		(*service).once, (*service).knownCommand,
		(*service).ports, (*service).health, (*service).resources, (*service).secrets, (*service).mounts, (*service).develop,
		(*service).store, (*service).aliases, (*service).lifecycle,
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
	t.expose(services)
	t.topKeys()
	t.dropUnused()
	t.limits()
	return t.Stack
}

// name gives each service its name in the claim. No service takes the name that another has in the file.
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
			s.changed("name", "commands call it %s; it still answers to %s", s.out.Name, in.Name)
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

// Limits of a service that apis has as markers only.
const (
	maxMounts, maxPorts, maxAliases, maxLocalhost = 32, 32, 8, 8
	maxWords, maxWordsOfCheck                     = 128, 32
	maxValue, maxWordOfCheck                      = 16384, 4096
)

func (s *service) limits() {
	most := func(key, what string, have, limit int) {
		if have > limit {
			s.refuse(key, "it has %d %s, and a service may have %d: remove some", have, what, limit)
		}
	}
	most("environment", "variables", len(s.out.Env), steading.MostServiceVariables)
	most("environment", "variables without a value", len(s.out.UnsetEnv), steading.MostServiceVariables)
	most("volumes", "mounts", len(s.out.Mounts), maxMounts)
	most("secrets", "files", len(s.out.Files), steading.MostServiceFiles)
	most("entrypoint", "words", len(s.out.Command), maxWords)
	most("command", "words", len(s.out.Args), maxWords)
	most("network_mode", "services on its network", len(s.out.Localhost), maxLocalhost)
	if s.out.Ready != nil {
		most("healthcheck", "words", len(s.out.Ready.Command), maxWordsOfCheck)
	}
}

func (t *translation) limits() {
	slices.SortFunc(t.Spec.Volumes, func(a, b steading.Volume) int { return cmp.Compare(a.Name, b.Name) })
	if n := len(t.Spec.Services); n > steading.MostServices {
		t.Report.Add(Refused, "", "services", fmt.Sprintf("there are %d with the hooks of pre_start, and an environment may have %d: combine some hooks", n, steading.MostServices))
	}
	if n := len(t.Spec.Volumes); n > steading.MostVolumes {
		t.Report.Add(Refused, "", "volumes", fmt.Sprintf("there are %d, and an environment may have %d: mount folders of one with subpath", n, steading.MostVolumes))
	}
	if size := sizeOf(t.Secret) + sizeOf(t.RuntimeSecret); size > steading.MostServiceBytes {
		t.Report.Add(Refused, "", "secrets", fmt.Sprintf("files and secret values have %d KiB, and may have %d: put large files into an image",
			(size+1023)>>10, steading.MostServiceBytes>>10))
	}
	spec := *t.Spec.DeepCopy()
	if spec.Runtime != nil {
		spec.Runtime.Image = cmp.Or(spec.Runtime.Image, "not-built-yet")
	}
	for _, problem := range spec.ServiceProblems(t.options.Tenant) {
		t.Report.Add(Refused, "", "services", problem)
	}
	if public := slices.Sorted(maps.Keys(t.project.origins.public)); len(public) > 0 {
		t.Report.Add(Changed, "", "variables", "whoever may read the environment sees the images, ports, names and paths that are made with "+strings.Join(public, ", "))
	}
}
