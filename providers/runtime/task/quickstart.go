package task

import (
	"context"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	appsv1 "k8s.io/api/apps/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/providers/runtime/skipinit"
)

// startInFull configures a workload that is held at zero replicas to prepare its volumes again at its next start, because a restore may
// replace the files on those volumes.
func (e *external) startInFull(ctx context.Context, w workload) error {
	d, ok := w.Object.(*appsv1.Deployment)
	if !ok || w.replicas > 0 {
		return nil
	}
	before := d.DeepCopy()
	if !skipinit.Undo(d) {
		return nil
	}
	return errors.Wrapf(e.deployer.Patch(ctx, d, client.MergeFrom(before)), "cannot restore the init containers of %s", w.ref())
}
