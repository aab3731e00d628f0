package backups

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/mover"
	"github.com/steading-dev/steading/test/harness"
)

// database is a chart that behaves like a third-party chart: it does not declare how to back up its data, and generates its key once.
const database = `
{{- $old := lookup "v1" "Secret" .Release.Namespace "key" }}
apiVersion: v1
kind: Secret
metadata: {name: key}
data:
  key: {{ if $old }}{{ $old.data.key }}{{ else }}{{ randAlphaNum 24 | b64enc }}{{ end }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: {{ .Release.Name }} }
spec:
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec: {containers: [{name: db, image: db, volumeMounts: [{name: data, mountPath: /data}]}]}
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: Service
metadata: {name: {{ .Release.Name }} }
spec: {selector: {app: db}, ports: [{port: 5432}]}
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: vacuum}
spec:
  schedule: 0 0 30 2 *
  jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: db, image: db}]}}}}
`

// cache is a chart without a volume.
const cache = `
apiVersion: apps/v1
kind: Deployment
metadata: {name: {{ .Release.Name }} }
spec:
  selector: {matchLabels: {app: cache}}
  template:
    metadata: {labels: {app: cache}}
    spec: {containers: [{name: cache, image: cache}]}
---
apiVersion: v1
kind: Service
metadata: {name: {{ .Release.Name }} }
spec: {selector: {app: cache}, ports: [{port: 6379}]}
`

const (
	// private is the prefix of all environment data, so that a leak can be detected.
	private  = "for the owner only: "
	password = "hunter2hunter2"
)

// A world is one test's tenant, on a platform with backups.
type world struct {
	Destination
	*players
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// newWorld runs a tenant's backup steps until the test ends. The platform stays configured for backups, because other tests need that.
func newWorld(t *testing.T, tenant string) world {
	t.Helper()
	w := world{prepare(t), &players{tenant: tenant, dir: t.TempDir()}}
	w.playOn(t, suite.Admin, suite.Plane.Config())
	return w
}

// newWorldAlone is for a test with exclusive use of the platform. The backup configuration is removed when the test ends.
func newWorldAlone(t *testing.T, tenant string) world {
	t.Helper()
	t.Cleanup(func() {
		must(t, client.IgnoreNotFound(suite.Admin.Delete(context.WithoutCancel(t.Context()), config())))
	})
	return newWorld(t, tenant)
}

// Offer enables backups for a tenant until the test ends. It is for a test in another package that has exclusive use of the platform.
func Offer(t *testing.T, tenant string) Volumes {
	t.Helper()
	return Volumes{newWorldAlone(t, tenant)}
}

// Volumes gives a test in another package access to the data of a tenant's environments.
type Volumes struct{ w world }

// Write stores a text in an environment's home.
func (v Volumes) Write(t *testing.T, e *steading.Environment, text string) {
	t.Helper()
	v.w.write(t, e, text)
}

// Want expects the text that [Volumes.Write] has stored.
func (v Volumes) Want(t *testing.T, e *steading.Environment, text string) {
	t.Helper()
	v.w.wantData(t, e, text)
}

// Stall keeps an environment's backups from copying its data until resume is called.
func (v Volumes) Stall(e *steading.Environment) (resume func()) {
	v.w.stalled.Store(e.Status.Namespace, mover.Dump)
	return func() { v.w.stalled.Delete(e.Status.Namespace) }
}

// until rereads an object until wanted returns true.
func until(t *testing.T, obj client.Object, wanted func() bool) {
	t.Helper()
	harness.Eventually(t, obj.GetName()+" is as wanted", func(ctx context.Context) error {
		if err := suite.Reload(ctx, obj); err != nil || wanted() {
			return err
		}
		obj.SetManagedFields(nil)
		text, _ := yaml.Marshal(obj)
		return errors.New(string(text))
	})
}

// claim returns an environment with a database whose restore fails halfway if its volume contains a file named full.
func claim(tenant, name string, from *steading.BackupSource) *steading.Environment {
	e := harness.Environment(tenant, name)
	e.Spec.From, e.Spec.Components = from, []steading.Component{{
		Name: "db", Chart: "database", Version: "1.0.0", ValuesFrom: []steading.ValuesFrom{{Kind: "Secret", Name: "db"}, {Kind: "ConfigMap", Name: "db"}},
		Stores: []steading.Store{{
			Name: "rows", Dump: []string{"sh", "-c", `cat "$DATA/file"`}, Check: []string{"sh", "-c", `test -s "$DATA/file"`},
			Restore: []string{"sh", "-c", `exec >"$DATA/file"; if test -e "$DATA/full"; then echo no space left >&2; exit 1; fi; cat`},
		}},
	}}
	return e
}

func values(tenant string) (*corev1.Secret, *corev1.ConfigMap) {
	m := metav1.ObjectMeta{Namespace: names.TenantNamespace(tenant), Name: "db"}
	return &corev1.Secret{ObjectMeta: m, StringData: map[string]string{"values.yaml": "password: " + password}},
		&corev1.ConfigMap{ObjectMeta: m, Data: map[string]string{"values.yaml": "a: b"}}
}

// newEnvironment creates the environment dev in a new tenant, which a user of the same name owns. Its home and its database contain "one".
func (w world) newEnvironment(t *testing.T, edits ...func(*steading.Environment)) *steading.Environment {
	t.Helper()
	suite.NewTenant(t, w.tenant, steading.TenantSpec{Owners: []steading.Subject{{Kind: "User", Name: w.tenant}}})
	e := claim(w.tenant, "dev", nil)
	for _, edit := range edits {
		edit(e)
	}
	secret, settings := values(w.tenant)
	suite.Create(t, secret, settings, e)
	w.write(t, suite.WaitFor(t, e, "ready", harness.Ready), "one")
	return e
}

// onContext adds an isolated environment named far on the edge cluster. Its data is the text "far".
func (w world) onContext(t *testing.T) *steading.Environment {
	t.Helper()
	w.playOn(t, suite.EdgeClient(t), suite.Edge.Config())
	e, token := claim(w.tenant, "far", nil), suite.EdgeToken(t, w.tenant)
	e.Spec.ContextRef, e.Spec.Network = &steading.ContextReference{Name: "edge"}, &steading.Network{Isolated: true}
	suite.Create(t, harness.TokenSecret(w.tenant, "edge", token), suite.EdgeContext(w.tenant, "edge", harness.BySecret("edge")), e)
	w.write(t, suite.WaitFor(t, e, "ready", harness.Ready), "far")
	return e
}

// exported creates an environment and an export of it named "first", and returns both.
func (w world) exported(t *testing.T) (*steading.Environment, *backupv1.TenantExport) {
	t.Helper()
	e := w.newEnvironment(t)
	export := NewExport("first", e)
	w.Run(t, export, backupv1.Complete)
	return e, export
}

// files returns the path of a file in the home, and of a file in the database if there is one.
func (w world) files(t *testing.T, e *steading.Environment) (all []string) {
	t.Helper()
	for _, name := range []string{names.HomeClaim(w.tenant), "data-" + w.tenant + "-db-0"}[:min(2, 1+len(e.Spec.Components))] {
		dir, err := Player{Cluster: w.clusterOf(t, e), Dir: w.dir}.Volume(t.Context(), e.Status.Namespace, name)
		must(t, err)
		all = append(all, filepath.Join(dir, "file"))
	}
	return all
}

func (w world) write(t *testing.T, e *steading.Environment, text string) {
	t.Helper()
	for i, file := range w.files(t, e) {
		must(t, os.WriteFile(file, fmt.Append(nil, private, text, i), 0o600))
	}
}

func (w world) wantData(t *testing.T, e *steading.Environment, text string) {
	t.Helper()
	w.AwaitResumed(t, e)
	for i, file := range w.files(t, e) {
		if have, err := os.ReadFile(file); string(have) != fmt.Sprint(private, text, i) {
			t.Fatalf("store %d of %s has %q (%v), want %q", i, e.Name, have, err, text)
		}
	}
}

func remove(t *testing.T, all ...client.Object) {
	t.Helper()
	for _, obj := range all {
		suite.Delete(t, obj)
		suite.WantGone(t, obj)
	}
}

func inSystem(name string) metav1.ObjectMeta {
	return metav1.ObjectMeta{Namespace: names.SystemNamespace, Name: name}
}

// awaitExport waits for a complete export in the namespace for which matches returns true, and returns that export.
func awaitExport(t *testing.T, namespace string, matches func(*backupv1.TenantExport) bool) (found *backupv1.TenantExport) {
	t.Helper()
	harness.Eventually(t, "a matching export", func(ctx context.Context) error {
		l := &backupv1.TenantExportList{}
		err := suite.Admin.List(ctx, l, client.InNamespace(namespace))
		for _, x := range l.Items {
			if found = &x; x.Status.Phase == backupv1.Complete && matches(found) {
				return nil
			}
			err = errors.Join(err, fmt.Errorf("%s is %s: %s", x.Name, x.Status.Phase, x.Status.Message))
		}
		return cmp.Or(err, errors.New("there is none"))
	})
	return found
}
