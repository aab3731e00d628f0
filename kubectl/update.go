package kubectl

import (
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/spf13/cobra"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/caller"
	"github.com/steading-dev/steading/kubectl/chain"
)

type update struct{ change }

func updateCommand(c *caller.Caller) *cobra.Command {
	o := &update{change{caller: c}}
	cmd := &cobra.Command{
		Use:   "update [TENANT/]NAME",
		Short: "Take the newest image and charts that an environment allows",
		Long: `Ask the registries now, and take the newest image and charts that the environment's update policies allow, whatever their times.

Where backups are set up, each update follows a backup. One that fails goes back, with its data. The platform carries this out, so it
completes even if you do not wait. The spec is not changed, so this also works for a claim that git owns.`,
		Example: `  # Run the image that was just pushed under the same tag
  kubectl steading update web

  # Only see what is available
  kubectl steading status web`,
		Args: oneName, ValidArgsFunction: c.CompleteEnvironment, RunE: o.run,
	}
	o.flags(cmd)
	o.waitFlag(cmd)
	return cmd
}

func (o *update) run(cmd *cobra.Command, args []string) error {
	e, err := o.caller.Environment(cmd.Context(), args[0])
	if err != nil {
		return err
	}
	if err := canUpdate(e); err != nil {
		return fmt.Errorf("cannot update %s: %w", args[0], err)
	}
	before, request := e.Status.Updates, time.Now().Format(time.RFC3339Nano)
	metav1.SetMetaDataAnnotation(&e.ObjectMeta, names.AnnotationUpdate, request)
	if o.dryRun != dryRunClient {
		patch := map[string]any{"metadata": map[string]any{"annotations": map[string]string{names.AnnotationUpdate: request}}}
		if err := o.caller.Patch(cmd.Context(), o.ref(e), patch); err != nil {
			return err
		}
	}
	if !o.wait || o.dryRun != dryRunNone {
		return o.report(cmd, e, "annotated")
	}
	told := ""
	_, err = await(cmd, o.caller, e, o.timeout, func(c *chain.Chain) bool {
		if now, ok := c.Claim.(*steading.Environment); ok {
			e = now
		}
		// While the environment stops and starts on the way back, its own progress does not say why.
		if step := updateStep(e.Status.Updates); step != "" && step != told && c.State != chain.Good {
			if told = step; !strings.Contains(progress(c), step) {
				say(cmd.ErrOrStderr(), "       "+step)
			}
		}
		return updatesAreOver(e, request) && c.State != chain.Waiting
	})
	if err != nil {
		return err
	}
	lines, verb, err := updateResult(before, e.Status.Updates)
	for _, line := range lines {
		say(cmd.ErrOrStderr(), line)
	}
	if err != nil {
		return err
	}
	return o.report(cmd, e, verb)
}

func canUpdate(e *steading.Environment) error {
	switch {
	case e.DeletionTimestamp != nil:
		return errors.New("it is being deleted")
	case !e.Spec.Updates():
		return errors.New("it has no update policy. To follow its image's tag, add `update: {}` to the spec; " +
			"to follow versions, add `update: {range: 1.x}` there or to a component")
	case e.Status.Power == "", e.Spec.State == steading.StatePlanned:
		return errors.New("nothing of it runs, or it is Planned; see kubectl steading status")
	case e.Status.Power == steading.PowerStopped && !isUpdating(e.Status.Updates):
		return errors.New("it is stopped, so an update could not be judged; start it first")
	default:
		return nil
	}
}

func isUpdating(s *steading.UpdatesStatus) bool { return updateStep(s) != "" }

// updateStep says what the first update under way does, or is "".
func updateStep(s *steading.UpdatesStatus) string {
	if s == nil {
		return ""
	}
	for _, p := range s.Parts {
		if p.State == steading.UpdateUpdating {
			return p.Subject() + ": " + p.Message
		}
	}
	return ""
}

func updatesAreOver(e *steading.Environment, request string) bool {
	s := e.Status.Updates
	return s != nil && s.Request == request && !isUpdating(s)
}

// updateResult returns a line for each part that is fine, the verb for the whole, and an error for the other parts.
func updateResult(before, now *steading.UpdatesStatus) (lines []string, verb string, err error) {
	verb = "unchanged"
	if len(now.Parts) == 0 {
		return nil, verb, errors.New("no registry was asked, since the image or the charts are not admitted; see kubectl steading why")
	}
	for _, p := range now.Parts {
		switch was := before.Part(p.Component); {
		case p.State != steading.UpdateCurrent && p.State != steading.UpdateAvailable:
			err = errors.Join(err, fmt.Errorf("%s: %s", p.Subject(), p.Message))
		case was != nil && was.Build != p.Build:
			lines, verb = append(lines, fmt.Sprintf("Updated %s from %s to %s", p.Subject(), was.Build, p.Build)), "updated"
		case p.State == steading.UpdateAvailable:
			err = errors.Join(err, fmt.Errorf("%s: %s", p.Subject(), p.Message))
		default:
			lines = append(lines, fmt.Sprintf("Nothing is newer for %s than %s", p.Subject(), p.Build))
		}
	}
	return lines, verb, err
}
