package helm

import (
	"bytes"
	"errors"
	"io"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"helm.sh/helm/v3/pkg/chart"
	"helm.sh/helm/v3/pkg/kube"
	helmrelease "helm.sh/helm/v3/pkg/release"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/dynamic/fake"

	"github.com/steading-dev/steading/providers/runtime/release/internal/fixture"
	"github.com/steading-dev/steading/providers/runtime/release/rollout"
	"github.com/steading-dev/steading/providers/runtime/render"
)

// configMapOf returns a ConfigMap that belongs to the Helm release named by the parameter "by".
func configMapOf(name, by string) *corev1.ConfigMap {
	return &corev1.ConfigMap{
		TypeMeta:   metav1.TypeMeta{APIVersion: "v1", Kind: "ConfigMap"},
		ObjectMeta: metav1.ObjectMeta{Namespace: "acme-dev", Name: name, Annotations: map[string]string{rollout.ReleaseNameAnnotation: by}},
	}
}

const fourObjects = `---
# Source: runtime/templates/0.yaml
apiVersion: v1
kind: ConfigMap
metadata: {name: ours, namespace: acme-dev}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: theirs, namespace: acme-dev}
---
apiVersion: v1
kind: ConfigMapList
items:
- {apiVersion: v1, kind: ConfigMap, metadata: {name: theirs-too, namespace: acme-dev}}
- {apiVersion: v1, kind: ConfigMap, metadata: {name: gone, namespace: acme-dev}}
`

// A Helm record may list another release's object if both releases tried to create it. Neither an upgrade nor an uninstall may touch that
// object.
func TestObjectsOfOtherReleasesAreNotTouched(t *testing.T) {
	cases := map[string]struct {
		reason string
		status helmrelease.Status
		do     func(e *Client) error
	}{
		"Upgrade": {
			reason: "an upgrade after an install that failed",
			status: helmrelease.StatusFailed,
			do:     func(e *Client) error { return e.Deploy(t.Context(), of("r:2", fixture.ConfigMap)) },
		},
		"UpgradeOfDeployed": {
			reason: "an upgrade of what had an object that another release made anew",
			status: helmrelease.StatusDeployed,
			do:     func(e *Client) error { return e.Deploy(t.Context(), of("r:2", fixture.ConfigMap)) },
		},
		"Uninstall": {
			reason: "taking down what failed",
			status: helmrelease.StatusFailed,
			do:     (*Client).Uninstall,
		},
		"UninstallInterrupted": {
			reason: "taking down what was interrupted",
			status: helmrelease.StatusPendingInstall,
			do:     (*Client).Uninstall,
		},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			e, _ := newClient()
			s := runtime.NewScheme()
			must(t, corev1.AddToScheme(s))
			e.live = liveIn(t.Context(), fake.NewSimpleDynamicClient(s, configMapOf("ours", e.name), configMapOf("theirs", "acme-other"), configMapOf("theirs-too", "")), fixture.Mapper())
			built := &builds{Interface: e.cfg.KubeClient}
			e.cfg.KubeClient = built
			must(t, e.cfg.Releases.Create(&helmrelease.Release{
				Name: e.name, Namespace: e.namespace, Version: 1, Info: &helmrelease.Info{Status: tc.status},
				Chart: &chart.Chart{Metadata: &chart.Metadata{Name: "runtime"}}, Manifest: fourObjects,
			}))
			must(t, tc.do(e))
			objs, err := render.Objects([]byte(built.with(t, "name: ours")))
			must(t, err)
			var left []string
			for _, obj := range objs {
				left = append(left, obj.GetName())
			}
			if diff := cmp.Diff([]string{"ours", "gone"}, left); diff != "" {
				t.Errorf("%s: -want +got\n%s", tc.reason, diff)
			}
		})
	}
}

// An operation fails if it cannot determine who owns an object.
func TestUnknownOwner(t *testing.T) {
	e, _ := newClient()
	must(t, e.Deploy(t.Context(), of("r:1", fixture.ConfigMap)))
	e.live = func(*unstructured.Unstructured) (metav1.Object, error) {
		return nil, errors.New("the API server is away")
	}
	for name, do := range map[string]func() error{
		"upgrade": func() error { return e.Deploy(t.Context(), of("r:2", fixture.ConfigMap)) }, "uninstall": e.Uninstall,
	} {
		if err := do(); err == nil || !strings.Contains(err.Error(), "is away") {
			t.Errorf("%s: got %v, want to hear that the owners are not known", name, err)
		}
	}
	if diff := cmp.Diff([]string{"1 deployed r:1"}, e.records(t)); diff != "" {
		t.Error(diff)
	}
}

// Each item of a List is labelled, counted and owned separately.
func TestListsAreSplitIntoTheirItems(t *testing.T) {
	e, _ := newClient()
	list := "apiVersion: v1\nkind: List\nitems:\n" +
		"- {apiVersion: apps/v1, kind: Deployment, metadata: {name: a}}\n" +
		"- {apiVersion: v1, kind: List, items: [{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: b}}]}\n"
	must(t, e.Deploy(t.Context(), of("r:1", list)))
	last, err := e.cfg.Releases.Last(e.name)
	must(t, err)
	if last.Labels[LabelWorkloads] != "2" {
		t.Errorf("%s workloads are counted, want 2", last.Labels[LabelWorkloads])
	}
	objs, err := render.Objects([]byte(last.Manifest))
	must(t, err)
	for _, obj := range objs {
		if obj.GetLabels()["steading.dev/composite-uid"] != "uid-1" {
			t.Errorf("%s is not stamped", describe(obj))
		}
	}
	if len(objs) != 2 {
		t.Errorf("%d objects, want 2", len(objs))
	}
}

// builds records the manifests that Helm builds objects from.
type builds struct {
	kube.Interface
	read []string
}

// Build records the manifest.
func (b *builds) Build(r io.Reader, validate bool) (kube.ResourceList, error) {
	raw, err := io.ReadAll(r)
	if err != nil {
		return nil, err
	}
	b.read = append(b.read, string(raw))
	return b.Interface.Build(bytes.NewReader(raw), validate)
}

// with returns the first recorded manifest that contains text.
func (b *builds) with(t *testing.T, text string) string {
	t.Helper()
	i := slices.IndexFunc(b.read, func(m string) bool { return strings.Contains(m, text) })
	if i < 0 {
		t.Fatalf("Helm acted on none of what has %q, but on %q", text, b.read)
	}
	return b.read[i]
}
