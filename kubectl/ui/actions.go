package ui

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"slices"
	"strings"
	"time"

	kerrors "k8s.io/apimachinery/pkg/api/errors"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/chain"
	"github.com/steading-dev/steading/kubectl/client"
	"github.com/steading-dev/steading/kubectl/power"
)

const (
	// keepAwake is how long its button overrides hours and idleness.
	keepAwake = 8 * time.Hour
	// actionTimeout ends a change that the platform does not answer, before a proxy gives the request up.
	actionTimeout = 50 * time.Second
	maxForm       = 1 << 10
)

// An action is a button of an environment. It does what the command of the same name does, without the wait.
type action struct {
	Name, Label string
	// Interrupts is true if it ends what people do in the environment.
	Interrupts bool

	// verb completes "Cannot", around the environment's name.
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
		var services power.Switches
		if to.State == steading.StateRunning && to.Awake == 0 {
			services = power.StartingAll(e)
		}
		_, err := c.SetPower(ctx, e, client.PowerOptions{To: to, Services: services})
		return err
	}
}

// actionsFor returns the buttons that fit an environment's state. Who may press them is the API server's matter.
func actionsFor(e *steading.Environment) []*action {
	stays := power.Change{State: e.Spec.State}
	if stays.Check(e) != nil {
		return nil
	}
	all := []*action{stop, restart}
	if e.Spec.State == steading.StateStopped || power.Asleep(e) {
		all = []*action{start}
	}
	if e.Spec.State == steading.StateRunning && e.Status.Schedule != nil {
		all = append(all, awake)
	}
	if e.Spec.Builder != nil {
		return all
	}
	return append(all, backUp)
}

// mayChange asks the API server, by a dry run, whether the caller may change an environment. It returns only a refusal.
func (s *server) mayChange(ctx context.Context, c *chain.Chain) error {
	if !s.frame.Changes || c == nil || c.Kind != steading.EnvironmentKind {
		return nil
	}
	ref := client.RefOf(c.Claim)
	ref.DryRun = true
	if err := s.caller.Patch(ctx, ref, power.Patch{}); kerrors.IsForbidden(err) {
		return errors.New(explain(err))
	}
	return nil
}

// act answers a button, and leads to the environment's page, which shows what follows.
func (s *server) act(w http.ResponseWriter, r *http.Request, ref client.Ref) {
	r.Body = http.MaxBytesReader(w, r.Body, maxForm)
	i := slices.IndexFunc(actions, func(a *action) bool { return a.Name == r.PostFormValue("action") })
	if i < 0 {
		http.Error(w, "This page has no such button: load it again.", http.StatusBadRequest)
		return
	}
	ctx, cancel := context.WithTimeout(r.Context(), actionTimeout)
	defer cancel()
	a, back := actions[i], s.root+r.URL.Path
	e, err := client.Get[steading.Environment](ctx, s.caller, ref)
	if err == nil {
		err = a.do(ctx, s.caller, e)
	}
	if err == nil {
		if a == backUp { // The results of the other buttons are at the top of the page.
			back += "#backups"
		}
		http.Redirect(w, r, back, http.StatusSeeOther) //nolint:gosec // The path has matched an environment's.
		return
	}
	status := http.StatusConflict
	if kerrors.IsForbidden(err) {
		status = http.StatusForbidden
	}
	s.notify(w, status, notice{
		Title: "Cannot " + a.verb + " " + ref.Name + a.after, Text: explain(err), Link: back, Next: "Back to " + ref.Name, User: s.store.snapshot().user,
	})
}

// explain drops what the API server says around a policy's message, and puts a refusal by RBAC in plain words.
func explain(err error) string {
	_, policy, _ := strings.Cut(err.Error(), " denied request: ")
	if policy == "" && kerrors.IsForbidden(err) {
		return "your role in this tenant does not allow changes: ask one of its owners"
	}
	return cmp.Or(policy, err.Error())
}
