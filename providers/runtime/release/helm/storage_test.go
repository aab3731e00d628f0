package helm

import (
	"bytes"
	"compress/gzip"
	"encoding/base64"
	"errors"
	"fmt"
	"maps"
	goruntime "runtime"
	"strconv"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"helm.sh/helm/v3/pkg/storage/driver"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/kubernetes/fake"
	clienttesting "k8s.io/client-go/testing"

	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/runtime/release/internal/fixture"
	"github.com/steading-dev/steading/providers/runtime/render"
)

var testKey = RecordKey("the key of the tests")

// forged returns a Secret that imitates a record of the Client's release.
func (c *Client) forged(t *testing.T, revision int64, record string) *corev1.Secret {
	t.Helper()
	b := &bytes.Buffer{}
	w := gzip.NewWriter(b)
	_, err := w.Write([]byte(record))
	must(t, errors.Join(err, w.Close()))
	labels := map[string]string{"owner": "helm", "name": c.name, "status": "deployed", "version": strconv.FormatInt(revision, 10)}
	maps.Copy(labels, IdentityLabels(c.identity))
	return &corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Namespace: c.namespace, Name: recordName(c.name, revision), Labels: labels},
		Type:       "helm.sh/release.v1",
		Data:       map[string][]byte{recordField: []byte(base64.StdEncoding.EncodeToString(b.Bytes()))},
	}
}

// recordWith returns the JSON of a complete record of release acme-devops, with further fields.
func recordWith(revision int, fields string) string {
	return fmt.Sprintf(`{"name": "acme-devops", "version": %d, "info": {"status": "deployed"}, "chart": {"metadata": {}}, %s}`, revision, fields)
}

// hugeManifest packs to a few kilobytes, and takes hundreds of megabytes to parse.
var hugeManifest = `"manifest": "{apiVersion: v1, kind: ConfigMap, a: [` + strings.Repeat("{},", 1<<20) + `]}"`

// signedClient returns a Client whose records are signed Secrets.
func signedClient() (*Client, *fake.Clientset) {
	c, _ := newClient()
	cs := fake.NewClientset()
	c.recordSecrets = testKey.Secrets(cs.CoreV1(), c.namespace)
	c.cfg.Releases = recordsIn(c.recordSecrets)
	return c, cs
}

// allocatedBy returns how many bytes the process allocates while run runs.
func allocatedBy(run func()) uint64 {
	var before, after goruntime.MemStats
	goruntime.ReadMemStats(&before)
	run()
	goruntime.ReadMemStats(&after)
	return after.TotalAlloc - before.TotalAlloc
}

func TestForgedRecordsAreNeverDecoded(t *testing.T) {
	c, cs := signedClient()
	must(t, c.Deploy(t.Context(), of("r:1", fixture.ConfigMap)))
	genuine, err := cs.CoreV1().Secrets(c.namespace).Get(t.Context(), recordName(c.name, 1), metav1.GetOptions{})
	must(t, err)
	for revision, record := range map[int64]string{2: `{"version": 99}`, 3: recordWith(3, hugeManifest), 4: strings.Repeat(" ", 4*maxRecordBytes)} {
		secret := c.forged(t, revision, record)
		secret.Annotations = genuine.Annotations
		must(t, cs.Tracker().Add(secret))
	}
	allocated := allocatedBy(func() { must(t, c.Deploy(t.Context(), of("r:2", fixture.ConfigMap))) })
	if diff := cmp.Diff([]string{"1 superseded r:1", "2 deployed r:2"}, c.records(t)); diff != "" || allocated > 64<<20 {
		t.Errorf("the deployment has allocated %d MiB. Records: %s", allocated>>20, diff)
	}
	must(t, c.Uninstall())
}

func TestChangedRecordsAreNotRead(t *testing.T) {
	for name, tc := range map[string]struct {
		change func(*corev1.Secret)
		want   string
	}{
		"Data":         {func(s *corev1.Secret) { s.Data[recordField] = []byte("e30=") }, "was changed by something else"},
		"Label":        {func(s *corev1.Secret) { s.Labels[LabelRequest] = "other" }, driver.ErrReleaseNotFound.Error()},
		"Namespace":    {func(s *corev1.Secret) { s.Namespace = "acme-other" }, driver.ErrReleaseNotFound.Error()},
		"WebhookLabel": {func(s *corev1.Secret) { s.Labels["example.com/cost-center"] = "7" }, "<nil>"},
	} {
		c, cs := signedClient()
		must(t, c.Deploy(t.Context(), of("r:1", fixture.ConfigMap)))
		secret, err := cs.CoreV1().Secrets(c.namespace).Get(t.Context(), recordName(c.name, 1), metav1.GetOptions{})
		must(t, err)
		tc.change(secret)
		records := recordsIn(testKey.Secrets(fake.NewClientset(secret).CoreV1(), secret.Namespace))
		_, listed := records.Last(c.name)
		_, got := records.Get(c.name, 1)
		if !strings.Contains(fmt.Sprint(listed), tc.want) || !strings.Contains(fmt.Sprint(got), tc.want) {
			t.Errorf("%s: got %v and %v, want %s", name, listed, got, tc.want)
		}
	}
}

func TestOnlyGenuineRecordsAreAdopted(t *testing.T) {
	c, cs := signedClient()
	api, signed := cs.CoreV1().Secrets(c.namespace), c.cfg.Releases
	large := "{apiVersion: v1, kind: ConfigMap, metadata: {name: large}, data: {a: '" + strings.Repeat("2>&1 ", 100_000) + "'}}"
	c.cfg.Releases = recordsIn(RecordKey("a lost key").Secrets(cs.CoreV1(), c.namespace))
	first := of("r:1", fixture.ConfigMap)
	maps.Copy(first.Labels, IdentityLabels(c.identity))
	must(t, c.Deploy(t.Context(), first))
	must(t, c.Deploy(t.Context(), of("r:2", large)))
	second, err := api.Get(t.Context(), recordName(c.name, 2), metav1.GetOptions{})
	must(t, err)
	second.Annotations = nil // As v0.10.0 writes it.
	_, err = api.Update(t.Context(), second, metav1.UpdateOptions{})
	must(t, err)

	aliases := `"manifest": "{apiVersion: v1, kind: ConfigMap, a: &a ` + strings.Repeat("a", 30_000) + ", b: [" + strings.Repeat("*a,", 10_000) + `]}"`
	for revision, record := range map[int64]string{
		3: `{"name": "acme-devops", "version": 3}`,
		4: recordWith(4, `"hooks": [null]`),
		5: recordWith(5, hugeManifest),
		6: recordWith(6, `"hooks": [{`+aliases+`}]`),
		7: recordWith(7, `"config": {"a": [`+strings.Repeat("{},", maxRecordEntries)+`{}]}`),
		8: strings.Repeat(" ", 4*maxRecordBytes) + recordWith(8, `"manifest": ""`),
		9: recordWith(1, `"manifest": ""`),
	} {
		must(t, cs.Tracker().Add(c.forged(t, revision, record)))
	}
	allocated := allocatedBy(func() {
		must(t, adopt(t.Context(), api, render.New(render.Limits{}), testKey, fixture.Parameters("1")))
	})
	c.cfg.Releases = signed
	if diff := cmp.Diff([]string{"1 superseded r:1", "2 deployed r:2"}, c.records(t)); diff != "" || allocated > 192<<20 {
		t.Errorf("the adoption has allocated %d MiB. Records: %s", allocated>>20, diff)
	}
}

// A large number of forged records must not exhaust the provider's memory.
func TestTooManyReleaseRecordsAreRejected(t *testing.T) {
	c, cs := signedClient()
	cs.PrependReactor("list", "secrets", func(a clienttesting.Action) (bool, runtime.Object, error) {
		l := &corev1.SecretList{}
		list, ok := a.(clienttesting.ListActionImpl)
		if limit := list.ListOptions.Limit; !ok || limit == 0 || limit > maxRecords {
			t.Errorf("%d Secrets are asked for at once", limit)
		}
		l.Continue = "there is more"
		return true, l, nil
	})
	_, err := c.cfg.Releases.Last(c.name)
	wantError(t, err, "more than 16 Secrets match")
}

func forgedRecordsAreIgnored(t *testing.T, s site) {
	p := fixture.Component("1")
	p.Namespace, p.ReleaseName = s.namespace, s.name
	api := s.admin.CoreV1().Secrets(s.namespace)
	create := func(secret *corev1.Secret) {
		_, err := api.Create(t.Context(), secret, metav1.CreateOptions{})
		must(t, err)
	}
	foreign := s.forged(t, 5, "{}")
	maps.DeleteFunc(foreign.Labels, func(label, _ string) bool { return IdentityLabels(s.identity)[label] != "" })
	create(foreign)
	if _, err := ReadHistory(t.Context(), s.target, testKey, p); !errors.As(err, new(*framework.NotOursError)) {
		t.Errorf("a release that someone else has installed gives %v", err)
	}
	must(t, api.Delete(t.Context(), foreign.Name, metav1.DeleteOptions{}))

	create(s.forged(t, 1, "{}"))
	create(s.forged(t, 99, `{"version": 99}`))
	d := of("1", fixture.ConfigMap)
	maps.Copy(d.Labels, IdentityLabels(s.identity))
	must(t, s.Deploy(t.Context(), d))
	wantOneRecord := func(key RecordKey) {
		t.Helper()
		if h, err := ReadHistory(t.Context(), s.target, key, p); err != nil || len(h) != 1 || h[0].Request != "1" {
			t.Errorf("the history is %+v: %v", h, err)
		}
	}
	wantOneRecord(testKey)
	next := RecordKey("the key after a recovery")
	must(t, AdoptRecords(t.Context(), s.target, s.renderer, next, p))
	wantOneRecord(next)
}

func panicInHelmsGoroutineIsAnError(t *testing.T, s site) {
	must(t, s.Deploy(t.Context(), of("1", fixture.ConfigMap)))
	s.BeforeUpdate(func() error { panic("in the update") })
	wantError(t, s.Deploy(t.Context(), of("2", fixture.ConfigMap)), "crashed")
	if diff := cmp.Diff([]string{"1 deployed 1", "2 failed 2"}, s.records(t)); diff != "" {
		t.Error(diff)
	}
}
