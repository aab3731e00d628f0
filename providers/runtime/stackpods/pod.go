package stackpods

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/steading-dev/steading/agent"
	"github.com/steading-dev/steading/agent/imagevolumes"
	"github.com/steading-dev/steading/agent/service"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/imageconfig"
	"github.com/steading-dev/steading/providers/runtime/skipinit"
)

// A pod holds the intermediate state while a [Workload] is built for one container.
type pod struct {
	steading.Container
	*parts
	env      builder
	facts    imageconfig.Facts
	settings Settings
	// resources is used for each of the pod's containers that does not run concurrently with another container.
	resources corev1.ResourceRequirements
	// secret is the name of the container's Secret, and data is its content.
	secret string
	data   map[string][]byte

	// waits holds the conditions that the main container waits for in a full start. The init container waits for those in plan.
	waits []service.Wait
	// checkedMounts is set if no init container runs the service's image. The main container then checks that these paths cover its VOLUMEs.
	checkedMounts *[]string

	// spec is the pod spec for a full start. revision changes with the spec and with the settings.
	spec     corev1.PodSpec
	revision string
	// leaders lists the containers whose replacement requires replacing this pod too. followed is a digest that identifies the leaders'
	// pods.
	leaders  []string
	followed string
}

func (b builder) pod(c steading.Container) (*pod, error) {
	p := &pod{
		Container: c, parts: b.parts(c), env: b, facts: b.Facts[c.Name], settings: b.Settings[c.Name], resources: b.Site.raiseRequests(b.resourcesOf(c)),
		secret: names.ServiceSettings(b.Tenant, c.Name), data: map[string][]byte{},
	}
	if p.hasNoSettings() {
		p.settings = Settings{}
	}
	if p.settings.Env != nil {
		p.Env = p.settings.Env
	}
	p.resolveAddresses()
	p.resolveGeneratedSecrets()
	if err := p.needsCommand(); err != nil {
		return nil, err
	}
	if p.heldSince() != "" { // Skip waiting for dependencies: the user's command may be meant to fix a dependency.
		p.plan.Wait = nil
	}
	if p.canWaitInContainer() {
		p.waits = p.plan.Wait
		p.plan.Wait = nil
	}
	p.mountFiles()
	p.spec = p.commonSpec()
	switch {
	case b.buildsImages():
		p.completeBuilder()
	case c.IsRuntime():
		p.completeRuntime()
	default:
		p.completeService()
	}
	p.applySite()
	p.leaders = p.findLeaders()
	// Package helm does this for every pod. It is done here too, so that it changes the revision, and so that skipinit.Undo restores it.
	b.Site.Egress.AddTo(&p.spec)
	p.revision = Digest(p.spec, p.settings.Version, p.Files)
	if !b.NoRevisionKey {
		p.requireOwnSecret()
	}
	return p, nil
}

// hasNoSettings reports whether the container refers to no Secret or ConfigMap. Its settings are then empty, or missing if no other
// container has a reference either.
func (p *pod) hasNoSettings() bool {
	return !p.env.KeepEmptySettings && len(p.References()) == 0 && p.settings.Bytes() == 0
}

// needsCommand returns an error if a setting requires the in-pod agent to wrap the container's command, and that command is unknown. It
// returns nil while the environment is being stopped, so that it never prevents a stop.
func (p *pod) needsCommand() error {
	switch {
	case len(p.commandLine(p.facts)) > 0, p.env.Stopped:
		return nil
	case len(p.Setup) > 0:
		return fmt.Errorf(`the field "setup" requires the image's command, which the registry did not return for %s: check the image's name, or set the field "command"`, p.Image)
	case p.startsAsRoot() && p.hooksSwitchUser():
		return fmt.Errorf(`a hook with its own user requires the container's command, which the registry did not return for %s: check the image's name, or set the field "command"`, p.Image)
	case p.startsAsRoot():
		return errors.New(`a name in the field "user" requires the image's command, which the registry did not return: ` +
			`check the image's name, set the field "command", or set "user" to a numeric ID`)
	default:
		return nil
	}
}

// customImage reports whether the container runs a user-specified image, and not the default image that was built for Steading.
func (p *pod) customImage() bool { return p.Image != "" }

func (p *pod) hasAgent() bool { return p.env.Workspace != nil }

func (p *pod) commonSpec() corev1.PodSpec {
	spec := corev1.PodSpec{
		Hostname: p.Hostname, AutomountServiceAccountToken: new(!p.customImage()), EnableServiceLinks: new(false),
		TerminationGracePeriodSeconds: new(p.gracePeriod()),
		Volumes:                       []corev1.Volume{claimed(homeVolume, names.HomeClaim(p.env.Tenant))},
		SecurityContext:               &corev1.PodSecurityContext{},
		Affinity:                      p.singleCopy(),
	}
	if p.hasAgent() || p.extendsTrustStores() {
		install := p.env.agentContainer(skipinit.AgentContainer, p.resources)
		install.Args = []string{"install", agent.Path}
		install.VolumeMounts = []corev1.VolumeMount{{Name: agentVolume, MountPath: agentMount().MountPath}}
		spec.InitContainers = []corev1.Container{install}
		spec.Volumes = append(spec.Volumes, emptyVolume(agentVolume, corev1.EmptyDirVolumeSource{SizeLimit: new(resource.MustParse("64Mi"))}))
	}
	if p.customImage() || p.DockerResolver { // As in Docker, let every user listen on low ports, such as 80 or the sidecar's 53.
		spec.SecurityContext.Sysctls = []corev1.Sysctl{{Name: "net.ipv4.ip_unprivileged_port_start", Value: "0"}}
	}
	if p.init() == imageconfig.Pause {
		spec.ShareProcessNamespace = new(true)
	}
	for _, h := range p.ExtraHosts { // Group the hostnames by IP address, because Kubernetes allows each address only once.
		i := slices.IndexFunc(spec.HostAliases, func(a corev1.HostAlias) bool { return a.IP == h.IP })
		if i < 0 {
			i = len(spec.HostAliases)
			spec.HostAliases = append(spec.HostAliases, corev1.HostAlias{IP: h.IP})
		}
		spec.HostAliases[i].Hostnames = append(spec.HostAliases[i].Hostnames, h.Name)
	}
	return spec
}

// completeService adds the parts that only a service's pod has: private directories on the home volume, and a command that may be one-off.
func (p *pod) completeService() {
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
	if p.isOneOff() || len(p.Setup) > 0 {
		p.keep(p.Name, service.OnceFolder, "")
	}
	if p.Retries != nil {
		p.volumes = append(p.volumes, emptyVolume(failureVolume, corev1.EmptyDirVolumeSource{SizeLimit: new(resource.MustParse("1Mi"))}))
		p.mounts = append(p.mounts, corev1.VolumeMount{Name: failureVolume, MountPath: service.FailureFolder})
	}
	p.spec.Hostname = cmp.Or(p.Hostname, p.Name)
	p.spec.Volumes = append(p.spec.Volumes, p.volumes...)
	if p.canPrepareInAgentImage() {
		p.checkedMounts = p.plan.Kept
		p.plan.Kept = nil
		p.spec.InitContainers = []corev1.Container{p.installAndPrepare()}
	} else {
		p.spec.InitContainers = slices.Concat(p.spec.InitContainers, []corev1.Container{p.prepare(imagevolumes.Container, p.Image, p.resources)}, p.link)
	}
	main := p.main(names.ServiceContainer, p.Image)
	main.VolumeMounts = append(slices.Clone(p.mounts), agentMount())
	p.addStart(&main, service.Start{Wait: p.waits, Kept: p.checkedMounts})
	if p.Once {
		p.spec.InitContainers = append(p.spec.InitContainers, main)
		main = p.env.agentContainer("completed", p.resources)
		main.Args = []string{service.RestCommand}
	}
	p.spec.Containers = []corev1.Container{main}
}

// agentContainer returns a container that runs the image of the in-pod agent.
func (b builder) agentContainer(name string, resources corev1.ResourceRequirements) corev1.Container {
	return corev1.Container{Name: name, Image: b.Chart.Agent, Resources: resources, SecurityContext: &corev1.SecurityContext{
		RunAsNonRoot: new(true), AllowPrivilegeEscalation: new(false), ReadOnlyRootFilesystem: new(true),
		Capabilities: &corev1.Capabilities{Drop: []corev1.Capability{"ALL"}}, SeccompProfile: seccomp(),
	}}
}

func seccomp() *corev1.SeccompProfile {
	return &corev1.SeccompProfile{Type: corev1.SeccompProfileTypeRuntimeDefault}
}

// resourcesOf returns a container's resource requirements. Its limits equal the container's part of the environment's size.
func (b builder) resourcesOf(c steading.Container) corev1.ResourceRequirements {
	switch {
	case b.Workspace == nil:
		return b.Chart.Runtime.Resources
	case c.IsRuntime():
		return RuntimeResources(b.Workspace.Share)
	}
	var limits steading.Resources
	if i := slices.IndexFunc(b.stack.Shares, func(g v1alpha1.GrantedService) bool { return g.Name == c.Name }); i >= 0 {
		limits = steading.Resources{CPU: b.stack.Shares[i].CPU, Memory: b.stack.Shares[i].Memory}
	}
	return resources(limits)
}

// RuntimeResources returns the runtime's resource requirements. The requests are a quarter of the limits, but no higher than the requests
// of the default image.
func RuntimeResources(limits steading.Resources) corev1.ResourceRequirements {
	return requirements(limits, min(limits.CPU.MilliValue()/4, 250), min(limits.Memory.Value()/4, 1<<30))
}

// resources returns a service's resource requirements. The requests are small, since all services must fit on one node.
func resources(limits steading.Resources) corev1.ResourceRequirements {
	return requirements(limits, min(limits.CPU.MilliValue()/10, 25), min(limits.Memory.Value()/4, 128<<20))
}

func requirements(limits steading.Resources, millicores, bytes int64) corev1.ResourceRequirements {
	return corev1.ResourceRequirements{
		Limits: corev1.ResourceList{corev1.ResourceCPU: limits.CPU, corev1.ResourceMemory: limits.Memory},
		Requests: corev1.ResourceList{
			corev1.ResourceCPU:    *resource.NewMilliQuantity(millicores, resource.DecimalSI),
			corev1.ResourceMemory: *resource.NewQuantity(bytes, resource.BinarySI),
		},
	}
}
