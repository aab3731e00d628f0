//go:build node && long

package install

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/test/harness/browser"
)

const (
	inDev    = "kubectl steading exec acme/dev -- sh -c "
	storeURL = "http://" + names.ObjectStoreHost + ":9000"
)

// TestObjectStoreOfANewInstallation uses the store of an installation without a bucket. Each step continues with the state that the
// previous step has left.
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
