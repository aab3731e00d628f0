package notification

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/logging"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"github.com/go-logr/logr/funcr"
	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/test/fakes/apiserver"
	"github.com/steading-dev/steading/test/fakes/receivers"
)

const (
	day = 24 * time.Hour
	// token is part of every URL, and logLine is the message of every false condition. Neither may appear in any output.
	token   = "s3cr3t"
	logLine = "password=hunter2"

	firstMessage = "Steading, tenant acme: notifications are set up, and there is nothing to report"
)

// A world has the tenant acme, whose notifications go to a webhook. Its clock is fake.
type world struct {
	*testing.T

	api        *apiserver.Server
	hook       *receivers.Webhook
	tenant     *steading.Tenant
	secret     *corev1.Secret
	reconciler *reconciler
	// writes and reads count the provider's requests to the API server. writeError makes the writes of Secrets fail.
	writes, reads int
	writeError    error
	log           strings.Builder
	// seen is the number of the webhook's messages that the test has checked.
	seen int
}

func inSystem(name string) metav1.ObjectMeta {
	return metav1.ObjectMeta{Namespace: names.SystemNamespace, Name: name}
}

func inTenant(name string) metav1.ObjectMeta {
	return metav1.ObjectMeta{Namespace: names.TenantNamespace("acme"), Name: name}
}

// newWorld returns a world in which the provider has not run yet.
func newWorld(t *testing.T) *world {
	t.Helper()
	w := &world{T: t, hook: receivers.NewWebhook(t, "127.0.0.1"), tenant: &steading.Tenant{ObjectMeta: inSystem("acme")}}
	w.tenant.Spec.Notifications = &steading.Notifications{SecretRef: steading.LocalSecretReference{Name: "chat"}}
	w.tenant.Spec.Backup = &steading.TenantBackup{}
	w.tenant.Status.SetConditions(working(steading.ConditionBackedUp))
	w.secret = &corev1.Secret{ObjectMeta: inSystem("chat"), Data: map[string][]byte{"urls": []byte(w.hook.URL + "/" + token)}}
	w.api = apiserver.New(t, w.tenant, w.secret, &v1alpha1.Home{ObjectMeta: inSystem("acme")})
	w.restart()
	return w
}

// started returns a world in which the first message was sent an hour ago.
func started(t *testing.T) *world {
	t.Helper()
	w := newWorld(t)
	w.run(0)
	w.want(firstMessage)
	w.api.Clock.Step(time.Hour)
	return w
}

// restart replaces the provider.
func (w *world) restart() {
	write := func(do func() error) error {
		w.writes++
		if w.writeError != nil {
			return w.writeError
		}
		return do()
	}
	cached := interceptor.NewClient(w.api, interceptor.Funcs{
		Create: func(ctx context.Context, c client.WithWatch, o client.Object, _ ...client.CreateOption) error {
			return write(func() error { return c.Create(ctx, o) })
		},
		Update: func(ctx context.Context, c client.WithWatch, o client.Object, _ ...client.UpdateOption) error {
			return write(func() error { return c.Update(ctx, o) })
		},
		Delete: func(ctx context.Context, c client.WithWatch, o client.Object, _ ...client.DeleteOption) error {
			return write(func() error { return c.Delete(ctx, o) })
		},
		SubResourcePatch: func(ctx context.Context, c client.Client, _ string, o client.Object, p client.Patch, _ ...client.SubResourcePatchOption) error {
			w.writes++
			return c.Status().Patch(ctx, o, p)
		},
	})
	uncached := interceptor.NewClient(w.api, interceptor.Funcs{
		Get: func(ctx context.Context, c client.WithWatch, key client.ObjectKey, o client.Object, _ ...client.GetOption) error {
			w.reads++
			return c.Get(ctx, key, o)
		},
	})
	log := funcr.New(func(_, line string) { fmt.Fprintln(&w.log, line) }, funcr.Options{Verbosity: 9})
	w.reconciler = newReconciler(cached, uncached, w.api.Clock, logging.NewLogrLogger(log))
}

// run reconciles now, and then whenever the controller requests it, until the time has passed.
func (w *world) run(d time.Duration) { w.runEvery(0, d) }

// runEvery is like run, but leaves at least the given time between two reconciles.
func (w *world) runEvery(step, d time.Duration) {
	w.Helper()
	for end := w.api.Clock.Now().Add(d); ; {
		result, err := w.reconciler.Reconcile(w.Context(), reconcile.Request{NamespacedName: client.ObjectKeyFromObject(w.tenant)})
		if err != nil {
			fmt.Fprintln(&w.log, err)
			result.RequeueAfter = interval
		}
		if err != nil && w.writeError == nil {
			w.Fatal(err)
		}
		next := w.api.Clock.Now().Add(max(step, result.RequeueAfter))
		if result.RequeueAfter == 0 || next.After(end) {
			w.api.Clock.SetTime(end)
			return
		}
		w.api.Clock.SetTime(next)
	}
}

// news returns the messages that the webhook has accepted since the last call.
func (w *world) news() []string {
	all := w.hook.Messages()[w.seen:]
	w.seen += len(all)
	return all
}

func (w *world) want(messages ...string) {
	w.Helper()
	if diff := cmp.Diff(strings.Join(messages, "\n\n"), strings.Join(w.news(), "\n\n")); diff != "" {
		w.Errorf("-want, +got:\n%s", diff)
	}
}

func (w *world) must(err error) {
	w.Helper()
	if err != nil {
		w.Fatal(err)
	}
}

// put creates or updates objects, with their status.
func (w *world) put(all ...client.Object) {
	w.Helper()
	for _, o := range all {
		if o.GetResourceVersion() == "" {
			w.must(w.api.Create(w.Context(), o))
		} else {
			w.must(w.api.Update(w.Context(), o))
		}
	}
}

func (w *world) setSecret(key, value string) {
	w.Helper()
	w.secret.Data[key] = []byte(value)
	w.put(w.secret)
}

func (w *world) notified() xpv2.Condition {
	w.Helper()
	home, err := w.reconciler.home(w.Context(), w.tenant)
	w.must(err)
	return home.GetCondition(steading.ConditionNotified)
}

func working(t xpv2.ConditionType) xpv2.Condition {
	return xpv2.Condition{Type: t, Status: corev1.ConditionTrue, Reason: steading.ReasonCurrent}
}

func failing(t xpv2.ConditionType, reason xpv2.ConditionReason) xpv2.Condition {
	return xpv2.Condition{Type: t, Status: corev1.ConditionFalse, Reason: reason, Message: logLine}
}

// running creates a running environment.
func (w *world) running(name string) *steading.Environment {
	w.Helper()
	e := &steading.Environment{ObjectMeta: inTenant(name), Status: steading.EnvironmentStatus{
		Phase: steading.EnvironmentRunning, Power: steading.PowerRunning, DeployedVersion: "1", Context: &steading.PlacedContext{Name: "platform"},
	}}
	w.put(e)
	return e
}

func (w *world) crash(e *steading.Environment) {
	w.Helper()
	e.Status.Phase, e.Status.Message = steading.EnvironmentFailed, logLine
	e.Status.SetConditions(failing(steading.ConditionDeployed, steading.ReasonContainerCrashing))
	w.put(e)
}

func (w *world) repair(e *steading.Environment) {
	w.Helper()
	e.Status.Phase, e.Status.Conditions = steading.EnvironmentRunning, nil
	w.put(e)
}

// expireIn announces the expiry of an environment that has existed for weeks.
func (w *world) expireIn(e *steading.Environment, d time.Duration) {
	w.Helper()
	e.CreationTimestamp = metav1.NewTime(w.api.Clock.Now().Add(-30 * day))
	w.announceExpiry(e, d)
}

func (w *world) announceExpiry(e *steading.Environment, d time.Duration) {
	w.Helper()
	e.Status.Schedule = &steading.ScheduleStatus{State: steading.ScheduleAwake, ExpiresAt: new(metav1.NewTime(w.api.Clock.Now().Add(d)))}
	w.put(e)
}

func (w *world) setBackupProblems(all ...steading.BackupProblem) {
	w.Helper()
	w.tenant.Status.Backup = &steading.BackupStatus{}
	w.tenant.Status.SetConditions(working(steading.ConditionBackedUp))
	if len(all) > 0 {
		w.tenant.Status.Backup.Problems = &all
		w.tenant.Status.SetConditions(failing(steading.ConditionBackedUp, xpv2.ConditionReason(all[0].Reason)))
	}
	w.put(w.tenant)
}
