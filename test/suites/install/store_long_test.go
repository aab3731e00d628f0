//go:build node && long

package install

import (
	"bytes"
	"net"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"filippo.io/age"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/dynamic"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/local/s3"
	"github.com/steading-dev/steading/providers/backup/recovery"
	"github.com/steading-dev/steading/test/harness/browser"
)

const (
	// reinstall installs the platform without a tenant, which comes from the backups.
	reinstall = "kubectl steading install --yes --skip-proof --zone " + zone
	// awaitDev waits for the environment dev, and prints its data.
	awaitDev = "kubectl wait -n tenant-acme environment/dev --for=condition=Ready --timeout=10m; " + inDev + "'cat ~/note'"
	inDev    = "kubectl steading exec acme/dev -- sh -c "
	storeURL = "http://" + names.ObjectStoreHost + ":9000"
)

// TestObjectStoreOfANewInstallation follows a platform from an installation without a bucket to a disaster recovery. Each step continues
// with the state that the previous step has left.
func TestObjectStoreOfANewInstallation(t *testing.T) {
	c := newCluster(t)
	c.startTraefik(t)
	c.run(t, install+" --skip-proof"+c.flags, "does not survive the loss of the cluster", "Keep a copy of the keys")
	c.run(t, "kubectl steading doctor || true", "does not survive the loss of the cluster")
	for _, step := range []struct {
		name string
		run  func(*testing.T)
	}{
		{"ExampleIsClonedInTheBrowser", c.cloneExample},
		{"EnvironmentCannotReadTheStore", c.readStoreFromEnvironment},
		{"KillLosesNoBackup", c.killStoreDuringBackup},
		{"BackupsSurviveUninstall", c.reinstallWithSavedKeys},
		{"BackupsRestoreAfterABucketIsAdded", c.addBucket(t)},
		{"KitWithoutAStoreIsRecovered", c.recoverFromKit},
	} {
		if !t.Run(step.name, step.run) {
			return
		}
	}
}

func (c *cluster) cloneExample(t *testing.T) {
	const note = `{"database": "milk", "cache": "milk", "bucket": "milk"}`
	curl := func(environment string) string {
		return `name=` + environment + `; kubectl wait -n tenant-acme environment/$name --for=condition=Ready --timeout=10m
kubectl wait -n tenant-acme environment/$name --for=condition=Exposed --timeout=5m
curl --silent --show-error --fail --retry 60 --retry-delay 2 --retry-all-errors --header "Steading-Token: $(kubectl steading token acme/$name)" \
  "$(kubectl get -n tenant-acme environment/$name -o jsonpath='{.status.url}' | sed 's,/$,,')/shopping"`
	}
	must(t, os.CopyFS(filepath.Join(c.dir, "notes"), os.DirFS(example)))
	c.run(t, "cd notes; kubectl steading up acme/notes --expose web"+c.pushExampleImages(t))
	c.run(t, curl("notes")+" --request PUT --data milk", note)

	serve, _ := c.command(t, "exec kubectl steading ui --allow-changes --no-browser")
	serve.Stdout = nil
	ui, b := browser.Serve(t, serve), browser.Start(t)
	b.CloneEnvironment(t, ui, "acme/notes", "copy")
	c.run(t, curl("copy"), note)
	c.run(t, "echo a-long-passphrase | kubectl steading download acme/notes --new-passphrase-file - --file notes.tar; tar tf notes.tar", "manifest.json.age")
	b.DeleteEnvironment(t, ui, "acme/copy")
	c.run(t, "kubectl wait -n tenant-acme environment/copy --for=delete --timeout=10m")
	c.run(t, "kubectl steading delete acme/notes --yes --skip-backup")
}

func (c *cluster) readStoreFromEnvironment(t *testing.T) {
	c.run(t, "kubectl steading create acme/dev --image $HOST/local/busybox:1 -- sleep 86400")
	c.run(t, inDev+"'echo first >~/note'; kubectl steading backup acme/dev --name first")
	const store = storeURL + "/backups"
	c.run(t, "! "+inDev+"'wget -O- "+store+"'", "403 Forbidden")
	c.run(t, `bundle=$(kubectl get -n tenant-acme tenantexport/first -o jsonpath='{.status.environments[0].bundle}')
! `+inDev+`"wget -O- `+store+`/$bundle/manifest.json.age"`, "403 Forbidden")
}

func (c *cluster) killStoreDuringBackup(t *testing.T) {
	c.run(t, inDev+"'echo second >~/note; head -c 200000000 /dev/urandom >~/large'")
	store := c.storeProcess(t)
	c.run(t, `kubectl steading backup acme/dev --name killed --timeout 10m &
timeout 300 sh -c 'until ls /proc/`+store+`/root/data/buckets/backups/.sgwtmp/multipart/*/*/2 2>/dev/null; do sleep 0.1; done'
kill -KILL `+store+`
wait $!`)
	c.run(t, inDev+"'rm ~/large'; kubectl steading bundles verify acme", "acme/first/", "acme/killed/")
}

// storeProcess returns the ID of the store's process on this machine. It identifies the process by the cgroup of this cluster's container.
func (c *cluster) storeProcess(t *testing.T) string {
	t.Helper()
	return c.run(t, `id=$(kubectl get pods -n steading-system -l `+names.ObjectStorePods+` -o jsonpath='{.items[0].status.containerStatuses[0].containerID}')
id=${id#*://}; { grep -ls "${id:?}" /proc/[0-9]*/cgroup || true; } | cut -d/ -f3 | xargs echo -n`)
}

func (c *cluster) reinstallWithSavedKeys(t *testing.T) {
	c.run(t, "kubectl steading delete acme/dev --yes; kubectl steading uninstall --yes | tee uninstalled", "backups stay in the volume")
	c.run(t, "$(grep '^  kubectl steading install' uninstalled) --yes --skip-proof"+c.flags, "Reuse the volume")
	c.run(t, "kubectl steading bundles import-tenant acme --environment dev; "+awaitDev, "second")
}

// addBucket returns the step that moves backups to an S3 server outside the cluster. The server runs until the parent test ends.
func (c *cluster) addBucket(parent *testing.T) func(*testing.T) {
	return func(t *testing.T) {
		s, err := s3.Start(parent.Context(), s3.Options{Dir: parent.TempDir(), Address: net.JoinHostPort(c.Plane.Address(), "0")})
		must(t, err)
		parent.Cleanup(s.Stop)
		c.run(t, "AWS_ACCESS_KEY_ID="+s.AccessKeyID+" AWS_SECRET_ACCESS_KEY="+s.SecretAccessKey+" "+reinstall+" --bucket "+s.Endpoint+"/"+s.Bucket+c.flags)
		c.run(t, "kubectl steading restore acme/dev --from first")
		c.run(t, awaitDev, "first")
		c.run(t, inDev+"'echo third >~/note'; kubectl steading backup acme/dev --name outside; ls "+s.Objects+"/acme/outside")
	}
}

func (c *cluster) recoverFromKit(t *testing.T) {
	c.writeKitWithoutStore(t)
	c.run(t, "kubectl steading delete acme/dev --yes; kubectl steading uninstall --yes | grep 'kubectl patch' | sh", "patched")
	c.run(t, reinstall+c.flags, "Keep a copy of the keys")
	c.run(t, "kubectl steading bundles recover --kit kit.age -i kit.key", "the kit's keys were added", "the kit's settings were added")
	c.run(t, awaitDev, "third")
	// Applying the chart again must not move new backups back to the store.
	c.run(t, reinstall+" --operator ada"+c.flags)
	c.run(t, "kubectl steading install --skip-proof", "to the bucket backups", "Nothing was changed")
}

// writeKitWithoutStore writes kit.key, and kit.age as v0.7.0 would. That release has the same kit format, but no object store.
func (c *cluster) writeKitWithoutStore(t *testing.T) {
	t.Helper()
	kit, err := recovery.Collect(t.Context(), recovery.Cluster{Interface: dynamic.NewForConfigOrDie(c.Plane.Config())}, recovery.AsAdministrator)
	must(t, err)
	kit.Items = slices.DeleteFunc(kit.Items, func(o *unstructured.Unstructured) bool { return o.GetName() == names.ObjectStore })
	for _, o := range kit.Items {
		unstructured.RemoveNestedField(o.Object, "spec", "objectStore")
	}
	identity, err := age.GenerateX25519Identity()
	must(t, err)
	var file bytes.Buffer
	must(t, kit.Write(&file, []string{identity.Recipient().String()}))
	must(t, os.WriteFile(filepath.Join(c.dir, "kit.age"), file.Bytes(), 0o600))
	must(t, os.WriteFile(filepath.Join(c.dir, "kit.key"), []byte(identity.String()), 0o600))
}
