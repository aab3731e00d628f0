package loadbundle

import (
	"context"
	"encoding/json"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/bundle"
	"github.com/steading-dev/steading/providers/backup/transfer/failure"
)

// isMove reports whether the restore creates a moved environment again. Such an environment is no copy: it needs all of the bundle's data.
func (l Loader) isMove(m bundle.Manifest) bool {
	return !l.InPlace && !l.rehearsal() && l.isOwn(m) && m.Annotations[bundle.MoveAnnotation] != ""
}

// retainedVolumes returns the volumes that the Task has to create for a moved environment.
func (l Loader) retainedVolumes(ctx context.Context) (all []runtimev1.RetainedVolume, _ error) {
	if l.InPlace {
		return nil, nil
	}
	b, err := l.Catalog.Bundle(ctx, l.Status.Bundle)
	if err != nil || !l.isMove(b.Manifest) {
		return nil, err
	}
	if err := json.Unmarshal([]byte(b.Annotations[bundle.MoveAnnotation]), &all); err != nil {
		return nil, failure.New(xpv2.ConditionReason(bundle.BundleInvalid), "the bundle's list of retained volumes cannot be read: %v", err)
	}
	return all, nil
}
