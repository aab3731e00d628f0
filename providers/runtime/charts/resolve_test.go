package charts

import (
	"context"
	"errors"
	"net/http/httptest"
	"os"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	ociname "github.com/google/go-containerregistry/pkg/name"
	"github.com/google/go-containerregistry/pkg/registry"
	"github.com/google/go-containerregistry/pkg/v1/empty"
	"github.com/google/go-containerregistry/pkg/v1/mutate"
	"github.com/google/go-containerregistry/pkg/v1/remote"
	"github.com/google/go-containerregistry/pkg/v1/static"
	"github.com/google/go-containerregistry/pkg/v1/types"
	"helm.sh/helm/v3/pkg/chart"
	"helm.sh/helm/v3/pkg/chartutil"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/oci"
	"github.com/steading-dev/steading/providers/runtime/render"
)

// deployment is the template of a chart that needs two CPUs, and four more with docker.
const deployment = `
apiVersion: apps/v1
kind: Deployment
metadata: {name: a}
spec:
  strategy: {type: Recreate}
  template:
    spec:
      containers:
      - {name: a, resources: {limits: {cpu: 2, memory: 1Gi}}}
      {{- if .Values.docker.enabled }}
      - {name: docker, resources: {limits: {cpu: 4, memory: 2Gi}}}
      {{- end }}
`

// pushed starts a registry and pushes a chart with one template to it.
func pushed(t *testing.T, template string) (source Source, digest string) {
	t.Helper()
	return pushedWith(t, template, map[string]string{v1alpha1.AnnotationSupports: "single-copy"})
}

func pushedWith(t *testing.T, template string, annotations map[string]string) (source Source, digest string) {
	t.Helper()
	server := httptest.NewServer(registry.New())
	t.Cleanup(server.Close)
	host := strings.TrimPrefix(server.URL, "http://")

	path, err := chartutil.Save(&chart.Chart{
		Metadata:  &chart.Metadata{APIVersion: chart.APIVersionV2, Name: "runtime", Version: "1.0.0", Annotations: annotations},
		Templates: []*chart.File{{Name: "templates/all.yaml", Data: []byte(template)}},
	}, t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	archive, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	const layer = "application/vnd.cncf.helm.chart.content.v1.tar+gzip"
	img := mutate.ConfigMediaType(mutate.MediaType(empty.Image, types.OCIManifestSchema1), "application/vnd.cncf.helm.config.v1+json")
	img, err = mutate.Append(img, mutate.Addendum{Layer: static.NewLayer(archive, layer), MediaType: layer})
	if err != nil {
		t.Fatal(err)
	}
	ref, err := ociname.NewTag(host+"/charts/runtime:1.0.0", ociname.Insecure)
	if err != nil {
		t.Fatal(err)
	}
	if err := remote.Write(ref, img); err != nil {
		t.Fatal(err)
	}
	d, err := img.Digest()
	if err != nil {
		t.Fatal(err)
	}
	return Source{
		ChartSource: v1alpha1.ChartSource{Repository: host + "/charts/runtime", Version: "1.0.0"}, Insecure: host,
	}, d.String()
}

func TestResolveReturnsTheDigestAndTheMinimumResources(t *testing.T) {
	source, digest := pushed(t, deployment)
	c := &Finder{Secrets: fake.NewClientBuilder().Build(), Pulled: &oci.ChartCache{}, Render: render.New(render.Limits{})}
	have, err := c.Resolve(context.Background(), "acme", source)
	if err != nil {
		t.Fatal(err)
	}
	want := Resolved{
		Digest: digest, Floor: *steading.MustResources("2", "1Gi", "0"), DockerFloor: *steading.MustResources("6", "3Gi", "0"),
	}
	if diff := cmp.Diff(want, have); diff != "" {
		t.Errorf("-want, +have:\n%s", diff)
	}
}

func TestAChartsMinimumSteadingVersionIsEnforced(t *testing.T) {
	c := &Finder{Secrets: fake.NewClientBuilder().Build(), Pulled: &oci.ChartCache{}, Render: render.New(render.Limits{})}
	for oldest, want := range map[string]string{
		Release: "", "0.1": "", "v99.1.0": "needs Steading v99.1.0 or later, but the platform runs " + Release, "soon": `is "soon", which is not a version`,
	} {
		source, _ := pushedWith(t, deployment, map[string]string{v1alpha1.AnnotationMinVersion: oldest, v1alpha1.AnnotationSupports: "single-copy"})
		for _, source.Values = range []string{"", "{}"} {
			_, err := c.Resolve(t.Context(), "acme", source)
			if unfit := errors.As(err, new(*IncompatibleError)); want == "" && err != nil || want != "" && (!unfit || !strings.Contains(err.Error(), want)) {
				t.Errorf("%s, with values %q: got %v, want %q", oldest, source.Values, err, want)
			}
		}
	}
}

func TestResolveErrorsNameTheCause(t *testing.T) {
	source, _ := pushed(t, "apiVersion: batch/v1\nkind: Job\nmetadata: {name: j}")
	outdated, _ := pushedWith(t, deployment, nil)
	absent := source
	absent.Version = "2.0.0"
	secret := source
	secret.PullSecret = "pull"
	broken := source
	broken.PullSecret = "broken"
	reader := fake.NewClientBuilder().WithObjects(&corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: names.SystemNamespace, Name: "broken"}}).Build()

	cases := map[string]struct {
		reason string
		source Source
		want   string
	}{
		"NotToBeCounted": {"A chart whose needs cannot be told is not deployed.", source, "cannot determine the resource requirements of chart " + source.Repository + " version 1.0.0"},
		"TooOld":         {"The operator has not raised the version.", outdated, "the runtime chart is too old"},
		"NoSuchVersion":  {"The registry's own words.", absent, "has no such version"},
		"NoSecret":       {"The Secret is named, and who names it.", secret, `cannot get Secret pull, the ClusterProviderConfig's pullSecretRef`},
		"BrokenSecret":   {"Also when it holds no credential.", broken, `cannot read Secret broken, the ClusterProviderConfig's pullSecretRef`},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			_, err := (&Finder{Secrets: reader, Pulled: &oci.ChartCache{}, Render: render.New(render.Limits{})}).Resolve(context.Background(), "acme", tc.source)
			if err == nil || !strings.Contains(err.Error(), tc.want) {
				t.Errorf("%s: error %v", tc.reason, err)
			}
		})
	}
}

func TestSourceIn(t *testing.T) {
	config := &v1alpha1.ClusterProviderConfig{}
	config.Spec.RuntimeChart = v1alpha1.ChartSource{Repository: "127.0.0.1:5000/charts/runtime", Version: "1.0.0"}
	config.Spec.InsecureRegistries = []string{"127.0.0.1:5001", "127.0.0.1:5000"}
	want := Source{ChartSource: config.Spec.RuntimeChart, Insecure: "127.0.0.1:5000"}
	if have := SourceIn(&config.Spec, config.Spec.RuntimeChart); have != want {
		t.Errorf("have %+v", have)
	}
	config.Spec.InsecureRegistries = nil
	if have := SourceIn(&config.Spec, config.Spec.RuntimeChart); have.Insecure != "" {
		t.Errorf("plain HTTP to %s, which is not listed", have.Insecure)
	}
}
