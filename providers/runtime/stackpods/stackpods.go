package stackpods

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/generatedsecrets"
	"github.com/steading-dev/steading/providers/runtime/imageconfig"
	"github.com/steading-dev/steading/providers/runtime/skipinit"
)

// Input holds everything that the pods depend on.
type Input struct {
	Tenant, Environment, Namespace, Version string
	// Workspace is nil if the environment runs the default image without settings. That pod has no in-pod agent.
	Workspace *v1alpha1.Workspace
	// Image is the runtime's image, with its tag or digest.
	Image           string
	Stopped, Docker bool
	// StartsEarly gives the services of a stopped environment pods that wait for its restore.
	StartsEarly bool
	PullSecrets []corev1.LocalObjectReference
	Chart       Chart
	Site        Site
	// VariablesVersion is set if the chart's Secret with the runtime's variables exists. Credential is true if the Secret with the git
	// credential exists.
	VariablesVersion string
	Credential       bool
	// Facts, Settings and Starts hold each container's image facts, settings and quick-start state, by container name.
	Facts    map[string]imageconfig.Facts
	Settings map[string]Settings
	Starts   map[string]skipinit.State
	// Addresses holds the environment variables that contain the environment's URLs.
	Addresses map[string]string
	// Generated holds the environment's generated secrets, if a container refers to any.
	Generated generatedsecrets.Values
	// Claims maps the names of the namespace's PersistentVolumeClaims to their UIDs.
	Claims map[string]types.UID
	// Restarts holds the requests to restart, hold or stop individual containers.
	Restarts v1alpha1.Restarts
	// Renewals are the values of [names.AnnotationRenewal], by container.
	Renewals map[string]string
	// ImageVolumes reports whether pods can mount an image. It is called only for a new pod with a full start, and may be nil.
	ImageVolumes func() bool
	// ChooseInit replaces [imageconfig.Facts.InitFor] for the chart of an earlier release. It is nil for the current chart.
	ChooseInit func(imageconfig.Facts, steading.Service) imageconfig.Init
	// DelayIdle delays the readiness of a runtime that only idles like that of any other, as with charts before 0.11.0.
	DelayIdle bool
	// NoRevisionKey omits the variable that requires the Secret of the pod's revision. Charts before 0.10.0 do not have it.
	NoRevisionKey bool
	// PassHomeSize passes the home's size to the agent, as charts before 0.11.0 require. A change of the size then restarts the runtime.
	PassHomeSize bool
	// WaitInInit selects how charts before 0.11.0 wait for dependencies. A full start waits in an init container, and a quick start has a
	// startup probe.
	WaitInInit bool
	// KeepEmptySettings distinguishes empty settings from none, as with charts before 0.11.0. The first reference of any service to a Secret
	// or ConfigMap then restarts all services.
	KeepEmptySettings bool
	// PrepareInImage gives every service an init container in its own image, as with charts before 0.11.0.
	PrepareInImage bool
}

// Values holds the runtime chart's values "stack" and "workloads". The chart's values.yaml describes them.
type Values struct {
	Stack     Shared     `json:"stack"`
	Workloads []Workload `json:"workloads"`
	// Addresses holds the content of the ConfigMap that [names.Addresses] names.
	Addresses map[string]string `json:"addresses,omitempty"`
}

// Shared holds the volumes and hosts that the containers share.
type Shared struct {
	Volumes []Volume `json:"volumes,omitempty"`
	Hosts   []Host   `json:"hosts,omitempty"`
}

// A Volume holds the name and size of a shared volume, and the name of its PersistentVolumeClaim.
type Volume struct {
	Name  string         `json:"name"`
	Claim string         `json:"claim"`
	Size  steading.Bytes `json:"size"`
}

// A Workload holds the contents of a container's Deployment and Secret.
type Workload struct {
	// Service is empty for the runtime.
	Service     string                `json:"service,omitempty"`
	Name        string                `json:"name"`
	Annotations map[string]string     `json:"annotations"`
	Spec        appsv1.DeploymentSpec `json:"spec"`
	Secret      string                `json:"secret"`
	Settings    map[string][]byte     `json:"settings,omitempty"`
}

type builder struct {
	Input
	stack      v1alpha1.Stack
	containers []steading.Container
}

// Build returns the chart's values for the pods. An error means that the Environment's spec is invalid, and explains what to change.
func Build(in Input) (Values, error) {
	// Try the running pods' commands first. A container whose pod is replaced for another reason gets its image's current command.
	for moved := in.movedCommands(); len(moved) > 0; {
		v, err := build(in.withRunningCommands(moved))
		if err != nil {
			break
		}
		staying := slices.DeleteFunc(slices.Clone(moved), func(name string) bool { return v.templateOf(name) != in.Starts[name].Running })
		if len(staying) == len(moved) {
			return v, nil
		}
		moved = staying
	}
	return build(in)
}

func build(in Input) (Values, error) {
	b := builder{Input: in, stack: in.Workspace.GetStack(), containers: in.Workspace.Containers()}
	for _, c := range b.containers {
		if err := in.Facts[c.Name].Check(); err != nil {
			return Values{}, err
		}
	}
	all, err := b.pods(b.withCloneKeeper())
	if err != nil {
		return Values{}, err
	}
	v := Values{Stack: b.shared(all), Addresses: in.Addresses}
	for _, p := range all {
		v.Workloads = append(v.Workloads, p.workload())
	}
	if synced := steading.SyncedVolume(b.stack.Volumes); synced != nil {
		v.Workloads = append(v.Workloads, b.receiver(*synced))
	}
	return v, nil
}

func (b builder) pods(containers []steading.Container) (all []*pod, _ error) {
	for _, c := range containers {
		p, err := b.pod(c)
		switch {
		case err == nil:
			all = append(all, p)
		case c.IsRuntime():
			return nil, fmt.Errorf("spec.runtime: %w", err)
		default:
			return nil, fmt.Errorf("service %s: %w", c.Name, err)
		}
	}
	follow(all)
	return all, nil
}

// shared returns the shared volumes and hosts, which are empty without services and volumes. The parameter pods must include the pods of
// all services.
func (b builder) shared(pods []*pod) (s Shared) {
	if !b.hasStack() {
		return s
	}
	for _, v := range b.stack.Volumes {
		s.Volumes = append(s.Volumes, Volume{Name: v.Name, Claim: names.VolumeClaim(b.Tenant, v.Name), Size: cmp.Or(v.Size, steading.DefaultVolumeSize)})
	}
	for i, c := range b.containers {
		if c.IsRuntime() {
			s.Hosts = append(s.Hosts, b.hosts(c, "", "")...)
			continue
		}
		s.Hosts = slices.Concat(s.Hosts, b.hosts(c, c.Name, pods[i].revision), b.exposed(c))
	}
	return s
}

func (b builder) hasStack() bool { return b.Workspace != nil && b.Workspace.Stack != nil }

// container returns the service or runtime with the given name. If there is none, the result has only its name set.
func (b builder) container(name string) steading.Container {
	if i := slices.IndexFunc(b.containers, func(c steading.Container) bool { return c.Name == name }); i >= 0 {
		return b.containers[i]
	}
	return steading.Container{Service: steading.Service{Name: name}}
}

// Map converts typed values to the map that Helm expects.
func Map(v any) (map[string]any, error) {
	raw, err := json.Marshal(v)
	all := map[string]any{}
	if err == nil {
		err = json.Unmarshal(raw, &all)
	}
	return all, err
}

func distinct(all []string) []string { return slices.Compact(slices.Sorted(slices.Values(all))) }

// Digest returns a hash of the values' JSON encoding.
func Digest(of ...any) string {
	raw, _ := json.Marshal(of) //nolint:errchkjson // Each value was decoded from JSON or is a Kubernetes type, so it always encodes.
	sum := sha256.Sum256(raw)
	return hex.EncodeToString(sum[:12])
}
