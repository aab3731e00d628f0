package lifetime

import (
	"encoding/json"
	"maps"
	"path"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/providers/backup/bundle"
	"github.com/steading-dev/steading/providers/backup/catalog"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/test/fakes/backupdestination"
	"github.com/steading-dev/steading/test/fakes/s3memory"
	"github.com/steading-dev/steading/test/scenarios/faults/lostwrites"
)

const (
	mi = 1 << 20
	gi = 1 << 30
	// capacity is the default size of the built-in store, less the fifth that a new installation keeps free.
	capacity = 50 * gi * 8 / 10
	// changedPercent is the size of an incremental backup, relative to a full backup.
	changedPercent = 2
)

// A store is a bucket with the capacity of the built-in store.
type store struct {
	bucket *s3memory.Bucket
	// sizes holds the size that each bundle stands for, by ID.
	sizes map[string]int64
	// failing makes every backup fail. refused counts the backups that did not fit.
	failing bool
	refused int
	// skewed is true while the bucket rejects the platform's clock.
	skewed bool
	// archive is the content of every volume.
	archive []byte
	// sealed holds the manifests of all bundles that were ever written, oldest first. sources holds their environments by ID.
	sealed  []bundle.Manifest
	sources map[string]*environment
	// contents holds what each bundle has besides the home volume, by ID.
	contents map[string]contents
	// sealing is true while the test writes a bundle. Those writes are never lost.
	sealing atomic.Bool
}

func newStore(t *testing.T, line *lostwrites.Line) *store {
	t.Helper()
	s := &store{sizes: map[string]int64{}, sources: map[string]*environment{}, contents: map[string]contents{}, archive: backupdestination.Archive(t, "notes")}
	s.bucket = s3memory.Start(t, func(what string, apply func() error) error {
		if s.sealing.Load() {
			return apply()
		}
		return line.Write(what, apply)
	})
	return s
}

func (s *store) setSkewed(skewed bool) {
	s.skewed = skewed
	s.bucket.SetSkewed(skewed)
}

// bundles returns the IDs of the bundles that have a manifest.
func (s *store) bundles() (ids []string) {
	for key := range s.bucket.Objects() {
		if path.Base(key) == "manifest.json.age" {
			ids = append(ids, path.Dir(key))
		}
	}
	return ids
}

func (s *store) used() (bytes int64) {
	for _, id := range s.bundles() {
		bytes += s.sizes[id]
	}
	return bytes
}

// runExports finishes the TenantExports that have not started yet.
func (p *platform) runExports() {
	p.Helper()
	for _, x := range p.exports() {
		if x.Status.Phase != "" || x.Spec.Trigger == v1alpha1.TriggerFound {
			continue
		}
		status := v1alpha1.EnvironmentExport{Name: x.Spec.Environments[0], Progress: v1alpha1.Progress{Phase: v1alpha1.Failed}}
		if e := p.environments[status.Name]; e != nil {
			status = p.export(&x, e)
		}
		x.Status = v1alpha1.TenantExportStatus{Phase: status.Phase, Environments: []v1alpha1.EnvironmentExport{status}}
		p.must(p.api.Status().Update(p.Context(), &x))
	}
}

func (p *platform) export(x *v1alpha1.TenantExport, e *environment) v1alpha1.EnvironmentExport {
	p.Helper()
	now := framework.Now(p.api.Clock)
	status := v1alpha1.EnvironmentExport{Name: e.claim.Name, UID: e.claim.UID, Scheduled: x.Spec.Trigger == v1alpha1.TriggerSchedule}
	status.Progress = v1alpha1.Progress{Phase: v1alpha1.Failed, Message: "the backup has failed", StartedAt: now, CompletedAt: now}
	if p.store.failing || p.store.skewed {
		return status
	}
	if p.store.used()+2*e.size > capacity { // The store briefly needs twice the size of an upload.
		p.store.refused++
		return status
	}
	m := bundle.Manifest{Info: bundle.Info{Scheduled: status.Scheduled}}
	if keys := x.Spec.Encryption; keys != nil {
		m.Private, m.Recipients = true, keys.Recipients
	}
	if keep := x.Spec.KeepFor; keep != "" {
		m.Annotations = map[string]string{bundle.ExpiresAnnotation: now.Add(keep.Duration()).UTC().Format(time.RFC3339)}
	}
	catalog.Describe(p.seal(e, x.Name, m), &status)
	status.VerifiedAt, status.WholeSize = now, e.size
	return status
}

// canBuildOn reports whether a full backup is recent, and still has all of its files, including the index that an import drops.
func (p *platform) canBuildOn(full *bundle.Manifest, fullEvery time.Duration) bool {
	if full == nil || p.now().Before(full.CreatedAt) || p.now().Sub(full.CreatedAt) >= fullEvery {
		return false
	}
	files := p.store.bucket.Objects()
	return hasOwnFiles(files, *full) && files[bundle.Key(full.ID, "read-back")] != nil
}

// hasOwnFiles reports whether the files in a bundle's own folder exist.
func hasOwnFiles(files map[string][]byte, m bundle.Manifest) bool {
	return !slices.ContainsFunc([]string{"manifest.json.age", "manifest.json.sig", m.Artifacts[0].Path}, func(name string) bool {
		return files[bundle.Key(m.ID, name)] == nil
	})
}

// seal completes a manifest and writes its bundle. The bundle is incremental if the environment has a recent full backup, unless it is a
// safety copy or has its own keys.
func (p *platform) seal(e *environment, export string, m bundle.Manifest) bundle.Manifest {
	p.Helper()
	p.store.sealing.Store(true)
	defer p.store.sealing.Store(false)
	c := p.catalog()
	if m.Private {
		c.Encryption = &v1alpha1.Encryption{Recipients: m.Recipients}
	}
	m.Info = bundle.Info{
		ID: names.Bundle("acme", export, e.claim.Name, p.now(), "task"), Tenant: "acme", TenantUID: string(c.Tenant.UID), Export: export,
		Environment: e.claim.Name, EnvironmentUID: string(e.claim.UID), Scheduled: m.Scheduled, CreatedAt: p.now(), Recipients: c.Recipients(),
		Private: m.Private,
	}
	c.MarkUnrequested(&m, e.id.UID)
	p.must(c.MarkLineage(p.Context(), &m, e.id.UID))
	claim, err := json.Marshal(map[string]any{"apiVersion": "steading.dev/v1alpha1", "kind": "Environment", "spec": e.claim.Spec, "contents": slices.Sorted(maps.Keys(e.contents))})
	p.must(err)
	m.Claim = claim
	home := bundle.Artifact{Kind: "volume", Component: names.RuntimeContainer, Name: "home", Path: bundle.Path("volume", names.RuntimeContainer, "home")}
	home, err = bundle.PutArtifact(p.Context(), c.Bucket, m.ID, home, m.Recipients, p.store.archive)
	p.must(err)
	p.store.sizes[m.ID] = e.size
	standalone := m.IsSafetyCopy() || m.Private
	if !standalone && p.canBuildOn(e.full, c.Config.FullEvery.Duration()) {
		home.Base = new(e.full.FullCopy(e.full.Artifacts[0]))
		p.store.sizes[m.ID] = e.size * changedPercent / 100
	}
	home.WholeDataSize = e.size
	m.Artifacts = []bundle.Artifact{home}
	p.addContents(e, &m)
	p.must(bundle.Seal(p.Context(), c.Bucket, c.Keys, m))
	p.store.bucket.Remove(func(key string) bool { return path.Ext(key) == ".sha256" }) // Nothing reads these files, and listings are faster without them.
	p.must(c.MarkReadBack(p.Context(), m.ID, p.now()))
	p.store.sealed = append(p.store.sealed, m)
	p.store.sources[m.ID] = e
	if home.Base == nil && !standalone {
		sealed, err := c.Bundle(p.Context(), m.ID) // Only the stored manifest has the digests of the headers.
		p.must(err)
		e.full = &sealed.Manifest
	}
	return m
}
