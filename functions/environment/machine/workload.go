package machine

import (
	"fmt"
	"maps"
	"slices"
	"strconv"

	enginev1 "github.com/steading-dev/steading/apis/engine/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/functions/environment/observed"
)

// These values match the runtime chart.
const (
	defaultUser = "65532:65532"
	mcpPort     = 17000
	metricsPort = 9100
)

// parameters returns the Workload parameters for a container equivalent to the one that the runtime chart creates on a cluster.
func (c Container) parameters() enginev1.WorkloadParameters {
	e, g, r := c.Env, c.Env.Grant(), c.Workspace.Runtime()
	p := enginev1.WorkloadParameters{
		Node:               names.Context(e.ID.Tenant, g.Context),
		Environment:        &enginev1.WorkloadEnvironment{Identity: e.ID, Claim: e.Claim, Version: g.Version, Caps: *g.Caps, Ready: r.Check()},
		Image:              g.Image.Ref,
		Command:            r.Command,
		Args:               r.Args,
		WorkingDir:         r.WorkingDir,
		Env:                variables(e, r),
		Volumes:            []enginev1.Volume{{Name: "home", Path: r.Container().HomePath()}},
		Resources:          enginev1.Resources{CPU: g.Caps.CPU, Memory: g.Caps.Memory},
		Init:               r.Init,
		ShmSize:            r.ShmSize,
		StopTimeoutSeconds: r.StopTimeoutSeconds,
	}
	if len(r.Ports) > 0 {
		p.Environment.Ports = &r.Ports
	}
	if len(r.Setup) > 0 {
		p.Environment.Setup = &r.Setup
	}
	if r.Image == "" {
		p.User = defaultUser
		p.Capabilities = &enginev1.Capabilities{Drop: []string{"ALL"}}
	} else {
		// Give a custom image a terminal, because many images start a shell or an interpreter that exits without one. Allow privilege
		// escalation, because many images offer sudo.
		p.TTY = true
		p.AllowPrivilegeEscalation = true
	}
	for _, from := range r.EnvFrom {
		p.EnvFrom = append(p.EnvFrom, enginev1.EnvSource{Kind: from.Kind, Name: from.Name})
	}
	ports, _ := c.published()
	for _, port := range ports {
		p.Publish = append(p.Publish, port.Port)
	}
	slices.Sort(p.Publish)
	p.Publish = slices.Compact(p.Publish)
	if registry := e.Tenant().Registry; registry != nil && registry.PullSecretRef != nil {
		p.PullSecrets = []string{registry.PullSecretRef.Name}
	}
	return p
}

// variables returns the platform's and the claim's environment variables, sorted by name.
func variables(e *observed.Environment, r steading.Runtime) []enginev1.EnvVar {
	values := map[string]string{
		"STEADING_TENANT":      e.ID.Tenant,
		"STEADING_ENVIRONMENT": e.ID.Environment,
		"STEADING_VERSION":     e.Grant().Version,
		"STEADING_NAMESPACE":   e.OwnNamespace(),
	}
	if r.Image == "" {
		values["STEADING_MCP_PORT"] = strconv.Itoa(mcpPort)
		values["STEADING_METRICS_PORT"] = strconv.Itoa(metricsPort)
	}
	if r.Image == "" || r.Container().Home.Path == "" {
		values["HOME"] = r.Container().HomePath()
	}
	for _, v := range r.Env {
		values[v.Name] = v.Value
	}
	all := make([]enginev1.EnvVar, 0, len(values))
	for _, name := range slices.Sorted(maps.Keys(values)) {
		all = append(all, enginev1.EnvVar{Name: name, Value: values[name]})
	}
	return all
}

// published returns the ports that expose.services names, in its order, and the entries that match no port.
func (c Container) published() (ports []steading.Port, unknown []string) {
	if !c.Exposure.Asked || c.Exposure.BehindLogin() {
		return nil, nil
	}
	r := c.Workspace.Runtime()
	all := slices.Clone(r.Ports)
	if r.Image == "" {
		all = append(all, steading.Port{Name: "mcp", Port: mcpPort})
	}
	for _, service := range c.Exposure.Services {
		i := slices.IndexFunc(all, func(p steading.Port) bool {
			return service == p.Name || service == fmt.Sprintf("%s:%d", p.Name, p.Port)
		})
		if i < 0 {
			unknown = append(unknown, service)
			continue
		}
		ports = append(ports, all[i])
	}
	return ports, unknown
}
