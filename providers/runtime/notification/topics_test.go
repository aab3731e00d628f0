package notification

import (
	"cmp"
	"fmt"
	"regexp"
	"strings"
	"testing"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"github.com/prometheus/client_golang/prometheus"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/gitops"
	"github.com/steading-dev/steading/internal/problem"
)

// An incident causes one problem.
type incident struct {
	cause func(*world)
	delay time.Duration
	line  string
}

func backupProblem(environment, reason string) func(*world) {
	return func(w *world) {
		w.running("shop")
		w.setBackupProblems(steading.BackupProblem{Environment: environment, Reason: reason})
	}
}

// personalEnvironmentWith gives a developer's environment a false condition.
func personalEnvironmentWith(t xpv2.ConditionType, reason xpv2.ConditionReason) func(*world) {
	return func(w *world) {
		e := w.running("shop")
		e.Spec.Person = "ada"
		e.Status.SetConditions(failing(t, reason))
		w.put(e)
	}
}

func sharedEnvironmentWith(t xpv2.ConditionType, reason xpv2.ConditionReason, annotations map[string]string) func(*world) {
	return func(w *world) {
		e := w.running("shop")
		e.Annotations = annotations
		e.Status.SetConditions(failing(t, reason))
		w.put(e)
	}
}

func backupConfigWith(edit func(*backupv1.ClusterProviderConfig)) func(*world) {
	return func(w *world) {
		c := &backupv1.ClusterProviderConfig{ObjectMeta: metav1.ObjectMeta{Name: names.DefaultProviderConfig}}
		c.Spec.ObjectStore, c.Spec.RecoveryKit = &backupv1.Destination{Bucket: "store"}, &backupv1.RecoveryKit{}
		w.put(c)
		edit(c)
		w.must(w.api.Status().Update(w.Context(), c))
	}
}

func contextWith(c xpv2.Condition) func(*world) {
	return func(w *world) {
		on, cluster := &steading.Context{ObjectMeta: inTenant("edge")}, &v1alpha1.Cluster{ObjectMeta: inSystem(names.Context("acme", "edge"))}
		on.Status.SetConditions(c)
		cluster.Status.AtProvider.CredentialExpiresAt = new(metav1.NewTime(w.api.Clock.Now().Add(29 * day)))
		w.put(on, cluster)
	}
}

func invite(user string, left time.Duration, member bool) func(*world) {
	return func(w *world) {
		w.put(&v1alpha1.Account{ObjectMeta: metav1.ObjectMeta{Name: "ci"}, Spec: v1alpha1.AccountSpec{
			User: user, Invitation: &v1alpha1.Invitation{CI: true, ExpiresAt: metav1.NewTime(w.api.Clock.Now().Add(left))},
		}})
		if member {
			w.tenant.Spec.Members = []steading.Subject{{Kind: "User", Name: user}}
			w.put(w.tenant)
		}
	}
}

func incidents() map[problem.Topic]incident {
	const shop, tenant, doctor = ". Details: kubectl steading why acme/shop", ". Details: kubectl steading why tenant/acme", ". Details: kubectl steading doctor"
	return map[problem.Topic]incident{
		problem.BackupFailed:    {backupProblem("shop", "ServerBroken"), 0, "shop: the scheduled backup has failed or is incomplete (ServerBroken). Fix the cause, and take a new backup" + shop},
		problem.BackupShrunk:    {backupProblem("shop", "DataOmitted"), 0, "shop: its newest backup has less than an earlier one, so data may be lost (DataOmitted). Restore the earlier backup, or accept the loss" + tenant},
		problem.BackupHeld:      {backupProblem("shop", "BackupHeld"), 0, "shop: it needs a backup that is due for deletion (BackupHeld). Finish its clone or restore while the backup is kept" + tenant},
		problem.BackupsOverdue:  {backupProblem("", "BackupsOverdue"), 0, "tenant acme: overdue backups will be deleted within seven days (BackupsOverdue). Restore or download those that you need" + tenant},
		problem.RehearsalFailed: {backupProblem("shop", "RehearsalFailed"), 0, "shop: the restore test of its backup has failed (RehearsalFailed). Fix the cause, and take a new backup" + tenant},
		problem.BackupsBlocked:  {backupProblem("", "NoDestination"), 10 * time.Minute, "tenant acme: backups cannot run as scheduled (NoDestination). Have the bucket or the schedule corrected" + tenant},
		problem.FinalBackupFailed: {
			personalEnvironmentWith(steading.ConditionDeletionSaved, steading.ReasonExportFailed), 0,
			"shop: the backup before the deletion of its data has failed (ExportFailed). Retry the backup, or skip it" + shop,
		},
		problem.VolumeLost: {personalEnvironmentWith(steading.ConditionDataKept, steading.ReasonVolumeLost), 0, "shop: a volume is lost (VolumeLost). Restore a backup, or accept the loss" + shop},
		problem.KeysLost: {
			personalEnvironmentWith(steading.ConditionDataKept, steading.ReasonKeysLost), 0,
			"shop: a stop has discarded keys that Redis could not save (KeysLost). Make room on its volume" + shop,
		},
		problem.VolumeFailing: {
			personalEnvironmentWith(steading.ConditionVolumesHealthy, steading.ReasonVolumeNearlyFull), 0,
			"shop: a volume is full or nearly full (VolumeNearlyFull). Delete files, or enlarge the volume" + shop,
		},
		problem.SharedDiskFailing: {func(w *world) {
			w.tenant.Status.SetConditions(failing(steading.ConditionVolumesHealthy, steading.ReasonSharedDiskFailing))
			w.put(w.tenant)
		}, 0, "tenant acme: a disk that its volumes share is nearly full or read-only (SharedDiskFailing). Ask the administrator of the cluster's storage" + tenant},
		problem.RestoreInterrupted: {
			personalEnvironmentWith(steading.ConditionDataKept, steading.ReasonRestoreUnfinished), 0,
			"shop: a restore was interrupted, so its data may be inconsistent (RestoreUnfinished). Restore a backup again, or accept the data" + shop,
		},
		problem.UpdateFailed: {personalEnvironmentWith(steading.ConditionUpdated, steading.ReasonUpdateFailed), 0, "shop: an automatic update has failed (UpdateFailed). Deploy a fixed version" + shop},
		problem.CloneFailed: {
			sharedEnvironmentWith(steading.ConditionRestored, steading.ReasonBundleRefused, nil), 10 * time.Minute,
			"shop: it did not get the data of its backup (BundleRefused). Correct the claim, or clone another backup" + shop,
		},
		problem.ChangeRolledBack: {
			sharedEnvironmentWith(steading.ConditionDeployed, steading.ReasonRolledBack, map[string]string{names.AnnotationUpBy: "ada", gitops.ArgoCDTrackingID: "shop"}),
			10 * time.Minute, "shop: a change has failed, and was rolled back (RolledBack). Fix or revert the change" + shop,
		},
		problem.StoreNearlyFull: {
			backupConfigWith(func(c *backupv1.ClusterProviderConfig) { c.Status.StoreNearlyFull = true }), 0,
			"tenant acme: the object store for backups is nearly full. Ask an operator to run kubectl steading doctor" + doctor,
		},
		problem.RecoveryKitLate: {
			backupConfigWith(func(c *backupv1.ClusterProviderConfig) {
				c.Status.RecoveryKit = &backupv1.RecoveryKitStatus{Next: new(metav1.Unix(1, 0))}
			}), 0, "tenant acme: the platform's recovery kit is overdue. Ask an operator to run kubectl steading doctor" + doctor,
		},
		problem.EnvironmentExpiring: {func(w *world) { w.expireIn(w.running("shop"), 3*day) }, 0, "shop: expires on 4 January at 01:00 UTC, with its data. Postpone the expiry if you need it" + shop},
		problem.EnvironmentFailed:   {func(w *world) { w.crash(w.running("staging")) }, 10 * time.Minute, crashLine},
		problem.DeletionBlocked: {func(w *world) {
			e := w.running("shop")
			e.Finalizers = []string{"example.com/wait"}
			e.Status.SetConditions(xpv2.Condition{Type: steading.ConditionDeletionBlocked, Status: corev1.ConditionTrue, Reason: steading.ReasonNamespaceBlocked})
			w.crash(e)
			w.must(w.api.Delete(w.Context(), e))
		}, time.Hour, "shop: its deletion is blocked (NamespaceBlocked). Remove what blocks it" + shop},
		problem.ContextUnreachable: {
			contextWith(failing(steading.ConditionReachable, steading.ReasonTargetUnreachable)), 10 * time.Minute,
			"context edge: the platform cannot connect to it (TargetUnreachable). Check its network and its credential. Details: kubectl steading why context/acme/edge",
		},
		problem.CredentialExpiring: {
			contextWith(failing(steading.ConditionCredentialCurrent, steading.ReasonCredentialExpiring)), 10 * time.Minute,
			"context edge: its credential expires on 30 January at 01:00 UTC. Rotate the credential. Details: kubectl steading why context/acme/edge",
		},
		problem.PoolBlocked: {func(w *world) {
			pool := &steading.RunnerPool{ObjectMeta: inTenant("linux")}
			pool.Status.SetConditions(failing(steading.ConditionQueueWatched, steading.ReasonTokenRefused), failing(steading.ConditionRunnersMade, steading.ReasonBackingOff))
			w.put(pool)
		}, 10 * time.Minute, "runner pool linux: it cannot start runners (TokenRefused). Check its forge, token and quota. Details: kubectl steading why runnerpool/acme/linux"},
		problem.InvitationExpiring: {
			invite("login:<!channel>@evil.example", 30*day, true), 0, "CI invitation --channel--evil-example: expires on 31 January at 01:00 UTC. Ask an operator for a new one, and store it in CI" + doctor,
		},
	}
}

func TestEachTopicIsSentAfterItsDelay(t *testing.T) {
	for _, topic := range problem.Topics {
		t.Run(string(topic), func(t *testing.T) {
			w, tc := started(t), incidents()[topic]
			if tc.cause == nil {
				t.Fatal("add an incident for this topic")
			}
			tc.cause(w)
			w.run(tc.delay)
			w.want()
			w.run(2 * time.Minute)
			subject, _, _ := strings.Cut(tc.line, ":")
			w.want("Steading, tenant acme: 1 new problem (" + subject + ")\n" + tc.line)
		})
	}
}

// withWebUI gives the platform a login service.
func (w *world) withWebUI(url string) {
	w.put(&v1alpha1.ClusterProviderConfig{
		ObjectMeta: metav1.ObjectMeta{Name: names.DefaultProviderConfig}, Spec: v1alpha1.ProviderConfigSpec{Gate: &v1alpha1.GateSettings{LoginURL: url}},
	})
}

func TestEachLineLinksToTheWebUI(t *testing.T) {
	page := regexp.MustCompile(`\. Details: https://login\.example\.com/(tenants/acme|environments/acme/(shop|staging)|contexts/acme/edge|runnerpools/acme/linux)$`)
	for topic, tc := range incidents() {
		w := started(t)
		w.withWebUI("https://login.example.com")
		tc.cause(w)
		w.runEvery(time.Minute, tc.delay+2*time.Minute)
		if got := w.news(); len(got) != 1 || !page.MatchString(got[0]) {
			t.Errorf("%s: got %q", topic, got)
		}
	}
}

func TestAMessageWithLongNamesFitsEveryService(t *testing.T) {
	w := started(t)
	w.withWebUI("https://" + strings.Repeat("login.", 40) + "example.com")
	for i := range 30 {
		w.crash(w.running(fmt.Sprintf("%060d", i)))
	}
	w.run(15 * time.Minute)
	got := w.news()
	if len(got) != 1 || len(got[0]) > 4000 || !strings.Contains(got[0], fmt.Sprintf("\nAnd %d more. ", 31-strings.Count(got[0], "\n"))) {
		t.Errorf("got %q", got)
	}
}

func TestTheLossOfAVolumeIsSentAfterItsDeletion(t *testing.T) {
	w := started(t)
	e := w.running("shop")
	for _, step := range []struct {
		reason xpv2.ConditionReason
		want   string
	}{{steading.ReasonVolumeDeleting, "Copy its files now"}, {steading.ReasonVolumeLost, "a volume is lost"}} {
		e.Status.SetConditions(failing(steading.ConditionDataKept, step.reason))
		w.put(e)
		w.run(10 * time.Minute)
		if got := w.news(); len(got) != 1 || !strings.Contains(got[0], step.want) {
			t.Errorf("got %q, want %q", got, step.want)
		}
	}
}

func TestAnIncompleteCopyIsSentUnlessItsUserWasInformed(t *testing.T) {
	fromGit := map[string]string{names.AnnotationUpBy: "ada", gitops.ArgoCDTrackingID: "shop"}
	for name, tc := range map[string]struct {
		reason       xpv2.ConditionReason
		annotations  map[string]string
		person, want string
	}{
		"from git":        {reason: steading.ReasonPartiallyRestored, annotations: fromGit, want: "shop: it did not get all the data of its backup (PartiallyRestored)"},
		"from a manifest": {reason: steading.ReasonDataCheckFailed, want: "shop: a database does not work with the data of its backup (DataCheckFailed)"},
		"from the plugin": {reason: steading.ReasonPartiallyRestored, annotations: map[string]string{names.AnnotationUpBy: "ada"}},
		"personal":        {reason: steading.ReasonPartiallyRestored, person: "ada"},
		"complete":        {reason: steading.ReasonRestored, annotations: fromGit},
	} {
		t.Run(name, func(t *testing.T) {
			w := started(t)
			e := w.running("shop")
			e.Annotations, e.Spec.Person = tc.annotations, tc.person
			after := func(reason xpv2.ConditionReason, d time.Duration, want string) {
				t.Helper()
				e.Status.SetConditions(xpv2.Condition{
					Type: steading.ConditionRestored, Status: corev1.ConditionTrue, Reason: reason, Message: logLine, LastTransitionTime: metav1.Unix(1, 0),
				})
				w.put(e)
				w.run(d)
				if got := strings.Join(w.news(), "\n"); !strings.Contains(got, want) || (got == "") != (want == "") || strings.Contains(got, logLine) {
					t.Errorf("after %s with %s: got %q, want %q", d, reason, got, want)
				}
			}
			after(tc.reason, 9*time.Minute, "")
			after(tc.reason, 5*time.Minute, tc.want)
			if tc.want != "" {
				after(steading.ReasonRestored, 10*time.Minute, "Solved: shop: ")
			}
		})
	}
}

func TestTheMetricCountsTheProblemsOfATenantWithoutNotifications(t *testing.T) {
	for topic, tc := range incidents() {
		if topic == problem.StoreNearlyFull || topic == problem.RecoveryKitLate { // provider-backup has metrics for these.
			continue
		}
		w, registry := newWorld(t), prometheus.NewPedanticRegistry()
		w.tenant.Spec.Notifications = nil
		w.put(w.tenant)
		tc.cause(w)
		registry.MustRegister(collector{w.api, w.api.Clock})
		families, err := registry.Gather()
		if err != nil || len(families) != 1 || len(families[0].GetMetric()) != 1 {
			t.Fatalf("%s: got %v and the error %v", topic, families, err)
		}
		m := families[0].GetMetric()[0]
		if labels := m.GetLabel(); labels[0].GetValue() != string(topic) || labels[1].GetValue() != "acme" || m.GetGauge().GetValue() != 1 {
			t.Errorf("%s: got %v", topic, m)
		}
	}
}

func TestACredentialsExpiryIsSentTwice(t *testing.T) {
	w := started(t)
	invite("login:deploy", 40*day, true)(w)
	for _, step := range []struct{ days, want int }{{9, 0}, {2, 1}, {21, 0}, {2, 1}, {30, 0}} {
		w.runEvery(3*time.Hour, time.Duration(step.days)*day)
		if got := w.news(); len(got) != step.want {
			t.Errorf("by %s: got %q, want %d messages", w.api.Clock.Now(), got, step.want)
		}
	}
}

func TestANormalWeekSendsOnlyTheCrashOfAnOwnersEnvironment(t *testing.T) {
	w := started(t)
	create := func(name, person string) *steading.Environment {
		e := w.running(name)
		e.Spec.Person, e.Annotations = person, map[string]string{names.AnnotationUpBy: cmp.Or(person, "olga")}
		w.put(e)
		return e
	}
	staging, demo, feature, fixtures := create("staging", ""), create("demo", ""), create("feature", "mia"), create("fixtures", "mia")
	demo.Spec.ExpireAfter, feature.Spec.ExpireAfter = "1d", "2d"
	w.announceExpiry(demo, day)
	w.announceExpiry(feature, 2*day)
	for _, event := range []func(){
		func() { w.crash(feature); w.must(w.api.Delete(w.Context(), demo)) },
		func() {
			w.must(w.api.Delete(w.Context(), feature))
			w.setBackupProblems(steading.BackupProblem{Environment: fixtures.Name, Reason: "BundleShrunk"})
		},
		func() {
			staging.Status.SetConditions(failing(steading.ConditionDeployed, steading.ReasonRolledBack))
			w.put(staging)
		},
		func() { w.repair(staging); create("copy", "mia") },
		func() { fixtures.Status.Power = steading.PowerStopped; w.put(fixtures) },
	} {
		w.runEvery(time.Hour, 23*time.Hour)
		event()
		w.run(30 * time.Minute)
	}
	w.want()
	w.crash(staging)
	w.runEvery(time.Hour, 2*day)
	if got := w.news(); len(got) != 1 || !strings.Contains(got[0], crashLine) {
		t.Errorf("got %q, want only the crash of staging", got)
	}
}

func TestWhatNeedsNoPersonIsNotSent(t *testing.T) {
	failedAndExpiring := func(edit func(*steading.Environment)) func(*world) {
		return func(w *world) {
			e := w.running("shop")
			edit(e)
			w.crash(e)
			w.expireIn(e, time.Hour)
		}
	}
	for name, cause := range map[string]func(*world){
		"a developer's own crash": func(w *world) {
			e := w.running("shop")
			e.Spec.Person = "ada"
			w.crash(e)
		},
		"a preview":              failedAndExpiring(func(e *steading.Environment) { e.Annotations = map[string]string{names.AnnotationPullRequest: "7"} }),
		"an agent's environment": failedAndExpiring(func(e *steading.Environment) { e.Labels = map[string]string{names.LabelAgent: "grant"} }),
		"a builder":              failedAndExpiring(func(e *steading.Environment) { e.Spec.Builder = &steading.Builder{} }),
		"never deployed":         failedAndExpiring(func(e *steading.Environment) { e.Status.DeployedVersion, e.Status.Context = "", nil }),
		"smaller data of a developer": func(w *world) {
			personalEnvironmentWith(steading.ConditionListening, steading.ReasonNotListening)(w)
			w.setBackupProblems(steading.BackupProblem{Environment: "shop", Reason: "BundleShrunk"})
		},
		"a developer's failed clone":   personalEnvironmentWith(steading.ConditionRestored, steading.ReasonRestoreFailed),
		"an owner's failed up":         sharedEnvironmentWith(steading.ConditionDeployed, steading.ReasonRolledBack, map[string]string{names.AnnotationUpBy: "ada"}),
		"a change that is rolled back": personalEnvironmentWith(steading.ConditionDeployed, steading.ReasonRolledBack),
		"no backup schedule":           backupProblem("", "NoSchedule"),
		"a Context that is checked":    contextWith(failing(steading.ConditionReachable, steading.ReasonPendingDecision)),
		"another tenant's invitation":  invite("login:deploy", day, false),
		"a store with free space":      backupConfigWith(func(*backupv1.ClusterProviderConfig) {}),
	} {
		w := started(t)
		cause(w)
		w.run(30 * time.Minute)
		if got := w.news(); len(got) > 0 {
			t.Errorf("%s: got %s", name, strings.Join(got, "\n"))
		}
	}
}
