package transfer

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/bundle"
	"github.com/steading-dev/steading/providers/backup/catalog"
	"github.com/steading-dev/steading/providers/backup/mover"
)

// narrow leaves a bundle with the stores that a restore asks for.
func (r *run) narrow(m bundle.Manifest) (bundle.Manifest, error) {
	restore, ok := r.owner.(*v1alpha1.TenantRestore)
	if !ok || restore.Spec.Component == "" {
		return m, nil
	}
	var others []string
	m.Artifacts = slices.DeleteFunc(slices.Clone(m.Artifacts), func(a bundle.Artifact) bool {
		other := a.Kind == catalog.SecretsKind || a.Component != restore.Spec.Component
		if other && a.Kind != catalog.SecretsKind && !slices.Contains(others, a.Component) {
			others = append(others, a.Component)
		}
		return other
	})
	if len(m.Artifacts) == 0 {
		return m, fail(reasonClaimDiffers, "backup %s has no data of component %s, only of %s", m.Export, restore.Spec.Component, strings.Join(others, ", "))
	}
	return m, nil
}

// restorePath takes the next step of getting one file or folder back. It makes no safety export, and pauses the environment only if the
// volume cannot be used beside its workload.
func (r *run) restorePath(ctx context.Context, spec v1alpha1.TenantRestoreSpec) error {
	spec.From.Environment = cmp.Or(spec.From.Environment, r.claim.Name)
	if r.Bundle == "" {
		return r.acceptPath(ctx, spec)
	}
	if r.Task == "" {
		return r.beginAttempt(ctx, nil)
	}
	if listed, err := r.readTask(ctx); !listed {
		return err
	}
	store := r.found(r.Stores[0].StoreReference)
	switch {
	case store == nil:
		return fail(reasonClaimDiffers, "the environment has no %s", r.Stores[0].Describe())
	case !store.Shared && !r.stopped():
		r.pause(r.catalog.Config.MaxRestore, r.servedForLoad(store, r.allStores()))
	}
	var found *catalog.Location
	s := step{action: mover.Restore, store: store, doing: fmt.Sprintf("restoring %.200s", spec.Path), prepare: func(o *mover.Order, _ map[string][]byte) error {
		o.Only = &mover.Only{Path: found.Path, Overwrite: spec.Overwrite}
		return r.download(ctx, found.Bundle, found.Artifact, o)
	}}
	if r.stepLimit = r.catalog.Config.MaxRestore.Duration(); !r.ordered(s) {
		var err error
		if found, err = r.locate(ctx, spec); err != nil || found == nil {
			return err
		}
	}
	report, err := r.take(ctx, s)
	if !report.Done {
		return err
	}
	r.Stores[0].State = v1alpha1.StoreCopied
	r.restoredPath(ctx, spec.Path, report)
	return nil
}

func (r *run) acceptPath(ctx context.Context, spec v1alpha1.TenantRestoreSpec) error {
	found, err := r.locate(ctx, spec)
	if err != nil || found == nil {
		return err
	}
	if found.Mounted && !spec.Overwrite {
		return fail(reasonNoPath, "%s is a whole volume, so nothing can be put beside it: name a file or folder in it, or overwrite it", spec.Path)
	}
	// A single path needs neither the room of the whole volume nor the same chart.
	m := found.Bundle.Manifest
	m.Artifacts = []bundle.Artifact{{Component: found.Artifact.Component}}
	if err := fits(m, r.claim.Spec); err != nil {
		return err
	}
	r.Phase, r.Bundle, r.Message = v1alpha1.Running, m.ID, "backup "+m.Export+" has it"
	r.Stores = []v1alpha1.StoreProgress{{StoreReference: catalog.StoreOf(found.Artifact), State: v1alpha1.StoreWaiting}}
	return nil
}

// locate returns nil until the path is found. Once the progress names a bundle, only that one is read.
func (r *run) locate(ctx context.Context, spec v1alpha1.TenantRestoreSpec) (*catalog.Location, error) {
	c, id := r.catalog, r.Bundle
	result := r.inBackground(ctx, "path", "looking for it in the backup", func(ctx context.Context) (result reading) {
		if id == "" {
			result.location, result.err = c.Locate(ctx, spec.From, spec.Selection, catalog.Itself)
		} else {
			result.location, result.err = c.LocateIn(ctx, id, spec.Selection)
		}
		return result
	})
	return result.location, result.err
}

func (r *run) restoredPath(ctx context.Context, path string, report mover.Report) {
	export, _, _ := names.BundleOf(r.Bundle)
	message := path + " is back"
	if report.Suffix != "" {
		message = fmt.Sprintf("%s exists and stays; the old version is %s%s", path, strings.TrimRight(path, "/"), report.Suffix)
	}
	message += ", from backup " + export + r.asOf(ctx)
	if report.OwnersLost {
		message += "; the volume refuses to change owners, so its files have the owner that it gave them"
	}
	r.finish(v1alpha1.Complete, steading.ReasonRestored, message)
}
