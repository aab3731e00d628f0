package recovery

import (
	"bytes"
	"strings"
	"testing"
	"time"

	"filippo.io/age"
	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/yaml"

	"github.com/steading-dev/steading/providers/backup/bundle"
)

// TestDrill in test/backups does this with real platforms.
const lost = `
- {apiVersion: steading.dev/v1alpha1, kind: Tenant, metadata: {name: acme, namespace: steading-system}}
- {apiVersion: steading.dev/v1alpha1, kind: XEnvironment, metadata: {name: dev-x, uid: old}}
- apiVersion: steading.dev/v1alpha1
  kind: Environment
  metadata: {name: dev, namespace: tenant-acme, creationTimestamp: "2025-01-01T00:00:00Z", finalizers: [a/b], annotations: {steading.dev/abandon: x}}
  spec: {type: runtime, resourceRef: {kind: XEnvironment, name: dev-x}, from: {export: ancient}}
  status: {context: {name: edge}}
- apiVersion: steading.dev/v1alpha1
  kind: Environment
  metadata: {name: reused, namespace: tenant-acme, creationTimestamp: "2025-03-01T00:00:00Z"}
  spec: {type: runtime}
- apiVersion: steading.dev/v1alpha1
  kind: Environment
  metadata: {name: rehearsal, namespace: tenant-acme, ownerReferences: [{apiVersion: steading.dev/v1alpha1, kind: XTenant, name: acme-x, uid: u}]}
- {apiVersion: v1, kind: Secret, metadata: {name: order, namespace: steading-system}, type: steading.dev/task-order}
- {apiVersion: v1, kind: Secret, metadata: {name: foreign, namespace: kube-system}}
- {apiVersion: v1, kind: Secret, metadata: {name: db, namespace: tenant-acme}, data: {a: b2xk}}`

const rebuilt = `
- {apiVersion: v1, kind: Namespace, metadata: {name: tenant-acme}}
- {apiVersion: v1, kind: Secret, metadata: {name: db, namespace: tenant-acme}, data: {a: bmV3}}`

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func parse(text string) (objects []*unstructured.Unstructured) {
	must(0, yaml.Unmarshal([]byte(text), &objects))
	return objects
}

func cluster(text string) client.Client {
	builder := fake.NewClientBuilder().WithScheme(Scheme)
	for _, o := range parse(text) {
		builder.WithObjects(o)
	}
	return builder.Build()
}

func throughAFile(k *Kit) (*Kit, error) {
	var file bytes.Buffer
	identity := must(age.GenerateX25519Identity())
	must(0, k.Write(&file, []string{identity.Recipient().String()}))
	return Read(&file, []age.Identity{identity})
}

func TestRecovery(t *testing.T) {
	kit := must(throughAFile(must(Collect(t.Context(), cluster(lost)))))
	var said []string
	r := Recovery{Client: cluster(rebuilt), Patience: time.Minute, Say: func(line string) { said = append(said, line) }, Bundles: []bundle.Entry{
		{ID: "acme/night/dev.20250201T000000Z-1", Complete: true},
		{ID: "acme/night/reused.20250201T000000Z-1", Complete: true},
		{ID: "acme/night/reused.20250401T000000Z-1"},
		{ID: "globex/night/reused.20250401T000000Z-1", Complete: true},
	}}
	must(0, r.Run(t.Context(), kit))
	if diff := cmp.Diff([]string{
		"Tenant steading-system/acme: created",
		"Secret tenant-acme/db: exists with other data than the kit's, and is left so",
		"Environment tenant-acme/dev: created; keeps its data, or else gets its newest bundle",
		"Environment tenant-acme/reused: created; has no bundle, and starts empty if its data is gone",
	}, said); diff != "" {
		t.Fatal(diff)
	}
	must(0, r.Run(t.Context(), kit))
	dev := kit.Items[2].DeepCopy()
	must(0, r.Client.Get(t.Context(), client.ObjectKeyFromObject(dev), dev))
	for _, want := range []string{`"annotations":{"steading.dev/adopt-from":"old"}`, `"spec":{"contextRef":{"name":"edge"},"from":{},"type":"runtime"}}`} {
		if got := string(must(dev.MarshalJSON())); !strings.Contains(got, want) {
			t.Errorf("got %s, want %s in it", got, want)
		}
	}

	r.Patience = time.Millisecond
	for want, objects := range map[string]string{"adopts nothing": lost + strings.SplitAfter(rebuilt, "}}")[0], "has not come": "[]"} {
		r.Client = cluster(objects)
		if err := r.Run(t.Context(), kit); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}

func TestOtherFilesAreNoKits(t *testing.T) {
	for name, k := range map[string]*Kit{"newer": {Version: 2}, "other kinds": {Version: 1, Items: parse(rebuilt)}, "null": {Version: 1, Items: parse("[null]")}} {
		if _, err := throughAFile(k); err == nil {
			t.Errorf("%s is taken", name)
		}
	}
}
