package decide

import (
	"slices"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/datastores"
)

// ExternalBucket is the omission reason for a bucket outside the environment whose restore was not requested.
const ExternalBucket = "ExternalBucket"

// ExternalBuckets returns the locations of the buckets outside the environment.
func ExternalBuckets(in Inventory) (locations []string) {
	for _, s := range in.Stores {
		if s.Declaration.External() {
			locations = append(locations, datastores.Store(s.Declaration).Location())
		}
	}
	return locations
}

// SharedBucket returns the first store whose objects may overlap with those of the bundle's source environment, or nil.
func SharedBucket(in Inventory, ofSource []string) *runtimev1.FoundStore {
	for i, s := range in.Stores {
		if slices.ContainsFunc(ofSource, func(theirs string) bool {
			return datastores.Overlap(datastores.Store(s.Declaration).Location(), theirs)
		}) {
			return &in.Stores[i]
		}
	}
	return nil
}

// WithoutExternalBuckets splits the wanted data stores into those inside the environment, and omissions for the buckets outside it.
func WithoutExternalBuckets(in Inventory, wanted []v1alpha1.StoreProgress) (kept []v1alpha1.StoreProgress, omitted []runtimev1.Omission) {
	for _, s := range wanted {
		if found := in.Find(s.StoreReference); found != nil && found.Declaration.External() {
			const why = "the bucket is outside the environment, and is left unchanged unless from.restoreExternalBuckets is set"
			omitted = append(omitted, runtimev1.Omission{Name: s.Describe(), Reason: ExternalBucket, Message: why})
		} else {
			kept = append(kept, s)
		}
	}
	return kept, omitted
}
