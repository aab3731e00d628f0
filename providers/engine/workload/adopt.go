package workload

import (
	"context"
	"errors"
	"fmt"
	"regexp"

	"github.com/steading-dev/steading/apis/engine/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/providers/engine"
)

// wellFormedUID matches valid UIDs. A UID that a node reports is checked against it, because data from a tenant's machine is untrusted.
var wellFormedUID = regexp.MustCompile(`^[0-9a-f-]{36}$`)

// find inspects a workload. If an environment has no container, but an earlier environment with the same name left one, find adopts that
// container, provided that an operator has set the adopt-from annotation on the Environment. Any value of the annotation is accepted,
// because the machine does not record which composite a container belonged to.
func (e *external) find(ctx context.Context, w *v1alpha1.Workload) (engine.Workload, error) {
	have, inspectErr := e.engine.Inspect(ctx, refOf(w))
	absent := errors.Is(inspectErr, engine.ErrNotFound) || errors.Is(inspectErr, engine.ErrNotOurs)
	finder, ok := e.engine.(engine.Finder)
	if !absent || !ok || w.Spec.ForProvider.Environment == nil {
		return have, inspectErr
	}
	uid, err := finder.FindUID(ctx, w.Namespace, w.Name)
	if err != nil && !errors.Is(err, engine.ErrNotFound) {
		return have, err
	}
	if !wellFormedUID.MatchString(uid) {
		return have, inspectErr
	}
	allowed, err := e.claims.AdoptFrom(ctx, claimOf(w))
	if err != nil {
		return have, err
	}
	if allowed == "" {
		return have, fmt.Errorf("the machine still has the container of an earlier environment with the same name (%w): "+
			"to adopt the container and its home, ask an operator to set the annotation %s: %s on the Environment", engine.ErrNotOurs, names.AnnotationAdoptFrom, uid)
	}
	w.Status.AtProvider.AdoptedUID = uid
	return e.engine.Inspect(ctx, refOf(w))
}
