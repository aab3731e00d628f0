package task

import (
	"context"
	"errors"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/clusterclient"
	"github.com/steading-dev/steading/test/harness/slow"
	"github.com/steading-dev/steading/test/scenarios/faults/lostwrites"
)

// An app is the simulated state of the runtime that the hooks act on. Its maintenance mode is stored on a volume, so it outlives a pod.
type app struct {
	maintenance bool
	// ran lists the commands that have finished.
	ran []string
	// hangs is a command that never exits, and hangsIn is the pod in which it started. killed is true once the command was killed.
	hangs   string
	hangsIn types.UID
	killed  bool
	// fails is a command that exits with 1, and prints the database's key.
	fails    string
	warnings []string
}

var markPattern = regexp.MustCompile(`^env STEADING_HOOK_ID=\S* `)

func (w *world) runHook(ctx context.Context, _, pod, _ string, command []string) (clusterclient.Output, error) {
	if slices.Contains(command, killScript) {
		w.app.killed = true
		return clusterclient.Output{}, nil
	}
	line := markPattern.ReplaceAllString(strings.Join(command, " "), "")
	if w.node.frozen && pod == runtimePod {
		w.Errorf("%s runs in a frozen pod", line)
	}
	switch line {
	case w.app.hangs:
		<-ctx.Done()
		return clusterclient.Output{}, clusterclient.ErrUnfinished
	case w.app.fails:
		return clusterclient.Output{Complaint: "cannot log in with hunter2hunter2", Tail: "connecting\ncannot log in with hunter2hunter2\n"}, errors.New("exit code 1")
	}
	err := w.line.Write("hook "+line, func() error {
		w.app.maintenance = line == "down" || w.app.maintenance && line != "up"
		w.app.ran = append(w.app.ran, line)
		return nil
	})
	if err != nil {
		return clusterclient.Output{}, clusterclient.ErrUnfinished
	}
	return clusterclient.Output{}, nil
}

func call(of string, event steading.HookEvent, variables ...string) v1alpha1.HookCall {
	return v1alpha1.HookCall{HookReference: v1alpha1.HookReference{Of: of, Event: event}, Variables: variables}
}

// withHooks returns a fixture whose runtime has a maintenance mode, and whose database has an afterRestore hook.
func withHooks(t *testing.T, line *lostwrites.Line, timeoutSeconds int32) *world {
	t.Helper()
	w := newWorld(t, line)
	w.ask(func(p *v1alpha1.TaskParameters) {
		p.DeclaredHooks = map[string]steading.ComponentHooks{
			names.RuntimeContainer: {Hooks: steading.Hooks{BeforeBackup: []string{"down"}, AfterBackup: []string{"up"}, TimeoutSeconds: timeoutSeconds}},
			"db":                   {Hooks: steading.Hooks{AfterRestore: []string{"blank"}}},
		}
	})
	return w
}

func (w *world) askForBackup(freeze v1alpha1.Freeze) {
	w.Helper()
	w.ask(func(p *v1alpha1.TaskParameters) {
		p.Hold = hold(database)
		p.Hold.Freeze = freeze
		p.Hooks = []v1alpha1.HookCall{call(names.RuntimeContainer, steading.BeforeBackup)}
	})
}

func (w *world) hookIs(of string, event steading.HookEvent, state v1alpha1.HookState) func() bool {
	return func() bool { h := w.seen().Hook(of, event); return h != nil && h.State == state }
}

func (w *world) wantOutOfMaintenance() {
	w.Helper()
	if w.app.maintenance || len(w.app.warnings) > 0 {
		w.Errorf("after %q the app is in maintenance: %t, with the warnings %q", w.app.ran, w.app.maintenance, w.app.warnings)
	}
	// The output of a failed hook is expected to remain.
	w.must(client.IgnoreNotFound(w.api.Delete(w.Context(), &corev1.ConfigMap{ObjectMeta: inEnvironment(names.HookLog)})))
	w.wantResumed()
}

// Maintenance mode must end no matter which write is lost. This test covers a frozen and a stopped runtime, and both a lifted hold and a
// deleted Task.
func TestMaintenanceModeEndsDespiteLostWrites(t *testing.T) {
	slow.Test(t)
	for _, freeze := range []v1alpha1.Freeze{v1alpha1.FreezeAll, ""} {
		lostwrites.EachWrite(t, func(t *testing.T, line *lostwrites.Line) {
			w := withHooks(t, line, 0)
			w.askForBackup(freeze)
			w.until("still or given up", func() bool { return w.seen().Still != "" || w.seen().Ended != nil })
			if w.seen().Ended == nil && !w.app.maintenance {
				t.Error("the environment stands still, and is not in maintenance")
			}
			if freeze != "" {
				w.ask(func(p *v1alpha1.TaskParameters) { p.Hold = nil })
				w.until("resumed", func() bool { return w.seen().PausedAt == nil })
				if w.app.maintenance {
					t.Error("the pause has ended before the maintenance")
				}
			}
			w.deleteTask()
			w.wantOutOfMaintenance()
			if line.Clean() && !slices.Equal(w.app.ran, []string{"down", "up"}) {
				t.Errorf("the hooks were %q", w.app.ran)
			}
		})
	}
}

// hang starts a beforeBackup hook that never finishes.
func (w *world) hang() {
	w.Helper()
	w.app.hangs = "down"
	w.askForBackup(v1alpha1.FreezeAll)
	w.until("running", w.hookIs(names.RuntimeContainer, steading.BeforeBackup, v1alpha1.HookRunning))
	w.reconcile()
	w.app.hangsIn = w.node.pods[runtimePod].UID
}

// outliveHook reconciles until a condition holds. The hanging command keeps enabling maintenance mode until it is killed.
func (w *world) outliveHook(what string, done func() bool) {
	w.Helper()
	w.until(what, func() bool {
		if pod := w.node.pods[runtimePod]; pod != nil && pod.UID == w.app.hangsIn && !w.app.killed {
			w.app.maintenance = true
		}
		return done()
	})
}

// A hook that outlives the provider process that started it is stopped before maintenance mode ends, even if the provider is down for
// hours.
func TestAHookThatOutlivesItsProviderIsStoppedBeforeTheMaintenanceEnds(t *testing.T) {
	t.Parallel()
	for _, away := range []time.Duration{0, 3 * time.Hour} {
		w := withHooks(t, &lostwrites.Line{}, 0)
		w.hang()
		w.restart()
		w.api.Clock.Step(away)
		w.outliveHook("ended", func() bool { return w.seen().Ended != nil && w.seen().PausedAt == nil })
		w.deleteTask()
		w.wantOutOfMaintenance()
	}
}

func TestAHookEndsWithItsTask(t *testing.T) {
	t.Parallel()
	w := withHooks(t, &lostwrites.Line{}, 0)
	w.hang()
	w.must(w.api.Delete(t.Context(), w.task))
	w.outliveHook("gone", func() bool { return w.task == nil })
	w.wantOutOfMaintenance()
}

func TestABackupContinuesAfterAHookTimesOut(t *testing.T) {
	t.Parallel()
	w := withHooks(t, &lostwrites.Line{}, 1)
	w.hang()
	w.outliveHook("still", func() bool { return w.seen().Still != "" })
	if h := w.seen().Hook(names.RuntimeContainer, steading.BeforeBackup); h.State != v1alpha1.HookFailed || !strings.Contains(h.Message, "within 1s") {
		t.Errorf("the hook is %+v", h)
	}
	if pod := w.node.pods[runtimePod]; pod == nil || pod.UID != w.app.hangsIn {
		t.Error("the hook's pod was stopped")
	}
	w.deleteTask()
	w.wantOutOfMaintenance()
}

// A failing afterBackup hook is reported after five minutes of retries, without the Secret values that the hook printed.
func TestAMaintenanceThatCannotBeEndedIsReported(t *testing.T) {
	w := withHooks(t, &lostwrites.Line{}, 0)
	w.must(w.api.Create(t.Context(), &corev1.Secret{ObjectMeta: inEnvironment("login"), Data: map[string][]byte{"password": []byte("hunter2hunter2\n")}}))
	w.app.fails = "up"
	w.askForBackup(v1alpha1.FreezeAll)
	w.until("still", func() bool { return w.seen().Still != "" })
	w.ask(func(p *v1alpha1.TaskParameters) { p.Hold = nil })
	w.until("tried again", func() bool {
		h := w.seen().Hook(names.RuntimeContainer, steading.AfterBackup)
		return h != nil && h.Tries == 2
	})
	w.api.Clock.Step(podStartTimeout)
	w.until("resumed", func() bool { return w.seen().PausedAt == nil })
	want := []string{"hook afterBackup of devops failed, so the application may still be in maintenance mode: exit code 1: cannot log in with [redacted]"}
	if diff := cmp.Diff(want, w.app.warnings); diff != "" {
		t.Error(diff)
	}
	if log := w.hookLog(); !strings.HasPrefix(log, "# hook afterBackup of devops failed") || !strings.HasSuffix(log, "\nconnecting\ncannot log in with [redacted]\n") {
		t.Errorf("its output is %q", log)
	}
}

// hookLog returns the stored hook output, or "".
func (w *world) hookLog() string {
	w.Helper()
	log := &corev1.ConfigMap{ObjectMeta: inEnvironment(names.HookLog)}
	w.must(client.IgnoreNotFound(w.api.Get(w.Context(), client.ObjectKeyFromObject(log), log)))
	return string(log.BinaryData[names.FailedLogKey])
}

// Maintenance mode must end even though an earlier hook has failed. A hook runs only once its workload is up.
func TestMaintenanceModeEndsAfterARestore(t *testing.T) {
	const blank = "STEADING_RESTORE=clone blank"
	for fails, want := range map[string][]string{"": {blank, "up"}, blank: {"up"}} {
		w := withHooks(t, &lostwrites.Line{}, 0)
		w.start("home", homeStore, hold())
		w.finish("home")
		w.app = app{maintenance: true, fails: fails}
		w.must(w.api.Create(t.Context(), &corev1.ConfigMap{ObjectMeta: inEnvironment(names.HookLog), BinaryData: map[string][]byte{names.FailedLogKey: []byte("a row")}}))
		w.ask(func(p *v1alpha1.TaskParameters) {
			p.Hold = hold(database)
			p.Hooks = []v1alpha1.HookCall{call("db", steading.AfterRestore, "STEADING_RESTORE=clone")}
		})
		w.until("ended", func() bool { return w.seen().Hook("db", steading.AfterRestore).Ended() })
		if running := w.running(); running != "db" {
			t.Errorf("%q run during the hook", running)
		}
		if log := w.hookLog(); strings.Contains(log, "a row") || strings.Contains(log, "connecting") != (fails != "") {
			t.Errorf("the kept output is %q", log)
		}
		w.deleteTask()
		w.wantOutOfMaintenance()
		if !slices.Equal(w.app.ran, want) {
			t.Errorf("the hooks were %q, want %q", w.app.ran, want)
		}
	}
}

func TestHooksReceiveTheFinalURL(t *testing.T) {
	w := withHooks(t, &lostwrites.Line{}, 0)
	w.ask(func(p *v1alpha1.TaskParameters) { p.Expected = []v1alpha1.StoreReference{homeStore} })
	edge := &v1alpha1.Edge{ObjectMeta: inSystem(namespace)}
	edge.Status.AtProvider.URL = "http://dev.example.org"
	edge.Status.AtProvider.Certificate.Reason = string(steading.ReasonIssuing)
	w.must(w.api.Create(t.Context(), edge))
	w.until("waiting", func() bool { return strings.Contains(w.task.GetCondition("Ready").Message, "URL") })
	w.must(w.api.Delete(t.Context(), edge))
	edge.ObjectMeta = inSystem(namespace)
	edge.Status.AtProvider.URL = "https://dev.example.org"
	edge.Status.AtProvider.Certificate.OK = true
	w.must(w.api.Create(t.Context(), edge))
	w.until("listed", func() bool { return w.seen().Inventory != nil })
	if url := w.seen().Inventory.URL; url != "https://dev.example.org" {
		t.Errorf("the address is %s", url)
	}
}

func TestHooksWithoutAMatchingContainerAreReported(t *testing.T) {
	of := func(name, component string) workload {
		w := workload{kind: "Deployment", Object: &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Name: name, Labels: map[string]string{names.LabelComponent: component}}}}
		w.template.Spec.Containers = []corev1.Container{{Name: "main"}}
		return w
	}
	all := workloads{of("web", "shop"), of("worker", "shop"), of("mongo", "db")}
	for want, declared := range map[string]steading.ComponentHooks{
		"Deployment/web [Deployment/mongo]": {Workload: "web", Hooks: steading.Hooks{Needs: []string{"db"}}},
		"2 workloads match":                 {},
		"has no container php":              {Workload: "web", Container: "php"},
		"refers to cache":                   {Workload: "web", Hooks: steading.Hooks{Needs: []string{"cache"}}},
	} {
		found := findHooks(map[string]steading.ComponentHooks{"shop": declared}, all)[0]
		if have := found.Workload + " [" + strings.Join(found.Needs, " ") + "]" + found.Problem; !strings.Contains(have, want) {
			t.Errorf("have %s, want %s", have, want)
		}
	}
}
