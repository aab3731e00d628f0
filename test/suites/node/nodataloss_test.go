//go:build node

package node

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/google/go-containerregistry/pkg/name"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/mutate"
	"github.com/google/go-containerregistry/pkg/v1/remote"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/local/blockvolumes"
	"github.com/steading-dev/steading/test/harness"
	"github.com/steading-dev/steading/test/harness/databases"
	"github.com/steading-dev/steading/test/harness/needs"
)

// plainStack has no setting for Steading. Its services run the commands of their images.
const plainStack = `services:
  web: {image: "%s", ports: ["80"], volumes: ["uploads:/uploads", "./pages:/pages"]}
  cache: {image: "%s"}
volumes: {uploads: {}}
`

// onBlockVolumes is the line of a Tenant's spec that gives its environments block volumes.
const onBlockVolumes = "\n  classes: {allowed: [" + blockvolumes.ClassName + "], default: " + blockvolumes.ClassName + "}"

// offerStorageClass adds a class that selects the StorageClass of the same name, until the test ends.
func offerStorageClass(t *testing.T, name string) {
	t.Helper()
	settings := &runtimev1.ClusterProviderConfig{ObjectMeta: metav1.ObjectMeta{Name: names.DefaultProviderConfig}}
	harness.Set(t, &suite, settings, func(c *runtimev1.ClusterProviderConfig) {
		c.Spec.Classes = append(c.Spec.Classes, runtimev1.Class{Name: name, ClassSettings: runtimev1.ClassSettings{StorageClassName: name}})
	})
}

// testTheDefaultsLoseNoData uses only the README's claims and a plain compose file. A scheduled backup and a clone must leave all data in
// their source, and a deleted environment must get its volumes and bind mounts back. The volumes are block devices with ext4, as on most
// clusters.
func testTheDefaultsLoseNoData(t *testing.T) {
	const tenant = "defaults"
	needs.LoopDevices(t)
	offerStorageClass(t, blockvolumes.ClassName)
	dir, server := t.TempDir(), pushWebServer(t)
	readme, err := os.ReadFile("../../../README.md")
	must(t, err)
	claims := regexp.MustCompile("(?s)```yaml\n(.*?)```").FindSubmatch(readme)[1]
	must(t, os.MkdirAll(filepath.Join(dir, "shop", "pages"), 0o750))
	for file, text := range map[string]string{
		"claims.yaml":       strings.NewReplacer("acme", tenant, "nginx:1.28", server, "\n  quota:", onBlockVolumes+"\n  quota:").Replace(string(claims)),
		"shop/compose.yaml": fmt.Sprintf(plainStack, server, databases.PushRedis(t, suite.Registry.Host())),
		"shop/pages/start":  "welcome\n",
	} {
		must(t, os.WriteFile(filepath.Join(dir, file), []byte(text), 0o600))
	}
	user := func(lines string, texts ...string) {
		t.Helper()
		typed(t, fmt.Sprintf("cd %[1]s/shop; export XDG_CACHE_HOME=%[1]s XDG_CONFIG_HOME=%[1]s\n", dir)+lines, texts...)
	}

	// The Environment can be created only once the Tenant has its namespace.
	user(`timeout 300 sh -c 'until kubectl apply -f ../claims.yaml; do sleep 1; done'
git init --quiet && git add .
kubectl steading manifest defaults/shop --cpu 400m --memory 512Mi -o ../shop.yaml
kubectl apply -n tenant-defaults -f ../shop.yaml`)
	blog, shop := harness.Environment(tenant, "blog"), harness.Environment(tenant, "shop")
	suite.WaitFor(t, blog, "ready", harness.Ready)
	suite.WaitFor(t, shop, "ready", harness.Ready)
	user(`kubectl steading exec defaults/blog -- sh -c 'echo draft >/post'
kubectl steading exec defaults/shop web -- sh -c 'echo photo >/uploads/file; echo minutes >/pages/file; echo orders >/file'
kubectl steading exec defaults/shop cache -- redis-cli set session alive`, "OK")

	// Move the nightly backups to the next minute.
	written := time.Now()
	nightly := &steading.EnvironmentBackup{Schedule: written.UTC().Add(70 * time.Second).Format("4 15 * * *")}
	for _, e := range []*steading.Environment{blog, shop} {
		harness.Change(t, &suite, e, func(e *steading.Environment) { e.Spec.Backup = nightly })
	}
	awaitScheduledBackup(t, blog, written)
	awaitScheduledBackup(t, shop, written)
	user(`kubectl steading exec defaults/blog -- cat /post
kubectl steading delete defaults/blog --yes --skip-backup`, "draft")

	user("kubectl steading clone defaults/shop copy")
	user("kubectl steading exec defaults/copy web -- grep ' /uploads ' /proc/mounts", "/dev/loop", "ext4")
	user("kubectl steading exec defaults/copy web -- cat /uploads/file /pages/file", "photo\nminutes\n")
	user("kubectl steading exec defaults/shop web -- cat /uploads/file /pages/file /file", "photo\nminutes\norders\n")
	user("kubectl steading exec defaults/shop cache -- redis-cli get session", "alive")

	// Only the last backup has these writes.
	user(`kubectl steading exec defaults/shop web -- sh -c 'echo last >>/uploads/file; echo last >>/pages/file'
kubectl steading delete defaults/copy --yes --skip-backup
kubectl delete -n tenant-defaults -f ../shop.yaml --timeout 10m
kubectl steading clone defaults/shop shop`)
	user("kubectl steading exec defaults/shop web -- cat /uploads/file /pages/file /pages/start", "photo\nlast\nminutes\nlast\nwelcome\n")
	user("kubectl steading delete defaults/shop --yes --skip-backup")
}

// pushWebServer pushes an image that serves port 80 as its first process, as nginx does, and returns its reference.
func pushWebServer(t *testing.T) string {
	t.Helper()
	source, err := name.NewTag(suite.Registry.Host() + "/local/busybox:1")
	must(t, err)
	image, err := remote.Image(source)
	must(t, err)
	image, err = mutate.Config(image, v1.Config{Cmd: []string{"httpd", "-f", "-p", "80"}, Env: []string{"PATH=/bin"}})
	must(t, err)
	tag := source.Registry.Repo("local", "httpd").Tag("1")
	must(t, remote.Write(tag, image))
	return tag.String()
}

// awaitScheduledBackup waits for a scheduled backup that has the data as of a later time, and expects that it has frozen the environment.
func awaitScheduledBackup(t *testing.T, e *steading.Environment, after time.Time) {
	t.Helper()
	harness.Eventually(t, "a scheduled backup of "+e.Name, func(ctx context.Context) error {
		exports := &backupv1.TenantExportList{}
		if err := suite.Admin.List(ctx, exports, client.InNamespace(e.Namespace)); err != nil {
			return err
		}
		var seen []string
		for _, x := range exports.Items {
			seen = append(seen, x.Name+": "+x.Status.Message)
			for _, b := range x.Status.Environments {
				if b.Name != e.Name || !b.Scheduled || !b.Good() || !b.DataAt.After(after) {
					continue
				}
				if b.Restarted != "" || b.FrozenMilliseconds == 0 || !b.Consistent() {
					t.Errorf("the backup has not frozen %s: %+v", e.Name, b)
				}
				return nil
			}
		}
		return fmt.Errorf("the backups are %q", seen)
	})
}
