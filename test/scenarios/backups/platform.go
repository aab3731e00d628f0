package backups

import (
	"context"
	"errors"
	"sync"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/local/platform"
	"github.com/steading-dev/steading/test/harness"
)

const storeNetwork = "192.0.2.0/24"

var (
	// preparing is locked while a test prepares the platform.
	preparing     sync.Mutex
	chartsOffered bool
)

// prepare adds a bucket, Steading's charts and the backup configuration to the platform, if they are missing. From then on, every update of
// an environment begins with an export. Nothing else is exported unless a tenant requests it.
func prepare(t *testing.T) Destination {
	t.Helper()
	preparing.Lock()
	defer preparing.Unlock()
	if suite.Store == nil {
		must(t, suite.StartBackups(context.WithoutCancel(t.Context())))
	}
	if !chartsOffered {
		offerCharts(t)
		chartsOffered = true
	}
	harness.Eventually(t, "backups are configured", configureBucket)
	return Started(t, suite)
}

// offerCharts publishes Steading's charts next to the charts that the platform already uses, so that the platform's configuration need not
// change.
func offerCharts(t *testing.T) {
	t.Helper()
	runtime := harness.Get(t, suite, &runtimev1.ClusterProviderConfig{ObjectMeta: metav1.ObjectMeta{Name: names.DefaultProviderConfig}})
	for name, template := range map[string]string{"database": database, "cache": cache, "locker": locker, "archive": archive} {
		harness.PushChart(t, names.ComponentChart(runtime.Spec.Components[0].Prefix, name), name, "1.0.0", template)
	}
}

func config() *backupv1.ClusterProviderConfig {
	return &backupv1.ClusterProviderConfig{ObjectMeta: metav1.ObjectMeta{Name: names.DefaultProviderConfig}}
}

func configureBucket(ctx context.Context) error {
	c := config()
	_, err := controllerutil.CreateOrUpdate(ctx, suite.Admin, c, func() error {
		if c.DeletionTimestamp != nil {
			return errors.New("the config of an earlier story is still being deleted")
		}
		d := &c.Spec.Destination
		d.Endpoint, d.Bucket = suite.Store.Endpoint, suite.Store.Bucket
		d.CredentialsSecretRef.Name = platform.BackupStore
		d.UnitNetworks = []string{storeNetwork}
		c.Spec.KeysSecretRef.Name = platform.BackupKeys
		c.Spec.MaxConcurrent = 20
		return nil
	})
	return err
}
