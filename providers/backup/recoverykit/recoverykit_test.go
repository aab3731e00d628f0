package recoverykit

import (
	"bytes"
	"context"
	"errors"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"filippo.io/age"
	"github.com/google/go-cmp/cmp"
	dto "github.com/prometheus/client_model/go"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/bundle"
	"github.com/steading-dev/steading/providers/backup/catalog"
	"github.com/steading-dev/steading/providers/backup/recovery"
	"github.com/steading-dev/steading/providers/internal/tenantrefs"
	"github.com/steading-dev/steading/test/fakes/apiserver"
	"github.com/steading-dev/steading/test/fakes/backupdestination"
	"github.com/steading-dev/steading/test/fakes/s3memory"
)

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

// A world is a test platform that writes a kit every six hours, and retains the last two kits and two daily kits. Its clock starts at
// midnight.
type world struct {
	*testing.T
	api      *apiserver.Server
	bucket   *s3memory.Bucket
	config   *v1alpha1.ClusterProviderConfig
	identity *age.X25519Identity
	// full causes the bucket to reject writes.
	full bool
}

func newWorld(t *testing.T) *world {
	t.Helper()
	w := &world{T: t, identity: must(age.GenerateX25519Identity()), config: &v1alpha1.ClusterProviderConfig{}}
	w.bucket = s3memory.Start(t, func(_ string, apply func() error) error {
		if w.full {
			return errors.New("the bucket is full")
		}
		return apply()
	})
	w.api = apiserver.New(t, backupdestination.Objects(t, w.bucket)...)
	w.configure(&v1alpha1.RecoveryKit{Recipients: []string{w.identity.Recipient().String()}, Schedule: "0 */6 * * *", Keep: &steading.Retention{Last: 2, Daily: 2}})
	return w
}

var defaultConfig = client.ObjectKey{Name: names.DefaultProviderConfig}

func (w *world) configure(k *v1alpha1.RecoveryKit) {
	must(0, w.api.Get(w.Context(), defaultConfig, w.config))
	w.config.Spec.RecoveryKit = k
	must(0, w.api.Update(w.Context(), w.config))
}

// collect returns a kit that contains the provider's config and its Secrets.
func (w *world) collect(ctx context.Context) (*recovery.Kit, error) {
	k, secrets := &recovery.Kit{Version: 1}, &corev1.SecretList{}
	add := func(o client.Object) {
		item := &unstructured.Unstructured{Object: must(runtime.DefaultUnstructuredConverter.ToUnstructured(o))}
		item.SetGroupVersionKind(must(w.api.GroupVersionKindFor(o)))
		k.Items = append(k.Items, item)
	}
	add(w.config)
	err := w.api.List(ctx, secrets)
	for _, s := range secrets.Items {
		add(&s)
	}
	return k, err
}

// after advances the clock and reconciles. Each reconcile simulates a restart of the provider.
func (w *world) after(d time.Duration) (*v1alpha1.RecoveryKitStatus, time.Duration) {
	w.api.Clock.Step(d)
	s := saver{client: w.api, catalogs: &catalog.Catalogs{Client: w.api}, clock: w.api.Clock, collect: w.collect}
	result := must(s.Reconcile(w.Context(), reconcile.Request{NamespacedName: defaultConfig}))
	w.config = &v1alpha1.ClusterProviderConfig{}
	must(0, w.api.Get(w.Context(), defaultConfig, w.config))
	return w.config.Status.RecoveryKit, result.RequeueAfter
}

// want expects exactly the kits that were written at these offsets from the clock's start time.
func (w *world) want(times ...time.Duration) {
	w.Helper()
	var want []string
	for _, d := range times {
		want = append(want, names.Kit(apiserver.Start.Add(d)))
	}
	if diff := cmp.Diff(want, slices.Sorted(maps.Keys(w.bucket.Objects()))); diff != "" {
		w.Errorf("-want, +got:\n%s", diff)
	}
}

// wantMeasured expects the metrics to report these offsets from the start.
func (w *world) wantMeasured(last, next time.Duration) {
	w.Helper()
	var gotLast, gotNext dto.Metric
	must(0, errors.Join(lastSuccess.Write(&gotLast), due.Write(&gotNext)))
	since := func(m *dto.Metric) time.Duration {
		return time.Unix(int64(m.GetGauge().GetValue()), 0).Sub(apiserver.Start)
	}
	if since(&gotLast) != last || since(&gotNext) != next {
		w.Errorf("the metrics say %s and %s, want %s and %s", since(&gotLast), since(&gotNext), last, next)
	}
}

func TestKitsAreWrittenOnScheduleAndExpire(t *testing.T) {
	w := newWorld(t)
	status, _ := w.after(0)
	k := must(recovery.Read(bytes.NewReader(w.bucket.Objects()[status.Newest]), []age.Identity{w.identity}))
	must(recovery.OpenDestination(t.Context(), k, ""))
	version := w.config.ResourceVersion
	if _, again := w.after(5*time.Hour + 30*time.Minute); again != 30*time.Minute || w.config.ResourceVersion != version {
		t.Errorf("the next reconcile is in %s, and the status went from version %s to %s", again, version, w.config.ResourceVersion)
	}
	w.want(0)
	w.after(30 * time.Minute)
	for range 6 {
		w.after(6 * time.Hour)
	}
	w.want(18*time.Hour, 36*time.Hour, 42*time.Hour)
	w.wantMeasured(42*time.Hour, 48*time.Hour)

	w.configure(nil)
	if status, _ := w.after(24 * time.Hour); status != nil {
		t.Errorf("without a schedule the status is %+v", status)
	}
	w.want(18*time.Hour, 36*time.Hour, 42*time.Hour)
}

func TestAKitStaysDueUntilItIsWritten(t *testing.T) {
	w := newWorld(t)
	w.after(0)
	w.full = true
	if status, again := w.after(13 * time.Hour); !strings.Contains(status.Failure, "cannot write") || again != retry {
		t.Errorf("the status is %+v, and the next try in %s", status, again)
	}
	w.wantMeasured(0, 6*time.Hour)
	w.full = false
	if status, _ := w.after(time.Hour); status.Failure != "" {
		t.Errorf("the status is %+v", status)
	}
	w.wantMeasured(14*time.Hour, 18*time.Hour)
}

func TestANewRecipientOrALostKitIsNotWaitedFor(t *testing.T) {
	w := newWorld(t)
	w.after(0)
	rotated := must(age.GenerateX25519Identity())
	w.configure(&v1alpha1.RecoveryKit{Recipients: []string{rotated.Recipient().String()}, Schedule: "@daily"})
	status, _ := w.after(time.Minute)
	must(recovery.Read(bytes.NewReader(w.bucket.Objects()[status.Newest]), []age.Identity{rotated}))

	b := must((&catalog.Catalogs{Client: w.api}).PlatformBucket(t.Context(), w.config.Spec.Destination))
	must(0, b.Delete(t.Context(), status.Newest))
	w.after(time.Minute)
	w.want(0, 2*time.Minute)
}

func TestARebuiltPlatformKeepsTheKitsOfTheLostPlatform(t *testing.T) {
	w := newWorld(t)
	lost := []time.Duration{-100 * time.Hour, -99 * time.Hour, -98 * time.Hour}
	for _, d := range lost {
		w.bucket.Put(map[string][]byte{names.Kit(apiserver.Start.Add(d)): {0}})
	}
	w.after(time.Minute)
	w.want(lost...)
	w.after(6*time.Hour - time.Minute)
	w.want(-98*time.Hour, 6*time.Hour)
}

func TestTheFirstKitOfARecoveredPlatformFollowsItsRecovery(t *testing.T) {
	for name, lost := range map[string][]time.Duration{"KitsInTheBucket": {-100 * time.Hour}, "KitFromAFile": nil} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			for _, d := range lost {
				w.bucket.Put(map[string][]byte{names.Kit(apiserver.Start.Add(d)): {0}})
			}
			annotate := func(key string) {
				metav1.SetMetaDataAnnotation(&w.config.ObjectMeta, key, w.api.Clock.Now().Format(time.RFC3339))
				must(0, w.api.Update(t.Context(), w.config))
			}
			w.api.Clock.Step(24 * time.Hour) // The recovery enables kits a day after the installation.
			annotate(recovery.AnnotationRecoveredAt)
			w.after(10 * time.Minute)
			annotate(recovery.AnnotationFinishedAt)
			w.after(0)
			w.want(lost...)
			w.after(settleTime)
			w.after(time.Hour)
			w.want(append(lost, 24*time.Hour+10*time.Minute+settleTime)...)
		})
	}
}

func TestInvalidKitSettingsAreReported(t *testing.T) {
	w := newWorld(t)
	keys := &corev1.Secret{}
	must(0, w.api.Get(t.Context(), client.ObjectKey{Namespace: names.SystemNamespace, Name: "keys"}, keys))
	for want, k := range map[string]v1alpha1.RecoveryKit{
		"would be inside the kit":     {Recipients: []string{must(bundle.ParseKeys(keys.Data)).Recipient()}, Schedule: "@daily"},
		"not an age public key":       {Recipients: []string{"age1typo"}, Schedule: "@daily"},
		"not a valid cron expression": {Recipients: w.config.Spec.RecoveryKit.Recipients, Schedule: "nightly"},
	} {
		w.configure(&k)
		if status, _ := w.after(time.Minute); !strings.Contains(status.Failure, want) || status.Next.After(apiserver.Start.Add(time.Minute)) {
			t.Errorf("the status is %+v, want it due with %q", status, want)
		}
	}
	w.want()
}

func TestATenantsNamespaceIsOpenOnlyWhileItIsRead(t *testing.T) {
	w := newWorld(t)
	access := temporaryAccess(tenantrefs.Permissions{Provider: names.ProviderBackup, Client: w.api, Reader: w.api, Uncached: w.api})
	bound := func() error {
		return w.api.Get(t.Context(), client.ObjectKey{Namespace: "tenant-acme", Name: names.KitSecrets}, &rbacv1.RoleBinding{})
	}
	broken := errors.New("the listing fails")
	if err := access(t.Context(), "acme", func() error { must(0, bound()); return broken }); !errors.Is(err, broken) || bound() == nil {
		t.Errorf("got %v, and then for the binding %v", err, bound())
	}
	if err := access(t.Context(), "homeless", func() error { return broken }); err != nil {
		t.Errorf("a tenant without a namespace keeps the others from being saved: %v", err)
	}
}
