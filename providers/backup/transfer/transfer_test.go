package transfer

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/yaml"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/bundle"
	"github.com/steading-dev/steading/providers/backup/catalog"
	"github.com/steading-dev/steading/providers/internal/kit"
)

func TestBundleIsCheckedAgainstTheClaim(t *testing.T) {
	m := bundle.Manifest{
		Claim: []byte(`{"spec":{"runtime":{"image":"node:22","home":{"size":"10Gi"}}}}`),
		Artifacts: []bundle.Artifact{
			{Component: "devops", Name: "home", DataSize: 3 << 30}, {Component: "devops", Name: "volume-data", DataSize: 9 << 30},
			{Component: "db", Chart: "postgres"},
		},
	}
	const roomy = `runtime: {image: "node:24", home: {size: 4Gi}}`
	for text, want := range map[string]string{
		roomy: "<nil>",
		roomy + ", components: [{name: db, chart: mirror/postgres}]": "<nil>",
		roomy + ", components: [{name: db, chart: mariadb}]":         "use the same chart",
		`runtime: {image: "node:22"}`:                                "has 3.0Gi, and this one takes 2.0Gi",
		"version: v1":                                                "set spec.runtime.image",
	} {
		var spec steading.EnvironmentSpec
		if err := yaml.UnmarshalStrict([]byte("{"+text+"}"), &spec); err != nil {
			t.Fatal(err)
		}
		if err := fits(m, spec); !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("%s: %v, want %s", text, err, want)
		}
	}
}

func TestExportSumsUpItsEnvironments(t *testing.T) {
	for phases, want := range map[string]string{
		"":                  "Failed there is no Environment",
		"Pending Pending":   "Pending 0:",
		"Failed Pending":    "Running 1:",
		"Verifying Pending": "Running 0:",
		"Complete Failed":   "Failed 1:",
		"Skipped":           "Failed 0:",
		"Complete Skipped":  "Complete not included: environment 1",
	} {
		x := &v1alpha1.TenantExport{}
		for i, phase := range strings.Fields(phases) {
			x.Status.Environments = append(x.Status.Environments, v1alpha1.EnvironmentExport{Name: strconv.Itoa(i), Progress: v1alpha1.Progress{Phase: v1alpha1.Phase(phase)}})
		}
		summarize(x)
		if have := fmt.Sprint(x.Status.Phase, " ", x.Status.Message); !strings.HasPrefix(have, want) || kit.IsReady(&x.Status) != strings.HasPrefix(want, "Complete") {
			t.Errorf("%s: %s, %v; want %s", phases, have, x.Status.Conditions, want)
		}
	}
}

func TestAForgottenRestoreDoesNotBegin(t *testing.T) {
	scheme := runtime.NewScheme()
	if err := errors.Join(steading.AddToScheme(scheme), runtimev1.AddToScheme(scheme), v1alpha1.AddToScheme(scheme)); err != nil {
		t.Fatal(err)
	}
	c := fake.NewClientBuilder().WithScheme(scheme).WithObjects(
		&steading.Environment{ObjectMeta: metav1.ObjectMeta{Namespace: "tenant-acme", Name: "dev", UID: "uid"}},
		&runtimev1.Release{ObjectMeta: metav1.ObjectMeta{Namespace: names.SystemNamespace, Name: "acme-dev"}},
	).Build()
	for hours, want := range map[time.Duration]xpv2.ConditionReason{5 * time.Hour: steading.ReasonNoDestination, 7 * time.Hour: steading.ReasonWindowMissed} {
		restore := &v1alpha1.TenantRestore{Spec: v1alpha1.TenantRestoreSpec{EnvironmentUID: "uid"}}
		r := &run{
			transfers: &transfers{client: c, catalogs: &catalog.Catalogs{Client: c}}, Progress: &restore.Status.Progress,
			now: restore.CreationTimestamp.Add(hours), environment: runtimev1.ClaimReference{Namespace: "tenant-acme", Name: "dev"},
		}
		if err := r.restoreInPlace(t.Context(), restore); cmp.Or(reasonOf(err), r.Reason) != want {
			t.Errorf("after %s: %v; want %s", hours, err, want)
		}
	}
}

// TestExportDoesNotBegin for an environment on a machine, or after its window.
func TestExportDoesNotBegin(t *testing.T) {
	scheme := runtime.NewScheme()
	if err := errors.Join(steading.AddToScheme(scheme), runtimev1.AddToScheme(scheme)); err != nil {
		t.Fatal(err)
	}
	for release, want := range map[string]xpv2.ConditionReason{"acme-dev": steading.ReasonWindowMissed, "another": ReasonNotOnKubernetes} {
		c := fake.NewClientBuilder().WithScheme(scheme).WithObjects(
			&steading.Environment{ObjectMeta: metav1.ObjectMeta{Namespace: "tenant-acme", Name: "dev"}, Status: steading.EnvironmentStatus{Power: steading.PowerRunning}},
			&runtimev1.Release{ObjectMeta: metav1.ObjectMeta{Namespace: names.SystemNamespace, Name: release}},
		).Build()
		e := &v1alpha1.EnvironmentExport{}
		r := &run{
			transfers: &transfers{client: c}, Progress: &e.Progress, now: time.Now(), environment: runtimev1.ClaimReference{Namespace: "tenant-acme", Name: "dev"},
			owner: &v1alpha1.TenantExport{ObjectMeta: metav1.ObjectMeta{Annotations: map[string]string{v1alpha1.AnnotationStartBy: "2020-01-01T07:00:00Z"}}},
		}
		if err := r.beginExport(t.Context(), e); cmp.Or(reasonOf(err), e.Reason) != want {
			t.Errorf("%v, %+v; want %s", err, e, want)
		}
	}
}
