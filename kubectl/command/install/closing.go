package install

import (
	"context"

	"github.com/steading-dev/steading/kubectl/cli/terminal"
	"github.com/steading-dev/steading/kubectl/command/doctor"
)

// firstChartWithSignInByDefault is the lowest version of Steading's chart whose URLs require sign-in by default.
const firstChartWithSignInByDefault = "0.11.0-0"

// printClosingURLs lists the public URLs that the plan closes. The lines are not wrapped, so that their commands can be copied.
func (o *Install) printClosingURLs(ctx context.Context, p *plan) error {
	if r := p.steading(); len(p.at.tenants) == 0 || !r.NeedsApply() || older(r.Chart.Version, firstChartWithSignInByDefault) {
		return nil
	}
	lines, err := doctor.ClosingURLs(ctx, o.Caller)
	for _, line := range lines {
		terminal.Say(o.Out, line)
	}
	return err
}
