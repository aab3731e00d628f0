package webui

import (
	"context"
	"errors"
	"net/http"
	"slices"
	"strings"
	"time"

	kerrors "k8s.io/apimachinery/pkg/api/errors"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/containerexec"
	"github.com/steading-dev/steading/internal/client/power"
	"github.com/steading-dev/steading/internal/client/trace"
)

const (
	// keepAwake is how long the "Keep awake" button overrides the scheduled hours and the idle timeout.
	keepAwake = 8 * time.Hour
	// actionTimeout cancels a change that the platform does not respond to, before a proxy times the request out.
	actionTimeout = 50 * time.Second
	maxForm       = 16 << 10
)

// An action is a button on an environment's page. It behaves like the command of the same name, but does not wait.
type action struct {
	Name, Label string
	// Interrupts is true if the action interrupts users' work in the environment.
	Interrupts bool

	// verb and after are parts of the error title, which is "Cannot <verb> <environment name><after>".
	verb, after string
	do          func(context.Context, *client.Client, *steading.Environment) error
}

var (
	start   = &action{Name: "start", Label: "Start", verb: "start", do: switchTo(power.Change{State: steading.StateRunning})}
	stop    = &action{Name: "stop", Label: "Stop", Interrupts: true, verb: "stop", do: switchTo(power.Change{State: steading.StateStopped})}
	restart = &action{
		Name: "restart", Label: "Restart", Interrupts: true, verb: "restart", do: switchTo(power.Change{State: steading.StateRunning, Restart: true}),
	}
	awake = &action{
		Name: "awake", Label: "Keep awake for 8 hours", verb: "keep", after: " awake", do: switchTo(power.Change{State: steading.StateRunning, Awake: keepAwake}),
	}
	backUp  = &action{Name: "backup", Label: "Back up", verb: "back up", do: requestBackup}
	actions = []*action{start, stop, restart, awake, backUp}
)

func requestBackup(ctx context.Context, c *client.Client, e *steading.Environment) error {
	return c.RequestBackup(ctx, e)
}

func switchTo(to power.Change) func(context.Context, *client.Client, *steading.Environment) error {
	return func(ctx context.Context, c *client.Client, e *steading.Environment) error {
		if err := to.Check(e); err != nil {
			return err
		}
		if to.State == steading.StateStopped || to.Restart {
			if err := containerexec.SaveKeys(ctx, c, e, nil); err != nil {
				return err
			}
		}
		var services power.Switches
		if to.State == steading.StateRunning && to.Awake == 0 {
			services = power.StartingAll(e)
		}
		_, err := c.SetPower(ctx, e, client.PowerOptions{To: to, Services: services})
		return err
	}
}

// actionsFor returns the buttons that apply to an environment's state. The API server decides who may use them.
func actionsFor(e *steading.Environment) []*action {
	if e.DeletionTimestamp != nil && acceptsBackups(e) {
		return []*action{backUp}
	}
	stays := power.Change{State: e.Spec.State}
	if stays.Check(e) != nil {
		return nil
	}
	all := []*action{stop, restart}
	blocked := e.Status.Schedule.Is(steading.ScheduleWaitingForRoom)
	switch {
	case e.Spec.State == steading.StateStopped, power.Asleep(e):
		all = []*action{start}
	case blocked:
		all = []*action{stop}
	}
	if e.Spec.State == steading.StateRunning && !blocked && maySleep(e) {
		all = append(all, awake)
	}
	if e.Spec.Builder != nil || !wasDeployed(e) {
		return all
	}
	return append(all, backUp)
}

// maySleep reports whether working hours or an idle timeout can stop an environment. An expiry date alone also gives it a schedule.
func maySleep(e *steading.Environment) bool {
	s := e.Status.Schedule
	return s != nil && (s.StopAfterIdle != "" || len(e.Spec.Hours) > 0 || power.Asleep(e) || s.ExpiresAt == nil)
}

// wasDeployed reports whether an environment has ever been deployed. Before that, a backup would fail.
func wasDeployed(e *steading.Environment) bool {
	return e.Status.Power != "" || e.Status.DeployedVersion != ""
}

// mayChange returns the result of [checkWork] if the page of a claim can have buttons.
func (s *server) mayChange(ctx context.Context, c *trace.Chain) error {
	if !s.frame.Changes || c == nil || c.Kind != steading.EnvironmentKind {
		return nil
	}
	return checkWork(ctx, s.caller, c.Claim)
}

// checkWork uses a dry run to check whether the caller may change an environment. It returns an error only if the change is forbidden.
func checkWork(ctx context.Context, c *client.Client, e client.Claim) error {
	ref := client.RefOf(e)
	ref.DryRun = true
	if err := c.Patch(ctx, ref, power.Patch{}); kerrors.IsForbidden(err) {
		return errors.New(explain(err))
	}
	return nil
}

// act handles the form of a button, and redirects to the environment's page, which shows the progress.
func (s *server) act(w http.ResponseWriter, r *http.Request, ref client.Ref) {
	r.Body = http.MaxBytesReader(w, r.Body, maxForm)
	i := slices.IndexFunc(actions, func(a *action) bool { return a.Name == r.PostFormValue("action") })
	if i < 0 {
		s.fail(w, http.StatusBadRequest, "Unknown action", "open the environment's page again")
		return
	}
	ctx, cancel := context.WithTimeout(r.Context(), actionTimeout)
	defer cancel()
	a, back := actions[i], s.root+r.URL.Path
	var warnings []string
	e, err := client.Get[steading.Environment](ctx, s.caller, ref)
	if err == nil {
		err = a.do(client.WithWarnings(ctx, func(message string) { warnings = append(warnings, message) }), s.caller, e)
	}
	if err == nil && len(warnings) > 0 {
		s.notify(w, http.StatusOK, notice{
			Title: "Git will undo this change", Text: strings.Join(warnings, ". "), Link: back, Next: "Back to " + ref.Name, User: s.store.snapshot().user,
		})
		return
	}
	if err == nil {
		if a == backUp { // The results of the other buttons are at the top of the page.
			back += "#backups"
		}
		http.Redirect(w, r, back, http.StatusSeeOther) //nolint:gosec // The path has already matched an environment's page.
		return
	}
	s.notify(w, statusOf(err), notice{
		Title: "Cannot " + a.verb + " " + ref.Name + a.after, Text: explain(err), Link: back, Next: "Back to " + ref.Name, User: s.store.snapshot().user,
	})
}
