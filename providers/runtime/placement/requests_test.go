package placement

import (
	"time"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

var (
	epoch = time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)
	pin   = &v1alpha1.Chart{Repository: "registry.example/charts/runtime", Version: "1.0.0", Digest: "sha256:aa"}
)

func sizeOf(cpu, memory, storage string) *steading.Resources {
	return steading.MustResources(cpu, memory, storage)
}

// small returns the minimum size in these tests: 4 CPU, 16Gi, 2Gi. With docker, the minimum is 12 CPU, 32Gi, 52Gi.
func small() *steading.Resources { return sizeOf("4", "16Gi", "2Gi") }

func testFloor(docker bool) steading.Resources {
	if docker {
		return *sizeOf("12", "32Gi", "52Gi")
	}
	return *sizeOf("4", "16Gi", "2Gi")
}

func requestWith(edit ...func(*v1alpha1.Request)) v1alpha1.Request {
	r := v1alpha1.Request{Type: steading.TypeRuntime, Version: "1.4.2", Size: small()}
	for _, e := range edit {
		e(&r)
	}
	return r
}

func in(context string) func(*v1alpha1.Request) {
	return func(r *v1alpha1.Request) { r.Context = context }
}

func sized(r *steading.Resources) func(*v1alpha1.Request) {
	return func(req *v1alpha1.Request) { req.Size = r }
}

func dryRun(r *v1alpha1.Request)  { r.DryRun = true }
func stopped(r *v1alpha1.Request) { r.Stopped = true }
func noSize(r *v1alpha1.Request)  { r.Size = nil }
func agent(r *v1alpha1.Request)   { r.Type = steading.TypeLocalAgent; r.Version = ""; r.Size = nil }
func version(v string) func(*v1alpha1.Request) {
	return func(r *v1alpha1.Request) { r.Version = v }
}

func dbAsked(values ...string) v1alpha1.ComponentRequest {
	r := v1alpha1.ComponentRequest{Name: "db", Chart: "postgres", Version: "1.0.0"}
	for _, v := range values {
		r.Values = &apiextensionsv1.JSON{Raw: []byte(v)}
	}
	return r
}

func storage(amount string) *steading.Resources { return sizeOf("4", "16Gi", amount) }
