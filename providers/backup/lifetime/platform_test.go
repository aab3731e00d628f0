package lifetime

import (
	"cmp"
	"encoding/json"
	"fmt"
	"os"
	"slices"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	"github.com/crossplane/crossplane-runtime/v2/pkg/logging"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/tools/record"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/yaml"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/catalog"
	"github.com/steading-dev/steading/providers/backup/finalexport"
	"github.com/steading-dev/steading/providers/backup/integrity"
	"github.com/steading-dev/steading/providers/backup/schedule"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/test/fakes/apiserver"
	"github.com/steading-dev/steading/test/fakes/backupdestination"
	"github.com/steading-dev/steading/test/harness/bundlescommand"
	"github.com/steading-dev/steading/test/scenarios/faults/lostwrites"
)

const (
	day       = 24 * time.Hour
	namespace = "tenant-acme"
)

// A platform is a control plane with the tenant acme, and provider-backup behind a lossy connection.
type platform struct {
	*testing.T
	api   *apiserver.Server
	store *store
	line  *lostwrites.Line
	// generation is the number of platforms that used the store before this one.
	generation int

	tenant       *steading.Tenant
	home         *runtimev1.Home
	schedule     *v1alpha1.BackupSchedule
	environments map[string]*environment
	composites   int

	// catalogs is used by the test, and bypasses the lossy connection.
	catalogs                                       *catalog.Catalogs
	scheduler, cataloguer, reviewer, finalExporter reconcile.Reconciler
}

func inSystem(name string) metav1.ObjectMeta {
	return metav1.ObjectMeta{Namespace: names.SystemNamespace, Name: name}
}

func inTenant(name string) metav1.ObjectMeta {
	return metav1.ObjectMeta{Namespace: namespace, Name: name}
}

// installedSettings returns the backup settings of a Tenant that sets nothing, which has only the defaults of the schema.
func installedSettings(t *testing.T) steading.TenantBackup {
	t.Helper()
	var xrd struct {
		Spec struct{ Versions []map[string]any }
	}
	readYAML(t, "../../../xrds/tenant.yaml", &xrd)
	fields, _, err := unstructured.NestedMap(xrd.Spec.Versions[0], "schema", "openAPIV3Schema", "properties", "spec", "properties", "backup", "properties")
	defaults := map[string]any{}
	for name := range fields {
		defaults[name], _, _ = unstructured.NestedFieldNoCopy(fields, name, "default")
	}
	text, encoding := json.Marshal(defaults)
	tenant := steading.Tenant{Spec: steading.TenantSpec{Backup: &steading.TenantBackup{}}}
	if err := cmp.Or(err, encoding, json.Unmarshal(text, tenant.Spec.Backup)); err != nil {
		t.Fatal(err)
	}
	if tenant.Spec.Backup.KeepObsolete != "" {
		t.Fatal("spec.backup.keepObsolete has a default, so an upgrade would set it on existing Tenants")
	}
	return *tenant.Spec.Backup
}

func readYAML(t *testing.T, file string, into any) {
	t.Helper()
	text, err := os.ReadFile(file)
	if err := cmp.Or(err, yaml.Unmarshal(text, into)); err != nil {
		t.Fatal(err)
	}
}

func newPlatform(t *testing.T, line *lostwrites.Line, settings steading.TenantBackup) *platform {
	t.Helper()
	p := &platform{T: t, store: newStore(t, line), line: line}
	p.install(settings, apiserver.Start)
	return p
}

// another returns a new platform on the same store, whose Tenant has adopted this platform's backups. Like a platform that is recovered
// from a kit, it has this platform's usage events, and no environment yet.
func (p *platform) another() *platform {
	p.Helper()
	next := p.successor()
	next.sync()
	return next
}

// successor is like another, but runs no controller.
func (p *platform) successor() *platform {
	p.Helper()
	next := &platform{T: p.T, store: p.store, line: p.line, generation: p.generation + 1}
	next.install(*p.tenant.Spec.Backup, p.now())
	next.tenant.Annotations = map[string]string{names.AnnotationAdoptFrom: string(p.home.Spec.ForProvider.Identity.UID)}
	p.must(next.api.Update(p.Context(), next.tenant))
	for _, e := range p.usageEvents() {
		e.ResourceVersion = ""
		p.must(next.api.Create(p.Context(), &e))
	}
	return next
}

func (p *platform) install(settings steading.TenantBackup, now time.Time) {
	p.Helper()
	var objects []client.Object
	for i := range 100 * p.generation { // The fake derives UIDs from the number of objects, and two platforms must have different UIDs.
		objects = append(objects, &corev1.ConfigMap{ObjectMeta: inSystem(fmt.Sprint("padding-", i))})
	}
	for _, obj := range backupdestination.Objects(p.T, p.store.bucket) {
		switch obj := obj.(type) {
		case *steading.Tenant:
			p.tenant = obj
		case *runtimev1.Home:
			p.home = obj
			obj.Spec.ForProvider.Identity.UID = types.UID(fmt.Sprint("tenant-", p.generation))
		}
		objects = append(objects, obj)
	}
	p.api = apiserver.New(p.T, objects...)
	p.api.Clock.SetTime(now)
	p.catalogs = &catalog.Catalogs{Client: p.api, Clock: p.api.Clock}
	p.store.bucket.SetClock(p.api.Clock.Now)
	p.environments = map[string]*environment{}
	p.schedule = &v1alpha1.BackupSchedule{ObjectMeta: inSystem("acme")}
	p.schedule.Spec.ForProvider.Identity = p.home.Spec.ForProvider.Identity
	p.must(p.api.Create(p.Context(), p.schedule))
	p.startDefaults()
	p.configure(func(b *steading.TenantBackup) { *b = settings })
	p.restart()
}

// startDefaults records that the defaults apply from now on, as the first reconcile of the BackupSchedule does.
func (p *platform) startDefaults() {
	p.Helper()
	p.exists(p.schedule)
	p.schedule.Status.AtProvider.DefaultsSince = framework.Now(p.api.Clock)
	p.must(p.api.Status().Update(p.Context(), p.schedule))
}

// configure changes the Tenant's spec.backup.
func (p *platform) configure(edit func(*steading.TenantBackup)) {
	p.Helper()
	p.change(p.tenant, func() {
		p.tenant.Spec.Backup = cmp.Or(p.tenant.Spec.Backup, &steading.TenantBackup{})
		edit(p.tenant.Spec.Backup)
	})
	p.change(p.schedule, func() { p.schedule.Spec.ForProvider.Settings = *p.tenant.Spec.Backup })
}

// restart replaces provider-backup with a new process.
func (p *platform) restart() {
	c := p.line.Client(p.api)
	o := framework.Options{
		Log: logging.NewNopLogger(), Record: event.NewNopRecorder(), Clock: p.api.Clock, Poll: framework.Poll{Ready: day},
		Claims: framework.NewClaimReporter(p.api, p.api, &record.FakeRecorder{}),
	}
	catalogs := &catalog.Catalogs{Client: c, Clock: p.api.Clock}
	p.reviewer = integrity.Reconciler(catalogs)
	p.cataloguer = catalogs.Reconciler(c, o)
	p.scheduler = framework.Managed[*v1alpha1.BackupSchedule]{Connect: schedule.Connector(c, o, catalogs, nil)}.Reconciler(c, o)
	p.finalExporter = framework.Managed[*v1alpha1.FinalExport]{Connect: finalexport.Connector(c, c, o)}.Reconciler(c, o)
}

// reconcile runs a controller for an object in steading-system. After a lost request or response, it restarts the provider and tries again.
func (p *platform) reconcile(controller *reconcile.Reconciler, name string) time.Duration {
	p.Helper()
	for {
		result, err := (*controller).Reconcile(p.Context(), reconcile.Request{NamespacedName: client.ObjectKey{Namespace: names.SystemNamespace, Name: name}})
		if !p.line.Restart() {
			if !p.store.skewed {
				p.must(err)
			}
			return result.RequeueAfter
		}
		p.restart()
	}
}

// sync runs the catalog's controller, and returns its requeue delay.
func (p *platform) sync() time.Duration {
	p.Helper()
	return p.reconcile(&p.cataloguer, "acme")
}

// after advances the clock, and runs the catalog's controller. No scheduled backup is taken in between.
func (p *platform) after(d time.Duration) {
	p.Helper()
	p.api.Clock.Step(d)
	p.sync()
}

// night advances the clock to the next 03:00, and takes the scheduled backups.
func (p *platform) night() {
	p.Helper()
	p.advanceTo(3)
	p.reconcile(&p.scheduler, "acme")
	p.runExports()
	p.reconcile(&p.scheduler, "acme")
}

// advanceTo advances the clock to the next time that has the given hour.
func (p *platform) advanceTo(hour int) {
	next := p.now().Truncate(day).Add(time.Duration(hour) * time.Hour)
	if !next.After(p.now()) {
		next = next.Add(day)
	}
	p.api.Clock.SetTime(next)
}

func (p *platform) now() time.Time { return p.api.Clock.Now() }

func (p *platform) must(err error) {
	p.Helper()
	if err != nil {
		p.Fatal(err)
	}
}

// exists reads an object again, and reports whether it exists.
func (p *platform) exists(obj client.Object) bool {
	p.Helper()
	err := p.api.Get(p.Context(), client.ObjectKeyFromObject(obj), obj)
	p.must(client.IgnoreNotFound(err))
	return !kerrors.IsNotFound(err)
}

// change reads an object again, edits it, and writes it.
func (p *platform) change(obj client.Object, edit func()) {
	p.Helper()
	p.must(p.api.Get(p.Context(), client.ObjectKeyFromObject(obj), obj))
	edit()
	p.must(p.api.Update(p.Context(), obj))
}

func (p *platform) catalog() *catalog.Catalog {
	p.Helper()
	c, err := p.catalogs.Open(p.Context(), "acme")
	p.must(err)
	return c
}

// bundles runs kubectl steading bundles, and returns its output.
func (p *platform) bundles(args ...string) (string, error) {
	return bundlescommand.Run(p.Context(), p.api, args...)
}

func (p *platform) exports() []v1alpha1.TenantExport {
	p.Helper()
	all := &v1alpha1.TenantExportList{}
	p.must(p.api.List(p.Context(), all))
	return all.Items
}

func (p *platform) usageEvents() []runtimev1.UsageEvent {
	p.Helper()
	all := &runtimev1.UsageEventList{}
	p.must(p.api.List(p.Context(), all))
	return all.Items
}

// wantBackups expects the bucket to contain the bundles of exactly these exports, and each of them to have a TenantExport.
func (p *platform) wantBackups(want ...string) {
	p.Helper()
	var stored, listed []string
	for _, id := range p.store.bundles() {
		export, _, _ := names.BundleOf(id)
		stored = append(stored, export)
	}
	for _, x := range p.exports() {
		if e := x.Status.Environments; len(e) > 0 && e[0].Sealed() {
			export, _, _ := names.BundleOf(e[0].Bundle)
			listed = append(listed, export)
		}
	}
	want = slices.Sorted(slices.Values(want))
	if !slices.Equal(slices.Sorted(slices.Values(stored)), want) || !slices.Equal(slices.Sorted(slices.Values(listed)), want) {
		p.Fatalf("at %s, the bucket has %q and the TenantExports list %q, want %q", p.now(), stored, listed, want)
	}
}
