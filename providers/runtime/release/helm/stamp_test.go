package helm

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/yaml"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/release/internal/fixture"
	"github.com/steading-dev/steading/providers/runtime/render"
)

func TestStamp(t *testing.T) {
	const rendered = `
---
# Source: runtime/templates/deployment.yaml
apiVersion: apps/v1
kind: Deployment
metadata: {name: d, labels: {app.kubernetes.io/managed-by: Helm}, annotations: null}
spec:
  replicas: 1
  selector: {matchLabels: {app: d}}
  template:
    metadata: {labels: {app: d}}
    spec: {containers: [{name: c, image: i}]}
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: c}
spec:
  schedule: "@daily"
  jobTemplate:
    spec:
      template:
        spec: {containers: [{name: c, image: i}]}
---
---
apiVersion: v1
kind: ConfigMap
metadata: {name: m}
data: {number: "9007199254740993"}
`
	s := stamp{identity: id, namespace: "acme-dev", mapper: fixture.Mapper()}
	objs, err := render.Objects([]byte(rendered))
	must(t, err)
	m, err := s.all(objs)
	must(t, err)
	out := string(m)
	want := map[string][][]string{
		"Deployment": {{"metadata"}, {"spec", "template", "metadata"}},
		"CronJob":    {{"metadata"}, {"spec", "jobTemplate", "metadata"}, {"spec", "jobTemplate", "spec", "template", "metadata"}},
		"ConfigMap":  {{"metadata"}},
	}
	for _, doc := range strings.Split(out, "---\n")[1:] {
		obj := map[string]any{}
		if err := yaml.Unmarshal([]byte(doc), &obj); err != nil {
			t.Fatal(err)
		}
		u := unstructured.Unstructured{Object: obj}
		if u.GetNamespace() != "acme-dev" {
			t.Errorf("%s is in namespace %q", u.GetKind(), u.GetNamespace())
		}
		for _, path := range want[u.GetKind()] {
			for _, in := range []string{"labels", "annotations"} {
				got, _, err := unstructured.NestedStringMap(obj, append(path, in)...)
				if err != nil {
					t.Fatal(err)
				}
				for k, v := range IdentityLabels(id) {
					if got[k] != v {
						t.Errorf("%s %v has %s %v, want %s=%s among them", u.GetKind(), path, in, got, k, v)
					}
				}
			}
		}
		delete(want, u.GetKind())
	}
	if diff := cmp.Diff(map[string][][]string{}, want); diff != "" {
		t.Errorf("not all objects came out: %s", diff)
	}
	if strings.Contains(out, "matchLabels:\n      app: d\n      steading") {
		t.Error("selectors never change")
	}
}

// Network policies are additive, so a chart's egress rule would bypass steading-egress. Many charts include such a rule, so only the rule
// is removed and the rest of the policy is kept.
func TestNetworkPoliciesOpenNoEgress(t *testing.T) {
	objs, err := render.Objects([]byte(`
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: n}
spec: {podSelector: {}, policyTypes: [Ingress, Egress], ingress: [{ports: [{port: 80}]}], egress: [{}]}
`))
	must(t, err)
	must(t, stamp{identity: id, namespace: "acme-dev", mapper: fixture.Mapper()}.object(objs[0]))
	want := map[string]any{
		"podSelector": map[string]any{}, "policyTypes": []any{"Ingress", "Egress"},
		"ingress": []any{map[string]any{"ports": []any{map[string]any{"port": int64(80)}}}},
	}
	if diff := cmp.Diff(want, objs[0].Object["spec"]); diff != "" {
		t.Errorf("-want, +got:\n%s", diff)
	}
}

// Pods must not run as one of Steading's ServiceAccounts, because anyone with access to a pod has the permissions of its ServiceAccount.
func TestPodsDoNotRunAsSteading(t *testing.T) {
	for manifest, refused := range map[string]bool{
		"{apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {serviceAccountName: steading-deployer}}":                                                      true,
		"{apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {serviceAccount: steading-deployer}}":                                                          true,
		"{apiVersion: apps/v1, kind: Deployment, metadata: {name: p}, spec: {template: {spec: {serviceAccountName: steading-deployer}}}}":                      true,
		"{apiVersion: batch/v1, kind: CronJob, metadata: {name: p}, spec: {jobTemplate: {spec: {template: {spec: {serviceAccountName: steading-deployer}}}}}}": true,
		"{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: p}, spec: {template: {spec: {serviceAccountName: acme-db}}}}":                               false,
		"{apiVersion: batch/v1, kind: Job, metadata: {name: p}, spec: {template: {spec: {serviceAccountName: acme-devops}}}}":                                  false,
	} {
		objs, err := render.Objects([]byte(manifest))
		must(t, err)
		err = stamp{identity: id, namespace: "acme-dev", mapper: fixture.Mapper()}.object(objs[0])
		if errors.As(err, new(*RefusedError)) != refused {
			t.Errorf("%s: %v, want it refused: %t", manifest, err, refused)
		}
	}
}

// A container that has only a request gets a limit, because a request above the namespace's default limit would make the pod invalid. The
// added limit must not depend on the environment's size, because a Job's pod template is immutable.
func TestRequestsAboveTheDefaultLimit(t *testing.T) {
	objs, err := render.Objects([]byte(`
apiVersion: apps/v1
kind: Deployment
metadata: {name: d}
spec:
  template:
    spec:
      containers:
      - {name: more, resources: {requests: {cpu: 2, memory: 1Gi}}}
      - {name: some, resources: {limits: null, requests: {cpu: 101m, memory: 256Mi}}}
      - {name: less, resources: {requests: {cpu: 100m, memory: 128Mi}}}
      - {name: limited, resources: {requests: {memory: 1Gi}, limits: {memory: 2Gi}}}
`))
	must(t, err)
	must(t, stampOf(fixture.Parameters("1"), fixture.Mapper()).object(objs[0]))
	d := &appsv1.Deployment{}
	must(t, runtime.DefaultUnstructuredConverter.FromUnstructured(objs[0].Object, d))
	var have []string
	for _, c := range d.Spec.Template.Spec.Containers {
		have = append(have, fmt.Sprintf("%s %s %s", c.Name, c.Resources.Limits.Cpu(), c.Resources.Limits.Memory()))
	}
	if diff := cmp.Diff([]string{"more 2 1Gi", "some 500m 512Mi", "less 0 0", "limited 0 2Gi"}, have); diff != "" {
		t.Error(diff)
	}
}

// Volumes such as NFS are rejected, although Pod Security's baseline level allows them. They would use the node's access and bypass
// PersistentVolumeClaims.
func TestPodsCannotUseRestrictedVolumeTypes(t *testing.T) {
	const (
		nfs   = "volumes: [{name: all, nfs: {server: 10.0.0.7, path: /}}]"
		claim = "volumes: [{name: a}, {name: own, persistentVolumeClaim: {claimName: own}}]"
	)
	for name, tc := range map[string]struct {
		manifest string
		docker   bool
		want     string
	}{
		"Pod":        {manifest: "{apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {" + nfs + "}}", want: `the chart contains pods in which volume "all" uses restricted volume type "nfs": use a PersistentVolumeClaim`},
		"CronJob":    {manifest: "{apiVersion: batch/v1, kind: CronJob, metadata: {name: p}, spec: {jobTemplate: {spec: {template: {spec: {" + nfs + "}}}}}}", want: `the chart contains pods in which volume "all" uses restricted volume type "nfs": use a PersistentVolumeClaim`},
		"Claim":      {manifest: "{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: p}, spec: {template: {spec: {" + claim + "}}}}"},
		"Privileged": {manifest: "{apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {" + nfs + "}}", docker: true},
	} {
		t.Run(name, func(t *testing.T) {
			objs, err := render.Objects([]byte(tc.manifest))
			must(t, err)
			s := stampOf(v1alpha1.ReleaseParameters{Identity: id, Namespace: "acme-dev", Docker: tc.docker}, fixture.Mapper())
			got := ""
			if err := s.object(objs[0]); errors.As(err, new(*RefusedError)) {
				got = err.Error()
			}
			if diff := cmp.Diff(tc.want, got); diff != "" {
				t.Errorf("-want, +got:\n%s", diff)
			}
		})
	}
}

func TestStopScalesToZero(t *testing.T) {
	for kind, want := range map[string]map[string]any{
		"apps/v1 Deployment":  {"replicas": int64(0)},
		"apps/v1 StatefulSet": {"replicas": int64(0)},
		"batch/v1 CronJob":    {"suspend": true},
		"batch/v1 Job":        {"suspend": true},
		"v1 ConfigMap":        nil,
	} {
		version, name, _ := strings.Cut(kind, " ")
		o := &unstructured.Unstructured{Object: map[string]any{}}
		o.SetAPIVersion(version)
		o.SetKind(name)
		must(t, stop(o))
		have, _, err := unstructured.NestedMap(o.Object, "spec")
		must(t, err)
		if diff := cmp.Diff(want, have); diff != "" {
			t.Errorf("%s: -want +got\n%s", kind, diff)
		}
	}
	broken := &unstructured.Unstructured{Object: map[string]any{"apiVersion": "apps/v1", "kind": "Deployment", "metadata": map[string]any{"name": "d"}, "spec": "none"}}
	if err := stop(broken); err == nil || !strings.Contains(err.Error(), `cannot stop Deployment "d"`) {
		t.Errorf("error %v", err)
	}
}

// A component must not use an object name of the runtime. If two releases had an object of the same name, each would overwrite and delete
// the other's object.
func TestComponentsCannotUseTheRuntimesObjectNames(t *testing.T) {
	for name, refused := range map[string]bool{
		"acme-devops": true, "acme-devops-home": true, "acme-mcp": true, "acme-edge": true,
		"acme-db": false, "acme-devopsdb": false, "acme-mcp-db": false,
	} {
		obj := "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: " + name + "}\n"
		for _, component := range []string{"", "db"} {
			e, _ := newClient()
			e.component = component
			err := e.Deploy(t.Context(), of("r:1", obj))
			if refused && component != "" {
				if !errors.As(err, new(*RefusedError)) || !strings.Contains(err.Error(), `ConfigMap "`+name+`", whose name is reserved`) {
					t.Errorf("component with %s: got %v, want it refused", name, err)
				}
				if got := e.records(t); len(got) > 0 {
					t.Errorf("component with %s: recorded %v", name, got)
				}
			} else if err != nil {
				t.Errorf("component %q with %s: %v", component, name, err)
			}
		}
	}
}

func TestTheStampMarksOnlyComponentsAsStopped(t *testing.T) {
	if s := stampOf(fixture.Component("1", fixture.Stopped), nil); !s.stopped || s.component != "db" {
		t.Errorf("a stopped component has stamp %+v", s)
	}
	if s := stampOf(fixture.Parameters("1", fixture.Stopped), nil); s.stopped || s.component != "" {
		t.Errorf("a stopped runtime has stamp %+v", s)
	}
}
