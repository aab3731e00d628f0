package legacychart

import (
	"cmp"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/agent"
	"github.com/steading-dev/steading/agent/imagevolumes"
	"github.com/steading-dev/steading/agent/service"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/setupplan"
	"github.com/steading-dev/steading/providers/runtime/imageconfig"
	"github.com/steading-dev/steading/providers/runtime/skipinit"
	"github.com/steading-dev/steading/providers/runtime/stackpods"
)

// templateValues holds the Helm values for the charts up to 0.3.0, whose templates build the runtime's pod and the services' Deployments.
type templateValues struct {
	Image     string       `json:"image,omitempty"`
	Workspace *workspace   `json:"workspace,omitempty"`
	Stack     *stackValues `json:"stack,omitempty"`
}

type workspace struct {
	*dockerLike

	Command          []string   `json:"command"`
	Args             []string   `json:"args"`
	WorkingDir       string     `json:"workingDir"`
	HomePath         string     `json:"homePath"`
	Env              []variable `json:"env"`
	VariablesVersion string     `json:"variablesVersion"`
}

type variable struct {
	Name  string `json:"name"`
	Value string `json:"value"`
}

// dockerLike contains the workspace values that chart 0.3.0 introduced.
type dockerLike struct {
	Init               imageconfig.Init `json:"init"`
	Volumes            []volume         `json:"volumes,omitempty"`
	ImageFacts         string           `json:"imageFacts,omitempty"`
	Setup              *setup           `json:"setup,omitempty"`
	Ready              *check           `json:"ready,omitempty"`
	StopTimeoutSeconds int32            `json:"stopTimeoutSeconds,omitempty"`
	ShmSize            steading.Bytes   `json:"shmSize,omitempty"`
}

type volume struct {
	Path   string `json:"path"`
	Folder string `json:"folder"`
}

type setup struct {
	Plan    string   `json:"plan"`
	Command []string `json:"command"`
}

type check struct {
	Port    int32    `json:"port"`
	Path    string   `json:"path"`
	Command []string `json:"command,omitempty"`
}

type stackValues struct {
	stackpods.Shared

	Enabled  bool            `json:"enabled"`
	Alone    bool            `json:"alone"`
	Services []serviceValues `json:"services,omitempty"`
	Runtime  links           `json:"runtime"`
}

type serviceValues struct {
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

// links holds the init containers, mounts and volumes that the services add to the runtime's pod.
type links struct {
	InitContainers []corev1.Container   `json:"initContainers,omitempty"`
	Mounts         []corev1.VolumeMount `json:"mounts,omitempty"`
	Volumes        []corev1.Volume      `json:"volumes,omitempty"`
}

// valuesOf02 returns the values for chart 0.2.0. They also work for chart 0.1.0, which has no workspace.
func valuesOf02(in stackpods.Input) (v templateValues) {
	if in.Workspace == nil {
		return v
	}
	r := cmp.Or(in.Workspace.Runtime, &steading.Runtime{})
	if in.Workspace.GetStack().Alone { // The placeholder pod only maintains the git clone. The chart requires an image but does not use it.
		r = &steading.Runtime{Command: []string{agent.Path, service.RestCommand}}
		v.Image = "none:none"
	}
	v.Workspace = &workspace{
		Command: append([]string{}, r.Command...), Args: append([]string{}, r.Args...), Env: []variable{},
		WorkingDir: r.WorkingDir, HomePath: cmp.Or(r.Home, &steading.HomeVolume{}).Path, VariablesVersion: in.VariablesVersion,
	}
	for _, e := range r.Env {
		v.Workspace.Env = append(v.Workspace.Env, variable{Name: e.Name, Value: e.Value})
	}
	return v
}

// valuesOf03 returns the values for chart 0.3.0. The input must already be converted for chart 0.4.0.
func valuesOf03(in stackpods.Input) (templateValues, error) {
	v := valuesOf02(in)
	if in.Workspace == nil {
		return v, nil
	}
	var started []string
	for _, c := range in.Workspace.Containers() {
		started = append(started, names.StartedHost(c.Name))
	}
	// Pass only some of the inputs. Chart 0.3.0 adds images, the docker sidecar and the git credential itself, and does not support the
	// remaining inputs.
	built, err := stackpods.Build(stackpods.Input{
		NoRevisionKey: true,
		Tenant:        in.Tenant, Environment: in.Environment, Workspace: in.Workspace, Stopped: in.Stopped,
		Facts: in.Facts, Settings: in.Settings, Renewals: in.Renewals, Restarts: v1alpha1.Restarts{Asked: in.Restarts.Asked},
		Convert: func(d *stackpods.Draft) {
			in.Convert(d)
			to03(d, in.Restarts.Asked[d.Container.Name], started)
		},
	})
	if err != nil {
		return v, err
	}
	if s := in.Workspace.Stack; s != nil {
		built.Stack.Hosts = slices.DeleteFunc(built.Stack.Hosts, func(h stackpods.Host) bool { return slices.Contains(started, h.Name) })
		v.Stack = &stackValues{Shared: built.Stack, Enabled: true, Alone: s.Alone}
		v.Stack.add(built.Workloads)
	}
	if r := in.Workspace.Runtime; r != nil && !in.Workspace.GetStack().Alone {
		v.Workspace.dockerLike = dockerLikeOf(r.Container(), in.Facts[names.RuntimeContainer])
	}
	return v, nil
}

func (s *stackValues) add(workloads []stackpods.Workload) {
	for _, w := range workloads {
		template := w.Spec.Template
		template.Spec.Affinity = nil
		delete(w.Annotations, skipinit.AnnotationTemplate)
		delete(w.Annotations, skipinit.AnnotationObstacle)
		switch w.Service {
		case "":
			s.Runtime = linksOf(template.Spec)
		case names.SyncService:
		default:
			s.Services = append(s.Services, serviceValues{
				Name: w.Service, Deployment: w.Name, Annotations: w.Annotations, MinReadySeconds: w.Spec.MinReadySeconds,
				Revision: template.Labels[names.LabelRevision], Memory: template.Annotations[names.AnnotationMemory],
				Pod: template.Spec, Secret: w.Secret, Settings: w.Settings,
			})
		}
	}
}

// linksOf returns the init containers, mounts and volumes that the services add to the runtime's pod. It omits what the chart's templates
// add themselves: the home volume, the in-pod agent, the git clone and /dev/shm.
func linksOf(pod corev1.PodSpec) (l links) {
	for _, c := range pod.InitContainers {
		if c.Name == names.RuntimeWaitContainer || c.Name == names.LinkContainer {
			l.InitContainers = append(l.InitContainers, c)
		}
	}
	mounts := pod.Containers[0].VolumeMounts
	mounts = mounts[slices.IndexFunc(mounts, func(m corev1.VolumeMount) bool { return m.Name == "agent" })+1:]
	l.Mounts = slices.DeleteFunc(mounts, func(m corev1.VolumeMount) bool { return m.Name == "shm" })
	l.Volumes = slices.DeleteFunc(pod.Volumes, func(v corev1.Volume) bool { return slices.Contains([]string{"home", "agent", "shm"}, v.Name) })
	return l
}

func dockerLikeOf(c steading.Container, facts imageconfig.Facts) *dockerLike {
	v := &dockerLike{Init: stackpods.InitOf(c, facts), StopTimeoutSeconds: c.StopTimeoutSeconds, ShmSize: c.ShmSize}
	for _, at := range facts.Volumes {
		v.Volumes = append(v.Volumes, volume{Path: at, Folder: imagevolumes.Folder(c.HomePath(), at)})
	}
	if facts.Image != "" {
		v.ImageFacts = facts.String()
	}
	if command := facts.CommandOf(c.Service); len(c.Setup) > 0 && len(command) > 0 {
		v.Setup = &setup{Plan: setupplan.Encode(c.HomePath(), c.Image, c.Setup), Command: command}
	}
	if ready := c.Check(); ready != nil {
		v.Ready = &check{Port: ready.Port, Path: ready.Path, Command: ready.Command}
	}
	return v
}
