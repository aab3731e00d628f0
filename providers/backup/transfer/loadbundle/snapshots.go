package loadbundle

import (
	"slices"

	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/databases"
	"github.com/steading-dev/steading/internal/databases/serverconfig"
	"github.com/steading-dev/steading/internal/datagaps"
	"github.com/steading-dev/steading/providers/backup/bundle"
	"github.com/steading-dev/steading/providers/internal/datastores"
)

// ignoredSnapshots returns an omission for each Redis or Valkey server that gets the files of a server without an append-only file, but has
// one itself. Such a server ignores the snapshot, and starts without any keys.
func ignoredSnapshots(m bundle.Manifest, wanted []bundle.Artifact, spec steading.EnvironmentSpec) (omitted []runtimev1.Omission, _ error) {
	saved, err := SpecOf(m)
	before := keyFilesIn(saved)
	for _, now := range keyFilesIn(spec) {
		hadOnlySnapshot := func(earlier keyFiles) bool { return earlier.volume == now.volume && earlier.known && !earlier.appends }
		if now.appends && hasStore(wanted, now.volume) && slices.ContainsFunc(before, hadOnlySnapshot) {
			omitted = append(omitted, runtimev1.Omission{
				Name: datagaps.DataOf(now.container, now.dir), Reason: datagaps.SnapshotIgnored, Receiver: now.container,
				Message: "the backup has only a snapshot, which the server ignores because it now has an append-only file. " +
					"Turn off appendonly and load the data again, or use a backup that has a dump",
			})
		}
	}
	return omitted, err
}

// keyFiles describes where and how a Redis or Valkey server saves its keys.
type keyFiles struct {
	container, dir string
	volume         runtimev1.StoreReference
	// known is true if the claim shows all of the server's settings, and appends is true if they include an append-only file.
	known, appends bool
}

func keyFilesIn(spec steading.EnvironmentSpec) (all []keyFiles) {
	for _, c := range spec.Containers() {
		server := serverconfig.OfService(c.Service).Server()
		if !databases.OfImage(c.Image).InMemory || c.Once || !server.Runs() {
			continue
		}
		r := server.Redis()
		if volume := serverconfig.MountOf(c.Service, r.Dir()).Volume; volume != "" {
			all = append(all, keyFiles{
				container: c.Name, dir: r.Dir(), known: r.Unread == "", appends: r.Persistence() == serverconfig.EachWrite,
				volume: runtimev1.StoreReference{Component: names.RuntimeContainer, Name: names.PodVolume(volume), Kind: datastores.Volume},
			})
		}
	}
	return all
}
