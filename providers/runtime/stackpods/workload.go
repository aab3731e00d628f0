package stackpods

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/agent"
	"github.com/steading-dev/steading/agent/service"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/podstate"
	"github.com/steading-dev/steading/providers/runtime/earlystart"
	"github.com/steading-dev/steading/providers/runtime/imageconfig"
	"github.com/steading-dev/steading/providers/runtime/skipinit"
)

const (
	labelName        = "app.kubernetes.io/name"
	labelInstance    = "app.kubernetes.io/instance"
	defaultContainer = "kubectl.kubernetes.io/default-container"
)

func (p *pod) workload() Workload {
	d := p.deployment()
	start, preparation := p.startState(), p.preparation()
	d.Spec.Template.Annotations[skipinit.AnnotationPreparation] = preparation
	if since := p.heldSince(); since != "" {
		d.Spec.Template.Annotations[names.AnnotationHeld] = since
	}
	template := Digest(d.Spec.Template)
	d.Annotations[skipinit.AnnotationTemplate] = template
	if why := cmp.Or(p.fullStartReason(), p.unknownImage()); why != "" {
		d.Annotations[skipinit.AnnotationObstacle] = why
	}
	switch {
	case p.stopped() && start.Record != nil:
		start.Record.Annotate(d.Annotations)
	case !p.stopped() && p.fullStartReason() == "" && start.Allows(template, preparation, p.facts.Digest, p.env.Claims):
		p.shorten(&d, *start.Record)
	case (!p.stopped() || p.startsEarly()) && p.mountsAgent(template):
		skipinit.MountAgent(&d)
	}
	switch {
	case p.startsEarly():
		earlystart.Begin(&d, p.secret)
	case !p.stopped() && start.Early && start.Running == template:
		earlystart.Continue(&d, p.secret, p.data)
	}
	start.KeepMountFailure(d.Annotations)
	w := Workload{Name: d.Name, Annotations: d.Annotations, Spec: d.Spec, Secret: p.secret, Settings: p.data}
	if !p.IsRuntime() {
		w.Service = p.Name
	}
	return w
}

// stopped reports whether the environment or this individual service is stopped. Stopping either does not change the template of a
// full start.
func (p *pod) stopped() bool { return p.env.Stopped || slices.Contains(p.env.Restarts.Stopped, p.Name) }

// startsEarly reports whether the pod waits for a restore. The runtime's pod does not, because the kubelet must apply its fsGroup to the
// restored files.
func (p *pod) startsEarly() bool {
	return p.env.StartsEarly && !p.IsRuntime() && !slices.Contains(p.env.Restarts.Stopped, p.Name)
}

// deployment returns the Deployment for a full start. Its selector never changes.
func (p *pod) deployment() appsv1.Deployment {
	d := appsv1.Deployment{ObjectMeta: metav1.ObjectMeta{Annotations: p.annotations()}, Spec: appsv1.DeploymentSpec{
		Replicas: new(int32(1)), MinReadySeconds: p.minReadySeconds(), Strategy: appsv1.DeploymentStrategy{Type: appsv1.RecreateDeploymentStrategyType},
		// Pulling a large image or cloning a large repository can take longer than the default deadline of ten minutes.
		ProgressDeadlineSeconds: new(int32(1800)),
		Selector:                p.selector(),
		Template:                corev1.PodTemplateSpec{Spec: *p.spec.DeepCopy()},
	}}
	if p.stopped() {
		d.Spec.Replicas = new(int32(0))
	}
	t := &d.Spec.Template
	t.Spec.ImagePullSecrets = p.env.PullSecrets
	if p.env.hasStack() {
		p.env.colocate(&t.Spec)
	}
	if p.IsRuntime() {
		d.Name = names.Release(p.env.Tenant)
		d.Spec.RevisionHistoryLimit = new(int32(3))
		t.Labels = d.Spec.Selector.MatchLabels
		t.Annotations = map[string]string{defaultContainer: names.RuntimeContainer}
		if p.env.VariablesVersion != "" {
			t.Annotations["steading.dev/variables"] = p.env.VariablesVersion
		}
		if p.followed != "" {
			t.Annotations["steading.dev/follows"] = p.followed
		}
		if len(p.data) > 0 {
			t.Annotations["steading.dev/settings"] = Digest(p.settings.Version, p.Files)
		}
		return d
	}
	d.Name = names.ServiceWorkload(p.env.Tenant, p.Name)
	d.Spec.RevisionHistoryLimit = new(int32(1))
	t.Labels = maps.Clone(d.Spec.Selector.MatchLabels)
	t.Labels[names.LabelRevision] = p.revision
	t.Annotations = map[string]string{defaultContainer: names.ServiceContainer, names.AnnotationMemory: p.resources.Limits.Memory().String()}
	if len(p.waits) > 0 {
		t.Annotations[podstate.AnnotationWaits] = "true"
	}
	return d
}

func (p *pod) annotations() map[string]string {
	all := map[string]string{}
	if p.facts.Image != "" || !p.IsRuntime() {
		all[imageconfig.Annotation] = p.facts.String()
	}
	if needs := p.env.needs(p.Container); len(needs) > 0 || !p.IsRuntime() {
		all[names.AnnotationNeeds] = strings.Join(needs, " ")
	}
	if len(p.leaders) > 0 {
		all[names.AnnotationLeaders] = strings.Join(p.leaders, " ")
	}
	if renewal := p.env.Renewals[p.Name]; renewal != "" {
		all[names.AnnotationRenewal] = renewal
	}
	return all
}

// preparation returns a digest of what the init containers do to the volumes. The containers' limits and variables do not affect the
// digest, and neither does an image that no init container runs.
func (p *pod) preparation() string {
	var work []any
	for _, c := range slices.Concat(p.spec.InitContainers, p.spec.Containers[:1]) {
		if c.Name == names.ServiceContainer && p.checkedMounts != nil {
			c.Image = ""
		}
		work = append(work, c.Image, c.VolumeMounts, c.SecurityContext)
		if c.Name != names.ServiceContainer && c.Name != names.RuntimeContainer {
			work = append(work, c.Command)
		}
	}
	return Digest(work...)
}

// fullStartReason returns the reason why the pod always needs its init containers, or "".
func (p *pod) fullStartReason() string {
	switch {
	case p.env.buildsImages():
		return "a builder prepares its volume at each start"
	case len(p.PostStart) > 0: // In a quick start, the hook would block the kubelet while the container waits for other services.
		return "postStart needs init containers that wait for its dependencies"
	case len(p.plan.Deliver) > 0: // A restore may have put other versions of the project's files on the volume.
		return "a writable bind mount gets the project's files at each start: add :ro to the mounts that need no writes"
	case p.DockerResolver:
		return "dockerResolver needs a sidecar"
	case len(p.link) > 0:
		return "localhost, and an alias with _ or a dot, need a sidecar"
	case p.env.mountsWholeHome(): // The runtime could modify the copy of the in-pod agent on the home volume.
		return "the default runtime mounts the home's whole volume: name an image in spec.runtime.image"
	case p.IsRuntime() && p.env.Docker:
		return "spec.docker needs a sidecar"
	default:
		return ""
	}
}

// unknownImage returns a message if the image's digest or command, which a quick start needs, is unknown. Otherwise it returns "".
func (p *pod) unknownImage() string {
	if p.facts.Digest != "" && len(p.commandLine(p.facts)) > 0 {
		return ""
	}
	return "the platform cannot read the image's digest and command from its registry: ask the operator for a pull Secret"
}

// shorten configures the Deployment for a quick start, in which the in-pod agent wraps the command. It does nothing if the command is
// unknown.
func (p *pod) shorten(d *appsv1.Deployment, r skipinit.Record) {
	line := p.commandLine(r.Image)
	if len(line) == 0 {
		return
	}
	start := service.Start{Filled: slices.Clone(r.Report.Filled), Wait: slices.Concat(p.plan.Wait, p.waits), Kept: p.checkedMounts}
	if p.IsRuntime() && p.env.repository() != nil {
		start.Filled = append(start.Filled, p.clonePath())
	}
	short := skipinit.Settings{
		Record: r, HomeVolume: homeVolume, Command: slices.Concat(literal(agent.Path, service.StartCommand, service.Argument(start)), p.agentWrappers(), line),
		HasManyVariables: p.settings.Env != nil,
	}
	switch {
	case len(start.Wait) == 0, p.Ready != nil, p.Once:
	case p.env.WaitInInit:
		short.StartupProbe = commandStartedProbe()
	default:
		short.ReadinessProbe = endOfWaitProbe()
	}
	skipinit.Apply(d, short)
}
