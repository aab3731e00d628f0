package helm

import (
	"bytes"
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/google/go-cmp/cmp"
	"helm.sh/helm/v3/pkg/kube"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/strategicpatch"
	"k8s.io/client-go/rest"

	"github.com/steading-dev/steading/agent/imagevolumes"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/providers/runtime/release/internal/fixture"
	"github.com/steading-dev/steading/providers/runtime/skipinit"
)

// A restore puts the init containers back into a quick-start Deployment. The next change must remove them, or the pod would still count
// against the quota with its old resource limits.
func TestAChangeAfterARestoreLeavesNoOldInitContainers(t *testing.T) {
	before := quickly(serviceWith("192Mi"))
	for name, tc := range map[string]struct {
		live, next *appsv1.Deployment
		patches    int
	}{
		"SmallerShare": {live: restored(before), next: quickly(serviceWith("160Mi")), patches: 1},
		"FullStart":    {live: restored(before), next: serviceWith("160Mi"), patches: 1},
		"SamePod":      {live: restored(before), next: serviceWith("192Mi"), patches: 1},
		"NoRestore":    {live: before, next: before},
	} {
		t.Run(name, func(t *testing.T) {
			cluster := &oneDeployment{t: t, stored: jsonOf(t, tc.live)}
			c := kubeClientOf(cluster)
			built := func(d *appsv1.Deployment) kube.ResourceList {
				l, err := c.Build(bytes.NewReader(jsonOf(t, d)), false)
				must(t, err)
				return l
			}
			_, err := c.Update(built(before), built(tc.next), false)
			must(t, err)
			have := &appsv1.Deployment{}
			must(t, json.Unmarshal(cluster.stored, have))
			if diff := cmp.Diff(tc.next, have); diff != "" || cluster.patches != tc.patches {
				t.Errorf("%d patches, want %d; -want +got\n%s", cluster.patches, tc.patches, diff)
			}
		})
	}
}

// serviceWith returns a service's Deployment for a full start.
func serviceWith(memory string) *appsv1.Deployment {
	share := corev1.ResourceRequirements{Limits: corev1.ResourceList{corev1.ResourceMemory: resource.MustParse(memory)}}
	return &appsv1.Deployment{
		TypeMeta:   metav1.TypeMeta{APIVersion: "apps/v1", Kind: "Deployment"},
		ObjectMeta: metav1.ObjectMeta{Namespace: "acme-dev", Name: "db", Annotations: map[string]string{skipinit.AnnotationTemplate: memory}},
		Spec: appsv1.DeploymentSpec{Template: corev1.PodTemplateSpec{
			ObjectMeta: metav1.ObjectMeta{Annotations: map[string]string{names.AnnotationMemory: memory}},
			Spec: corev1.PodSpec{
				InitContainers: []corev1.Container{{Name: imagevolumes.Container, Image: "db:1", Resources: share}},
				Containers:     []corev1.Container{{Name: names.ServiceContainer, Image: "db:1", Args: []string{"serve"}, Resources: share}},
			},
		}},
	}
}

func quickly(d *appsv1.Deployment) *appsv1.Deployment {
	skipinit.Apply(d, skipinit.Settings{Command: []string{"start", "serve"}})
	d.Spec.Template.Spec.InitContainers = nil // Match the result of decoding JSON.
	return d
}

func restored(d *appsv1.Deployment) *appsv1.Deployment {
	d = d.DeepCopy()
	skipinit.Undo(d)
	return d
}

func jsonOf(t *testing.T, d *appsv1.Deployment) []byte {
	t.Helper()
	raw, err := json.Marshal(d)
	must(t, err)
	return raw
}

// oneDeployment is a fake API server that serves only one Deployment.
type oneDeployment struct {
	t       *testing.T
	stored  []byte
	patches int
}

func (s *oneDeployment) RoundTrip(req *http.Request) (*http.Response, error) {
	if req.Method == http.MethodPatch {
		patch, err := io.ReadAll(req.Body)
		must(s.t, err)
		s.stored, err = strategicpatch.StrategicMergePatch(s.stored, patch, &appsv1.Deployment{})
		must(s.t, err)
		s.patches++
	}
	res := httptest.NewRecorder()
	res.Header().Set("Content-Type", "application/json")
	_, err := res.Write(s.stored)
	return res.Result(), err
}

// mapped is a getter without discovery.
type mapped struct{ getter }

func (mapped) ToRESTMapper() (meta.RESTMapper, error) { return fixture.Mapper(), nil }

func kubeClientOf(cluster http.RoundTripper) kubeClient {
	helm, _ := newClient()
	return kubeClient{Client: kube.New(mapped{getter{namespace: "acme-dev", config: &rest.Config{Transport: cluster}}}), helm: helm}
}
