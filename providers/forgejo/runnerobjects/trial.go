package runnerobjects

import (
	"context"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/forgejo/v1alpha1"
	"github.com/steading-dev/steading/internal/quotaerror"
)

// A Trial validates a child with a dry run on the API server.
type Trial struct {
	Client client.Client
}

// Try reports whether the API server accepts a runner's VirtualMachine or Workload in a dry run. Jobs always pass, because [Check] covers
// them. Try returns a [RefusedError] for an invalid template, and another error if the provider does not have permission. For an
// inconclusive failure, such as an exhausted quota, it returns false and nil.
func (t Trial) Try(ctx context.Context, mg *v1alpha1.RunnerInstance) (taken bool, err error) {
	field := vmField
	switch KindOf(mg.Spec.ForProvider.Config) {
	case Job:
		return true, nil
	case Workload:
		field = engineField
	}
	o, err := Of(mg, sampleUUID)
	if err != nil {
		return false, err
	}
	err = client.WithFieldValidation(client.NewDryRunClient(t.Client), "Strict").Create(ctx, o)
	switch _, unknown, strict := strings.Cut(message(err), strictPrefix); {
	case err == nil:
		return true, nil
	case strict:
		return false, refused(field, "%s", unknown)
	case kerrors.IsInvalid(err):
		return false, refused(field, "%s", message(err))
	case kerrors.IsForbidden(err) && !quotaerror.Exceeded(err.Error()):
		return false, errors.Wrapf(err, "the provider does not have permission to create runners in namespace %s", o.GetNamespace())
	default:
		return false, nil
	}
}

// strictPrefix precedes the unknown fields in the API server's message.
const strictPrefix = "strict decoding error: "

func message(err error) string {
	if err == nil {
		return ""
	}
	return err.Error()
}
