package dailyreport

import (
	"bytes"
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"encoding/pem"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/santhosh-tekuri/jsonschema/v6"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/yaml"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

type request struct {
	header http.Header
	body   []byte
}

type world struct {
	client.Client
	clock    *clocktesting.FakeClock
	to       v1alpha1.ReportSettings
	received chan request
}

// newWorld returns a fixture whose receiver responds with the given status codes in order. Every name chosen by a tenant or a user contains
// the word "private".
func newWorld(t *testing.T, codes ...int) *world {
	t.Helper()
	w := &world{clock: clocktesting.NewFakeClock(time.Date(2026, 3, 4, 5, 6, 7, 0, time.UTC)), received: make(chan request, 100)}
	server := httptest.NewTLSServer(http.HandlerFunc(func(answer http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		answer.Header().Set("Location", "/elsewhere")
		code := codes[min(len(w.received), len(codes)-1)]
		w.received <- request{r.Header, body}
		answer.WriteHeader(code)
	}))
	t.Cleanup(server.Close)
	w.to = v1alpha1.ReportSettings{URL: server.URL, CABundle: string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw}))}

	s := runtime.NewScheme()
	if err := errors.Join(corev1.AddToScheme(s), steading.AddToScheme(s), v1alpha1.AddToScheme(s)); err != nil {
		t.Fatal(err)
	}
	config := &v1alpha1.ClusterProviderConfig{ObjectMeta: metav1.ObjectMeta{Name: names.DefaultProviderConfig}}
	config.Spec.Components = []v1alpha1.ComponentRepository{{Prefix: "registry.example/components"}}
	one := &steading.Tenant{ObjectMeta: metav1.ObjectMeta{Namespace: names.SystemNamespace, Name: "private1", UID: "1"}}
	one.Spec.DisplayName, one.Spec.Owners = "Private", []steading.Subject{{Kind: "User", Name: "private@example.com"}}
	two := &steading.Tenant{ObjectMeta: metav1.ObjectMeta{Namespace: names.SystemNamespace, Name: "private2", UID: "2"}}
	two.Spec.Owners = []steading.Subject{{Kind: "Group", Name: "private"}}
	placement := &v1alpha1.Placement{ObjectMeta: metav1.ObjectMeta{Namespace: names.SystemNamespace, Name: "private1-private"}}
	placement.Spec.ForProvider.Identity = v1alpha1.Identity{Tenant: "private1", Environment: "private"}
	placement.Status.AtProvider.Grant = &v1alpha1.Grant{Context: "private", Components: []v1alpha1.GrantedComponent{
		{Name: "private", ChartName: "postgres", Chart: v1alpha1.Chart{Repository: "registry.example/components/postgres", Digest: "sha256:aa"}},
		{Name: "own", ChartName: "private", Chart: v1alpha1.Chart{Repository: "private.example/charts/private", Digest: "sha256:bb"}},
	}}
	system := &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: metav1.NamespaceSystem, UID: "c"}}
	w.Client = fake.NewClientBuilder().WithScheme(s).WithStatusSubresource(config).WithObjects(config, one, two, placement, system).Build()
	return w
}

// reconcile sets spec.report and reconciles once, as a newly started provider would.
func (w *world) reconcile(t *testing.T, to *v1alpha1.ReportSettings) *v1alpha1.ReportStatus {
	t.Helper()
	config, key := &v1alpha1.ClusterProviderConfig{}, client.ObjectKey{Name: names.DefaultProviderConfig}
	err := w.Get(t.Context(), key, config)
	config.Spec.Report = to
	err = errors.Join(err, w.Update(t.Context(), config))
	_, failure := (&Reconciler{Client: w, Uncached: w, Clock: w.clock}).Reconcile(t.Context(), reconcile.Request{NamespacedName: key})
	if err := errors.Join(err, failure, w.Get(t.Context(), key, config)); err != nil {
		t.Fatal(err)
	}
	return config.Status.Report
}

func TestADisabledReportSendsNothingAndCreatesNoKey(t *testing.T) {
	w, secrets := newWorld(t, http.StatusAccepted), &corev1.SecretList{}
	status := w.reconcile(t, nil)
	if err := w.List(t.Context(), secrets); err != nil || status != nil || len(secrets.Items)+len(w.received) > 0 {
		t.Errorf("status %+v, %d Secrets, %d requests: %v", status, len(secrets.Items), len(w.received), err)
	}
}

func TestTheReportIsSignedAnonymousAndMatchesItsOpenAPI(t *testing.T) {
	w := newWorld(t, http.StatusAccepted)
	status := w.reconcile(t, &w.to)
	if status.Attempt.Outcome != v1alpha1.ReportAccepted {
		t.Fatalf("attempt %+v", status.Attempt)
	}
	r := <-w.received
	var signer struct{ PublicKey []byte }
	signature, err := base64.StdEncoding.DecodeString(strings.TrimPrefix(r.header.Get("X-Steading-Signature"), "ed25519="))
	if err := errors.Join(err, json.Unmarshal(r.body, &signer)); err != nil {
		t.Fatal(err)
	}
	if !ed25519.Verify(signer.PublicKey, r.body, signature) || r.header.Get("X-Steading-Key-Id") != fmt.Sprintf("%.8x", sha256.Sum256(signer.PublicKey)) {
		t.Errorf("the headers do not fit the body: %v", r.header)
	}
	want := `{"version":1,"sequence":1,"sentAt":"2026-03-04T05:06:07Z","cluster":{"id":"c"},"tenants":[` +
		`{"uid":"1","users":1,"environments":1,"apps":[{"coordinate":"components/postgres","digest":"sha256:aa","environments":1}]},` +
		`{"uid":"2","users":null,"environments":0,"apps":[]}],"publicKey":"` + base64.StdEncoding.EncodeToString(signer.PublicKey) + `"}`
	if string(r.body) != want || status.Sent.Body != want {
		t.Errorf("sent %s\nkept %s\nwant %s", r.body, status.Sent.Body, want)
	}
	if err := fitsOpenAPI(r.body); err != nil {
		t.Error(err)
	}
}

func fitsOpenAPI(body []byte) error {
	raw, err := os.ReadFile("../../../docs/reference/report.openapi.yaml")
	var document any
	c := jsonschema.NewCompiler()
	if err := errors.Join(err, yaml.Unmarshal(raw, &document)); err != nil {
		return err
	}
	if err := c.AddResource("openapi.json", document); err != nil {
		return err
	}
	schema, err := c.Compile("openapi.json#/components/schemas/Report")
	if err != nil {
		return err
	}
	value, err := jsonschema.UnmarshalJSON(bytes.NewReader(body))
	return errors.Join(err, schema.Validate(value))
}

func TestFailuresBackOffAndASuccessIsRepeatedAfterADay(t *testing.T) {
	w := newWorld(t, 307, 500, 500, 500, 500, 500, 500, 500, 204, 500)
	for i, minutes := range []time.Duration{1, 2, 4, 8, 16, 32, 60, 60, 24 * 60, 1} {
		status := w.reconcile(t, &w.to)
		if accepted := status.Attempt.Outcome == v1alpha1.ReportAccepted; accepted != (i == 8) || status.Sent.Sequence != int64(i+1) {
			t.Errorf("report %d: %+v", status.Sent.Sequence, status.Attempt)
		}
		w.clock.Step(minutes*time.Minute - time.Second) //nolint:durationcheck // The variable is a number of minutes.
		if w.reconcile(t, &w.to); len(w.received) != i+1 {
			t.Fatalf("%d requests in %d attempts", len(w.received), i+1)
		}
		w.clock.Step(time.Second)
	}
}

func TestTheCauseThatPreventsAReportIsRecorded(t *testing.T) {
	w := newWorld(t, http.StatusAccepted)
	want := func(to v1alpha1.ReportSettings, outcome v1alpha1.ReportOutcome, words string) {
		t.Helper()
		w.clock.Step(lastRetry)
		if a := w.reconcile(t, &to).Attempt; a.Outcome != outcome || !strings.Contains(a.Error, words) || len(w.received) > 0 {
			t.Errorf("%+v after %d requests, want %s and %q", a, len(w.received), outcome, words)
		}
	}
	want(v1alpha1.ReportSettings{URL: w.to.URL}, v1alpha1.ReportFailed, "certificate in spec.report.caBundle")
	want(v1alpha1.ReportSettings{URL: w.to.URL, CABundle: "none"}, v1alpha1.ReportFailed, "spec.report.caBundle")
	if err := w.Update(t.Context(), &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: names.SystemNamespace, Name: names.ReportKey}}); err != nil {
		t.Fatal(err)
	}
	want(w.to, v1alpha1.ReportNotSent, "delete the Secret to generate a new key")
}
