package cli

import (
	"context"
	"io"
	"os"
	"slices"
	"strings"
	"testing"

	"filippo.io/age"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/steading-dev/steading/providers/backup/bundle"
	"github.com/steading-dev/steading/providers/backup/mover"
	"github.com/steading-dev/steading/providers/backup/recovery"
	"github.com/steading-dev/steading/providers/internal/stores"
	"github.com/steading-dev/steading/test/bundles"
)

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func run(ctx context.Context, out io.Writer, args ...string) error {
	root := Command(nil)
	root.SilenceErrors, root.SilenceUsage = true, true
	root.SetOut(out)
	root.SetArgs(append([]string{}, args...))
	return root.ExecuteContext(ctx)
}

func TestMistakesAreNoSuccess(t *testing.T) {
	for line, want := range map[string]string{
		"": "name a command", "verfy": "unknown command", "export one": "export BUNDLE FILE", "list a b": "write it as", "kit file": "recipient",
	} {
		platform{}.fails(t, want, strings.Fields(line)...)
	}
}

// A platform is a bucket, keys from the command keys, and a kit that names both.
type platform struct {
	*bundles.Destination
	flags []string
}

func newPlatform(t *testing.T) platform {
	type fields = map[string]any
	d, dir, identity := bundles.New(t), t.TempDir(), must(age.GenerateX25519Identity())
	printed, secret, keys := &strings.Builder{}, corev1.Secret{}, &unstructured.Unstructured{}
	must(0, run(t.Context(), printed, "keys"))
	must(0, yaml.UnmarshalStrict([]byte(printed.String()), &secret))
	must(0, yaml.Unmarshal([]byte(printed.String()), keys))
	d.Keys = must(bundle.ParseKeys(secret.Data))
	kit := recovery.Kit{Version: 1, Items: []*unstructured.Unstructured{keys, {Object: fields{
		"apiVersion": "v1", "kind": "Secret", "metadata": fields{"name": "store", "namespace": "steading-system"},
		"data": fields{"accessKeyID": []byte(d.Config.AccessKeyID), "secretAccessKey": []byte(d.Config.SecretAccessKey)},
	}}, {Object: fields{
		"apiVersion": "backup.steading.dev/v1alpha1", "kind": "ClusterProviderConfig", "metadata": fields{"name": "default"},
		"spec": fields{"keysSecretRef": fields{"name": "backup-keys"}, "destination": fields{
			"endpoint": d.Config.Endpoint, "bucket": d.Config.Bucket, "prefix": d.Config.Prefix, "credentialsSecretRef": fields{"name": "store"},
		}},
	}}}}
	must(0, writeNew(dir+"/kit", func(w io.Writer) error { return kit.Write(w, []string{identity.Recipient().String()}) }))
	must(0, os.WriteFile(dir+"/identity", []byte(identity.String()), 0o600))
	return platform{d, []string{"--kit", dir + "/kit", "-i", dir + "/identity"}}
}

func (p platform) prints(t *testing.T, want string, args ...string) {
	t.Helper()
	var out strings.Builder
	if err := run(t.Context(), &out, slices.Concat(p.flags, args)...); err != nil || !strings.Contains(out.String(), want) {
		t.Fatalf("%q: got %q and %v, want %q", args, &out, err, want)
	}
}

func (p platform) fails(t *testing.T, want string, args ...string) {
	t.Helper()
	if err := run(t.Context(), io.Discard, slices.Concat(p.flags, args)...); err == nil || !strings.Contains(err.Error(), want) {
		t.Errorf("%q: got %v, want %q", args, err, want)
	}
}

func TestABundleMovesToAnotherPlatform(t *testing.T) {
	here, there := newPlatform(t), newPlatform(t)
	t.Chdir(t.TempDir())
	// It is large enough to be imported in parts.
	order := mover.Order{Store: stores.Store{
		Name: "data", Dump: []string{"sh", "-c", "head -c 17000000 /dev/urandom | tee data"}, Restore: []string{"cmp", "data"},
	}}
	b := must(here.Dump(t.Context(), bundles.InProcess(), order))
	signer := "--signer=" + here.Keys.PublicKey()
	here.prints(t, bundles.TenantUID, "list", "acme")
	there.prints(t, there.Keys.Recipient(), "public")
	platform{flags: there.flags[:3]}.fails(t, "cannot decrypt the kit", here.flags[3], "list")

	here.prints(t, "wrote", "export", b.ID, "own")
	here.fails(t, "file exists", "export", b.ID, "own")
	there.fails(t, "--recipient "+there.Keys.Recipient(), "import", "own", signer)
	here.prints(t, here.Keys.PublicKey(), "export", b.ID, "moving", "-r", there.Keys.Recipient())
	there.fails(t, "give --signer", "import", "moving")
	there.fails(t, "is no bundle", "import", "data")
	there.prints(t, "intact", "import", "moving", signer, "--dry-run")
	there.fails(t, "no complete bundle", "verify")
	there.prints(t, bundles.TenantUID, "import", "moving", signer)
	there.fails(t, "already", "import", "moving", signer)
	must(0, there.Restore(t.Context(), bundles.InProcess(), must(bundle.Open(t.Context(), there.Bucket, there.Keys, b.ID)), order))

	must(0, os.Truncate(here.File(b.ID, b.Artifacts[0].Path), 100_000))
	here.fails(t, "1 of 1 bundles failed", "verify")
	here.fails(t, "truncated", "export", b.ID, "half")
	if _, err := os.Stat("half"); err == nil {
		t.Error("a failed export has left its file")
	}
	here.fails(t, "no bundle", "delete", "acme")
	here.prints(t, "deleted", "delete", b.ID)
	here.prints(t, "imported", "import", "own")
	here.prints(t, "intact", "verify", b.ID)
}
