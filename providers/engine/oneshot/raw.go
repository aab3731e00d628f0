package oneshot

import (
	"context"
	"io"

	"github.com/steading-dev/steading/apis/engine/v1alpha1"
)

const rawTimeoutSeconds = 600

func (t targets) rawOperations() kind[*v1alpha1.RawOperation] {
	return kind[*v1alpha1.RawOperation]{
		record:  func(r *v1alpha1.RawOperation) *v1alpha1.Run { return &r.Status.AtProvider.Run },
		timeout: func(*v1alpha1.RawOperation) int32 { return rawTimeoutSeconds },
		adopt:   func(to, from *v1alpha1.RawOperation) { to.Status.AtProvider = from.Status.AtProvider },
		prepare: t.prepareRaw,
	}
}

func (t targets) prepareRaw(ctx context.Context, r *v1alpha1.RawOperation) (job[*v1alpha1.RawOperation], error) {
	on, err := t.find(ctx, r.Spec.ForProvider.Workload)
	return func(ctx context.Context, r *v1alpha1.RawOperation, output io.Writer) error {
		answer, err := on.engine.Raw(ctx, on.id, r.Spec.ForProvider.Operation, []byte(r.Spec.ForProvider.Params))
		if err == nil {
			_, err = output.Write(answer)
		}
		return err
	}, err
}
