package recovery

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/bucket"
	"github.com/steading-dev/steading/providers/backup/bundle"
	"github.com/steading-dev/steading/test/fakes/backupdestination"
	"github.com/steading-dev/steading/test/fakes/s3memory"
)

// newDestination returns a destination with its own bucket and keys.
func newDestination(t *testing.T) *Destination {
	t.Helper()
	keys := must(bundle.ParseKeys(must(bundle.GenerateKeys())))
	b := must(bucket.New(bucket.Config{Endpoint: s3memory.Start(t, nil).Endpoint, Bucket: s3memory.Name, AccessKeyID: "id", SecretAccessKey: "secret"}))
	return &Destination{Bucket: b, Keys: keys, Recipients: []string{keys.Recipient()}}
}

// seal stores a bundle of tenant acme with the tenant UID "lost". The export's name, the claim's version and the Tenant's title contain the
// month.
func seal(t *testing.T, d *Destination, environment string, month time.Month, edits ...func(*bundle.Manifest)) {
	t.Helper()
	at, export := time.Date(2025, month, 1, 0, 0, 0, 0, time.UTC), strings.ToLower(month.String())
	const claim = `{"apiVersion":"steading.dev/v1alpha1","kind":"Environment","metadata":{"name":%q},"spec":{"version":%[2]q,"from":{"export":%[2]q}}}`
	m := bundle.Manifest{Claim: fmt.Appendf(nil, claim, environment, export), TenantSpec: fmt.Appendf(nil, `{"displayName":%q}`, export), Info: bundle.Info{
		ID: names.Bundle("acme", export, environment, at, "task"), Tenant: "acme", TenantUID: "lost", Environment: environment, Export: export,
		CreatedAt: at, Recipients: d.Recipients,
	}}
	home := bundle.Artifact{Kind: "volume", Name: "home", Path: bundle.Path("volume", "", "home")}
	m.Artifacts = []bundle.Artifact{must(bundle.PutArtifact(t.Context(), d.Bucket, m.ID, home, m.Recipients, backupdestination.Archive(t, "notes")))}
	for _, edit := range edits {
		edit(&m)
	}
	must(0, bundle.Seal(t.Context(), d.Bucket, d.Keys, m))
}

func lacksAVolume(m *bundle.Manifest) {
	m.NotIncluded = []bundle.Omission{{Name: "volume data", Reason: string(steading.ReasonVolumeLost)}}
}

func ofTenant(uid string) func(*bundle.Manifest) {
	return func(m *bundle.Manifest) { m.TenantUID = uid }
}

const namespaces = `
- {apiVersion: v1, kind: Namespace, metadata: {name: tenant-acme}}
- {apiVersion: v1, kind: Namespace, metadata: {name: tenant-globex}}`

// newImport returns an Import of tenant acme into a platform that also contains the given objects.
func newImport(own *Destination, objects string) Import {
	return Import{Client: cluster(namespaces + objects), Own: own, Tenant: "acme", As: "acme", Patience: time.Minute}
}

func (i Import) lines(ctx context.Context) (said []string, err error) {
	i.Say = func(line string) { said = append(said, line) }
	err = i.Run(ctx)
	return said, err
}

func (i Import) wantSaid(t *testing.T, want ...string) {
	t.Helper()
	if diff := cmp.Diff(want, must(i.lines(t.Context()))); diff != "" {
		t.Fatalf("-want, +got:\n%s", diff)
	}
}

// wantStored expects the given parts in the concatenated JSON of the Tenant and its Environment dev.
func (i Import) wantStored(t *testing.T, parts ...string) {
	t.Helper()
	tenant := must(i.Client.Get(t.Context(), tenantKind, names.SystemNamespace, i.As))
	dev := must(i.Client.Get(t.Context(), environmentKind, names.TenantNamespace(i.As), "dev"))
	stored := string(must(tenant.MarshalJSON())) + string(must(dev.MarshalJSON()))
	for _, part := range parts {
		if !strings.Contains(stored, part) {
			t.Errorf("want %s in\n%s", part, stored)
		}
	}
}

func TestALostTenantIsRestoredFromItsBackups(t *testing.T) {
	d := newDestination(t)
	seal(t, d, "ancient", time.January, ofTenant("earlier"))
	seal(t, d, "dev", time.February)
	seal(t, d, "dev", time.March)
	seal(t, d, "shop", time.April)
	seal(t, d, "dev", time.May, lacksAVolume)
	i := newImport(d, "")
	const skipped = "Environment tenant-acme/ancient: skipped: its backups are all safety copies, or belong to another tenant of the same name"
	i.wantSaid(t, skipped,
		"Environment tenant-acme/dev: backup may was skipped, since it has no volume data (VolumeLost)",
		"Tenant steading-system/acme: created",
		"Environment tenant-acme/shop: created from backup april, with data as of 2025-04-01T00:00:00Z",
		"Environment tenant-acme/dev: created from backup march, with data as of 2025-03-01T00:00:00Z")
	i.wantStored(t, `"steading.dev/adopt-from":"lost"`, `"displayName":"april"`, `"from":{"restorePersonalSecrets":true},"version":"march"`)
	i.wantSaid(t, skipped, "Environment tenant-acme/dev: exists, and keeps its data", "Environment tenant-acme/shop: exists, and keeps its data")
}

func TestATenantThatWasAppliedAgainKeepsItsSpec(t *testing.T) {
	d := newDestination(t)
	seal(t, d, "dev", time.February)
	seal(t, d, "shop", time.March, ofTenant("new"))
	i := newImport(d, `
- {apiVersion: steading.dev/v1alpha1, kind: XTenant, metadata: {name: acme-x, uid: new}}
- {apiVersion: steading.dev/v1alpha1, kind: Tenant, metadata: {name: acme, namespace: steading-system}, spec: {displayName: git, resourceRef: {kind: XTenant, name: acme-x}}}`)
	i.Environments = []string{"shop"}
	i.wantSaid(t, "Tenant steading-system/acme: exists", "Environment tenant-acme/shop: created from backup march, with data as of 2025-03-01T00:00:00Z")
	i.Environments = []string{"dev"}
	i.wantSaid(t, "Tenant steading-system/acme: exists, and is annotated to read the backups",
		"Environment tenant-acme/dev: created from backup february, with data as of 2025-02-01T00:00:00Z")
	i.wantStored(t, `"steading.dev/adopt-from":"lost"`, `"displayName":"git"`)
}

func TestATenantMovesToAPlatformWithOtherKeys(t *testing.T) {
	old, own := newDestination(t), newDestination(t)
	seal(t, old, "dev", time.February)
	i := newImport(own, "")
	i.Foreign = old
	i.Kit = &Kit{Items: parse("[{apiVersion: steading.dev/v1alpha1, kind: Tenant, metadata: {name: acme, namespace: steading-system}, spec: {displayName: kit}}]")}
	i.As = "globex"
	i.DryRun = true
	i.wantSaid(t, "Tenant steading-system/globex: would be created", "Environment tenant-globex/dev: would be created from backup february, with data as of 2025-02-01T00:00:00Z")
	if files := must(own.Bucket.List(t.Context(), "")); len(files) > 0 {
		t.Errorf("a dry run writes %q", files)
	}
	i.DryRun = false
	i.wantSaid(t, "Tenant steading-system/globex: created", "Environment tenant-globex/dev: created from backup february, with data as of 2025-02-01T00:00:00Z")
	i.wantStored(t, `"steading.dev/adopt-from":"lost"`, `"displayName":"kit"`, `"tenant":"acme"`)
	copied, _, err := must(own.Backups(t.Context(), "acme")).choose(t.Context(), "acme", "dev", targetTenant{predecessor: "lost"}.admit)
	must(0, err)
	must(0, copied.Verify(t.Context()))
}

func TestAnImportThatCannotWorkCreatesNothing(t *testing.T) {
	d := newDestination(t)
	seal(t, d, "dev", time.February, func(m *bundle.Manifest) { m.TenantSpec = nil })
	seal(t, d, "partial", time.March, lacksAVolume)
	for want, edit := range map[string]func(*Import){
		"no backup of tenant acm:":      func(i *Import) { i.Tenant = "acm" },
		"no backup of an environment x": func(i *Import) { i.Environments = []string{"dev", "x"} },
		"partial has no good backup":    func(i *Import) { i.Environments = []string{"partial"} },
		"apply Tenant acme":             func(*Import) {},
		"environment dev: ":             func(i *Import) { i.Own = &Destination{Bucket: d.Bucket, Keys: newDestination(t).Keys} },
	} {
		i := newImport(d, "")
		edit(&i)
		if _, err := i.lines(t.Context()); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
		if _, err := i.Client.Get(t.Context(), tenantKind, names.SystemNamespace, "acme"); err == nil {
			t.Errorf("%s: the Tenant is created", want)
		}
	}
}
