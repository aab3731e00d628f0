package install

import (
	"context"
	"encoding/base64"
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/steading-dev/steading/test/fakes/installation"
	"github.com/steading-dev/steading/test/harness/slow"
)

var (
	seed      = flag.Uint64("seed", 1, "the seed of the operator's sequences")
	sequences = flag.Int("sequences", 4, "the number of sequences")
)

const operationsPerSequence = 14

// A backup is a backup that the platform has acknowledged.
type backup struct {
	number int
	// place is the URL of a bucket, or the name of a volume.
	place string
}

// A sequence is a random series of an operator's commands and accidents. It tracks what the operator may rely on.
type sequence struct {
	*operator
	random  *rand.Rand
	counts  map[string]int
	servers []*installation.S3

	// bucket is the value of the last successful --bucket, or "".
	bucket string
	// backups lists the backups whose storage has survived, from the oldest to the newest.
	backups []backup
	// counter numbers the backups, the versions and the settings.
	counter int
	// saved holds the content of each file that has ever been in the working directory.
	saved map[string]string
}

// TestOperatorSequences runs random sequences, and executes the advice that each command prints. After each operation, a backup has to
// work, all surviving backups have to be readable, a restore has to select the newest one, and no file may have changed.
func TestOperatorSequences(t *testing.T) {
	slow.Test(t)
	counts := map[string]int{}
	for i := range *sequences {
		t.Run(fmt.Sprintf("Seed%d.%d", *seed, i), func(t *testing.T) {
			s := &sequence{
				operator: newOperator(t), random: rand.New(rand.NewPCG(*seed, uint64(i))), counts: counts, saved: map[string]string{},
				servers: []*installation.S3{installation.NewS3(t), installation.NewS3(t)},
			}
			s.perform("install", s.installFromScratch)
			operations := s.operations()
			for range operationsPerSequence {
				if s.random.IntN(3) > 0 {
					s.perform("backup", s.backUp)
				}
				name := pick(s, slices.Sorted(maps.Keys(operations)))
				s.perform(name, operations[name])
			}
		})
	}
	t.Log("counts:", counts)
}

func (s *sequence) operations() map[string]func() {
	return map[string]func(){
		"other bucket":       s.moveToBucket,
		"wrong credential":   s.mistypeCredential,
		"rotated credential": s.rotateCredential,
		"deleted claim":      s.deleteClaim,
		"deleted keys":       s.deleteKeys,
		"changed settings":   s.changeSettings,
		"upgrade":            s.upgrade,
		"failed run":         s.failRun,
		"uninstall":          s.uninstallAndReturn,
		"lost cluster":       s.loseCluster,
	}
}

func pick[T any](s *sequence, from []T) T { return from[s.random.IntN(len(from))] }

func (s *sequence) next() int {
	s.counter++
	return s.counter
}

// perform runs an operation, and checks what has to hold after every operation.
func (s *sequence) perform(name string, operation func()) {
	s.Log("## " + name)
	s.counts[name]++
	operation()
	if err := s.cluster.CheckBackups(s.Context()); err != nil {
		s.Fatalf("after %s, backups fail: %v", name, err)
	}
	// A backup that the operator has given up may still be readable, so a newer one than expected is no error.
	restored, err := s.cluster.Restore(s.Context())
	if len(s.backups) > 0 && (err != nil || restored < s.newest().number) {
		s.Fatalf("after %s, a restore gets backup %d and the error %v, want %+v", name, restored, err, s.newest())
	}
	readable, err := s.cluster.ReadableBackups(s.Context())
	must(s.T, err)
	if i := slices.IndexFunc(s.backups, func(b backup) bool { return !slices.Contains(readable, b.number) }); i >= 0 {
		s.Fatalf("after %s, the backup %+v is no longer readable", name, s.backups[i])
	}
	s.checkFiles()
	if name != "backup" {
		s.keepingSettings(func() { s.run("kubectl steading install", "Nothing was changed", "!Warning") })
	}
	if s.Failed() {
		s.FailNow()
	}
}

func (s *sequence) newest() backup { return s.backups[len(s.backups)-1] }

// checkFiles checks that no file has changed or is readable for others, and that each of the platform's keys is in a file.
func (s *sequence) checkFiles() {
	for _, name := range s.files("*") {
		if _, known := s.saved[name]; !known {
			s.saved[name] = s.read(name)
		}
	}
	for name, content := range s.saved {
		info, err := os.Stat(name)
		must(s.T, err)
		if s.read(name) != content {
			s.Fatalf("%s was overwritten", name)
		}
		if runtime.GOOS != "windows" && info.Mode().Perm() != 0o600 {
			s.Fatalf("%s has the mode %s", name, info.Mode())
		}
	}
	s.keyFiles()
	if kits := s.cluster.BackupSettings().RecoveryKit; kits != nil {
		s.kitKeyFile(kits.Recipients[0])
	}
}

// keyFiles returns the files that together have all of the platform's backup keys.
func (s *sequence) keyFiles() (files []string) {
	encoded, _, _ := unstructured.NestedString(s.cluster.Get(installation.Secret(defaultKeysSecret)).Object, "data", "identity")
	identities, err := base64.StdEncoding.DecodeString(encoded)
	must(s.T, err)
	all := s.files(defaultKeysSecret + "*")
	for identity := range strings.FieldsSeq(string(identities)) {
		i := slices.IndexFunc(all, func(file string) bool {
			saved, err := readSavedSecrets(file)
			return err == nil && strings.Contains(string(saved.keys.Data["identity"]), identity)
		})
		if i < 0 {
			s.Fatal("one of the platform's backup keys is in no file")
		}
		files = append(files, all[i])
	}
	return files
}

func (s *sequence) kitKeyFile(recipient string) string {
	all := s.files("recovery-kit-*")
	i := slices.IndexFunc(all, func(file string) bool { return strings.Contains(s.read(file), recipient) })
	if i < 0 {
		s.Fatal("the key of the recovery kits is in no file")
	}
	return all[i]
}

// settings returns the specs of the configs and of the Tenant.
func (s *sequence) settings() map[string]any {
	all := map[string]any{}
	for _, k := range []installation.Key{installation.BackupConfig, installation.RuntimeConfig, installation.Tenant} {
		if o := s.cluster.Get(k); o != nil {
			all[k.Resource] = o.Object["spec"]
		}
	}
	return all
}

// keepingSettings checks that an operation changes no setting, except for the named fields.
func (s *sequence) keepingSettings(operation func(), except ...string) {
	s.Helper()
	before := s.settings()
	operation()
	ignore := cmp.FilterPath(func(p cmp.Path) bool {
		field, ok := p.Last().(cmp.MapIndex)
		return ok && slices.Contains(except, field.Key().String())
	}, cmp.Ignore())
	if diff := cmp.Diff(before, s.settings(), ignore); diff != "" {
		s.Fatalf("the settings have changed (-before, +after):\n%s", diff)
	}
}

// complete runs a command line until it succeeds. Every second time, the first attempt is interrupted, and its output is lost.
func (s *sequence) complete(line string) string {
	s.Helper()
	if s.random.IntN(2) == 0 {
		ctx, cancel := context.WithCancel(s.Context())
		defer cancel()
		points := 12
		if strings.Contains(line, "uninstall") {
			points = 32
		}
		s.cluster.Interrupt(&installation.Interruption{After: s.random.IntN(points), Killed: s.random.IntN(2) == 0, Cancel: cancel})
		out, err := s.try(ctx, line)
		s.cluster.Interrupt(nil)
		if ctx.Err() == nil {
			must(s.T, err)
			return out
		}
		s.counts["interrupted run"]++
	}
	return s.run(line)
}

// follow runs a command line, and then the commands that it prints. It returns the output of the first command.
func (s *sequence) follow(line string) string {
	s.Helper()
	if !strings.HasPrefix(line, "kubectl steading install") {
		return s.run(line)
	}
	out := s.complete(line)
	for _, advice := range adviceIn(out) {
		if !strings.HasPrefix(advice, "kubectl steading up ") {
			s.counts["printed command"]++
			s.follow(advice)
		}
	}
	return out
}

// lose forgets the backups in the places that match.
func (s *sequence) lose(matches func(place string) bool) {
	s.backups = slices.DeleteFunc(s.backups, func(b backup) bool { return matches(b.place) })
}

func isVolume(place string) bool { return strings.HasPrefix(place, "pv-") }

// pickBucket returns a bucket's URL, and puts its credential into the operator's shell.
func (s *sequence) pickBucket() string {
	server := pick(s, s.servers)
	s.useCredential(server)
	return server.URL + pick(s, []string{"/one", "/two"})
}

func (s *sequence) serverOf(bucket string) *installation.S3 {
	return s.servers[slices.IndexFunc(s.servers, func(server *installation.S3) bool { return strings.HasPrefix(bucket, server.URL) })]
}

// bucketFlag returns the flag for the current bucket, if there is one, and puts its credential into the operator's shell.
func (s *sequence) bucketFlag() string {
	if s.bucket == "" {
		return ""
	}
	s.useCredential(s.serverOf(s.bucket))
	return " --bucket " + s.bucket
}

func (s *sequence) installFromScratch() {
	if s.random.IntN(2) == 0 {
		s.follow(original)
		return
	}
	s.bucket = s.pickBucket()
	server := s.serverOf(s.bucket)
	used := slices.ContainsFunc(slices.Collect(maps.Keys(server.Objects())), func(key string) bool { return strings.HasPrefix(server.URL+"/"+key, s.bucket) })
	s.follow(original + s.bucketFlag())
	if enabled := s.cluster.BackupSettings().RecoveryKit != nil; enabled == used {
		s.Fatalf("the bucket was in use: %t, and recovery kits are enabled: %t", used, enabled)
	}
}

func (s *sequence) backUp() {
	b := backup{s.next(), s.bucket}
	if b.place == "" {
		b.place = s.cluster.StoreVolume()
	}
	must(s.T, s.cluster.BackUp(s.Context(), b.number))
	s.backups = append(s.backups, b)
}

func (s *sequence) moveToBucket() {
	s.bucket = s.pickBucket()
	s.keepingSettings(func() { s.follow("kubectl steading install" + s.bucketFlag()) }, "destination", "earlierDestinations")
	if has := bucketURL(s.cluster.BackupSettings().Destination); has != s.bucket {
		s.Fatalf("backups go to %s, want %s", has, s.bucket)
	}
}

// mistypeCredential passes a wrong credential. The command may succeed only with a stored credential, which [sequence.perform] checks.
func (s *sequence) mistypeCredential() {
	bucket, before := s.pickBucket(), s.settings()
	setCredential(s.T, "mistyped", "secret")
	out, err := s.try(s.Context(), "kubectl steading install --bucket "+bucket)
	if err == nil {
		s.bucket = bucket
		return
	}
	wantPhrases(s.T, "the refusal", out, "nothing was changed", "InvalidAccessKeyId")
	if diff := cmp.Diff(before, s.settings()); diff != "" {
		s.Fatalf("a refused run has changed the settings:\n%s", diff)
	}
}

func (s *sequence) rotateCredential() {
	server := pick(s, s.servers)
	server.Rotate()
	s.bucketFlag()
	s.keepingSettings(func() { s.follow("kubectl steading install") }, "credentialsSecretRef", "earlierDestinations")
	if !strings.HasPrefix(s.bucket, server.URL) { // The operator has followed the advice to give up an earlier destination.
		s.lose(func(place string) bool { return strings.HasPrefix(place, server.URL) })
	}
}

func (s *sequence) deleteClaim() {
	volume := s.cluster.StoreVolume()
	if volume == "" {
		return
	}
	policy := pick(s, []string{"Delete", "Retain"})
	s.run("kubectl patch persistentvolume " + volume + ` -p '{"spec":{"persistentVolumeReclaimPolicy":"` + policy + `"}}'`)
	s.cluster.Delete(installation.StoreClaim)
	podExits := s.random.IntN(2) == 0
	if podExits {
		s.cluster.Delete(installation.StorePod)
	}
	if podExits && policy == "Delete" {
		s.run("kubectl steading install --dry-run", "the backups in it are lost")
		s.lose(func(place string) bool { return place == volume })
	}
	s.keepingSettings(func() { s.follow("kubectl steading install") })
}

// deleteKeys deletes the Secret with the keys. install generates other keys, and the operator then adds the saved ones.
func (s *sequence) deleteKeys() {
	files, line := s.keyFiles(), "kubectl steading install"+s.bucketFlag()
	s.cluster.Delete(installation.Secret(defaultKeysSecret))
	if len(s.backups) > 0 {
		s.run(line+" --dry-run", "cannot open", "--backup-keys")
	}
	s.follow(line)
	s.checkFiles()
	for _, file := range files {
		s.follow("kubectl steading install --backup-keys " + file)
	}
}

// changeSettings changes the live objects without the chart, as the manual describes.
func (s *sequence) changeSettings() {
	n := strconv.Itoa(s.next())
	s.run(`kubectl patch ` + installation.BackupConfig.Resource + ` default --type merge -p '{"spec":{"maxPause":"` + n + `m"}}'`)
	s.run(`kubectl patch ` + installation.RuntimeConfig.Resource + ` default --type merge -p '{"spec":{"hookTimeout":"` + n + `m"}}'`)
	s.run(`kubectl patch ` + installation.Tenant.Resource + ` acme -n steading-system --type merge -p '{"spec":{"members":[{"kind":"User","name":"user` + n + `"}]}}'`)
}

func (s *sequence) upgrade() {
	s.keepingSettings(func() { s.follow("kubectl steading install --version 0.9." + strconv.Itoa(s.next())) })
}

// failRun passes values that cannot be applied. A later run without them has to succeed.
func (s *sequence) failRun() {
	values := "settings: {runtime: {" + installation.InvalidSetting + ": 1}}"
	if s.cluster.StoreVolume() != "" && s.random.IntN(2) == 0 {
		values = "objectStore: {size: 500Gi}"
	}
	s.keepingSettings(func() {
		s.fail("kubectl steading install --values '" + file(s.T, values) + "'")
		s.follow("kubectl steading install")
	})
}

func (s *sequence) uninstallAndReturn() {
	s.cluster.Delete(installation.Environment)
	values := s.helm().Values()
	s.keepingSettings(func() {
		out := s.complete("kubectl steading uninstall")
		if !strings.Contains(out, "kubectl steading install") { // Only an interrupted run has seen the platform.
			saved := s.files("steading-values-*")
			out = strings.ReplaceAll(s.read(saved[len(saved)-1]), "\n# ", "\n")
		}
		setCredential(s.T, "", "") // The commands have to work in a new shell.
		for _, advice := range adviceIn(out) {
			if !strings.HasPrefix(advice, "kubectl patch persistentvolume") { // That command is for operators who do not return.
				s.counts["printed command"]++
				s.follow(advice)
			}
		}
	}, "earlierDestinations") // install removes those without backups.
	if len(s.backups) > 0 && s.cluster.Get(installation.Environment) == nil {
		s.Fatal("the printed commands did not restore the environment")
	}
	after := s.helm().Values()
	for _, v := range []map[string]any{values, after} {
		delete(v, "settings") // The live settings were compared above.
		unstructured.RemoveNestedField(v, "objectStore", "size")
		unstructured.RemoveNestedField(v, "objectStore", "storageClassName")
	}
	if diff := cmp.Diff(values, after); diff != "" {
		s.Fatalf("the values have changed (-before, +after):\n%s", diff)
	}
}

// loseCluster continues on an empty cluster, with a recovery kit if there is one, or else with the saved keys.
func (s *sequence) loseCluster() {
	kits, keys := s.cluster.BackupSettings().RecoveryKit, s.keyFiles()
	s.lose(isVolume)
	if kits != nil {
		s.keepingSettings(func() { s.recoverFromKit(s.kitKeyFile(kits.Recipients[0])) }, "credentialsSecretRef", "objectStore", "earlierDestinations")
		return
	}
	s.cluster = installation.New(s.T, s.clock)
	s.lose(func(place string) bool { return place != s.bucket })
	if len(s.backups) == 0 {
		s.bucket = ""
		s.installFromScratch()
		return
	}
	for _, file := range keys {
		s.follow(strings.TrimSuffix(original, " --tenant acme") + s.bucketFlag() + " --backup-keys " + file)
	}
	s.run("kubectl steading bundles import-tenant acme")
	s.backups = []backup{s.newest()} // import-tenant adopts only the backups of the Tenant that wrote the newest one.
}

func (s *sequence) recoverFromKit(keyFile string) {
	s.counts["recovery from a kit"]++
	kit, err := s.cluster.WriteKit(s.Context())
	must(s.T, err)
	s.cluster = installation.New(s.T, s.clock)
	if s.random.IntN(2) == 0 {
		s.serverOf(s.bucket).Rotate()
	}
	wantPhrases(s.T, "install", s.follow(original+s.bucketFlag()), "!Enable recovery kits")
	s.run("kubectl steading bundles recover --kit '" + file(s.T, string(kit)) + "' -i " + keyFile)
}
