package loadbundle

import (
	"cmp"
	"context"
	"slices"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/datagaps"
	"github.com/steading-dev/steading/providers/backup/bundle"
	"github.com/steading-dev/steading/providers/backup/catalog"
	"github.com/steading-dev/steading/providers/backup/transfer/decide"
	"github.com/steading-dev/steading/providers/backup/transfer/failure"
	"github.com/steading-dev/steading/providers/backup/transfer/refresh"
	"github.com/steading-dev/steading/providers/internal/datastores"
)

// isCopy reports whether the restore is a clone or a refresh. The claim of a copy may differ from the backup's on purpose. Any other
// restore has to bring back all of the backup.
func (l Loader) isCopy() bool { return l.Refresh || !l.InPlace && !l.rehearsal() }

// omit records an omission once.
func (l Loader) omit(o runtimev1.Omission) {
	if !slices.Contains(l.Status.NotIncluded, o) {
		l.Status.NotIncluded = append(l.Status.NotIncluded, o)
	}
}

// skip removes a store from the restore.
func (l Loader) skip(store runtimev1.StoreReference) {
	l.Status.Stores = slices.DeleteFunc(l.Status.Stores, func(s v1alpha1.StoreProgress) bool { return s.StoreReference == store })
}

// skipUnneeded removes the stores that the environment does not have and does not need. For each other store that a copy does not have, it
// returns the service or component that should have got the data, by the name of the omission.
func (l Loader) skipUnneeded(ctx context.Context) (receivers map[string]string, _ error) {
	in := l.Inventory()
	exists := func(s v1alpha1.StoreProgress) bool { return in.Find(s.StoreReference) != nil }
	absent := slices.DeleteFunc(slices.Clone(l.Status.Stores), exists)
	if len(absent) == 0 {
		return receivers, nil
	}
	b, err := l.Catalog.Bundle(ctx, l.Status.Bundle)
	if err != nil {
		return nil, err
	}
	saved, err := SpecOf(b.Manifest)
	if err != nil {
		return nil, err
	}
	targets, err := TargetsOf(b.Manifest, l.Claim.Spec)
	if err != nil {
		return nil, err
	}
	present := slices.DeleteFunc(slices.Clone(l.Status.Stores), func(s v1alpha1.StoreProgress) bool { return !exists(s) })
	c := decide.Comparison{Saved: saved, Current: l.Claim.Spec, Restored: present}
	receivers = map[string]string{}
	for _, s := range absent {
		source := targets.Source(s.StoreReference)
		a := artifactOf(b.Manifest, source)
		switch receiver := c.Receiver(source); {
		case l.isMove(b.Manifest):
		case a.Retained:
			l.skip(s.StoreReference)
			l.Status.Note("%s was no longer in use at the time of the backup, and is not restored", s.Describe())
		case !l.isCopy():
		case receiver != "" && (a.Kind == datastores.Volume || a.Capacity > 0):
			receivers[s.Describe()] = receiver
		default:
			l.skip(s.StoreReference)
			l.omit(runtimev1.Omission{Name: s.Describe(), Reason: datagaps.NotNeeded, Message: "no service or component of this environment stores that data"})
		}
	}
	return receivers, nil
}

// artifactOf returns the artifact of a store, or the zero value.
func artifactOf(m bundle.Manifest, store runtimev1.StoreReference) bundle.Artifact {
	if i := slices.IndexFunc(m.Artifacts, func(a bundle.Artifact) bool { return catalog.StoreOf(a) == store }); i >= 0 {
		return m.Artifacts[i]
	}
	return bundle.Artifact{}
}

// displaced returns the omission for a dump whose service now gets another dump.
func displaced(m bundle.Manifest, dump runtimev1.StoreReference, now steading.EnvironmentSpec) runtimev1.Omission {
	saved, _ := SpecOf(m) // The caller has already read the spec.
	c := decide.Comparison{Saved: saved, Current: now, Restored: []v1alpha1.StoreProgress{{StoreReference: dump}}}
	o := runtimev1.Omission{
		Name: dump.Describe(), Reason: datagaps.NoSuchStore, Receiver: c.Receiver(dump),
		Message: "the service with that name now has the volume of another dump, and gets that dump",
	}
	if o.Receiver == "" {
		o.Reason = datagaps.NotNeeded
	}
	return o
}

// noteMissingData records the data that a copy should get, and that the bundle does not have.
func (l Loader) noteMissingData(m bundle.Manifest) error {
	saved, err := SpecOf(m)
	if err != nil || !l.isCopy() {
		return err
	}
	for _, s := range decide.MissingFromBackup(l.Inventory(), m.NotIncluded, l.Status.Stores) {
		inScope := l.Scope.Service == "" && cmp.Or(l.Scope.Component, s.Component) == s.Component
		if inScope && (!l.Refresh || !refresh.Keeps(s.StoreReference, saved, l.Claim.Spec)) {
			l.omit(runtimev1.Omission{
				Name: s.Describe(), Reason: datagaps.NotInBackup, Receiver: datagaps.OwnerOf(l.Claim.Spec, s.StoreReference),
				Message: "the backup is incomplete. Use another backup",
			})
		}
	}
	for _, o := range (decide.Comparison{Saved: saved, Current: l.Claim.Spec, Restored: l.Status.Stores}).MovedOffHome() {
		if l.includesService(o.Receiver) {
			l.omit(o)
		}
	}
	l.noteSyncedMounts(m, saved)
	return nil
}

// includesService reports whether a service is in the restore's scope.
func (l Loader) includesService(name string) bool {
	return cmp.Or(l.Scope.Component, names.RuntimeContainer) == names.RuntimeContainer && cmp.Or(l.Scope.Service, name) == name
}

// noteBoundVolumes records the volumes whose server does not find its data in another environment. A refresh does not replace working data
// with such files. A clone gets them, so that they can be recovered manually.
func (l Loader) noteBoundVolumes(m bundle.Manifest) error {
	if !l.isCopy() || l.isOwn(m) {
		return nil
	}
	for _, s := range slices.Clone(l.Status.Stores) {
		if !l.Inventory().Find(s.StoreReference).BoundToNamespace {
			continue
		}
		o := runtimev1.Omission{
			Name: s.Describe(), Reason: datagaps.OtherHostname, Receiver: s.Component,
			Message: "its server finds the data only under the hostname that it has in " + m.Environment + ". Run the server as a service, or copy the data with the server's own tools",
		}
		if l.Refresh && len(l.Status.Stores) == 1 {
			return failure.New(failure.ClaimDiffers, "%s cannot be refreshed: %s", o.Name, o.Message)
		}
		if l.Refresh {
			l.skip(s.StoreReference)
		}
		l.omit(o)
	}
	return nil
}
