//go:build node && long

package node

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/minio/minio-go/v7"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/local"
	"github.com/steading-dev/steading/local/s3"
	"github.com/steading-dev/steading/test/harness"
	"github.com/steading-dev/steading/test/harness/bundles"
	"github.com/steading-dev/steading/test/scenarios/backups"
)

// withHooksAndBucket returns an edit that adds backup hooks and an external bucket to the shop. The worker's hook enters a maintenance
// mode, which is recorded on its volume. While the file "slow" exists, the hook enters maintenance repeatedly and never finishes. The
// database's hook changes the data in the environment named "copy", and fails in the environment named "broken".
func withHooksAndBucket(server *s3.Server) func(*steading.EnvironmentSpec) {
	sh := func(script string) []string { return []string{"sh", "-ec", script} }
	return func(spec *steading.EnvironmentSpec) {
		db, worker := &spec.Services[0], &spec.Services[2]
		spec.Network = nil
		spec.Size = steading.MustResources("1", "2Gi", "6Gi")
		db.Hooks = &steading.Hooks{AfterRestore: sh(`sql() { PGPASSWORD=$POSTGRES_PASSWORD psql -h 127.0.0.1 -U app -c "$1"; }
case $STEADING_NEW_ENVIRONMENT in copy) sql "INSERT INTO runs VALUES (2)";; broken) echo "no way with $POSTGRES_PASSWORD" >&2; exit 3;; esac`)}
		worker.Hooks = &steading.Hooks{
			BeforeBackup: sh(`: >/out/maintenance; while [ -e /out/slow ]; do : >/out/maintenance; psql -h shop_db -U app -c "SELECT pg_sleep(0.2)"; done`),
			AfterBackup:  sh(`[ ! -e /out/maintenance ] || echo left >>/out/log; rm -f /out/maintenance /out/slow`),
			AfterRestore: sh(`echo "$STEADING_RESTORE $STEADING_OLD_ENVIRONMENT $STEADING_NEW_ENVIRONMENT $STEADING_NEW_VERSION" >>/out/log; [ -O /out/page ]`),
		}
		worker.Env = append(worker.Env,
			steading.ServiceVariable{Name: "AWS_ACCESS_KEY_ID", Value: server.AccessKeyID},
			steading.ServiceVariable{Name: "AWS_SECRET_ACCESS_KEY", Value: server.SecretAccessKey})
		worker.Stores = []steading.Store{{
			Name: "uploads", Recipe: "s3", Options: map[string]string{"endpoint": server.Endpoint, "bucket": "uploads", "prefix": "{environment}", "size": "1Gi"},
		}}
	}
}

// A hookedShop is a shop environment with backup hooks, an external bucket, and a first backup.
type hookedShop struct {
	backups.Destination
	e       *steading.Environment
	objects *bundles.Objects
	export  *backupv1.TenantExport
}

// TestHooksAndBuckets takes an environment with hooks and an external bucket through a backup, a killed provider, a restore of its tenant,
// and three clones.
func TestHooksAndBuckets(t *testing.T) {
	beginLong(t)
	d := backups.Started(t, &suite)
	server := startS3(t)
	objects, err := bundles.ObjectsAt(server.Endpoint, server.AccessKeyID, server.SecretAccessKey)
	must(t, err)
	must(t, objects.MakeBucket(t.Context(), "uploads", minio.MakeBucketOptions{}))
	must(t, objects.Write(t.Context(), "uploads", "shop/logo.png", "logo"))
	s := newShop(t, "hooked", withHooksAndBucket(server))
	s.await(steading.PowerRunning)
	h := hookedShop{Destination: d, e: s.e, objects: objects, export: backups.NewExport("first", s.e)}
	h.Run(t, h.export, backupv1.Complete)
	h.AwaitResumed(t, h.e)
	if first := h.export.Status.Environments[0]; first.Attempts != 1 || h.export.Status.Message != "" {
		t.Errorf("the export is %+v", first)
	}
	h.want(t, h.e, "left 1", "shop/logo.png")

	t.Run("a killed provider leaves no maintenance", h.outlivesItsProvider)
	t.Run("the tenant is restored", h.isRestored)
	t.Run("a clone gets its own data", h.isCloned)
	t.Run("a clone whose hook fails stays shut", func(t *testing.T) {
		h.staysShut(t, h.claim(t, "broken"), "hook afterRestore of db failed: exit code 3: no way with [redacted]")
	})
	t.Run("a clone that shares the bucket stays shut", func(t *testing.T) {
		clone := h.claim(t, "sharing")
		clone.Spec.Services[2].Stores[0].Options["prefix"] = "shop"
		h.staysShut(t, clone, "which environment shop uses too")
	})
}

// want expects the worker to be out of maintenance mode, its log and page to match logAndPage, and the bucket to have the given keys.
func (h hookedShop) want(t *testing.T, e *steading.Environment, logAndPage, keys string) {
	t.Helper()
	files := shop{t, e}.must("worker", "sh", "-c", "cd /out && echo * && cat log page")
	if have, want := strings.Join(strings.Fields(files), " "), "log page "+logAndPage; have != want {
		t.Errorf("%s has %q, want %q", e.Name, have, want)
	}
	all, err := h.objects.Describe(t.Context(), "uploads")
	must(t, err)
	if have := strings.Join(slices.Sorted(maps.Keys(all)), " "); have != keys {
		t.Errorf("the bucket has %q, want %q", have, keys)
	}
}

func (h hookedShop) outlivesItsProvider(t *testing.T) {
	s := shop{t, h.e}
	s.must("worker", "sh", "-c", ": >/out/slow; : >/out/log")
	killed := backups.NewExport("killed", h.e)
	suite.Create(t, killed)
	harness.Eventually(t, "the hook runs", func(context.Context) error {
		if out, err := s.run("worker", "sh", "-c", "echo /out/*"); err != nil || !strings.Contains(out, "maintenance") {
			return errors.Join(fmt.Errorf("the worker has %s", out), err)
		}
		return nil
	})
	must(t, suite.Admin.DeleteAllOf(t.Context(), &corev1.Pod{}, client.InNamespace(local.CrossplaneNamespace),
		client.MatchingLabels{"app.kubernetes.io/name": names.ProviderRuntime}, client.GracePeriodSeconds(0)))
	h.Await(t, killed, backupv1.Complete)
	h.AwaitResumed(t, h.e)
	h.want(t, h.e, "left left 1", "shop/logo.png") // Both backup attempts have left maintenance mode.
}

func (h hookedShop) isRestored(t *testing.T) {
	must(t, h.objects.Write(t.Context(), "uploads", "shop/later", "later"))
	suite.PluginUser(t, "olga", "steading:operators").Want(t, "restore --all hooked --from first --restore-external-buckets", 0,
		"hooked: restored shop", "To undo this", " --restore-external-buckets")
	if paused := harness.Get(t, &suite, h.e).Status.GetCondition(steading.ConditionPaused); paused.Status == corev1.ConditionTrue {
		t.Errorf("the command has ended, and the environment is %s", paused.Message)
	}
	h.AwaitResumed(t, h.e)
	h.want(t, h.e, "left restore shop shop 15 1", "shop/logo.png")
}

// claim returns the Environment claim of a cloned environment.
func (h hookedShop) claim(t *testing.T, name string) *steading.Environment {
	t.Helper()
	clone := backups.ClaimOf(t, h.export)
	clone.Name = name
	return clone
}

func (h hookedShop) isCloned(t *testing.T) {
	clone := h.claim(t, "copy")
	clone.Spec.From.RestoreExternalBuckets = true
	h.Run(t, clone, backupv1.Complete)
	shop{t, clone}.await(steading.PowerRunning)
	h.want(t, clone, "left clone shop copy 15 2", "copy/logo.png shop/logo.png") // The clone's worker has counted the row that the hook added.
	suite.Delete(t, clone)
}

func (h hookedShop) staysShut(t *testing.T, clone *steading.Environment, why string) {
	t.Helper()
	h.Run(t, clone, backupv1.Failed, why)
	if clone.Status.Power == steading.PowerRunning {
		t.Errorf("%s runs", clone.Name)
	}
	suite.Delete(t, clone)
}
