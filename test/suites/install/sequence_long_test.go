//go:build node && long

package install

import (
	"fmt"
	"net"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"filippo.io/age"

	"github.com/steading-dev/steading/local/s3"
)

const (
	// reinstall installs the platform without a tenant.
	reinstall = "kubectl steading install --yes --skip-proof --zone " + zone
	// runtimeConfig, backupConfig and acmeTenant are arguments of kubectl.
	runtimeConfig = " clusterproviderconfigs.runtime.steading.dev/default "
	backupConfig  = " clusterproviderconfigs.backup.steading.dev/default "
	acmeTenant    = " -n steading-system tenants.steading.dev/acme "
	// awaitDev waits for the environment dev, and prints its data.
	awaitDev = "kubectl wait -n tenant-acme environment/dev --for=condition=Ready --timeout=10m; " + inDev + "'cat ~/note'"
)

// A sequence holds the state of an operator who manages one platform over its lifetime.
type sequence struct {
	*cluster
	// bucket is an S3 server outside the cluster. restartBucket restarts it with a new credential, at the same URL.
	bucket        *s3.Server
	restartBucket func() error
	// written is the number of the newest data, which is also in the newest backup.
	written int
	// kitRecipient is the public key of the file kit.key.
	kitRecipient string
}

// TestOperatorSequence runs each command on the state that the earlier commands have left, and executes their advice as printed.
func TestOperatorSequence(t *testing.T) {
	s := &sequence{cluster: newCluster(t)}
	s.startTraefik(t)
	s.startBucket(t)
	for _, step := range []struct {
		name string
		run  func(*testing.T)
	}{
		{"InstallSavesItsKeys", s.installWithStore},
		{"OwnClusterIsRefusedAsAContext", s.addOwnCluster},
		{"FailedResizeBlocksNoLaterRun", s.resizeStore},
		{"BackupsMoveToABucket", s.moveToBucket},
		{"RotatedCredentialIsReplaced", s.replaceCredential},
		{"WayBackRestoresTheNewestData", s.uninstallAndReturn},
		{"RecoveryAfterTheSameInstallCommand", s.recoverWithBucketAndTenant},
		{"SecondRecoveryUsesTheRecoveredPlatformsKit", s.recoverWithoutBucket},
	} {
		if !t.Run(step.name, step.run) {
			return
		}
		s.run(t, "sha256sum --check --quiet keys.sha256")
	}
}

func (s *sequence) startBucket(t *testing.T) {
	t.Helper()
	port, err := s.Plane.ReservePort()
	must(t, err)
	options := s3.Options{Dir: t.TempDir(), Address: net.JoinHostPort(s.Plane.Address(), strconv.Itoa(port))}
	s.bucket = &s3.Server{}
	s.restartBucket = func() error {
		s.bucket.Stop()
		next, err := s3.Start(t.Context(), options)
		if err == nil {
			s.bucket = next
		}
		return err
	}
	must(t, s.restartBucket())
	t.Cleanup(func() { s.bucket.Stop() })
}

// credential returns a script prefix that exports the bucket's current credential.
func (s *sequence) credential() string {
	return "export AWS_ACCESS_KEY_ID=" + s.bucket.AccessKeyID + " AWS_SECRET_ACCESS_KEY=" + s.bucket.SecretAccessKey + "; "
}

func (s *sequence) bucketFlag() string {
	return " --bucket " + s.bucket.Endpoint + "/" + s.bucket.Bucket
}

// backUp writes the next numbered data, and backs it up.
func (s *sequence) backUp(t *testing.T) {
	t.Helper()
	s.written++
	s.run(t, fmt.Sprintf("%s'echo data-%d >~/note'; kubectl steading backup acme/dev --name backup-%[2]d --timeout 10m", inDev, s.written))
}

// wantSamePlatform expects the newest data, and the settings that the operator has made by hand.
func (s *sequence) wantSamePlatform(t *testing.T) {
	t.Helper()
	s.run(t, awaitDev, fmt.Sprintf("data-%d", s.written))
	s.run(t, "kubectl get"+acmeTenant+"-o jsonpath='{.spec.members[*].name} {.spec.quota.maxEnvironments} keepObsolete={.spec.backup.keepObsolete}.'", "ben 7 keepObsolete=.")
	s.run(t, "kubectl get"+backupConfig+"-o jsonpath='{.spec.maxPause} {.spec.destination.bucket}'", "7m "+s.bucket.Bucket)
	s.run(t, "kubectl get"+runtimeConfig+"-o jsonpath='keepUsageEvents={.spec.keepUsageEvents}.'", "keepUsageEvents=.")
}

// adviceIn returns the indented commands after the first line of the output that contains the phrase.
func adviceIn(t *testing.T, output, phrase string) (commands []string) {
	t.Helper()
	_, rest, _ := strings.Cut(output, phrase)
	for _, line := range strings.Split(rest, "\n")[1:] {
		command, indented := strings.CutPrefix(line, "  ")
		if !indented {
			break
		}
		commands = append(commands, command)
	}
	if len(commands) == 0 {
		t.Fatalf("the output has no command after %q", phrase)
	}
	return commands
}

// follow runs the commands in a terminal, and confirms their prompts.
func (s *sequence) follow(t *testing.T, prefix string, commands []string) {
	t.Helper()
	for _, command := range commands {
		s.run(t, prefix+"echo y | SHELL=/bin/bash script --quiet --return --command '"+strings.ReplaceAll(command, "'", `'\''`)+"' /dev/null")
	}
}

// installWithStore also removes the defaults that delete data, so that the platform resembles one that was upgraded from v0.8.0.
func (s *sequence) installWithStore(t *testing.T) {
	s.run(t, install+" --skip-proof"+s.flags, "Keep a copy of the keys")
	s.run(t, "kubectl patch"+runtimeConfig+`--type merge -p '{"spec": {"keepUsageEvents": null}}'`)
	s.run(t, "sha256sum backup-keys-*.yaml >keys.sha256; stat --format 'mode %a' backup-keys-*.yaml", "mode 600")
	s.run(t, "kubectl patch"+acmeTenant+`--type merge -p '{"spec": {"members": [{"kind": "User", "name": "ben"}], "quota": {"maxEnvironments": 7}, "backup": {"keepObsolete": null}}}'`)
	s.run(t, "kubectl patch"+backupConfig+`--type merge -p '{"spec": {"maxPause": "7m"}}'`)
	s.run(t, "kubectl steading create acme/dev --image $HOST/local/busybox:1 -- sleep 86400")
	s.backUp(t)
}

func (s *sequence) addOwnCluster(t *testing.T) {
	const add = "! kubectl steading context add acme/lab --yes --from-kubeconfig $KUBECONFIG"
	s.run(t, "kubectl patch"+acmeTenant+`--type merge -p '{"spec": {"owners": [{"kind": "User", "name": "ada"}]}}'
timeout 120 sh -c 'until kubectl auth can-i create contexts.steading.dev -n tenant-acme --as ada; do sleep 1; done'`)
	s.run(t, add, "selects the platform's own cluster")
	s.run(t, add+" --as ada", "selects the platform's own cluster")
	s.run(t, "kubectl steading doctor || true", "✓ Contexts")
}

func (s *sequence) resizeStore(t *testing.T) {
	s.run(t, "echo 'objectStore: {size: 500Gi}' >larger.yaml; ! "+reinstall+" --values larger.yaml"+s.flags, "cannot expand")
	s.run(t, reinstall+s.flags, "Nothing was changed")
}

func (s *sequence) moveToBucket(t *testing.T) {
	s.run(t, s.credential()+"! AWS_SECRET_ACCESS_KEY=mistyped "+reinstall+s.bucketFlag()+s.flags, "nothing was changed", "check the secret access key")
	s.run(t, s.credential()+reinstall+s.bucketFlag()+s.flags, "is ready")
	s.backUp(t)
	s.run(t, "ls "+s.bucket.Objects+"/acme/backup-2")
}

func (s *sequence) replaceCredential(t *testing.T) {
	must(t, s.restartBucket())
	s.follow(t, s.credential(), adviceIn(t, s.run(t, reinstall+s.flags), "backups fail"))
	s.backUp(t)
}

func (s *sequence) uninstallAndReturn(t *testing.T) {
	out := s.run(t, "kubectl steading delete acme/dev --yes --skip-backup; kubectl steading uninstall --yes", "add --crossplane-chart to the first command")
	commands := adviceIn(t, out, "To install the same platform again")
	commands[0] += " --crossplane-chart crossplane-*.tgz"
	s.follow(t, "", commands)
	s.wantSamePlatform(t)
	s.run(t, "kubectl steading restore acme/dev --from backup-1; "+awaitDev, "data-1") // This backup is in the store's volume.
	s.backUp(t)
}

func (s *sequence) recoverWithBucketAndTenant(t *testing.T) {
	identity, err := age.GenerateX25519Identity()
	must(t, err)
	must(t, os.WriteFile(filepath.Join(s.dir, "kit.key"), []byte(identity.String()), 0o600))
	s.kitRecipient = identity.Recipient().String()
	s.run(t, "kubectl patch"+backupConfig+`--type merge -p '{"spec": {"recoveryKit": {"recipients": ["`+s.kitRecipient+`"]}}}'`)
	s.loseCluster(t)
	s.run(t, s.credential()+install+" --skip-proof"+s.bucketFlag()+s.flags, "The bucket has recovery kits")
	s.recoverFromNewestKit(t, "", "this command uses the platform's Secret")

	s.run(t, "kubectl patch"+acmeTenant+`--type merge -p '{"spec": {"owners": null}}'`)
	s.run(t, "kubectl steading bundles recover --kit kit.age -i kit.key", "left unchanged: spec.owners")
	s.run(t, "kubectl get"+acmeTenant+"-o jsonpath='owners={.spec.owners}.'", "owners=.")
}

// recoverWithoutBucket restores a backup from before the first recovery, which belongs to the Tenant's predecessor.
func (s *sequence) recoverWithoutBucket(t *testing.T) {
	s.loseCluster(t)
	s.run(t, reinstall+s.flags, "Keep a copy of the keys")
	s.recoverFromNewestKit(t, s.credential(), "this command uses the credential in AWS_ACCESS_KEY_ID")
	s.run(t, reinstall+" --operator ada"+s.flags) // Apply the chart again, as an upgrade does.
	s.wantSamePlatform(t)
	s.backUp(t)
	s.run(t, "ls "+s.bucket.Objects+"/acme/backup-"+strconv.Itoa(s.written))
}

// loseCluster waits for a kit that this platform has written, and empties the cluster. As after a real loss, only the bucket remains, and
// the operator revokes its credential. The files that uninstall saves, and its changes to the bucket, are discarded.
func (s *sequence) loseCluster(t *testing.T) {
	t.Helper()
	s.run(t, "kubectl wait"+backupConfig+"--timeout=10m --for=jsonpath='{.status.recoveryKit.recipients[0]}'="+s.kitRecipient)
	s.run(t, `lost=$(mktemp -d -p .); cd $lost; cp -a `+s.bucket.Objects+` bucket
kubectl steading delete acme/dev --yes --skip-backup
kubectl steading uninstall --yes | { grep 'kubectl patch' || true; } | sh
rm -r `+s.bucket.Objects+"; mv bucket "+s.bucket.Objects+"; cd ..; rm -r $lost")
	must(t, s.restartBucket())
}

// recoverFromNewestKit follows docs/operate/recovery.md.
func (s *sequence) recoverFromNewestKit(t *testing.T, prefix, phrase string) {
	t.Helper()
	s.run(t, `cp "$(ls `+s.bucket.Objects+`/recovery_kits/kit-*.age | tail -1)" kit.age`)
	s.run(t, prefix+"kubectl steading bundles verify --kit kit.age -i kit.key")
	s.run(t, prefix+"kubectl steading bundles recover --kit kit.age -i kit.key", phrase, "the kit's keys were added", "spec.recoveryKit")
	s.wantSamePlatform(t)
	s.run(t, "kubectl get"+backupConfig+"-o jsonpath='{.spec.recoveryKit.recipients}'", `["`+s.kitRecipient+`"]`)
}
