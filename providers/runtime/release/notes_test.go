package release

import (
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/runtime/release/helm"
	"github.com/steading-dev/steading/providers/runtime/release/internal/fixture"
)

// wantNote checks that the Release is ready with this message, which may be empty.
func (w *world) wantNote(want string) {
	w.t.Helper()
	w.settle()
	if got := w.mg.Status.AtProvider.Message; !framework.IsReady(w.mg) || !strings.Contains(got, want) || want == "" && got != "" {
		w.t.Errorf("got %+v, want it ready with the note %q", w.mg.Status.AtProvider, want)
	}
}

func TestMonitorsAreOmitted(t *testing.T) {
	w := newWorld(t)
	w.template = fixture.Monitor
	w.wantNote("may not create: ServiceMonitor")
	w.template = fixture.ConfigMap
	w.want(fixture.Parameters("2"))
	w.wantNote("")
}

func TestChartObjectsThatSignInRemovesAreNoted(t *testing.T) {
	const (
		policy  = "{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: web}, spec: {ingress: [{ports: [{port: 80}]}]}}"
		ingress = "{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: web}}"
	)
	w := newWorld(t)
	deploy := func(template, version string, login bool) {
		p := fixture.Component(version)
		p.BehindLogin, w.template = login, template
		w.helm = helm.New(p, fixture.Renderer(), fixture.Mapper(), w.helmConfig)
		w.want(p)
	}
	deploy(policy, "1", false)
	w.wantNote("")
	deploy(policy, "1", true)
	w.wantNote("rules of the chart's network policies are omitted")
	deploy(policy+"\n---\n"+ingress, "2", true)
	w.wantNote("list the chart's Service in spec.expose.services")
	deploy(policy, "3", false)
	w.wantNote("")
}

func TestASchemaThatRefersElsewhereIsNoted(t *testing.T) {
	w := newWorld(t)
	w.schema = []byte(`{"properties": {"a": {"$ref": "other.json"}}}`)
	w.want(fixture.Component("1"))
	w.wantNote("values are only partly validated")
	w.restart()
	w.wantNote("values are only partly validated")
	w.schema = []byte(`{"properties": {"a": {"type": "string"}}}`)
	w.want(fixture.Component("2"))
	w.wantNote("")
}

func TestNotesOfContainers(t *testing.T) {
	w := newWorld(t)
	w.want(fixture.Component("1"))
	pod := fixture.Pod("db", corev1.PodStatus{Phase: corev1.PodRunning, ContainerStatuses: []corev1.ContainerStatus{{Name: "java", Image: "db:1", ImageID: "db@sha256:a"}}})
	pod.Namespace, pod.Labels = "acme-dev", map[string]string{names.LabelEnvironment: "dev", names.LabelComponent: "db"}
	must(t, w.Create(t.Context(), &pod))
	w.wantNote("")
	c := &pod.Status.ContainerStatuses[0]
	c.ImageID, c.LastTerminationState.Terminated = "db@sha256:b", &corev1.ContainerStateTerminated{Reason: "OOMKilled"}
	c.Resources = &corev1.ResourceRequirements{Limits: corev1.ResourceList{corev1.ResourceMemory: resource.MustParse("512Mi")}}
	must(t, w.Status().Update(t.Context(), &pod))
	w.wantNote("container java was restarted: the container ran out of its 512Mi of memory: raise the limit in the component's Helm values, for example by setting resources.limits.memory to 1Gi")
	w.wantNote("tag db:1 has moved: its digest was sha256:a at the first start, and is now sha256:b")
}

func TestTagMovedInTheRegistry(t *testing.T) {
	w := newWorld(t)
	w.mg.Spec.ForProvider.Registry = &steading.Registry{Prefix: "r"}
	w.image.Reason, w.published = imageConfirmed, "sha256:a"
	w.wantNote("")
	w.published = "sha256:b"
	w.wantNote("tag r/devops:1 has moved in its registry from sha256:a to sha256:b")
	w.mg.Spec.ForProvider.Version = "2"
	w.wantNote("")
}

func TestClaimedTagIsCheckedOnlyInTheTenantsRegistry(t *testing.T) {
	for image, want := range map[string]bool{"r/acme/shop:1": true, "r/acme/shop:1@sha256:a": false, "r/acme2/shop:1": false, "nginx:1": false} {
		w := newWorld(t)
		w.mg.Spec.ForProvider.Registry = &steading.Registry{Prefix: "r/acme"}
		w.mg.Status.AtProvider.Image = &steading.ChosenImage{Ref: image, Choice: steading.ImageClaim, Reason: imageRequested}
		w.published = "sha256:a"
		first := w.e.movedInRegistry(t.Context(), w.mg)
		w.published = "sha256:b"
		if second := w.e.movedInRegistry(t.Context(), w.mg); first != "" || (second != "") != want {
			t.Errorf("%s: got %q and then %q, want a note after the move: %t", image, first, second, want)
		}
	}
}

func TestAServiceThatCannotRunOnlyOnceIsNoted(t *testing.T) {
	pod := corev1.Pod{Spec: corev1.PodSpec{InitContainers: []corev1.Container{{Name: names.ServiceContainer, Args: []string{"migrate"}}}}}
	pod.Labels = map[string]string{names.LabelService: "schema"}
	if got := repeatedNote(pod); !strings.HasPrefix(got, "service schema runs at each start") {
		t.Errorf("without the agent: %q", got)
	}
	pod.Spec.InitContainers[0].Command = []string{"agent", "once"}
	if got := repeatedNote(pod); got != "" {
		t.Errorf("with the agent: %q", got)
	}
}
