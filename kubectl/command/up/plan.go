package up

import (
	"fmt"
	"io"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client/power"
	"github.com/steading-dev/steading/internal/gitops"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
	"github.com/steading-dev/steading/kubectl/command/containercmd"
)

// A deployPlan describes the change that an up makes to an environment. A dry run prints the plan, and a [deployment] executes it.
type deployPlan struct {
	translation
	// stored is the claim before the change, and claim is the claim to write.
	stored, claim *steading.Environment
	// switches lists the services that start or stop. They are already applied to claim.
	switches power.Switches
	// restarts are the restarts that this up requests for unchanged services.
	restarts restarts
	// earlierExits lists the exits that have happened before this up, and that must not abort it.
	earlierExits []containercmd.Exit
	// switchesSecrets is true if a secret switches between a generated and a supplied value.
	switchesSecrets bool
	// losesMemory is true if an upgrade of Steading restarts a server that has data in memory.
	losesMemory bool
	// notes explain the decisions that the user may not expect.
	notes notes
}

// plan decides which services start, stop and restart, and returns the plan. e is the result of [planner.claim], and becomes the plan's
// claim.
func (pl *planner) plan(t translation, e *steading.Environment, earlierExits []containercmd.Exit) *deployPlan {
	p := &deployPlan{translation: t, stored: pl.stored, claim: e, earlierExits: earlierExits}
	if pl.Watch {
		metav1.SetMetaDataAnnotation(&e.ObjectMeta, names.AnnotationRollbackNotBefore, *rollbackTime())
	}
	pl.requestRestarts(p)
	pl.noteUpgrade(p)
	pl.noteMissingDumps(p)
	pl.recordSources(p)
	pl.recordSecretUse(p)
	pl.noteUndeliveredEdits(p)
	pl.noteNetwork(p)
	pl.noteSwitchedSecrets(p)
	p.switches = pl.switches(t.selection, e)
	if !pl.mode.inWatch() {
		p.stopRolledBack()
		p.stopCrashing()
	}
	p.switches.Edit(e)
	return p
}

// start changes the claim so that the environment runs. A client dry run omits this step, so that its manifest leaves the power state to
// the users.
func (p *deployPlan) start() error {
	start := power.Change{State: steading.StateRunning}
	if err := start.Check(p.claim); err != nil && !gitops.IsRejected(err) {
		return fmt.Errorf("cannot bring %s up: %w", p.claim.Name, err)
	}
	start.Edit(p.claim)
	return nil
}

// notes are lines for the user. Planning code returns notes instead of printing them.
type notes []string

func (n *notes) addf(format string, args ...any) { *n = append(*n, fmt.Sprintf(format, args...)) }

func (n *notes) print(to io.Writer) {
	for _, line := range *n {
		terminal.Say(to, line)
	}
}
