package status

import (
	"cmp"
	"context"
	"time"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/chain"
	"github.com/steading-dev/steading/kubectl/client"
	"github.com/steading-dev/steading/kubectl/show"
	"github.com/steading-dev/steading/kubectl/terminal"
)

// Why has the options of the command why.
type Why struct {
	terminal.Streams
	Caller *client.Client
	// Name is [KIND/][TENANT/]NAME.
	Name   string
	Format string
	// Timeout for the platform's answer to a change. Zero is the default.
	Timeout time.Duration
}

// Run shows the cause of what a claim waits for, or of what is wrong with it.
func (o *Why) Run(ctx context.Context) error {
	claim, err := findClaim(ctx, o.Caller, o.Name)
	if err != nil {
		return err
	}
	found, err := readAnswered(ctx, o.Caller, claim, cmp.Or(o.Timeout, answerTimeout))
	if err != nil {
		return err
	}
	if found.Behind {
		terminal.Say(o.Err, "The platform has yet to answer the last change. This is the state before it.")
	}
	if o.Format != "" {
		return terminal.Encode(o.Out, o.Format, struct {
			chain.Summary
			Cause *chain.Cause `json:"cause,omitempty"`
		}{found.Summary, found.Cause})
	}
	s := terminal.NewScreen(o.Out)
	show.Why(s, found)
	return s.Flush()
}

// answerTimeout is short, because people also ask why when the platform does not answer at all.
const answerTimeout = 5 * time.Second

// readAnswered reads a claim's chain. Right after a change, it gives the platform a moment to admit or refuse that change.
func readAnswered(ctx context.Context, c *client.Client, claim client.Claim, timeout time.Duration) (*chain.Chain, error) {
	waiting, giveUp := context.WithCancel(ctx)
	defer giveUp()
	var last *chain.Chain
	err := chain.Follow(waiting, c, client.RefOf(claim), func(now *chain.Chain) bool {
		if last == nil {
			time.AfterFunc(timeout, giveUp) // The first reading has no limit.
		}
		last = now
		return !now.Behind && !isUndecided(now.Cause)
	})
	if last == nil {
		return nil, err
	}
	return last, ctx.Err()
}

// isUndecided reports whether admission may still refuse. While it decides on a change, the claim is unready without a reason.
func isUndecided(cause *chain.Cause) bool {
	return cause != nil && cause.State == chain.Waiting && (cause.Reason == "" || cause.Reason == string(steading.ReasonPendingDecision))
}
