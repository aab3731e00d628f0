package recovery

import (
	"bytes"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"filippo.io/age"
	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/dynamic/fake"
	"sigs.k8s.io/yaml"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/catalog"
)

// lost holds the objects of the lost platform. TestDisasterRecoveryDrill in test/suites/exclusive tests the recovery with real platforms.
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
  metadata: {name: partial, namespace: tenant-acme, creationTimestamp: "2025-03-01T00:00:00Z"}
  spec: {type: runtime}
- apiVersion: steading.dev/v1alpha1
  kind: Environment
  metadata: {name: reused, namespace: tenant-acme, creationTimestamp: "2025-03-01T00:00:00Z"}
  spec: {type: runtime}
- apiVersion: steading.dev/v1alpha1
  kind: Environment
  metadata: {name: rehearsal, namespace: tenant-acme, ownerReferences: [{apiVersion: steading.dev/v1alpha1, kind: XTenant, name: acme-x, uid: u}]}
- apiVersion: steading.dev/v1alpha1
  kind: Environment
  metadata: {name: shut, namespace: tenant-acme}
  spec: {type: runtime, resourceRef: {kind: XEnvironment, name: not-yet}}
  status: {conditions: [{type: Restored, status: "False", reason: RestoreFailed}]}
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

func cluster(text string) Cluster {
	lists := map[schema.GroupVersionResource]string{}
	for _, kind := range slices.Concat(clusterKinds, systemKinds, tenantKinds, []schema.GroupVersionKind{accountKind}) {
		lists[resourceOf(kind)] = kind.Kind + "List"
	}
	var objects []runtime.Object
	for _, o := range parse(text) {
		objects = append(objects, o)
	}
	return Cluster{Interface: fake.NewSimpleDynamicClientWithCustomListKinds(runtime.NewScheme(), lists, objects...)}
}

func TestEachKindIsRequestedByThePluralOfItsDefinition(t *testing.T) {
	var definitions []byte
	for _, file := range slices.Concat(must(filepath.Glob("../../../package/*/crds/*.yaml")), must(filepath.Glob("../../../xrds/*.yaml"))) {
		definitions = append(definitions, must(os.ReadFile(file))...)
	}
	for _, kind := range slices.Concat(clusterKinds, systemKinds, tenantKinds, []schema.GroupVersionKind{accountKind}) {
		claim := kind.Group == tenantKind.Group
		if claim { // The definition is named after the composite, whose plural the kit also needs.
			kind.Kind = "X" + kind.Kind
		}
		r := resourceOf(kind)
		named := bytes.Contains(definitions, []byte("  name: "+r.GroupResource().String()+"\n"))
		if kind.Group != "" && !named || claim && !bytes.Contains(definitions, []byte("plural: "+r.Resource[1:]+"\n")) {
			t.Errorf("no definition is called %s", r.GroupResource())
		}
	}
}

func TestTheBucketIsOpenedAsTheProviderDoes(t *testing.T) {
	const written = `{endpoint: a, unitEndpoint: b, publicEndpoint: p, unitNetworks: [c], region: d, bucket: e, prefix: f, virtualHosted: true, caBundle: g,
 credentialsSecretRef: {name: h}, podIdentity: true, maxParts: 7, lock: {mode: Governance, period: 3d}}`
	theirs, ours := v1alpha1.Destination{}, destinationConfig{}
	must(0, yaml.UnmarshalStrict([]byte(written), &theirs))
	must(0, yaml.Unmarshal([]byte(written), &ours))
	for field, value := range reflect.ValueOf(theirs).Fields() {
		if value.IsZero() {
			t.Errorf("set %s in this test", field.Name)
		}
	}
	credential := &corev1.Secret{Data: map[string][]byte{"accessKeyID": []byte("i\n"), "secretAccessKey": []byte("j"), "sessionToken": []byte("k")}}
	if diff := cmp.Diff(catalog.BucketConfig(theirs, credential), ours.bucket(credential)); diff != "" {
		t.Errorf("-provider, +recovery:\n%s", diff)
	}
}

func throughAFile(k *Kit) (*Kit, error) {
	var file bytes.Buffer
	identity := must(age.GenerateX25519Identity())
	must(0, k.Write(&file, []string{identity.Recipient().String()}))
	return Read(&file, []age.Identity{identity})
}

func TestRecovery(t *testing.T) {
	kit := must(throughAFile(must(Collect(t.Context(), cluster(lost), AsAdministrator))))
	var said []string
	d := newDestination(t)
	seal(t, d, "dev", time.February)
	seal(t, d, "reused", time.February)
	seal(t, d, "partial", time.February)
	seal(t, d, "partial", time.April, lacksAVolume)
	r := Recovery{Client: cluster(rebuilt), Patience: time.Minute, Say: func(line string) { said = append(said, line) }, Backups: must(d.Backups(t.Context(), ""))}
	must(0, r.Run(t.Context(), kit))
	if diff := cmp.Diff([]string{
		"Tenant steading-system/acme: created",
		"Secret tenant-acme/db: exists with data that differs from the kit, and is left unchanged",
		"Environment tenant-acme/dev: created; if its data is gone, it is restored from its newest good bundle",
		"Environment tenant-acme/partial: created; if its data is gone, it is restored from backup april, which is incomplete",
		"Environment tenant-acme/reused: created; has no bundle, and starts empty if its data is gone",
		"Environment tenant-acme/shut: created; if its data is gone, it is restored from the bundle in its original spec.from",
	}, said); diff != "" {
		t.Fatal(diff)
	}
	must(0, r.Run(t.Context(), kit))
	dev := must(r.Client.Get(t.Context(), kit.Items[2].GroupVersionKind(), "tenant-acme", "dev"))
	for _, want := range []string{`"annotations":{"steading.dev/adopt-from":"old"}`, `"spec":{"contextRef":{"name":"edge"},"from":{"restorePersonalSecrets":true},"type":"runtime"}}`} {
		if got := string(must(dev.MarshalJSON())); !strings.Contains(got, want) {
			t.Errorf("got %s, want %s in it", got, want)
		}
	}

	r.Patience = time.Millisecond
	for want, objects := range map[string]string{"does not adopt": lost + strings.SplitAfter(rebuilt, "}}")[0], "was not created": "[]"} {
		r.Client = cluster(objects)
		if err := r.Run(t.Context(), kit); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}

func TestABackupOfATenantThatIsNewerThanTheKitIsReported(t *testing.T) {
	kit := &Kit{Items: parse(`
- {apiVersion: steading.dev/v1alpha1, kind: Tenant, metadata: {name: acme, namespace: steading-system, annotations: {steading.dev/adopt-from: lost}}}
- {apiVersion: steading.dev/v1alpha1, kind: Environment, metadata: {name: dev, namespace: tenant-acme}, spec: {type: runtime}}`)}
	for uid, want := range map[string]string{"lost": "its newest good bundle", "later": "march, belongs to a later Tenant"} {
		d := newDestination(t)
		seal(t, d, "dev", time.February)
		seal(t, d, "dev", time.March, ofTenant(uid))
		var last string
		r := Recovery{Client: cluster(rebuilt), Patience: time.Minute, Say: func(line string) { last = line }, Backups: must(d.Backups(t.Context(), ""))}
		if err := r.Run(t.Context(), kit); err != nil || !strings.Contains(last, want) {
			t.Errorf("got %q and %v, want %q", last, err, want)
		}
	}
}

func TestInvalidKitFilesAreRejected(t *testing.T) {
	for name, k := range map[string]*Kit{"newer": {Version: 2}, "other kinds": {Version: 1, Items: parse(rebuilt)}, "null": {Version: 1, Items: parse("[null]")}} {
		if _, err := throughAFile(k); err == nil {
			t.Errorf("%s is taken", name)
		}
	}
}
