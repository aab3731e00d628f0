package traceprint

import (
	"fmt"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client/trace"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
)

// Why shows the parts that lead to the cause, and the chain's other problems. If there are none, it shows what was checked.
func Why(s *terminal.Screen, c *trace.Chain) {
	switch {
	case c.Cause != nil:
		root := nested(c.Cause.Path)
		root.Reason += refusedChange(c)
		s.Block(terminal.Cut, inUserTerms(c, tree(root, "", "", c.Cause)))
	case len(c.Problems) > 0:
		s.Paragraph(fmt.Sprintf("%s %s is %s, but needs attention.", trace.Waiting.Mark(), c.Title(), c.Phase))
	default:
		s.Paragraph(fmt.Sprintf("%s %s is %s. No problem was found in %s.", c.State.Mark(), c.Title(), c.Phase, checked(c)))
	}
	addCause(s, c)
	if c.Cause == nil && c.Kind == steading.EnvironmentKind && c.State == trace.Good {
		s.Paragraph("Errors inside an application appear only in its logs: kubectl steading logs " + c.Argument())
	}
}

// checked returns what [trace.Chain.FindProblems] has examined.
func checked(c *trace.Chain) string {
	switch {
	case c.Kind == steading.RunnerPoolKind:
		return "its conditions, its job queue or its runners"
	case c.Kind != steading.EnvironmentKind:
		return "its conditions"
	case len(c.Backups) == 0:
		return "its conditions or its expiry"
	default:
		return "its conditions, its expiry or its last backup"
	}
}
