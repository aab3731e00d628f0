package transfer

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"path"
	"slices"
	"strings"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"k8s.io/utils/ptr"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/bundle"
	"github.com/steading-dev/steading/providers/backup/catalog"
	"github.com/steading-dev/steading/providers/backup/mover"
)

// accept finds the bundle, checks it against the claim, and reads all of it. Only then does the progress name it.
func (r *run) accept(ctx context.Context, from steading.BackupSource) error {
	from.Environment = cmp.Or(from.Environment, r.claim.Name)
	b, err := r.catalog.Find(ctx, from)
	if err != nil {
		return err
	}
	wanted, err := r.narrow(b.Manifest)
	if err := cmp.Or(err, fits(wanted, r.claim.Spec), b.Opens(ctx)); err != nil {
		return err
	}
	if b, err = r.readBack(ctx, b.ID); err != nil || b == nil {
		return err
	}
	if err := r.restoreSecrets(ctx, b); err != nil {
		return err
	}
	r.noteLimits(b.Manifest)
	r.Phase, r.Bundle, r.Message = v1alpha1.Running, b.ID, "the bundle is intact"
	for _, a := range wanted.Artifacts {
		if a.Kind != catalog.SecretsKind {
			r.Stores = append(r.Stores, v1alpha1.StoreProgress{StoreReference: catalog.StoreOf(a), State: v1alpha1.StoreWaiting, Size: a.Size})
		}
	}
	return nil
}

// fits refuses a bundle whose data the claim's runtime or components could not use.
func fits(m bundle.Manifest, spec steading.EnvironmentSpec) error {
	var was steading.Environment
	if err := json.Unmarshal(m.Claim, &was); err != nil {
		return fail(xpv2.ConditionReason(bundle.BundleInvalid), "the bundle's claim cannot be read: %v", err)
	}
	old, now := ptr.Deref(was.Spec.Runtime, steading.Runtime{}), ptr.Deref(spec.Runtime, steading.Runtime{})
	ofComponent := func(a bundle.Artifact) bool { return a.Component != names.RuntimeContainer }
	withHome := len(m.Artifacts) == 0 || len(slices.DeleteFunc(slices.Clone(m.Artifacts), ofComponent)) > 0
	if withHome && (old.Image == "") != (now.Image == "") {
		return fail(reasonClaimDiffers, "the bundle has the home of %s, which %s would not find: set spec.runtime.image as it was",
			cmp.Or(old.Image, "the default image"), cmp.Or(now.Image, "the default image"))
	}
	for _, a := range m.Artifacts {
		whole := cmp.Or(a.WholeDataSize, a.DataSize)
		// Some storage classes let a volume hold more than its size, so a home that is as large as it was always passes.
		if size := homeVolumeSize(now); a.Component == names.RuntimeContainer && a.Name == "home" && size < homeVolumeSize(old) && size < whole {
			return fail(reasonClaimDiffers, "the bundle's home has %s, and this one takes %s: raise spec.runtime.home.size", catalog.Size(whole), catalog.Size(size))
		}
		for _, c := range spec.Components {
			if c.Name == a.Component && a.Chart != "" && path.Base(c.Chart) != a.Chart {
				return fail(reasonClaimDiffers, "the bundle has component %s from chart %s, and the claim from %s: use the same chart, or another name", c.Name, a.Chart, c.Chart)
			}
		}
	}
	return nil
}

func homeVolumeSize(r steading.Runtime) int64 {
	if r.Home == nil || r.Home.Size == nil {
		return 2 << 30
	}
	return r.Home.Size.Value()
}

// beginLoad begins an attempt. A store that an earlier attempt touched may hold partial data.
func (r *run) beginLoad(ctx context.Context) error {
	var expected []runtimev1.StoreReference
	for i, s := range r.Stores {
		expected = append(expected, s.StoreReference)
		if s.State != v1alpha1.StoreWaiting {
			r.Stores[i].State = v1alpha1.StoreCopying
		}
		r.Stores[i].Damage, r.Stores[i].Emptied = "", false
	}
	return r.beginAttempt(ctx, expected)
}

// planLoad skips the stores that the environment lacks, and puts those that need no server first. Servers without a volume come
// last, since their data may be in another server.
func (r *run) planLoad() error {
	var files, servers, last []v1alpha1.StoreProgress
	for _, s := range r.Stores {
		switch f := r.found(s.StoreReference); {
		case f == nil:
			r.NotIncluded = append(r.NotIncluded, runtimev1.Omission{Name: s.Describe(), Reason: "NoSuchStore", Message: "the bundle has it, and the environment does not"})
		case f.Host == "":
			files = append(files, s)
		case withoutVolume(*f):
			last = append(last, s)
		default:
			servers = append(servers, s)
		}
	}
	if r.Stores = slices.Concat(files, servers, last); len(r.Stores) == 0 {
		return fail(reasonClaimDiffers, "the environment has none of the bundle's stores")
	}
	return nil
}

func (r *run) restores(ref runtimev1.StoreReference) bool {
	return slices.ContainsFunc(r.Stores, func(s v1alpha1.StoreProgress) bool { return s.StoreReference == ref })
}

// load takes the next step: it restores each store, runs the checks, and records the bundle. Saved are the safety export's stores.
func (r *run) load(ctx context.Context, saved []v1alpha1.StoreProgress) error {
	for i := range r.Stores {
		switch s := &r.Stores[i]; s.State {
		case v1alpha1.StoreWaiting:
			s.State = v1alpha1.StoreCopying // The status records this state before any data changes.
			return nil
		case v1alpha1.StoreCopying:
			r.task.Spec.ForProvider.RestoreSecrets = r.kind == v1alpha1.TenantRestoreKind
			return r.loadStore(ctx, s, saved)
		default:
		}
	}
	if passed, err := r.check(ctx); !passed {
		return err
	}
	r.task.Spec.ForProvider.RestoredFrom = r.Bundle
	if r.task.Status.AtProvider.RestoredFrom != r.Bundle {
		r.wait("recording the restore")
		return nil
	}
	r.restored(r.asOf(ctx))
	return nil
}

// loadStore takes the next step for one store. It never waits for a damaged server: that one starts afresh on empty volumes.
func (r *run) loadStore(ctx context.Context, s *v1alpha1.StoreProgress, saved []v1alpha1.StoreProgress) error {
	found, doing := r.found(s.StoreReference), "restoring "+s.Describe()
	switch {
	case r.condemn(s, saved, found.Broken):
		return nil
	case s.Emptied:
		doing += " afresh"
	case s.Damage != "":
		return r.emptyVolumes(ctx, found, saved)
	}
	r.pause(r.catalog.Config.MaxRestore, r.servedForLoad(found, saved))
	report, err := r.take(ctx, step{action: mover.Restore, store: found, doing: doing, prepare: r.fetching(ctx, s.StoreReference)})
	s.DataSize = report.DataSize
	switch {
	case report.Done:
		if s.State = v1alpha1.StoreCopied; report.Message != "" {
			r.note("%s: %s", s.Describe(), report.Message)
		}
		if report.OwnersLost {
			r.note("%s refuses to change owners, as EFS and NFS with root squash do: its files have the owner that it gave them", s.Describe())
		}
	case err != nil && report.Damaged && r.condemn(s, saved, strings.TrimPrefix(err.Error(), doing+": ")):
		return nil
	case err != nil && (report.Reason != "" || reasonOf(err) == steading.ReasonServerBroken) && !report.Changed && !s.Emptied && r.Attempts == 1:
		s.State = v1alpha1.StoreWaiting
	}
	return err
}

// fetching completes an order with the URL and the key of a store's artifact.
func (r *run) fetching(ctx context.Context, store runtimev1.StoreReference) func(*mover.Order, map[string][]byte) error {
	return func(o *mover.Order, _ map[string][]byte) error {
		b, err := r.catalog.Bundle(ctx, r.Bundle)
		if err != nil {
			return err
		}
		for _, a := range b.Artifacts {
			if catalog.StoreOf(a) == store {
				err = r.download(ctx, b, a, o)
			}
		}
		return err
	}
}

// asOf says which moment the bundle holds. The data is in place by now, so an error only leaves that out.
func (r *run) asOf(ctx context.Context) string {
	b, err := r.catalog.Bundle(ctx, r.Bundle)
	if err != nil {
		return ""
	}
	return " as of " + catalog.AsOf(b.Manifest).UTC().Format(time.RFC3339)
}

func (r *run) restored(asOf string) {
	export, environment, _ := names.BundleOf(r.Bundle)
	r.finish(v1alpha1.Complete, steading.ReasonRestored, fmt.Sprintf("restored from environment %s in export %s%s", environment, export, asOf))
	for _, o := range r.NotIncluded {
		r.Reason, r.Message = steading.ReasonPartiallyRestored, r.Message+"; there is no place for "+o.Name
	}
	for _, s := range r.Stores {
		if withoutVolume(*r.found(s.StoreReference)) && r.stopped() {
			const why = "has no volume and its server stops now: if it comes back empty, create a TenantRestore while the environment runs"
			r.NotIncluded = append(r.NotIncluded, runtimev1.Omission{Name: s.Describe(), Reason: noVolume, Message: "it " + why})
			r.Reason, r.Message = steading.ReasonPartiallyRestored, r.Message+"; "+s.Describe()+" "+why
		}
	}
	for _, s := range r.Stores {
		if s.Emptied {
			r.note("%s was restored into empty volumes (%s); the safety export has the old files", s.Describe(), s.Damage)
		}
	}
	r.Message = strings.Join(append([]string{r.Message}, r.Notes...), "; ")
	if unchecked := r.unchecked(); r.rehearses() && len(unchecked) > 0 {
		r.Message += "; not checked, since they declare no check: " + strings.Join(unchecked, ", ")
	}
}
