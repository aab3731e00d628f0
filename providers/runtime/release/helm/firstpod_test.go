package helm

import (
	"bytes"
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"

	"github.com/steading-dev/steading/apis/names"
)

func TestAnInstallLetsOnePodBindTheHome(t *testing.T) {
	home := names.HomeClaim(id.Tenant)
	service := func(name, needs string, claims ...string) *appsv1.Deployment {
		d := serviceWith("64Mi")
		d.Name = name
		d.Annotations[names.AnnotationNeeds] = needs
		for _, claim := range claims {
			source := corev1.VolumeSource{PersistentVolumeClaim: &corev1.PersistentVolumeClaimVolumeSource{ClaimName: claim}}
			d.Spec.Template.Spec.Volumes = append(d.Spec.Template.Spec.Volumes, corev1.Volume{Name: claim, VolumeSource: source})
		}
		return d
	}
	stopped := service("web", "db", home)
	stopped.Spec.Replicas = new(int32)
	for want, stack := range map[string][]*appsv1.Deployment{
		"web, db":      {service("db", "", home), service("web", "db", home)},
		"db, app web":  {service("app", "db", home, "files"), service("db", "", home, "data"), service("web", "app db", home)},
		"db sync, web": {service("db", "", home, "data"), service("sync", "", "files"), service("web", "db", home)},
		"db":           {service("db", "", home)},
		"db web":       {service("db", "", home), stopped},
	} {
		cluster := &creations{batches: [][]string{nil}}
		c := kubeClientOf(cluster)
		c.helm.cluster = kubernetes.NewForConfigOrDie(&rest.Config{Transport: cluster})
		c.helm.detached = t.Context()
		var objects []byte
		for _, d := range stack {
			objects = slices.Concat(objects, []byte("\n---\n"), jsonOf(t, d))
		}
		l, err := c.Build(bytes.NewReader(objects), false)
		must(t, err)
		result, err := c.Create(l)
		must(t, err)
		if got := cluster.String(); got != want || len(result.Created) != len(stack) {
			t.Errorf("created %q, want %q; the result has %d objects", got, want, len(result.Created))
		}
	}
}

// creations is a fake API server that records the names of the created objects. It ends each watch without an event, and begins a new batch.
type creations struct {
	mu      sync.Mutex
	batches [][]string
}

func (s *creations) RoundTrip(req *http.Request) (*http.Response, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	res := httptest.NewRecorder()
	res.Header().Set("Content-Type", "application/json")
	if req.URL.Query().Has("watch") {
		s.batches = append(s.batches, nil)
		return res.Result(), nil
	}
	var obj metav1.PartialObjectMetadata
	err := json.NewDecoder(io.TeeReader(req.Body, res)).Decode(&obj)
	last := len(s.batches) - 1
	s.batches[last] = append(s.batches[last], obj.Name)
	return res.Result(), err
}

func (s *creations) String() string {
	var all []string
	for _, batch := range s.batches {
		all = append(all, strings.Join(slices.Sorted(slices.Values(batch)), " "))
	}
	return strings.Join(all, ", ")
}
