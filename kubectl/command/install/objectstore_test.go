package install

import (
	"regexp"
	"testing"

	"helm.sh/helm/v3/pkg/release"
	"sigs.k8s.io/yaml"

	bundles "github.com/steading-dev/steading/providers/backup/cli"
)

const (
	withStore  = firstWithDefaults + " --version 0.9.0"
	volumeList = "/api/v1/persistentvolumes"

	storeClaimList      = "/api/v1/namespaces/steading-system/persistentvolumeclaims"
	storeDeploymentList = "/apis/apps/v1/namespaces/steading-system/deployments"
)

// installedWithStore returns the responses of the fake cluster after a command line has installed the object store.
func installedWithStore(t *testing.T, line string) answers {
	t.Helper()
	return installed(t).with(answers{
		ourRelease:    revision{version: "0.9.0", values: k3s.values(t, line), tested: true}.list(t),
		backupConfigs: "items: [{spec: {keysSecretRef: {name: backup-keys}, objectStore: {bucket: backups}}}]",
		secretList:    "items: [{metadata: {name: backup-keys}}, {metadata: {name: steading-store}}]",

		storeClaimList:      storeClaim(""),
		storeDeploymentList: "items: [{}]",
	})
}

// installedWithEarlierStore is like installedWithStore, for v0.8.0, whose values have no limits and no inherited annotations.
func installedWithEarlierStore(t *testing.T, line string) answers {
	t.Helper()
	values := regexp.MustCompile(`(?m)^ *(enforceSize|minFreePercent|keepUsageEvents|inheritAnnotations):.*\n`).ReplaceAllString(k3s.values(t, line), "")
	return installedWithStore(t, line).with(answers{ourRelease: revision{version: "0.8.0", values: values, tested: true}.list(t)})
}

// storeClaim returns a list with the object store's claim, which has the given metadata.
func storeClaim(metadata string) string {
	return "items: [{metadata: {" + metadata + "}, spec: {storageClassName: local-path, resources: {requests: {storage: 50Gi}}}}]"
}

// keysFile returns a file with new backup keys, as v0.8.0 saved them.
func keysFile(t *testing.T) string {
	t.Helper()
	keys, err := bundles.NewKeys()
	must(t, err)
	saved, err := yaml.Marshal(newSecret("keys", keys))
	must(t, err)
	return file(t, string(saved))
}

func storeVolumeIn(phase, policy string) answers {
	return answers{volumeList: `items: [{metadata: {name: pv-1}, status: {phase: ` + phase + `}, spec: {persistentVolumeReclaimPolicy: ` + policy + `,
 capacity: {storage: 5Gi}, storageClassName: slow, claimRef: {namespace: steading-system, name: steading-store}}}]`}
}

func TestNewPlatformGetsTheObjectStore(t *testing.T) {
	k3s.want(t, withStore+" --dry-run", "does not survive the loss of the cluster", "Create the Secret backup-keys", "Create the Secret steading-store",
		"a backup each night", "Wait for the object store", "!error")
	k3s.want(t, withStore+" --print values", "objectStore: clusterIssuer: steading enabled: true", "url: https://store.dev.example.com")
	k3s.want(t, "install --version 0.9.0-rc.1 --print values", "objectStore: enabled: true", "!url: https://store")
	k3s.with(newEKS).want(t, withStore+" --print values -f "+file(t, "objectStore: {storageClassName: own}"), "enabled: true")
	installedWithStore(t, withStore).want(t, withStore, "Nothing was changed")
}

func TestObjectStoreStaysOff(t *testing.T) {
	for name, tc := range map[string]struct {
		cluster answers
		flags   string
	}{
		"Declined":             {nil, "--object-store=false"},
		"DeclinedInValues":     {nil, "-f " + file(t, "objectStore: {enabled: false}")},
		"Bucket":               {nil, "--bucket https://s3.example.com/backups"},
		"DestinationInValues":  {nil, "-f " + file(t, "settings: {backup: {destination: {bucket: b}}}")},
		"DestinationInCluster": {answers{backupConfigs: "items: [{spec: {destination: {bucket: b}}}]"}, ""},
		"NoDefaultClass":       {answers{storageList: "items: [{metadata: {name: other}}]"}, ""},
		"NoDriver":             {newEKS, ""},
		"Upgrade":              {installed(t), ""},
	} {
		t.Run(name, func(t *testing.T) {
			k3s.with(tc.cluster).want(t, withStore+" --print values "+tc.flags, "install: true", "!enabled: true", "!store.dev")
		})
	}
}

func TestLaterFlagsChangeTheObjectStore(t *testing.T) {
	t.Setenv("AWS_ACCESS_KEY_ID", "id")
	t.Setenv("AWS_SECRET_ACCESS_KEY", "key")
	t.Setenv("AWS_SESSION_TOKEN", "")
	const bucket = " --bucket https://s3.example.com/backups"
	at := installedWithStore(t, withStore)
	at.want(t, "install --dry-run"+bucket, "the backups in the built-in object store stay readable", "Create the Secret backup-bucket", "!backup-keys")
	at.want(t, "install --print values --zone other.example.com", "url: https://store.other.example.com")
	at.want(t, "install --print values --https wildcard", "!clusterIssuer")
	at.want(t, "install --object-store=false", "error: ", "pass --bucket")
	at.want(t, "install --print values --object-store=false"+bucket, "enabled: false")
	installedWithStore(t, "install --version 0.9.0").want(t, firstWithDefaults+" --print values", "url: https://store.dev.example.com")
	installed(t).want(t, "install --dry-run --version 0.9.0 --object-store", "Create the Secret steading-store")
}

func TestStoreVolumeOutlivesTheInstallation(t *testing.T) {
	installedWithStore(t, withStore).with(storeVolumeIn("Bound", "Delete")).want(t, "uninstall --dry-run", "stay in the object store's volume pv-1", "!their bucket",
		"2. Keep the object store's volume pv-1 3. Uninstall the chart")

	kept := k3s.with(storeVolumeIn("Released", "Retain"))
	kept.want(t, withStore+" --dry-run", "Reuse the volume pv-1", "new keys cannot open the backups in the volume pv-1")
	kept.want(t, withStore+" --dry-run --object-store=false", "the backups in its volume pv-1 are kept", "pass --object-store", "!Reuse")
	kept.want(t, withStore+" --print values", "size: 5Gi storageClassName: slow")
	kept.want(t, withStore+" --dry-run --backup-keys "+keysFile(t), "Create the Secret backup-keys", "!--backup-keys", "!error")
	kept.want(t, withStore+" --dry-run --backup-keys "+file(t, "AGE-SECRET-KEY-1"), "does not contain a Secret", "!AGE-SECRET")
	k3s.with(storeVolumeIn("Released", "Delete")).want(t, withStore+" --dry-run", "!Reuse")
}

func TestStoreSizeFollowsTheLiveClaim(t *testing.T) {
	at := installedWithStore(t, withStore)
	expanding := answers{storageList: "items: [{metadata: {name: local-path}, allowVolumeExpansion: true}]"}
	size := func(s string) string { return "install --print values -f " + file(t, "objectStore: {size: "+s+"}") }
	at.want(t, size("500Gi"), "error: the StorageClass local-path cannot expand", "nothing was changed")
	at.with(expanding).want(t, size("500Gi"), "size: 500Gi")
	at.want(t, size("5Gi"), "size: 50Gi")
	at.want(t, "install -f "+file(t, "objectStore: {storageClassName: fast}"), "error: ", "cannot be changed")

	larger := k3s.values(t, withStore+" -f "+file(t, "objectStore: {size: 500Gi}"))
	at.with(answers{ourRelease: revision{version: "0.9.0", values: larger, status: release.StatusFailed}.list(t)}).want(t, "install --print values", "size: 50Gi")
}

func TestDeletedStoreClaimIsCreatedAgain(t *testing.T) {
	const apply = "Apply steading 0.9.0 again"
	at := installedWithStore(t, withStore)
	deleted := at.with(answers{storeClaimList: "items: []"})
	deleted.want(t, "install --dry-run", "the backups in it are lost", apply)
	deleted.with(storeVolumeIn("Released", "Retain")).want(t, "install --dry-run", "1. Reuse the volume pv-1", apply, "!--backup-keys", "!lost")
	at.with(storeVolumeIn("Bound", "Delete"), answers{storeClaimList: storeClaim("deletionTimestamp: '2027-01-01T00:00:00Z'")}).
		want(t, "install --dry-run", "1. Keep the object store's volume pv-1 2. Restart the object store", "3. Reuse the volume pv-1", apply)
	at.with(answers{storeDeploymentList: "items: []"}).want(t, "install --dry-run", apply, "!lost")
}
