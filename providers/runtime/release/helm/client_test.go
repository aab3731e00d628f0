package helm

import (
	"errors"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"helm.sh/helm/v3/pkg/chart"
	kubefake "helm.sh/helm/v3/pkg/kube/fake"
	helmrelease "helm.sh/helm/v3/pkg/release"

	"github.com/steading-dev/steading/providers/runtime/release/internal/fixture"
	"github.com/steading-dev/steading/test/harness/slow"
)

func newClient() (*Client, *kubefake.FailingKubeClient) {
	cfg, kc := fixture.HelmInMemory()
	return New(fixture.Parameters("1"), fixture.Renderer(), fixture.Mapper(), cfg), kc
}

// of returns a deployment of a chart with these templates.
func of(image string, templates ...string) Deployment {
	return ofChart(image, fixture.Chart(templates...))
}

func ofChart(image string, c *chart.Chart) Deployment {
	return Deployment{
		Chart:  func() ([]byte, error) { return fixture.Archive(c) },
		Values: map[string]any{"image": image},
		Labels: map[string]string{LabelRequest: image, LabelFailed: Unset},
	}
}

func (c *Client) records(t *testing.T) []string {
	t.Helper()
	return fixture.Records(t, c.cfg.Releases, c.name)
}

func TestDeploy(t *testing.T) {
	e, _ := newClient()
	for _, image := range []string{"r:1", "r:2"} {
		if err := e.Deploy(t.Context(), of(image, fixture.ConfigMap)); err != nil {
			t.Fatal(err)
		}
	}
	if diff := cmp.Diff([]string{"1 superseded r:1", "2 deployed r:2"}, e.records(t)); diff != "" {
		t.Error(diff)
	}
	if image, err := e.ImageOf(2); err != nil || image != "r:2" {
		t.Errorf("got image %q, %v", image, err)
	}
	last, err := e.cfg.Releases.Last(e.name)
	if err != nil {
		t.Fatal(err)
	}
	if !strings.Contains(last.Manifest, "steading.dev/composite-uid: uid-1") {
		t.Errorf("what is sent is not stamped:\n%s", last.Manifest)
	}
}

// TestRepair simulates a crash in the middle of an operation.
func TestRepair(t *testing.T) {
	cases := map[string]struct {
		reason string
		before func(t *testing.T, e *Client)
		want   []string
	}{
		"Install": {
			reason: "an install that was interrupted is marked failed and followed by an upgrade, which knows what was made",
			before: func(t *testing.T, e *Client) { interrupt(t, e, helmrelease.StatusPendingInstall) },
			want:   []string{"1 superseded r:1", "2 deployed r:2"},
		},
		"Upgrade": {
			reason: "an upgrade that was interrupted is marked failed and followed by another",
			before: func(t *testing.T, e *Client) {
				must(t, e.Deploy(t.Context(), of("r:0", fixture.ConfigMap)))
				interrupt(t, e, helmrelease.StatusPendingUpgrade)
			},
			want: []string{"1 superseded r:0", "2 failed r:1", "3 deployed r:2"},
		},
		"Rollback": {
			reason: "so is a rollback",
			before: func(t *testing.T, e *Client) {
				must(t, e.Deploy(t.Context(), of("r:0", fixture.ConfigMap)))
				interrupt(t, e, helmrelease.StatusPendingRollback)
			},
			want: []string{"1 superseded r:0", "2 failed r:1", "3 deployed r:2"},
		},
		"Uninstall": {
			reason: "an uninstall that was interrupted is finished first",
			before: func(t *testing.T, e *Client) {
				must(t, e.Deploy(t.Context(), of("r:0", fixture.ConfigMap)))
				interrupt(t, e, helmrelease.StatusUninstalling)
			},
			want: []string{"1 deployed r:2"},
		},
		"FailedInstall": {
			reason: "an install that failed is upgraded",
			before: func(t *testing.T, e *Client) { interrupt(t, e, helmrelease.StatusFailed) },
			want:   []string{"1 superseded r:1", "2 deployed r:2"},
		},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			e, _ := newClient()
			tc.before(t, e)
			must(t, e.Deploy(t.Context(), of("r:2", fixture.ConfigMap)))
			if diff := cmp.Diff(tc.want, e.records(t)); diff != "" {
				t.Errorf("%s: -want +got\n%s", tc.reason, diff)
			}
		})
	}
}

// interrupt stores the pending record that Helm writes before an operation, for a new revision with image r:1.
func interrupt(t *testing.T, e *Client, status helmrelease.Status) {
	t.Helper()
	version := len(e.records(t)) + 1
	must(t, e.cfg.Releases.Create(&helmrelease.Release{
		Name: e.name, Namespace: e.namespace, Version: version, Info: &helmrelease.Info{Status: status},
		Chart: &chart.Chart{Metadata: &chart.Metadata{Name: "runtime"}}, Labels: map[string]string{LabelRequest: "r:1"},
	}))
}

func TestRollback(t *testing.T) {
	e, kc := newClient()
	must(t, e.Deploy(t.Context(), of("r:1", fixture.ConfigMap)))
	must(t, e.Deploy(t.Context(), of("r:2", fixture.ConfigMap)))
	must(t, e.Rollback(1, map[string]string{LabelRequest: "r:1", LabelFailed: "r:2"}, "r:2 crashes"))
	if diff := cmp.Diff([]string{"1 superseded r:1", "2 superseded r:2", "3 deployed r:1 failed=r:2"}, e.records(t)); diff != "" {
		t.Error(diff)
	}
	if image, err := e.ImageOf(3); err != nil || image != "r:1" {
		t.Errorf("got image %q, %v, want that of the first revision", image, err)
	}
	must(t, e.Deploy(t.Context(), of("r:3", fixture.ConfigMap)))
	if diff := cmp.Diff([]string{"2 superseded r:2", "3 superseded r:1 failed=r:2", "4 deployed r:3"}, e.records(t)); diff != "" {
		t.Errorf("three revisions are kept, and what failed is forgotten by what succeeds it: -want +got\n%s", diff)
	}

	kc.UpdateError = errors.New("the quota is full")
	if err := e.Deploy(t.Context(), of("r:4", fixture.ConfigMap)); err == nil || errors.As(err, new(*RefusedError)) {
		t.Errorf("got %v, want an error that may go away", err)
	}
	kc.UpdateError = nil
	must(t, e.Rollback(4, map[string]string{LabelRequest: "r:3", LabelFailed: "r:4"}, "r:4 does not fit"))
	if got := e.records(t); got[len(got)-1] != "6 deployed r:3 failed=r:4" {
		t.Errorf("got %v", got)
	}
}

func TestUninstall(t *testing.T) {
	e, _ := newClient()
	must(t, e.Uninstall())
	must(t, e.Deploy(t.Context(), of("r:1", fixture.ConfigMap)))
	must(t, e.Uninstall())
	if got := e.records(t); len(got) > 0 {
		t.Errorf("got %v, want no record", got)
	}
	must(t, e.Deploy(t.Context(), of("r:1", fixture.ConfigMap)))
	interrupt(t, e, helmrelease.StatusPendingUpgrade)
	must(t, e.Uninstall())
	if got := e.records(t); len(got) > 0 {
		t.Errorf("got %v, want no record", got)
	}
}

// Forbidden charts are refused before anything is recorded or applied.
func TestRefuses(t *testing.T) {
	slow.Test(t)
	cases := map[string]struct {
		reason   string
		template string
		change   func(*chart.Chart)
		want     string
	}{
		"Hook":        {reason: "a hook is confined too", template: "apiVersion: v1\nkind: Pod\nmetadata: {name: h, namespace: other, annotations: {helm.sh/hook: post-delete}}\n", want: `Job "h" in namespace other`},
		"ServingHook": {reason: "a hook that could not be stopped", template: "apiVersion: apps/v1\nkind: StatefulSet\nmetadata: {name: h, annotations: {helm.sh/hook: pre-install}}\n", want: `StatefulSet "h" as a hook`},
		"Namespace":   {reason: "another namespace", template: "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a, namespace: kube-system}\n", want: `ConfigMap "a" in namespace kube-system`},
		"ClusterRole": {reason: "a cluster-scoped kind", template: "apiVersion: rbac.authorization.k8s.io/v1\nkind: ClusterRole\nmetadata: {name: root}\n", want: `ClusterRole "root", which is cluster-scoped`},
		"CRD":         {reason: "a CRD among the templates", template: "apiVersion: apiextensions.k8s.io/v1\nkind: CustomResourceDefinition\nmetadata: {name: a.example.com}\n", want: `CustomResourceDefinition "a.example.com"`},
		"CRDFolder": {reason: "a CRD in its folder", template: fixture.ConfigMap, change: func(c *chart.Chart) {
			c.Files = append(c.Files, &chart.File{Name: "crds/a.yaml", Data: []byte("kind: CustomResourceDefinition")})
		}, want: "CustomResourceDefinition in runtime/crds/a.yaml"},
		"InList":       {reason: "what hides in a list", template: "apiVersion: v1\nkind: List\nitems:\n- {apiVersion: v1, kind: ConfigMap, metadata: {name: a, namespace: default}}\n", want: "in namespace default"},
		"UnknownKind":  {reason: "a kind that the cluster does not know", template: "apiVersion: example.com/v1\nkind: Widget\nmetadata: {name: w}\n", want: `Widget "w", a kind that the cluster does not serve`},
		"HelmLabels":   {reason: "Helm finds its records by two labels", template: "apiVersion: v1\nkind: Secret\nmetadata: {name: notes, labels: {owner: helm, name: a}}\n", want: "which is a Helm release record"},
		"HelmRecord":   {reason: "a record of Helm's, which would make a release seem another", template: "apiVersion: v1\nkind: Secret\nmetadata: {name: sh.helm.release.v1.acme-devops.v9}\ntype: helm.sh/release.v1\n", want: `Secret "sh.helm.release.v1.acme-devops.v9", which is a Helm release record`},
		"AccountToken": {reason: "a token of the deployer's without an end", template: "apiVersion: v1\nkind: Secret\nmetadata: {name: t, annotations: {kubernetes.io/service-account.name: steading-deployer}}\ntype: kubernetes.io/service-account-token\n", want: `Secret "t" of type kubernetes.io/service-account-token`},
		"Endless":      {reason: "a template that counts for ever", template: "{{ range until 2000000 }}{{ range until 2000000 }}{{ end }}{{ end }}", want: "to render: reduce the chart's output"},
		"Broken":       {reason: "a template that does not render", template: "{{ fail \"nothing fits\" }}", want: "nothing fits"},
		"NotYAML":      {reason: "what is not YAML", template: "a: b: c", want: "invalid YAML"},
		"Schema":       {reason: "values against the schema", template: fixture.ConfigMap, change: func(c *chart.Chart) { c.Schema = []byte(`{"required":["tenant"]}`) }, want: "the values are not valid for the chart"},
		"Amount":       {reason: "an amount that would stall the provider", template: "apiVersion: v1\nkind: Pod\nmetadata: {name: p}\nspec: {containers: [{name: c, image: i, resources: {limits: {cpu: \"1e999999999\"}}}]}\n", want: `Pod "p" with a quantity that is out of bounds: spec.containers[0].resources.limits.cpu`},
		"Kubernetes":   {reason: "another Kubernetes", template: fixture.ConfigMap, change: func(c *chart.Chart) { c.Metadata.KubeVersion = ">=99.0.0" }, want: "requires Kubernetes >=99.0.0"},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			for _, before := range []string{"", "r:1"} {
				e, _ := newClient()
				var want []string
				if before != "" {
					must(t, e.Deploy(t.Context(), of(before, fixture.ConfigMap)))
				}
				want = e.records(t)
				c := fixture.Chart(tc.template)
				if tc.change != nil {
					tc.change(c)
				}
				err := e.Deploy(t.Context(), ofChart("r:2", c))
				if !errors.As(err, new(*RefusedError)) || !strings.Contains(err.Error(), tc.want) {
					t.Errorf("%s: got %v, want it refused with %q", tc.reason, err, tc.want)
				}
				if diff := cmp.Diff(want, e.records(t)); diff != "" {
					t.Errorf("%s: what runs must not be touched: -want +got\n%s", tc.reason, diff)
				}
			}
		})
	}
}

// Helm's test hooks are never run.
func TestHelmTestHooksAreNeverRun(t *testing.T) {
	e, _ := newClient()
	must(t, e.Deploy(t.Context(), of("r:1", fixture.ConfigMap, "apiVersion: v1\nkind: Pod\nmetadata: {name: t, annotations: {helm.sh/hook: test}}\n")))
	last, err := e.cfg.Releases.Last(e.name)
	if err != nil {
		t.Fatal(err)
	}
	if strings.Contains(last.Manifest, "kind: Pod") {
		t.Error("the test was deployed")
	}
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// A chart may render differently each time. Installs and rollbacks must therefore apply exactly the output that was checked, including the
// output of subcharts.
func TestInstallsApplyExactlyTheCheckedOutput(t *testing.T) {
	e, _ := newClient()
	parent := fixture.Chart("apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata: {random: {{ randAlphaNum 20 | quote }}}\n")
	sub := fixture.Chart("apiVersion: v1\nkind: ConfigMap\nmetadata: {name: sub}\n")
	sub.Metadata.Name = "sub"
	parent.AddDependency(sub)
	must(t, e.Deploy(t.Context(), ofChart("r:1", parent)))
	first, err := e.cfg.Releases.Last(e.name)
	must(t, err)
	if !strings.Contains(first.Manifest, "name: sub\n") || strings.Count(first.Manifest, "random: ") != 1 {
		t.Fatalf("installed is\n%s", first.Manifest)
	}
	if len(first.Chart.Templates) > 0 {
		t.Error("the record holds templates, which nobody renders")
	}
	must(t, e.Deploy(t.Context(), of("r:2", fixture.ConfigMap)))
	must(t, e.Rollback(1, map[string]string{LabelRequest: "r:1", LabelFailed: "r:2"}, "r:2 crashes"))
	last, err := e.cfg.Releases.Last(e.name)
	must(t, err)
	if diff := cmp.Diff(first.Manifest, last.Manifest); diff != "" {
		t.Errorf("what is gone back to is not what was there: -want +got\n%s", diff)
	}
}

func TestCRDsOfADisabledSubchartAreIgnored(t *testing.T) {
	for _, on := range []bool{false, true} {
		parent, sub := fixture.Chart(fixture.ConfigMap), fixture.Chart()
		sub.Metadata.Name, sub.Files = "widgets", []*chart.File{{Name: "crds/a.yaml", Data: []byte("kind: CustomResourceDefinition")}}
		parent.Metadata.Dependencies = []*chart.Dependency{{Name: "widgets", Version: "1.0.0", Condition: "withWidgets"}}
		parent.AddDependency(sub)
		e, _ := newClient()
		d := ofChart("r:1", parent)
		d.Values["withWidgets"] = on
		if err := e.Deploy(t.Context(), d); (err != nil) != on {
			t.Errorf("subchart on: %t: %v", on, err)
		}
	}
}
