// Package stack turns an environment's services and volumes into values of the runtime chart. It does no I/O.
//
// Each service is a Deployment of one pod, and all pods share the node and the volume of the home. A pod installs the agent, has it
// fill the volumes and wait for the services that come first, and then runs the command. So the order holds at every start. For a
// service with once, the command is the last init container, and the pod rests afterwards: completed and ready are then the same.
package stack

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/steading-dev/steading/agent/service"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/imagefacts"
)

// Input is all that the values depend on.
type Input struct {
	Tenant, Environment string
	Workspace           v1alpha1.Workspace
	Stopped             bool
	// Facts of the images, and Settings, by service.
	Facts    map[string]imagefacts.Facts
	Settings map[string]Settings
}

// Values are the chart's value "stack". Its values.yaml describes them.
type Values struct {
	Enabled  bool       `json:"enabled"`
	Alone    bool       `json:"alone"`
	Volumes  []Volume   `json:"volumes,omitempty"`
	Hosts    []Host     `json:"hosts,omitempty"`
	Services []Workload `json:"services,omitempty"`
	Runtime  Runtime    `json:"runtime"`
}

// A Volume is a volume claim.
type Volume struct {
	Name  string         `json:"name"`
	Claim string         `json:"claim"`
	Size  steading.Bytes `json:"size"`
}

// A Host is a Kubernetes Service that leads to a service's pod, or to the runtime's if Service is empty.
type Host struct {
	Name    string `json:"name"`
	Service string `json:"service,omitempty"`
	// Revision narrows it to the newest pod.
	Revision string             `json:"revision,omitempty"`
	Spec     corev1.ServiceSpec `json:"spec"`
}

// A Workload is a service's Deployment and Secret.
type Workload struct {
	Name            string            `json:"name"`
	Deployment      string            `json:"deployment"`
	Annotations     map[string]string `json:"annotations"`
	MinReadySeconds int32             `json:"minReadySeconds"`
	Revision        string            `json:"revision"`
	Memory          string            `json:"memory"`
	Pod             corev1.PodSpec    `json:"pod"`
	Secret          string            `json:"secret"`
	Settings        map[string][]byte `json:"settings,omitempty"`
}

// Runtime is what the runtime's pod gets beside its own.
type Runtime struct {
	InitContainers []corev1.Container   `json:"initContainers,omitempty"`
	Mounts         []corev1.VolumeMount `json:"mounts,omitempty"`
	Volumes        []corev1.Volume      `json:"volumes,omitempty"`
}

type builder struct {
	Input
	stack   v1alpha1.Stack
	members []steading.Service
}

// Build returns the values. Its error is one of the claim, and says what to change.
func Build(in Input) (Values, error) {
	b := builder{Input: in, stack: in.Workspace.GetStack(), members: Members(&in.Workspace)}
	v := Values{Enabled: true, Alone: b.stack.Alone}
	for _, volume := range b.stack.Volumes {
		v.Volumes = append(v.Volumes, Volume{Name: volume.Name, Claim: names.VolumeClaim(b.Tenant, volume.Name), Size: cmp.Or(volume.Size, steading.DefaultVolumeSize)})
	}
	for _, s := range b.stack.Services {
		w, err := b.workload(s)
		if err != nil {
			return Values{}, fmt.Errorf("service %s: %w", s.Name, err)
		}
		v.Services, v.Hosts = append(v.Services, w), slices.Concat(v.Hosts, b.hosts(s, s.Name, w.Revision), b.exposed(s))
	}
	runtime := b.member(names.RuntimeContainer)
	if !b.stack.Alone {
		v.Hosts = append(v.Hosts, b.hosts(runtime, "", "")...)
	}
	v.Runtime = b.runtime(runtime)
	return v, nil
}

// Members returns a workspace's services and, if it has one, its runtime.
func Members(w *v1alpha1.Workspace) []steading.Service {
	stack := w.GetStack()
	if stack.Alone || w == nil {
		return stack.Services
	}
	return steading.EnvironmentSpec{Version: "any", Runtime: w.Runtime, Services: stack.Services, Volumes: stack.Volumes}.Members()
}

// Map returns the values as Helm takes them.
func (v Values) Map() (map[string]any, error) {
	raw, err := json.Marshal(v)
	all := map[string]any{}
	if err == nil {
		err = json.Unmarshal(raw, &all)
	}
	return map[string]any{"stack": all}, err
}

// member returns a service or the runtime, with no more than its name if there is none.
func (b builder) member(name string) steading.Service {
	if i := slices.IndexFunc(b.members, func(m steading.Service) bool { return m.Name == name }); i >= 0 {
		return b.members[i]
	}
	return steading.Service{Name: name}
}

// hosts are headless, so that they answer on every port.
func (b builder) hosts(m steading.Service, of, revision string) (all []Host) {
	own := []string{names.ServiceHost(m.Name)}
	for _, alias := range m.Aliases {
		if steading.InClusterDNS(alias) {
			own = append(own, strings.ToLower(alias))
		}
	}
	for _, name := range distinct(own) {
		all = append(all, Host{Name: name, Service: of, Spec: corev1.ServiceSpec{ClusterIP: corev1.ClusterIPNone, PublishNotReadyAddresses: true}})
	}
	awaited := slices.ContainsFunc(b.members, func(other steading.Service) bool {
		return slices.ContainsFunc(b.waits(other), func(w service.Wait) bool { return w.Healthy == names.HealthyHost(m.Name) })
	})
	if !awaited {
		return all
	}
	healthy := Host{Name: names.HealthyHost(m.Name), Service: of, Revision: revision, Spec: corev1.ServiceSpec{ClusterIP: corev1.ClusterIPNone}}
	for i := range service.HealthPorts {
		healthy.Spec.Ports = append(healthy.Spec.Ports, port(service.HealthPort(i), int32(i+1), int32(i+1)))
	}
	return append(all, healthy)
}

// exposed is the Service that a route leads to. The Edge opens it.
func (b builder) exposed(s steading.Service) []Host {
	if len(s.Ports) == 0 {
		return nil
	}
	h := Host{Name: names.ServiceOf(b.Tenant, s.Name), Service: s.Name}
	if !slices.Contains(s.Ports, 80) {
		h.Spec.Ports = append(h.Spec.Ports, port("route", 80, s.Ports[0]))
	}
	for _, p := range s.Ports {
		h.Spec.Ports = append(h.Spec.Ports, port(fmt.Sprint("tcp-", p), p, p))
	}
	return []Host{h}
}

func port(name string, number, target int32) corev1.ServicePort {
	return corev1.ServicePort{Name: name, Port: number, TargetPort: intstr.FromInt32(target)}
}

// waits returns what a member waits for. A pod is ready as soon as it runs, unless it has a check. So only the start of a service with a
// check has no sign of its own: it is taken for started once it has an address, and nothing is left that it waits for.
func (b builder) waits(m steading.Service) (all []service.Wait) {
	seen := map[steading.Dependency]bool{}
	var add func(steading.Service)
	add = func(m steading.Service) {
		for _, d := range m.DependsOn {
			if seen[d] {
				continue
			}
			seen[d] = true
			other, w := b.member(d.Service), service.Wait{Host: names.ServiceHost(d.Service)}
			if d.Until == steading.UntilStarted && other.Once || cmp.Or(d.Until, steading.UntilStarted) == steading.UntilStarted && other.Ready != nil {
				add(other)
			} else {
				w.Healthy = names.HealthyHost(d.Service)
			}
			if !slices.Contains(all, w) {
				all = append(all, w)
			}
		}
	}
	add(m)
	return all
}

// needs returns the Deployments that have to run for a member to start.
func (b builder) needs(m steading.Service) (all []string) {
	for queue, seen := slices.Clone(m.DependsOn), map[string]bool{}; len(queue) > 0; queue = queue[1:] {
		name := queue[0].Service
		if seen[name] {
			continue
		}
		seen[name], queue = true, append(queue, b.member(name).DependsOn...)
		if name == names.RuntimeContainer {
			all = append(all, names.Release(b.Tenant))
		} else {
			all = append(all, names.ServiceWorkload(b.Tenant, name))
		}
	}
	return distinct(all)
}

func distinct(all []string) []string { return slices.Compact(slices.Sorted(slices.Values(all))) }

func digest(of ...any) string {
	raw, _ := json.Marshal(of) //nolint:errchkjson // All of it was read from JSON, or is of the Kubernetes API.
	sum := sha256.Sum256(raw)
	return hex.EncodeToString(sum[:12])
}
