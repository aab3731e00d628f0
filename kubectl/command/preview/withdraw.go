package preview

import (
	"context"
	"io"
	"slices"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
)

// quotaReasons are the refusals that end when other environments free their room, or when an operator raises a limit.
var quotaReasons = []xpv2.ConditionReason{
	steading.ReasonEnvironmentLimit, steading.ReasonPersonLimit, steading.ReasonOverTenantTotal, steading.ReasonOverEnvironmentCap,
	steading.ReasonContextFull, steading.ReasonAllContextsFull,
}

// withdrawIfRefused removes a preview that the quota has never admitted, or a new preview whose backup was refused. Otherwise the preview
// could start while its comment reports a failure, and the next job could not give it another backup. Such a preview has no data.
func (o *Options) withdrawIfRefused(ctx context.Context, c *client.Client, t *attempt, isNew bool, log io.Writer) {
	ctx, cancel := withGracePeriod(ctx)
	defer cancel()
	e, err := o.lookUp(ctx, c)
	if err != nil {
		return
	}
	overQuota := e.Status.Context == nil && slices.Contains(quotaReasons, e.Status.GetCondition(steading.ConditionAdmitted).Reason)
	backupRefused := isNew && e.Status.GetCondition(steading.ConditionRestored).Reason == steading.ReasonBundleRefused
	if !overQuota && !backupRefused {
		return
	}
	if err := t.write(ctx, func() error { return removeOwn(ctx, quietly(c), e) }); err != nil {
		terminal.Sayf(log, "Warning: %s may later start by itself, because it could not be withdrawn: %v", client.NameOf(e), err)
		return
	}
	terminal.Say(log, "The preview was withdrawn, so it will not start by itself. The next job creates it again.")
}
