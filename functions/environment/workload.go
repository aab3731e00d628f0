package environment

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"

	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	enginev1 "github.com/steading-dev/steading/apis/engine/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/functions/compose"
)

// These values match the runtime chart.
const (
	defaultHome = "/home/steading"
	defaultUser = "65532:65532"
	mcpPort     = 17000
	metricsPort = 9100
)

// emitWorkload runs what was granted. While the claim's runtime is not granted, or only planned, the Workload stays as it is. It
// can still be stopped and its ports closed.
func (s *stages) emitWorkload(out *compose.Output) error {
	g, planned := s.grant(), s.env.Spec.State == steading.StatePlanned
	_, known := s.workspace()
	var p enginev1.WorkloadParameters
	switch {
	case !g.OnMachine():
		return s.keep(out, workload, s.workload)
	case known && !planned:
		p = s.workloadOf(*g)
	case s.workload == nil:
		return nil
	default:
		p = *s.workload.Spec.ForProvider.DeepCopy()
		if enabled := s.env.Spec.Expose.Enabled; !planned && enabled != nil && !*enabled || s.behindLogin() {
			p.Publish = nil
		}
	}
	p.State, p.AcceptLoss = enginev1.WorkloadRunning, fmt.Sprintf("%.64s", s.env.Annotations[names.AnnotationAcceptLoss])
	if s.power() == steading.PowerStopped {
		p.State = enginev1.WorkloadStopped
	}
	desired := &enginev1.Workload{
		TypeMeta:   metav1.TypeMeta{APIVersion: enginev1.GroupVersion.String(), Kind: enginev1.WorkloadKind},
		ObjectMeta: s.meta(),
		Spec:       enginev1.WorkloadSpec{ForProvider: p},
	}
	d := s.placement.Status.AtProvider.Deployed
	served := s.workload != nil && d != nil && d.Revision == s.workload.Generation && equality.Semantic.DeepEqual(p, s.workload.Spec.ForProvider)
	return s.add(out, workload, desired, s.workload, served)
}

// workloadOf is the container that the runtime chart would make on a cluster.
func (s *stages) workloadOf(g runtimev1.Grant) enginev1.WorkloadParameters {
	r := s.runtime()
	p := enginev1.WorkloadParameters{
		Node: names.Context(s.id.Tenant, g.Context),
		Environment: &enginev1.WorkloadEnvironment{
			Identity: s.id, Claim: s.claim, Version: g.Version, Caps: *g.Caps, Ready: r.Check(),
		},
		Image:      g.Image.Ref,
		Command:    r.Command,
		Args:       r.Args,
		WorkingDir: r.WorkingDir,
		Env:        s.variables(r, g.Version),
		Volumes:    []enginev1.Volume{{Name: "home", Path: cmp.Or(homePath(r), defaultHome)}},
		Resources:  enginev1.Resources{CPU: g.Caps.CPU, Memory: g.Caps.Memory},

		Init: r.Init, ShmSize: r.ShmSize, StopTimeoutSeconds: r.StopTimeoutSeconds,
	}
	if len(r.Ports) > 0 {
		p.Environment.Ports = &r.Ports
	}
	if len(r.Setup) > 0 {
		p.Environment.Setup = &r.Setup
	}
	if r.Image == "" {
		p.User, p.Capabilities = defaultUser, &enginev1.Capabilities{Drop: []string{"ALL"}}
	} else {
		// Many images start a shell or an interpreter, which exits without a terminal, and offer sudo.
		p.TTY, p.AllowPrivilegeEscalation = true, true
	}
	for _, from := range r.EnvFrom {
		p.EnvFrom = append(p.EnvFrom, enginev1.EnvSource{Kind: from.Kind, Name: from.Name})
	}
	ports, _ := s.published()
	for _, port := range ports {
		p.Publish = append(p.Publish, port.Port)
	}
	slices.Sort(p.Publish)
	p.Publish = slices.Compact(p.Publish)
	if t := s.placement.Status.AtProvider.Tenant; t != nil && t.Registry != nil && t.Registry.PullSecretRef != nil {
		p.PullSecrets = []string{t.Registry.PullSecretRef.Name}
	}
	return p
}

func homePath(r steading.Runtime) string { return cmp.Or(r.Home, &steading.HomeVolume{}).Path }

// variables returns the platform's and the claim's environment variables, sorted by name.
func (s *stages) variables(r steading.Runtime, version string) []enginev1.EnvVar {
	values := map[string]string{
		"STEADING_TENANT": s.id.Tenant, "STEADING_ENVIRONMENT": s.id.Environment, "STEADING_VERSION": version,
		"STEADING_NAMESPACE": names.EnvironmentNamespace(s.id.Tenant, s.id.Environment),
	}
	if r.Image == "" {
		values["STEADING_MCP_PORT"], values["STEADING_METRICS_PORT"] = strconv.Itoa(mcpPort), strconv.Itoa(metricsPort)
	}
	if r.Image == "" || homePath(r) == "" {
		values["HOME"] = cmp.Or(homePath(r), defaultHome)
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
func (s *stages) published() (ports []steading.Port, unknown []string) {
	if !s.exposes() || s.behindLogin() {
		return nil, nil
	}
	r := s.runtime()
	all := slices.Clone(r.Ports)
	if r.Image == "" {
		all = append(all, steading.Port{Name: "mcp", Port: mcpPort})
	}
	for _, service := range s.services() {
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
