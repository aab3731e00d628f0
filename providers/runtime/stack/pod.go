package stack

import (
	"cmp"
	"errors"
	"maps"
	"slices"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/steading-dev/steading/agent"
	"github.com/steading-dev/steading/agent/service"
	"github.com/steading-dev/steading/agent/volumes"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/imagefacts"
)

const (
	// defaultStopSeconds is docker's.
	defaultStopSeconds = 10
	// uncheckedSeconds tells a container that runs from one that exits at once.
	uncheckedSeconds = 3
	// changeKey of a service's Secret identifies the change for which it runs once. Without a salt it holds in a clone too.
	changeKey      = "change"
	settingsVolume = "settings"
)

// A pod is one service on its way to a [Workload].
type pod struct {
	steading.Service
	*parts
	facts    imagefacts.Facts
	settings Settings
	limits   steading.Resources
	// secret names the service's Secret, which holds data.
	secret string
	data   map[string][]byte
}

func (b builder) workload(s steading.Service) (Workload, error) {
	p := pod{
		Service: s, parts: b.parts(s), facts: b.Facts[s.Name], settings: b.Settings[s.Name],
		secret: names.ServiceSettings(b.Tenant, s.Name), data: map[string][]byte{},
	}
	if i := slices.IndexFunc(b.stack.Shares, func(g v1alpha1.GrantedService) bool { return g.Name == s.Name }); i >= 0 {
		p.limits = steading.Resources{CPU: b.stack.Shares[i].CPU, Memory: b.stack.Shares[i].Memory}
	}
	if p.namedUser() && len(p.commandLine()) == 0 && !b.Stopped {
		return Workload{}, errors.New("a user is looked up by name in front of the command, and the registry did not tell the image's: " +
			"check the image's name, set command, or write user in numbers")
	}
	p.mountAll()
	w := Workload{
		Name: s.Name, Deployment: names.ServiceWorkload(b.Tenant, s.Name), Memory: p.limits.Memory.String(),
		Pod: p.spec(b.Input), Secret: p.secret, Settings: p.data,
		Annotations: map[string]string{imagefacts.Annotation: p.facts.String(), names.AnnotationNeeds: strings.Join(b.needs(s), " ")},
	}
	w.Revision = digest(w.Pod, p.settings.Version, s.Files)
	if s.Ready == nil && !s.Once {
		w.MinReadySeconds = uncheckedSeconds
	}
	return w, nil
}

// mountAll adds the files, /dev/shm and the image's other VOLUMEs.
func (p pod) mountAll() {
	files := corev1.SecretVolumeSource{SecretName: p.secret}
	for _, f := range p.Files {
		key, mode := "file."+digest(f.Path), int32(0o644)
		if f.Executable {
			mode = 0o755
		}
		if content, found := p.settings.Files[f.Path]; found || f.From == nil {
			p.data[key] = append([]byte(f.Content), content...)
		}
		files.Items = append(files.Items, corev1.KeyToPath{Key: key, Path: key, Mode: &mode})
		p.mounts = append(p.mounts, corev1.VolumeMount{Name: settingsVolume, MountPath: f.Path, SubPath: key, ReadOnly: true})
	}
	if len(p.Files) > 0 {
		p.volumes = append(p.volumes, corev1.Volume{Name: settingsVolume, VolumeSource: corev1.VolumeSource{Secret: &files}})
	}
	if size := p.ShmSize.Quantity(); size != nil && !p.has("/dev/shm") {
		p.volumes = append(p.volumes, emptyVolume("shm", corev1.EmptyDirVolumeSource{Medium: corev1.StorageMediumMemory, SizeLimit: size}))
		p.mounts = append(p.mounts, corev1.VolumeMount{Name: "shm", MountPath: "/dev/shm"})
	}
	for _, at := range p.facts.Volumes {
		if !p.has(at) {
			p.keep(p.Name, at, at)
		}
	}
	kept := []string{}
	for _, m := range p.mounts {
		kept = append(kept, m.MountPath)
	}
	p.plan.Kept = &kept
	if p.Once {
		p.keep(p.Name, service.OnceFolder, "")
	}
}

func (p pod) spec(in Input) corev1.PodSpec {
	install := agentContainer(agentVolume, p.limits)
	install.Args, install.VolumeMounts = []string{"install", agent.Program}, []corev1.VolumeMount{{Name: agentVolume, MountPath: agentMount().MountPath}}
	spec := corev1.PodSpec{
		Hostname: p.Name, AutomountServiceAccountToken: new(false), EnableServiceLinks: new(false),
		TerminationGracePeriodSeconds: new(int64(p.stopSeconds())),
		InitContainers:                slices.Concat([]corev1.Container{install, p.prepare(volumes.Container, p.Image, p.limits)}, p.link),
		Containers:                    []corev1.Container{p.container(in)},
		Volumes: slices.Concat([]corev1.Volume{
			claimed(homeVolume, names.HomeClaim(in.Tenant)),
			emptyVolume(agentVolume, corev1.EmptyDirVolumeSource{SizeLimit: new(resource.MustParse("64Mi"))}),
		}, p.volumes),
		// Docker lets every user listen on port 80.
		SecurityContext: &corev1.PodSecurityContext{Sysctls: []corev1.Sysctl{{Name: "net.ipv4.ip_unprivileged_port_start", Value: "0"}}},
	}
	if p.Once {
		done := agentContainer("completed", p.limits)
		done.Args = []string{service.RestCommand}
		spec.InitContainers, spec.Containers = append(spec.InitContainers, spec.Containers...), []corev1.Container{done}
	}
	if p.init() == imagefacts.Pause {
		spec.ShareProcessNamespace = new(true)
	}
	return spec
}

func (p pod) container(in Input) corev1.Container {
	c := corev1.Container{
		Name: names.ServiceContainer, Image: p.Image, WorkingDir: p.WorkingDir, Env: p.variables(in), Stdin: p.Terminal, TTY: p.Terminal,
		Resources: resources(p.limits), VolumeMounts: append(p.mounts, agentMount()), SecurityContext: &corev1.SecurityContext{SeccompProfile: seccomp()},
	}
	if user, group, _ := strings.Cut(p.User, ":"); p.namedUser() {
		c.SecurityContext.RunAsUser = new(int64(0))
	} else {
		c.SecurityContext.RunAsUser, c.SecurityContext.RunAsGroup = id(user), id(group)
	}
	c.Command, c.Args = p.expanded(p.Command), p.expanded(p.Args)
	seconds := strconv.Itoa(int(p.stopSeconds()))
	front := p.as()
	switch {
	case p.Once:
		front = append(front, agent.Program, service.OnceCommand, seconds)
	case p.init() == imagefacts.Agent:
		front = append(front, agent.Program, "init", seconds)
	}
	// If the image's command is unknown, the container runs it as it is, and so a service with once runs at each start.
	if line := p.commandLine(); len(front) > 0 && len(line) > 0 {
		c.Command, c.Args = slices.Concat(front, line), nil
	}
	if !p.Once {
		// The kubelet signals only the first process.
		c.Lifecycle = &corev1.Lifecycle{PreStop: &corev1.LifecycleHandler{Exec: &corev1.ExecAction{Command: []string{agent.Program, "stop", seconds}}}}
	}
	if check := p.Check(); check != nil {
		// The first probe notices a start at once and never gives up, so that no check restarts the container.
		c.StartupProbe = &corev1.Probe{ProbeHandler: p.probe(*check), TimeoutSeconds: 10, PeriodSeconds: 1, FailureThreshold: 1_000_000_000}
		c.ReadinessProbe = &corev1.Probe{ProbeHandler: p.probe(*check), TimeoutSeconds: 10, PeriodSeconds: 10}
	}
	return c
}

func (p pod) stopSeconds() int32 { return cmp.Or(p.StopTimeoutSeconds, defaultStopSeconds) }

func (p pod) init() imagefacts.Init {
	if p.Once {
		return imagefacts.NoInit
	}
	return p.facts.InitFor(steading.Runtime{Command: p.Command, Args: p.Args, Init: p.Init})
}

// commandLine is the whole command as the kubelet takes it, or nothing if the image's is needed and unknown.
func (p pod) commandLine() []string {
	switch {
	case len(p.Command) > 0:
		return p.expanded(slices.Concat(p.Command, p.Args))
	case len(p.facts.Entrypoint)+len(p.facts.Cmd) == 0:
		return nil
	case len(p.Args) > 0:
		return slices.Concat(literal(p.facts.Entrypoint...), p.expanded(p.Args))
	default:
		return literal(slices.Concat(p.facts.Entrypoint, p.facts.Cmd)...)
	}
}

// namedUser reports whether only the image can tell the user's numbers.
func (p pod) namedUser() bool {
	return p.User != "" && slices.ContainsFunc(strings.Split(p.User, ":"), func(part string) bool { return id(part) == nil })
}

func (p pod) as() []string {
	if p.namedUser() {
		return []string{agent.Program, service.AsCommand, p.User}
	}
	return nil
}

func id(of string) *int64 {
	n, err := strconv.ParseInt(of, 10, 32)
	if err != nil && of != "root" {
		return nil
	}
	return &n
}

func (p pod) probe(check steading.ReadyCheck) corev1.ProbeHandler {
	switch {
	case len(check.Command) > 0:
		return corev1.ProbeHandler{Exec: &corev1.ExecAction{Command: literal(slices.Concat([]string{agent.Program, "check", "--"}, p.as(), check.Command)...)}}
	case check.Path != "":
		return corev1.ProbeHandler{HTTPGet: &corev1.HTTPGetAction{Port: intstr.FromInt32(check.Port), Path: check.Path}}
	default:
		return corev1.ProbeHandler{TCPSocket: &corev1.TCPSocketAction{Port: intstr.FromInt32(check.Port)}}
	}
}

func (p pod) variables(in Input) []corev1.EnvVar {
	all := []corev1.EnvVar{
		{Name: "STEADING_TENANT", Value: in.Tenant}, {Name: "STEADING_ENVIRONMENT", Value: in.Environment}, {Name: "STEADING_SERVICE", Value: p.Name},
	}
	fromSecret := func(name, key string) {
		selector := &corev1.SecretKeySelector{LocalObjectReference: corev1.LocalObjectReference{Name: p.secret}, Key: key}
		all = append(all, corev1.EnvVar{Name: name, ValueFrom: &corev1.EnvVarSource{SecretKeyRef: selector}})
	}
	if check := p.Check(); check != nil && check.Port != 0 {
		all = append(all, corev1.EnvVar{Name: "STEADING_READY_PORT", Value: strconv.Itoa(int(check.Port))})
	} else if check != nil {
		all = append(all, corev1.EnvVar{Name: service.ExpandVariable, Value: strings.Join(p.secretVariables(), ",")})
	}
	if p.Once {
		change := p.Service
		change.Share, change.CPU, change.Memory, change.Aliases, change.DependsOn = "", nil, "", nil, nil
		p.data[changeKey] = []byte(digest(change, p.settings.Variables, p.settings.Files, p.plan.Clone))
		fromSecret(service.ChangeVariable, changeKey)
	}
	// A key that is missing while the environment is stopped keeps the container from starting without it.
	for _, name := range distinct(slices.Concat(slices.Collect(maps.Keys(p.settings.Variables)), p.secretVariables())) {
		if value, found := p.settings.Variables[name]; found {
			p.data["env."+name] = append([]byte{}, value...)
		}
		fromSecret(name, "env."+name)
	}
	for _, v := range p.Env {
		if v.From == nil {
			all = append(all, corev1.EnvVar{Name: v.Name, Value: literal(v.Value)[0]})
		}
	}
	return all
}

// secretVariables are those that a command may name.
func (p pod) secretVariables() (all []string) {
	for _, v := range p.Env {
		if v.From != nil {
			all = append(all, v.Name)
		}
	}
	return all
}

// literal keeps the kubelet from expanding $(NAME).
func literal(words ...string) (out []string) {
	for _, word := range words {
		out = append(out, strings.ReplaceAll(word, "$", "$$"))
	}
	return out
}

// expanded lets the kubelet expand the secret variables, and nothing else.
func (p pod) expanded(words []string) (out []string) {
	var pairs []string
	for _, name := range p.secretVariables() {
		pairs = append(pairs, "$("+name+")", "$("+name+")")
	}
	replacer := strings.NewReplacer(append(pairs, "$", "$$")...)
	for _, word := range words {
		out = append(out, replacer.Replace(word))
	}
	return out
}

// agentContainer has no image, for which the chart puts the agent's.
func agentContainer(name string, limits steading.Resources) corev1.Container {
	return corev1.Container{Name: name, Resources: resources(limits), SecurityContext: &corev1.SecurityContext{
		RunAsNonRoot: new(true), AllowPrivilegeEscalation: new(false), ReadOnlyRootFilesystem: new(true),
		Capabilities: &corev1.Capabilities{Drop: []corev1.Capability{"ALL"}}, SeccompProfile: seccomp(),
	}}
}

func seccomp() *corev1.SeccompProfile {
	return &corev1.SeccompProfile{Type: corev1.SeccompProfileTypeRuntimeDefault}
}

// resources requests little, since one node has to take all services.
func resources(limits steading.Resources) corev1.ResourceRequirements {
	return corev1.ResourceRequirements{
		Limits: corev1.ResourceList{corev1.ResourceCPU: limits.CPU, corev1.ResourceMemory: limits.Memory},
		Requests: corev1.ResourceList{
			corev1.ResourceCPU:    *resource.NewMilliQuantity(min(limits.CPU.MilliValue()/10, 25), resource.DecimalSI),
			corev1.ResourceMemory: *resource.NewQuantity(min(limits.Memory.Value()/4, 128<<20), resource.BinarySI),
		},
	}
}
