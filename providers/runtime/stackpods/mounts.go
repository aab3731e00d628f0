package stackpods

import (
	"fmt"
	"path"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/agent"
	"github.com/steading-dev/steading/agent/imagevolumes"
	"github.com/steading-dev/steading/agent/service"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

const (
	homeVolume     = "home"
	agentVolume    = "agent"
	settingsVolume = "settings"
)

// failureVolume is the name of the volume at [service.FailureFolder].
const failureVolume = "failure"

// dataFolder is the subdirectory of a volume that services mount, because databases reject a directory that contains lost+found.
const dataFolder = "data"

// parts holds the volumes, mounts and containers that a container's dependencies, mounts and aliases add to its pod.
type parts struct {
	plan    service.Plan
	volumes []corev1.Volume
	// mounts holds the main container's mounts. whole holds the mounts of entire volumes, for the init container that prepares the volumes.
	mounts, whole []corev1.VolumeMount
	// link is the sidecar that maintains host aliases, forwards local ports and serves docker's resolver, if one is needed.
	link []corev1.Container
}

func agentMount() corev1.VolumeMount {
	return corev1.VolumeMount{Name: agentVolume, MountPath: path.Dir(agent.Path), ReadOnly: true}
}

func ownMounts() []corev1.VolumeMount {
	return []corev1.VolumeMount{agentMount(), {Name: homeVolume, MountPath: service.HomeMount}}
}

func (b builder) parts(m steading.Container) *parts {
	p := &parts{plan: service.Plan{Deliver: deliveries(m), Wait: b.waits(m), KeepAgent: !b.mountsWholeHome()}, whole: ownMounts()}
	for i, mount := range m.Mounts {
		own := corev1.VolumeMount{MountPath: mount.Path, ReadOnly: mount.ReadOnly}
		switch {
		case mount.Temporary:
			own.Name = fmt.Sprint("temporary-", i)
			p.volumes = append(p.volumes, emptyVolume(own.Name, corev1.EmptyDirVolumeSource{Medium: corev1.StorageMediumMemory}))
		case mount.Source != "":
			own.Name, own.SubPath, p.plan.Clone = homeVolume, path.Join(b.cloneFolder(), mount.Source), b.cloned()
		default:
			own.Name, own.SubPath = names.PodVolume(mount.Volume), path.Join(dataFolder, mount.SubPath)
			p.claim(own.Name, names.VolumeClaim(b.Tenant, mount.Volume), mount, b.isSynced(mount.Volume))
		}
		p.mounts = append(p.mounts, own)
	}
	if m.LinkedAmong(b.containers) && (!m.IsRuntime() || !b.keepsCloneOnly()) {
		p.addLink(b.link(m), b.agentContainer(names.LinkContainer, resources(b.linkLimits(m))))
	}
	if m.IsRuntime() { // The runtime creates the git clone, and notifies the services that wait for it.
		p.plan.Clone = ""
		if slices.ContainsFunc(b.stack.Services, usesSource) {
			p.plan.Cloned = b.cloned()
		}
	}
	return p
}

func usesSource(s steading.Service) bool {
	return slices.ContainsFunc(s.Mounts, func(m steading.Mount) bool { return m.Source != "" })
}

// mountFiles adds the volumes and mounts for the container's configured files and for /dev/shm.
func (p *pod) mountFiles() {
	files := corev1.SecretVolumeSource{SecretName: p.secret}
	for _, f := range p.Files {
		key, mode := "file."+Digest(f.Path), int32(0o644)
		if f.Executable {
			mode = 0o755
		}
		if content, found := p.settings.Files[f.Path]; found || f.From == nil {
			p.data[key] = append([]byte(f.Content), content...)
		}
		files.Items = append(files.Items, corev1.KeyToPath{Key: key, Path: key, Mode: &mode})
		mount := corev1.VolumeMount{Name: settingsVolume, MountPath: f.Path, SubPath: key, ReadOnly: true}
		if isInitial(f) {
			p.whole = append(p.whole, mount)
		} else {
			p.mounts = append(p.mounts, mount)
		}
	}
	if len(p.Files) > 0 {
		p.volumes = append(p.volumes, corev1.Volume{Name: settingsVolume, VolumeSource: corev1.VolumeSource{Secret: &files}})
	}
	if size := p.ShmSize.Quantity(); size != nil && !p.has("/dev/shm") {
		p.volumes = append(p.volumes, emptyVolume("shm", corev1.EmptyDirVolumeSource{Medium: corev1.StorageMediumMemory, SizeLimit: size}))
		p.mounts = append(p.mounts, corev1.VolumeMount{Name: "shm", MountPath: "/dev/shm"})
	}
}

// wholeVolume returns the path at which the init container that prepares the volumes mounts one of the pod's volumes.
func wholeVolume(name string) string { return "/.steading/" + name }

func (p *parts) claim(name, claim string, mount steading.Mount, synced bool) {
	fill := imagevolumes.Folders{Volume: wholeVolume(name), Folder: dataFolder}
	if synced {
		p.awaitFiles(fill.Volume, mount)
	} else if mount.SubPath == "" {
		fill.Path = mount.Path
	}
	p.plan.Fill = append(p.plan.Fill, fill)
	if !slices.ContainsFunc(p.volumes, func(v corev1.Volume) bool { return v.Name == name }) {
		p.volumes, p.whole = append(p.volumes, claimed(name, claim)), append(p.whole, corev1.VolumeMount{Name: name, MountPath: fill.Volume})
	}
}

// keep mounts a directory of the home volume at the path "at". The directory is private to the service named by "of". If "from" is set,
// the directory is populated from that path in the image.
func (p *parts) keep(of, at, from string) {
	folder := service.KeptFolder(of, at)
	p.plan.Fill = append(p.plan.Fill, imagevolumes.Folders{Volume: service.HomeMount, Folder: folder, Path: from})
	p.mounts = append(p.mounts, corev1.VolumeMount{Name: homeVolume, MountPath: at, SubPath: folder})
}

func (p *parts) has(at string) bool {
	return slices.ContainsFunc(p.mounts, func(m corev1.VolumeMount) bool { return m.MountPath == at })
}

func (b builder) link(m steading.Container) service.Link {
	l := service.Link{Aliases: map[string][]string{}, Local: map[string][]int32{}, Resolver: m.DockerResolver}
	for _, other := range b.containers {
		if odd := slices.DeleteFunc(slices.Clone(other.Aliases), steading.InClusterDNS); len(odd) > 0 {
			l.Aliases[names.ServiceHost(other.Name)] = odd
		}
	}
	for _, name := range m.Localhost {
		l.Local[names.ServiceHost(name)] = b.container(name).Ports
	}
	return l
}

func (b builder) linkLimits(m steading.Container) steading.Resources {
	limits := v1alpha1.LinkLimits()
	for _, g := range b.stack.Shares {
		if g.Name == m.Name && g.LinkCPU != nil {
			limits.CPU = *g.LinkCPU
		}
	}
	return limits
}

func (p *parts) addLink(l service.Link, c corev1.Container) {
	// Use a native sidecar, so that it starts before the command, even a one-off command that is an init container.
	c.Command, c.RestartPolicy = literal(agent.Path, service.LinkCommand, service.Argument(l)), new(corev1.ContainerRestartPolicyAlways)
	c.VolumeMounts = []corev1.VolumeMount{agentMount()}
	if len(l.Aliases) > 0 {
		folder := corev1.VolumeMount{Name: names.HostsVolume, MountPath: path.Dir(service.HostsFile)}
		p.volumes = append(p.volumes, emptyVolume(folder.Name, corev1.EmptyDirVolumeSource{}))
		p.plan.Link.Aliases, p.whole, c.VolumeMounts = l.Aliases, append(p.whole, folder), append(c.VolumeMounts, folder)
		p.mounts = append(p.mounts, corev1.VolumeMount{Name: folder.Name, MountPath: "/etc/hosts", SubPath: path.Base(service.HostsFile)})
	}
	p.link = []corev1.Container{c}
}

// prepare returns the init container that executes the plan. It runs as root in the container's image, so that it can copy the image's
// files with their owners.
func (p *parts) prepare(name, image string, resources corev1.ResourceRequirements) corev1.Container {
	return corev1.Container{
		Name: name, Image: image, Command: literal(agent.Path, service.PrepareCommand, service.Argument(p.plan)),
		Resources: resources, VolumeMounts: p.whole,
		SecurityContext: &corev1.SecurityContext{RunAsUser: new(int64(0)), RunAsGroup: new(int64(0)), SeccompProfile: seccomp()},
	}
}

func claimed(name, claim string) corev1.Volume {
	return corev1.Volume{Name: name, VolumeSource: corev1.VolumeSource{PersistentVolumeClaim: &corev1.PersistentVolumeClaimVolumeSource{ClaimName: claim}}}
}

func emptyVolume(name string, source corev1.EmptyDirVolumeSource) corev1.Volume {
	return corev1.Volume{Name: name, VolumeSource: corev1.VolumeSource{EmptyDir: &source}}
}
