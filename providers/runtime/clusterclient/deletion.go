package clusterclient

import (
	"context"

	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	"k8s.io/apimachinery/pkg/types"

	"github.com/steading-dev/steading/providers/internal/framework"
)

// ReportBlocked reports on a managed resource and its claim that err blocks the deletion. The parameter "what" describes the blocked step.
// If an operator has abandoned the cluster, ReportBlocked reports nothing and returns true.
func ReportBlocked(ctx context.Context, claims *framework.ClaimReporter, mg resource.Managed, claim framework.Claim, composite types.UID, what string, err error) (abandoned bool, _ error) {
	abandoned, aerr := claims.Abandoned(ctx, claim, composite)
	if abandoned || aerr != nil {
		return abandoned, aerr
	}
	return false, claims.HeldUp(ctx, mg, claim, ReasonOf(err), what, framework.Clean(err).Error())
}
