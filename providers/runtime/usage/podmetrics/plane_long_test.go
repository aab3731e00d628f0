//go:build long

package podmetrics

import (
	"context"
	"encoding/pem"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"strings"
	"sync/atomic"
	"testing"

	authenticationv1 "k8s.io/api/authentication/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/local"
	"github.com/steading-dev/steading/providers/runtime/clusterclient"
	"github.com/steading-dev/steading/test/harness"
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// withMetrics starts a proxy for a real API server. While the parameter status is 200, the proxy serves the pod metrics of acme-dev to that
// namespace's deployer.
func withMetrics(t *testing.T, admin client.Client, cfg *rest.Config, status *atomic.Int64) *rest.Config {
	t.Helper()
	target, err := url.Parse(cfg.Host)
	must(t, err)
	proxy := httputil.NewSingleHostReverseProxy(target)
	proxy.Transport, err = rest.TransportFor(cfg)
	must(t, err)
	server := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		review := &authenticationv1.TokenReview{Spec: authenticationv1.TokenReviewSpec{Token: strings.TrimPrefix(r.Header.Get("Authorization"), "Bearer ")}}
		switch r.URL.Path {
		case api:
			w.WriteHeader(int(status.Load()))
		case api + "/namespaces/acme-dev/pods":
			if admin.Create(r.Context(), review) != nil || review.Status.User.Username != "system:serviceaccount:acme-dev:"+names.Deployer {
				w.WriteHeader(http.StatusForbidden)
				return
			}
			w.Header().Set("Content-Type", "application/json")
			_, _ = fmt.Fprintf(w, `{"kind": "PodMetricsList", "items": %s}`, items)
		default:
			proxy.ServeHTTP(w, r)
		}
	}))
	t.Cleanup(func() { server.CloseClientConnections(); server.Close() })
	authority := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw})
	return &rest.Config{Host: server.URL, TLSClientConfig: rest.TLSClientConfig{CAData: authority}}
}

func TestPodMetricsAreReadWithEachEnvironmentsServiceAccount(t *testing.T) {
	plane, err := local.Start(t.Context(), local.Options{Name: "podmetrics"})
	must(t, err)
	t.Cleanup(func() { _ = plane.Stop() })
	admin, err := harness.Client(plane.Config())
	must(t, err)
	pod := &corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{Namespace: "acme-dev", Name: "app", Labels: map[string]string{names.LabelEnvironment: "dev"}},
		Spec:       corev1.PodSpec{ServiceAccountName: names.Deployer, NodeName: "none", Containers: []corev1.Container{{Name: "a", Image: "a"}}},
	}
	must(t, errors.Join(
		admin.Create(t.Context(), &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: "acme-dev"}}),
		admin.Create(t.Context(), &corev1.ServiceAccount{ObjectMeta: metav1.ObjectMeta{Namespace: "acme-dev", Name: names.Deployer}}),
		admin.Create(t.Context(), pod),
		admin.Status().Patch(t.Context(), pod, client.RawPatch(types.MergePatchType, []byte(`{"status": {"phase": "Running"}}`))),
	))

	s := runtime.NewScheme()
	must(t, v1alpha1.AddToScheme(s))
	placements := fake.NewClientBuilder().WithScheme(s)
	for environment, on := range map[string]string{"dev": steading.PlatformContext, "stopped": steading.PlatformContext, "far": "edge"} {
		p := &v1alpha1.Placement{ObjectMeta: metav1.ObjectMeta{Namespace: names.SystemNamespace, Name: environment}}
		p.Spec.ForProvider.Identity, p.Status.AtProvider.Grant = v1alpha1.Identity{Tenant: "acme", Environment: environment}, &v1alpha1.Grant{Context: on}
		placements.WithObjects(p)
	}
	status, m := &atomic.Int64{}, meter{placements: placements.Build(), clusters: clusterclient.New()}
	status.Store(http.StatusOK)
	must(t, m.clusters.Add(steading.PlatformContext, clusterclient.Platform, withMetrics(t, admin, plane.Config(), status)))
	go m.clusters.Start(t.Context()) //nolint:errcheck // Start returns when the test ends.

	harness.Eventually(t, "figures of the one that runs", func(ctx context.Context) error {
		figures, err := m.measure(ctx)
		if len(figures) != 1 || figures[0].Use != itemsUse || !strings.Contains(fmt.Sprint(err), "acme-edge") {
			return errors.Join(fmt.Errorf("have %+v", figures), err)
		}
		return nil
	})
	for code, said := range map[int64]bool{http.StatusNotFound: false, http.StatusServiceUnavailable: true} {
		status.Store(code)
		if figures, err := m.measure(t.Context()); len(figures) > 0 || strings.Contains(fmt.Sprint(err), "cluster platform") != said {
			t.Errorf("status %d: %+v, %v", code, figures, err)
		}
	}
}
