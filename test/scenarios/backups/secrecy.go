package backups

import (
	"bytes"
	"context"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"io/fs"
	"net/http"
	"net/url"
	"os"
	"path"
	"strings"
	"testing"

	"filippo.io/age"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/local/platform"
	"github.com/steading-dev/steading/providers/backup/mover"
)

// A sighting holds a backup step, and the data that could be read while it ran.
type sighting struct {
	Step
	// inPods is the data that an owner with exec permission can read: the step's mover.Order, and everything that the namespace's pods can
	// mount.
	inPods []byte
	// inObjects holds the specs and statuses of the backup's Kubernetes objects.
	inObjects []byte
}

func sight(ctx context.Context, tenant string, s Step) (seen sighting, err error) {
	seen.Step = s
	secrets, settings, in := &corev1.SecretList{}, &corev1.ConfigMapList{}, client.InNamespace(s.Pod.Namespace)
	for _, l := range []client.ObjectList{secrets, settings} {
		if err := suite.Admin.List(ctx, l, in); err != nil {
			return seen, err
		}
	}
	if seen.inPods, err = json.Marshal([]any{s.Order, s.Beside, settings}); err != nil {
		return seen, err
	}
	for _, secret := range secrets.Items {
		seen.inPods = fmt.Appendf(seen.inPods, "%s", secret.Data)
	}
	seen.inObjects, err = listAll(ctx, client.MatchingLabels{names.LabelTenant: tenant}, "v1 Pod", "batch/v1 Job", "runtime.steading.dev/v1alpha1 Task")
	if err != nil {
		return seen, err
	}
	own, err := listAll(ctx, client.InNamespace(names.TenantNamespace(tenant)), "backup.steading.dev/v1alpha1 TenantExport", "backup.steading.dev/v1alpha1 TenantRestore")
	seen.inObjects = append(seen.inObjects, own...)
	return seen, err
}

func listAll(ctx context.Context, where client.ListOption, kinds ...string) (text []byte, _ error) {
	for _, kind := range kinds {
		version, kind, _ := strings.Cut(kind, " ")
		l := &unstructured.UnstructuredList{Object: map[string]any{"apiVersion": version, "kind": kind + "List"}}
		if err := suite.Admin.List(ctx, l, where); err != nil {
			return nil, err
		}
		text = fmt.Append(text, l.Items)
	}
	return text, nil
}

// testBackupPodsExposeNoCredentials collects the data available to an environment's pods during an export and a restore, and checks what
// access to the bucket it gives.
func testBackupPodsExposeNoCredentials(t *testing.T) {
	w := newWorld(t, "watched")
	sightings := make(chan sighting, 100)
	w.watched.Store("watched-dev", sightings)
	e := w.newEnvironment(t)
	w.Run(t, NewExport("watched", e), backupv1.Complete)
	w.Run(t, NewRestore("watched", "watched", e), backupv1.Complete)
	w.wantData(t, e, "one")
	w.watched.Delete("watched-dev")

	ofPlatform := []string{suite.Store.SecretAccessKey, "AGE-SECRET-KEY", strings.Split(string(w.Keys.Data["signing-key"]), "\n")[1]}
	secrets := append([]string{private, password, "X-Amz-Signature"}, ofPlatform...)
	bucket, actions := w.bucket(t), map[mover.Action]int{}
	objects, err := listAll(t.Context(), client.InNamespace(""), "v1 Event", "steading.dev/v1alpha1 Environment", "backup.steading.dev/v1alpha1 TenantRestore")
	must(t, err)
	for range len(sightings) {
		s := <-sightings
		actions[s.Order.Action]++
		objects = append(objects, s.inObjects...)
		wantWithout(t, "the namespace of "+s.Pod.Name, s.inPods, ofPlatform)
		if ptr.Deref(s.Pod.Spec.AutomountServiceAccountToken, true) {
			t.Errorf("%s has a token", s.Pod.Name)
		}
		if u := s.Order.Upload; u != nil && s.Order.Action == mover.Dump {
			w.wantURLForOneFile(t, u.URL+"&"+u.Parts[0], s.Order.Key)
		}
		if d := s.Order.Download; d != nil {
			w.wantURLForOneFile(t, d.URL, s.Order.Key)
			wantKeyForOneFile(t, d.FileKey, s.Order.Key, bucket)
			secrets = append(secrets, base64.StdEncoding.EncodeToString(d.FileKey))
		}
	}
	if actions[mover.Dump] < 4 || actions[mover.Restore] < 2 || actions[mover.Check] < 1 {
		t.Errorf("too few steps were seen: %v", actions)
	}
	wantWithout(t, "a spec, status or event", objects, secrets)
	for name, content := range bucket {
		wantWithout(t, name, content, secrets)
	}
	for _, program := range []string{platform.Provider, platform.BackupProvider, "crossplane"} {
		log, err := os.ReadFile(suite.Plane.Supervisor.Log(program))
		must(t, err)
		wantWithout(t, "the log of "+program, log, secrets)
	}
}

// bucket returns the tenant's files on the S3 server's disk, by key.
func (w world) bucket(t *testing.T) map[string][]byte {
	t.Helper()
	files, disk := map[string][]byte{}, os.DirFS(suite.Store.Objects)
	must(t, fs.WalkDir(disk, w.tenant, func(name string, d fs.DirEntry, err error) error {
		if err == nil && d.Type().IsRegular() {
			files[name], err = fs.ReadFile(disk, name)
		}
		return err
	}))
	return files
}

func wantWithout(t *testing.T, where string, text []byte, secrets []string) {
	t.Helper()
	for _, secret := range secrets {
		if i := bytes.Index(text, []byte(secret)); i >= 0 {
			t.Errorf("%s has %q after %q", where, secret, text[max(0, i-200):i])
		}
	}
}

func wantKeyForOneFile(t *testing.T, fileKey []byte, own string, bucket map[string][]byte) {
	t.Helper()
	var opened []string
	for name, content := range bucket {
		if _, err := age.Decrypt(bytes.NewReader(content), age.NewInjectedFileKeyIdentity(fileKey)); err == nil {
			opened = append(opened, name)
		}
	}
	if len(opened) != 1 || opened[0] != own {
		t.Errorf("the key of %s opens %q", own, opened)
	}
}

// wantURLForOneFile expects that the signature of a presigned URL cannot be used to list the bucket, to read or replace the manifest, or to
// delete objects.
func (w world) wantURLForOneFile(t *testing.T, signed, own string) {
	t.Helper()
	u, err := url.Parse(signed)
	must(t, err)
	manifest := path.Join(own, "../../manifest.json.age")
	for _, try := range []struct{ method, key string }{{http.MethodGet, ""}, {http.MethodGet, manifest}, {http.MethodPut, manifest}, {http.MethodDelete, own}} {
		request, err := http.NewRequestWithContext(t.Context(), try.method, suite.Store.Endpoint+path.Join("/", suite.Store.Bucket, try.key)+"?"+u.RawQuery, nil)
		must(t, err)
		response, err := http.DefaultClient.Do(request)
		must(t, err)
		must(t, response.Body.Close())
		if response.StatusCode != http.StatusForbidden {
			t.Errorf("%s /%s with the URL of %s: %s", try.method, try.key, own, response.Status)
		}
	}
}
