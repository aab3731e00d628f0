//go:build node && long

package node

import (
	"context"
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
	"github.com/steading-dev/steading/test/backups"
	"github.com/steading-dev/steading/test/bundles"
	"github.com/steading-dev/steading/test/harness"
)

// withHooksAndBucket gives the shop's worker a maintenance mode on its volume, and a bucket outside. While the file slow exists, the
// maintenance begins again and again and the hook never ends. The database changes its data in the environment called copy, and fails
// in the one called broken.
func withHooksAndBucket(d backups.Destination) func(*steading.EnvironmentSpec) {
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
			steading.ServiceVariable{Name: "AWS_ACCESS_KEY_ID", Value: d.AccessKeyID}, steading.ServiceVariable{Name: "AWS_SECRET_ACCESS_KEY", Value: d.SecretAccessKey})
		worker.Stores = []steading.Store{{
			Name: "uploads", Recipe: "s3", Options: map[string]string{"endpoint": d.Endpoint, "bucket": "uploads", "prefix": "{environment}", "size": "1Gi"},
		}}
	}
}

// TestHooksAndBuckets takes a stack with both through a backup, a killed provider, three clones and a restore of its tenant.
func TestHooksAndBuckets(t *testing.T) {
	beginLong(t)
	d, ctx := backups.Started(t, &suite), t.Context()
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	objects, err := bundles.ObjectsAt(d.Endpoint, d.AccessKeyID, d.SecretAccessKey)
	must(err)
	must(objects.MakeBucket(ctx, "uploads", minio.MakeBucketOptions{}))
	must(objects.Write(ctx, "uploads", "shop/logo.png", "logo"))
	want := func(s shop, files, keys string) {
		t.Helper()
		all, err := objects.Describe(ctx, "uploads")
		must(err)
		have := strings.Join(strings.Fields(s.must("worker", "sh", "-c", "cd /out && echo *: && cat log page")), " ")
		if haveKeys := strings.Join(slices.Sorted(maps.Keys(all)), " "); have != files || haveKeys != keys {
			t.Errorf("%s has %q and the objects %q, want %q and %q", s.e.Name, have, haveKeys, files, keys)
		}
	}
	s := newShop(t, "hooked", withHooksAndBucket(d))
	s.await(steading.PowerRunning)
	export := backups.NewExport("first", s.e)
	d.Run(t, export, backupv1.Complete)
	d.AwaitResumed(t, s.e)
	if first := export.Status.Environments[0]; first.Attempts != 1 || export.Status.Message != "" {
		t.Errorf("the export is %+v", first)
	}
	want(s, "log page: left 1", "shop/logo.png")

	cloneAs := func(name string, edit func(*steading.EnvironmentSpec), phase backupv1.Phase, words ...string) shop {
		clone := shop{t, backups.ClaimOf(t, export)}
		clone.e.Name = name
		edit(&clone.e.Spec)
		d.Run(t, clone.e, phase, words...)
		return clone
	}
	clone := cloneAs("copy", func(spec *steading.EnvironmentSpec) { spec.From.RestoreExternalBuckets = true }, backupv1.Complete)
	clone.await(steading.PowerRunning)
	want(clone, "log page: left clone shop copy 15 2", "copy/logo.png shop/logo.png") // Its worker has counted the hook's row.
	suite.Delete(t, clone.e)
	for name, says := range map[string]string{"broken": "hook afterRestore of db failed: exit code 3: no way with [redacted]", "sharing": "which environment shop uses too"} {
		shut := cloneAs(name, func(spec *steading.EnvironmentSpec) {
			if name == "sharing" {
				spec.Services[2].Stores[0].Options["prefix"] = "shop"
			}
		}, backupv1.Failed, says)
		if shut.e.Status.Power == steading.PowerRunning {
			t.Errorf("%s runs", name)
		}
		suite.Delete(t, shut.e)
	}

	must(objects.Write(ctx, "uploads", "shop/later", "later"))
	suite.PluginUser(t, "olga", "steading:operators").Want(t, "restore --all hooked --restore-external-buckets", 0,
		"hooked: restored shop", "To undo this", " --restore-external-buckets")
	d.AwaitResumed(t, s.e)
	want(s, "log page: left restore shop shop 15 1", "copy/logo.png shop/logo.png")

	s.must("worker", "sh", "-c", ": >/out/slow; : >/out/log")
	killed := backups.NewExport("killed", s.e)
	suite.Create(t, killed)
	harness.Eventually(t, "the hook runs", func(context.Context) error {
		if out, err := s.run("worker", "cat", "/out/maintenance"); err != nil {
			return fmt.Errorf("%s: %w", out, err)
		}
		return nil
	})
	must(suite.Admin.DeleteAllOf(ctx, &corev1.Pod{}, client.InNamespace(local.CrossplaneNamespace),
		client.MatchingLabels{"app.kubernetes.io/name": names.ProviderRuntime}, client.GracePeriodSeconds(0)))
	d.Await(t, killed, backupv1.Complete)
	d.AwaitResumed(t, s.e)
	want(s, "log page: left left 1", "copy/logo.png shop/logo.png")
}
