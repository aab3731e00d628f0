package release

import (
	"context"
	"sync"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/runtime/release/helm"
	"github.com/steading-dev/steading/providers/runtime/signingkey"
)

// A RecordKeySource returns the key that signs Helm's records.
type RecordKeySource func(context.Context) (helm.RecordKey, error)

// NewRecordKeySource returns a source that reads the key once, so that the key never changes during a Helm operation. The reader must be
// uncached.
func NewRecordKeySource(from client.Reader, to client.Writer) RecordKeySource {
	var (
		mu  sync.Mutex
		key helm.RecordKey
	)
	return func(ctx context.Context) (_ helm.RecordKey, err error) {
		mu.Lock()
		defer mu.Unlock()
		if key == nil {
			key, err = signingkey.ForRecords(ctx, from, to)
		}
		return key, err
	}
}

// readHistory returns Helm's records of a Release, after adopting those that were written without the current key. No Helm operation on
// the Release may be running.
func (e *external) readHistory(ctx context.Context, mg *v1alpha1.Release) (helm.History, error) {
	if err := e.adoptRecords(ctx, mg); err != nil {
		return nil, err
	}
	return e.cluster.history(ctx, mg.Spec.ForProvider)
}

// adoptRecords signs a Release's existing records, unless its status names the current key. The status is the right place for that fact:
// a tenant cannot write it, an earlier version of the provider drops the field, and a recovery starts without it.
func (e *external) adoptRecords(ctx context.Context, mg *v1alpha1.Release) error {
	key, err := e.cluster.recordKey(ctx)
	if err != nil {
		return err
	}
	e.recordKey = key.ID()
	if mg.Status.AtProvider.RecordKey == e.recordKey {
		return nil
	}
	if earlier, err := e.mayHaveRecords(ctx, mg); !earlier || err != nil {
		return err
	}
	if err := e.cluster.adoptRecords(ctx, mg.Spec.ForProvider); err != nil {
		return err
	}
	mg.Status.AtProvider.RecordKey = e.recordKey
	return nil
}

// mayHaveRecords reports whether a provider has deployed the Release before, on this control plane or on a lost one. A new Release adopts
// nothing, because a tenant could plant records before adding a component.
func (e *external) mayHaveRecords(ctx context.Context, mg *v1alpha1.Release) (bool, error) {
	if st := mg.Status.AtProvider; st.Revision > 0 || st.Deployed != nil {
		return true, nil
	}
	claim := framework.Metadata(steading.GroupVersion.WithKind(steading.EnvironmentKind))
	err := e.boundaries.Get(ctx, client.ObjectKey(mg.Spec.ForProvider.Claim), claim)
	return claim.Annotations[names.AnnotationAdoptFrom] != "", errors.Wrap(client.IgnoreNotFound(err), "cannot read the Environment")
}

// reportRecord sets the revision in the status. It sets the key in the same write, so that a new Release never seems to need an adoption.
func (e *external) reportRecord(st *v1alpha1.ReleaseObservation, last helm.Record) {
	st.Revision = last.Revision
	st.RecordKey = e.recordKey
}
