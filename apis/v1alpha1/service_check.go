package v1alpha1

import (
	"cmp"
	"encoding/json"
	"fmt"
	"net/netip"
	"path"
	"regexp"
	"slices"
	"strings"
)

// mountsVolume is the volume that holds writable bind mounts.
const mountsVolume = "steading-mounts"

// hostLabel matches the names that are valid in the cluster's DNS.
var hostLabel = regexp.MustCompile(`^[a-z]([-a-z0-9]{0,61}[a-z0-9])?$`)

// InClusterDNS reports whether an alias can be the name of a Kubernetes Service. DNS ignores case.
func InClusterDNS(alias string) bool { return hostLabel.MatchString(strings.ToLower(alias)) }

// ServiceProblems returns the problems of the containers and volumes that the API server does not check, each with its remedy.
func (s EnvironmentSpec) ServiceProblems(tenant string) []string {
	c := serviceCheck{spec: s, tenant: tenant, members: servicesOf(s.Containers()), hosts: map[string]string{}}
	if raw, err := json.Marshal(cmp.Or(s.Runtime, &Runtime{}).Files); err == nil && len(raw) > MostServiceBytes {
		return []string{fmt.Sprintf("spec.runtime.files is %d KiB, but the limit is %d KiB: move files to a ConfigMap", len(raw)>>10, MostServiceBytes>>10)}
	}
	if raw, err := json.Marshal(s.Services); err == nil && len(raw) > MostServiceBytes {
		return []string{fmt.Sprintf("spec.services is %d KiB, but the limit is %d KiB: move files to a ConfigMap", len(raw)>>10, MostServiceBytes>>10)}
	}
	c.runtime()
	c.synced()
	for _, m := range c.members {
		c.hosts[m.Name] = m.Name
	}
	for _, m := range c.members {
		for _, check := range []func(Service){c.names, c.order, c.localhost, c.mounts, c.variables, c.stores, c.hooks, c.extraHosts, c.ulimits, c.restart} {
			check(m)
		}
	}
	for _, m := range c.members {
		if circle := c.circle([]string{m.Name}, map[string]bool{}); circle != nil {
			return append(c.problems, fmt.Sprintf("services have a dependency cycle (%s): remove one of these dependencies from dependsOn", strings.Join(circle, ", ")))
		}
	}
	return c.problems
}

type serviceCheck struct {
	spec    EnvironmentSpec
	tenant  string
	members []Service
	// hosts maps each hostname to the name of the service, or runtime, that uses it.
	hosts    map[string]string
	problems []string
}

func (c *serviceCheck) refuse(m Service, format string, args ...any) {
	who := "service " + m.Name
	if m.Name == runtimeName {
		who = "spec.runtime"
	}
	c.problems = append(c.problems, who+": "+fmt.Sprintf(format, args...))
}

func (c *serviceCheck) member(name string) (Service, bool) {
	if i := slices.IndexFunc(c.members, func(m Service) bool { return m.Name == name }); i >= 0 {
		return c.members[i], true
	}
	return Service{}, false
}

func (c *serviceCheck) runtime() {
	r, runtime := c.spec.Runtime, Service{Name: runtimeName}
	if c.spec.ServicesAlone() && c.spec.Docker.Enabled {
		c.problems = append(c.problems, "the docker sidecar needs a runtime: set spec.runtime.image, or turn spec.docker off")
	}
	if r == nil {
		return
	}
	home := r.Container().HomePath()
	if slices.ContainsFunc(r.Mounts, func(m Mount) bool { return m.Path == home }) {
		c.refuse(runtime, "%s is both the home path and a mount path: remove the mount, or set another home.path", home)
	}
	if c.spec.ServicesAlone() {
		// Allow spec.runtime.home even without a runtime: the home volume also stores the cloned repository and the VOLUMEs of the
		// services' images.
		rest := *r
		rest.Home = nil
		if raw, err := json.Marshal(rest); err == nil && string(raw) != "{}" {
			c.refuse(runtime, "no image is set, so nothing would run: set 'image', or remove all fields except 'home'")
		}
	}
	if len(c.spec.Services)+len(c.spec.Volumes) == 0 && len(r.Aliases)+len(r.DependsOn)+len(r.Localhost)+len(r.Mounts) > 0 {
		c.refuse(runtime, "the fields aliases, dependsOn, localhost and mounts need spec.services or spec.volumes: add a service or a volume, or remove these fields")
	}
	if len(c.spec.Services)+len(c.spec.Volumes) == 0 && r.DockerResolver {
		c.refuse(runtime, "the field dockerResolver needs spec.services: add a service, or remove the field")
	}
}

func (c *serviceCheck) synced() {
	synced := SyncedVolume(c.spec.Volumes)
	if slices.ContainsFunc(c.spec.Volumes, func(v Volume) bool { return v.Synced && v.Name != synced.Name }) {
		c.problems = append(c.problems, "only one of spec.volumes may be synced: mount its directories with subPath")
	}
	for _, m := range c.members {
		for _, mount := range m.Mounts {
			follows := mount.Volume == mountsVolume || synced != nil && mount.Volume == synced.Name
			if mount.FollowsImage && (!follows || mount.SubPath == "") {
				c.refuse(m, "the mount at %s is not a subPath of a synced volume: remove followsImage", mount.Path)
			}
		}
	}
}

func (c *serviceCheck) names(m Service) {
	// Check for name collisions: a service with ports, a component and a runtime port each get a Kubernetes Service named <tenant>-<name>.
	r := cmp.Or(c.spec.Runtime, &Runtime{})
	taken := slices.ContainsFunc(c.spec.Components, func(o Component) bool { return o.Name == m.Name }) ||
		len(m.Ports) > 0 && (slices.ContainsFunc(r.Ports, func(p Port) bool { return p.Name == m.Name }) || m.Name == "mcp" && r.Image == "" && !c.spec.ServicesAlone())
	if taken && m.Name != runtimeName {
		c.refuse(m, "a component or a port of the runtime has the same name: rename one of them")
	}
	for i, written := range append([]string{m.Name}, m.Aliases...) {
		host := strings.ToLower(written)
		rest, prefixed := strings.CutPrefix(host, c.tenant+"-")
		other, exists := c.member(rest)
		switch owner := cmp.Or(c.hosts[host], m.Name); {
		case owner != m.Name:
			c.refuse(m, "%s already uses the hostname %s: remove the duplicate alias", owner, written)
		case prefixed && exists && len(other.Ports) > 0, i > 0 && (strings.HasPrefix(host, "steading-") || strings.HasPrefix(host, runtimeName+"-") || host == "localhost"):
			c.refuse(m, "the name %s is reserved by the platform: choose another name", written)
		}
		c.hosts[host] = cmp.Or(c.hosts[host], m.Name)
	}
}

func (c *serviceCheck) order(m Service) {
	for _, d := range m.DependsOn {
		switch other, exists := c.member(d.Service); {
		case !exists:
			c.refuse(m, "dependency %s is not a service: correct dependsOn", d.Service)
		case d.Until == UntilCompleted && !other.Once:
			c.refuse(m, "dependency %s keeps running, so it never becomes Completed: set 'once: true' on that service, or use 'until: Healthy' in dependsOn", d.Service)
		case d.Until == UntilHealthy && other.Once:
			c.refuse(m, "dependency %s runs once, so it never becomes Healthy: use 'until: Completed' in dependsOn", d.Service)
		}
	}
}

// circle returns a dependency cycle that leads from the last service in trail back to the first, or nil.
func (c *serviceCheck) circle(trail []string, seen map[string]bool) []string {
	m, _ := c.member(trail[len(trail)-1])
	for _, d := range m.DependsOn {
		next := append(slices.Clone(trail), d.Service)
		if d.Service == trail[0] {
			return next
		}
		if !seen[d.Service] {
			seen[d.Service] = true
			if found := c.circle(next, seen); found != nil {
				return found
			}
		}
	}
	return nil
}

func (c *serviceCheck) localhost(m Service) {
	taken := slices.Clone(m.Ports)
	for _, name := range m.Localhost {
		other, _ := c.member(name)
		if len(other.Ports) == 0 {
			c.refuse(m, "the field 'localhost' lists %s, which is not a service with ports: list its ports, or correct the name", name)
		}
		for _, port := range other.Ports {
			if slices.Contains(taken, port) {
				c.refuse(m, "port %d of %s is already in use on localhost: remove the port from one of the services", port, name)
			}
			taken = append(taken, port)
		}
	}
}

func (c *serviceCheck) mounts(m Service) {
	var paths []string
	for _, f := range m.Files {
		paths = append(paths, f.Path)
	}
	for _, mount := range m.Mounts {
		inner := cmp.Or(mount.Source, mount.SubPath)
		switch {
		case slices.Contains(paths, mount.Path):
			c.refuse(m, "%s is the path of both a file and a mount: remove one of them", mount.Path)
		case mount.Volume != "" && !slices.ContainsFunc(c.spec.Volumes, func(v Volume) bool { return v.Name == mount.Volume }):
			c.refuse(m, "there is no volume %s: add it to spec.volumes", mount.Volume)
		case mount.Source != "" && c.spec.Repository == nil:
			c.refuse(m, "the mount at %s has a source in the repository, but no repository is configured: set spec.repository", mount.Path)
		case path.IsAbs(inner) || slices.Contains(strings.Split(inner, "/"), ".."):
			c.refuse(m, "path %s is outside its volume or repository: use a relative path without '..'", inner)
		}
		paths = append(paths, mount.Path)
	}
	for _, p := range paths {
		if p != path.Clean(p) || strings.HasPrefix(p+"/", "/.steading/") {
			c.refuse(m, "nothing can be mounted at %s: use a normalized path outside /.steading", p)
		}
	}
}

func (c *serviceCheck) variables(m Service) {
	for _, v := range m.Env {
		if strings.HasPrefix(v.Name, "STEADING_") && (!v.IsGroup() || m.Name == runtimeName) {
			c.refuse(m, "variables that begin with STEADING_ are set by the platform: rename %s", v.Name)
		}
		if slices.Contains(m.UnsetEnv, v.Name) {
			c.refuse(m, "%s is in both env and unsetEnv: remove it from one of them", v.Name)
		}
	}
	for _, name := range m.UnsetEnv {
		if strings.HasPrefix(name, "STEADING_") {
			c.refuse(m, "variables that begin with STEADING_ are set by the platform: remove %s from unsetEnv", name)
		}
	}
}

func (c *serviceCheck) stores(m Service) {
	mounted := m.MountedVolumes()
	for _, s := range m.Stores {
		switch {
		case len(mounted) == 0 && !s.External():
			c.refuse(m, "store %s needs its data on a volume: add a volume to 'mounts'", s.Name)
		case s.Workload != "" || s.Container != "" || s.Service != "":
			c.refuse(m, "store %s always belongs to this service: remove the store's fields 'workload', 'container' and 'service'", s.Name)
		case s.External():
		case len(s.Volumes) == 0 && len(mounted) > 1, slices.ContainsFunc(s.Volumes, func(v string) bool { return !slices.Contains(mounted, v) }):
			c.refuse(m, "store %s must list the volumes that contain its data, so that a backup can skip them: set its volumes to one or more of %s", s.Name, strings.Join(mounted, ", "))
		}
	}
}

func (c *serviceCheck) hooks(m Service) {
	if m.Hooks != nil && m.Once {
		c.refuse(m, "hooks need a container that keeps running: remove 'once: true', or move the hooks to another service")
	}
	if m.HasLifecycleHooks() && m.Once {
		c.refuse(m, "postStart and preStop need a container that keeps running: remove them, or remove 'once: true'")
	}
	for _, hook := range slices.Concat(m.PostStart, m.PreStop) {
		if slices.ContainsFunc(hook.Env, func(entry string) bool { return strings.Index(entry, "=") < 1 }) {
			c.refuse(m, "a variable of postStart or preStop has no name or no value: write it as NAME=VALUE")
		}
	}
}

func (c *serviceCheck) extraHosts(m Service) {
	for _, h := range m.ExtraHosts {
		if address, err := netip.ParseAddr(h.IP); err != nil || address.Zone() != "" || address.Is4In6() {
			c.refuse(m, "%q is not an IP address: correct the entry of %s in extraHosts", h.IP, h.Name)
		}
	}
}

func (c *serviceCheck) ulimits(m Service) {
	for _, u := range m.Ulimits {
		if u.Hard >= 0 && (u.Soft < 0 || u.Soft > u.Hard) {
			c.refuse(m, "the soft limit of %s exceeds its hard limit: correct the entry in ulimits", u.Name)
		}
	}
}

func (c *serviceCheck) restart(m Service) {
	switch {
	case m.Once && m.Restart != "":
		c.refuse(m, "the fields 'once' and 'restart' cannot be combined: remove 'restart'")
	case m.Restart == RestartOnFailure && m.Init != nil && !*m.Init:
		c.refuse(m, "'restart: OnFailure' needs an init process to read the command's exit code: remove 'init: false', or remove 'restart'")
	case m.Retries != nil && !m.Once && m.Restart != RestartOnFailure:
		c.refuse(m, "the field 'retries' applies only to a command that may exit: set 'once: true' or 'restart: OnFailure', or remove 'retries'")
	}
}
