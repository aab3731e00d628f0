package stackpods

import (
	"cmp"
	"path"
	"slices"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/agent"
	"github.com/steading-dev/steading/agent/imagevolumes"
	"github.com/steading-dev/steading/agent/service"
	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/dockerd"
)

const gitVolume = "git"

// completeRuntime adds the parts that only the runtime's pod has: the home directory, the git clone, a ServiceAccount and the docker
// sidecar.
func (p *pod) completeRuntime() {
	env := p.env
	main := p.main(names.RuntimeContainer, env.Image)
	if env.keepsCloneOnly() {
		main.Image = env.Chart.Agent
		// Run as user 1000, so that the git clone has the same owner as most working trees that docker mounts.
		p.spec.SecurityContext.RunAsUser, p.spec.SecurityContext.RunAsGroup = new(int64(1000)), new(int64(1000))
	}
	if env.VariablesVersion != "" {
		own := &corev1.SecretEnvSource{LocalObjectReference: corev1.LocalObjectReference{Name: names.RuntimeVariables(env.Tenant)}}
		main.EnvFrom = slices.Insert(main.EnvFrom, 0, corev1.EnvFromSource{SecretRef: own})
	}
	main.VolumeMounts = p.homeMounts()
	if p.hasAgent() {
		main.VolumeMounts = append(main.VolumeMounts, agentMount())
	}
	if env.Credential {
		main.VolumeMounts = append(main.VolumeMounts, corev1.VolumeMount{Name: gitVolume, MountPath: "/.steading/git", ReadOnly: true})
		p.spec.Volumes = append(p.spec.Volumes, corev1.Volume{Name: gitVolume, VolumeSource: corev1.VolumeSource{Secret: &corev1.SecretVolumeSource{SecretName: names.GitCredential(env.Tenant)}}})
	}
	if p.customImage() {
		p.spec.InitContainers = append(p.spec.InitContainers, p.prepareHome(main))
	}
	if r := env.repository(); r != nil {
		p.spec.InitContainers = append(p.spec.InitContainers, p.clone(main, *r))
	}
	p.spec.InitContainers = append(p.spec.InitContainers, env.linksOfRuntime(p.parts, main.Image)...)
	p.spec.Volumes = append(p.spec.Volumes, p.volumes...)
	main.VolumeMounts = slices.Concat(main.VolumeMounts, p.mounts)
	p.spec.Containers = []corev1.Container{main}
	p.spec.ServiceAccountName = names.Release(env.Tenant)
	if p.customImage() { // Use a stable hostname: RabbitMQ, for example, names its data directory after the host.
		p.spec.Hostname = cmp.Or(p.Hostname, p.Name)
	}
	if env.Docker {
		p.addDocker()
		return
	}
	p.spec.SecurityContext.FSGroup = new(env.Chart.Runtime.User)
	p.spec.SecurityContext.FSGroupChangePolicy = new(corev1.FSGroupChangeOnRootMismatch)
}

func (p *pod) runtimeVariables() []corev1.EnvVar {
	all := []corev1.EnvVar{{Name: "STEADING_NAMESPACE", Value: p.env.Namespace}, {Name: "STEADING_VERSION", Value: p.env.Version}}
	add := func(name, value string) {
		if !slices.ContainsFunc(p.Env, func(v steading.ServiceVariable) bool { return v.Name == name }) {
			all = append(all, corev1.EnvVar{Name: name, Value: value})
		}
	}
	if ports := p.env.Chart.Runtime.Ports; !p.customImage() {
		add("STEADING_MCP_PORT", strconv.Itoa(int(ports.MCP)))
		add("STEADING_METRICS_PORT", strconv.Itoa(int(ports.Metrics)))
	}
	if !p.customImage() || p.Home.Path == "" {
		add("HOME", p.HomePath())
	}
	if p.env.Docker {
		add("DOCKER_HOST", dockerd.Host(dockerSocket))
	}
	if p.env.repository() != nil {
		add("STEADING_REPOSITORY", p.clonePath())
	}
	return all
}

// homeMounts returns the mounts of the home volume. A user-specified image gets subdirectories, since databases reject a directory that
// contains lost+found. Each VOLUME needs a mount at its exact path, or the container runtime covers it with a directory that is deleted
// with the container.
func (p *pod) homeMounts() []corev1.VolumeMount {
	home := p.HomePath()
	if !p.customImage() {
		return []corev1.VolumeMount{{Name: homeVolume, MountPath: home}}
	}
	all := []corev1.VolumeMount{{Name: homeVolume, MountPath: home, SubPath: imagevolumes.Folder(home, home)}}
	for _, at := range p.facts.Volumes {
		if at != home && !p.has(at) {
			all = append(all, corev1.VolumeMount{Name: homeVolume, MountPath: at, SubPath: imagevolumes.Folder(home, at)})
		}
	}
	return all
}

// prepareHome returns the init container that prepares the home volume. It runs in the runtime's image but without its mounts, so that the
// image's files, user and VOLUMEs are visible.
func (p *pod) prepareHome(main corev1.Container) corev1.Container {
	prepare := []string{agent.Path, "prepare"}
	if p.env.PassHomeSize {
		prepare = append(prepare, strconv.FormatInt(p.env.Workspace.Share.Storage.Value(), 10))
	}
	as, kept := p.switchUserCommand(), p.facts.Volumes
	if p.startsAsRoot() && p.Home.Path != "" {
		as = []string{agent.Path, service.HandOverCommand, p.User}
	}
	if p.Home.KeepUserHome {
		kept = slices.Concat(kept, []string{imagevolumes.UserHome})
	}
	return corev1.Container{
		Name: imagevolumes.Container, Image: main.Image, Resources: p.resources, SecurityContext: main.SecurityContext,
		Command:      literal(slices.Concat(as, prepare, []string{p.Home.Path, p.WorkingDir}, kept)...),
		VolumeMounts: []corev1.VolumeMount{{Name: homeVolume, MountPath: "/.steading/volume"}, agentMount()},
	}
}

// clone returns the init container that clones the repository. It runs as the runtime's user, so that the files belong to that user.
func (p *pod) clone(main corev1.Container, r steading.Repository) corev1.Container {
	return corev1.Container{
		Name: names.CloneContainer, Image: main.Image, Command: literal(append(p.switchUserCommand(), agent.Path, "clone", r.URL, r.Ref, p.clonePath())...),
		Env: main.Env, EnvFrom: main.EnvFrom, Resources: p.resources, SecurityContext: main.SecurityContext, VolumeMounts: main.VolumeMounts,
	}
}

// linksOfRuntime returns the init containers that connect the runtime to services. It returns none if the runtime does not use any service,
// so that services do not delay the runtime's start.
func (b builder) linksOfRuntime(p *parts, image string) []corev1.Container {
	plan := p.plan
	plan.KeepAgent = false
	if service.Argument(plan) == service.Argument(service.Plan{}) {
		return p.link
	}
	return slices.Insert(p.link, 0, p.prepare(names.RuntimeWaitContainer, image, resources(b.Workspace.Share)))
}

func (b builder) repository() *steading.Repository {
	if b.Workspace == nil {
		return nil
	}
	return b.Workspace.Repository
}

// keepsCloneOnly reports whether the environment has no runtime. A pod with the in-pod agent's image then has to maintain the git clone.
func (b builder) keepsCloneOnly() bool {
	return !slices.ContainsFunc(b.containers, steading.Container.IsRuntime)
}

// withCloneKeeper returns the containers that get a pod. If there is a repository but no runtime, it adds a container that maintains the
// git clone.
func (b builder) withCloneKeeper() []steading.Container {
	if b.repository() == nil || !b.keepsCloneOnly() {
		return b.containers
	}
	keeper := steading.Runtime{Image: b.Chart.Agent, Command: []string{agent.Path, service.RestCommand}, Init: new(false)}
	return append(slices.Clone(b.containers), keeper.Container())
}

// cloneName returns the directory name of the git clone: the last part of the repository's URL, without .git.
func (b builder) cloneName() string {
	last := path.Base(cmp.Or(b.repository(), &steading.Repository{}).URL)
	return strings.TrimSuffix(last[strings.LastIndex(last, ":")+1:], ".git")
}

// clonePath returns the path of the git clone in the runtime's container.
func (p *pod) clonePath() string { return p.HomePath() + "/" + p.env.cloneName() }

// cloneFolder returns the path of the git clone on the home volume.
func (b builder) cloneFolder() string {
	if b.mountsWholeHome() {
		return b.cloneName()
	}
	return path.Join(imagevolumes.Folder(imagevolumes.DefaultHome, imagevolumes.DefaultHome), b.cloneName())
}

// mountsWholeHome reports whether the runtime uses the default image, which mounts the whole home volume as its home directory.
func (b builder) mountsWholeHome() bool { return !b.keepsCloneOnly() && b.Workspace.Image() == "" }

// cloned returns a digest of the repository and ref to check out, or "" without a repository.
func (b builder) cloned() string {
	if r := b.repository(); r != nil {
		return Digest(b.cloneFolder(), r.URL, r.Ref)
	}
	return ""
}
