package cluster

import (
	"crypto/x509"
	"io"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"filippo.io/age"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/runtime/clusterclient"
	"github.com/steading-dev/steading/test/harness/slow"
)

func synced(err error) xpv2.Condition {
	if err != nil {
		return xpv2.ReconcileError(err)
	}
	return xpv2.ReconcileSuccess()
}

func ready(mg *v1alpha1.Cluster, err error) bool {
	return err == nil && framework.IsReady(mg) && mg.Status.AtProvider.Guarded
}

// not returns a predicate that is true if the Cluster is not ready for the given reason.
func not(reason xpv2.ConditionReason, message string) func(*v1alpha1.Cluster, error) bool {
	return func(mg *v1alpha1.Cluster, _ error) bool {
		c := mg.GetCondition(xpv2.TypeReady)
		return c.Status == corev1.ConditionFalse && c.Reason == reason && strings.Contains(c.Message, message)
	}
}

func TestACredentialIsVerifiedAndThenStored(t *testing.T) {
	w := newWorld(t)
	w.until("no Secret", not(steading.ReasonCredentialMissing, "there is no Secret tenant-acme/edge-admin"))
	if w.kept() != nil {
		t.Error("something is kept before anything was proved")
	}
	w.put(tokenIn("edge-admin", "planted-secret"))
	mg := w.until("a wrong token", not(steading.ReasonCredentialRefused, "401"))
	notIn(t, describe(mg), "planted-secret")
	w.put(tokenIn("edge-admin", goodToken))
	mg = w.until("ready", ready)

	o := mg.Status.AtProvider
	if !o.Reachable || o.Version != "v1.35.4" || !strings.HasPrefix(o.Credential, "Secret tenant-acme/edge-admin at resource version") {
		t.Errorf("seen %+v", o)
	}
	k := w.kept()
	if k == nil || string(k.Data["token"]) != goodToken || k.Type != secretType || len(k.Finalizers) != 1 || !metav1.IsControlledBy(k, mg) || *k.OwnerReferences[0].BlockOwnerDeletion {
		t.Errorf("kept %+v", k)
	}
	if _, err := w.c.clusterSet.Get(t.Context(), "acme-edge"); err != nil && strings.Contains(err.Error(), "no such context") {
		t.Errorf("the context is no target: %v", err)
	}
	if n := w.server.objects.count(); n != guardObjects {
		t.Errorf("%d guard objects", n)
	}
	notIn(t, describe(mg)+w.recordedEvents(), goodToken)
}

func TestAnExpiringCertificateIsReportedUntilItIsReplaced(t *testing.T) {
	w := newWorld(t)
	for _, step := range []struct {
		days    int
		warning bool
	}{{29, true}, {31, false}} {
		secret := tokenIn("edge-admin", "")
		cert, key := w.server.ca.issue(t, func(c *x509.Certificate) { c.NotAfter = time.Now().AddDate(0, 0, step.days) })
		secret.Data = map[string][]byte{corev1.TLSCertKey: cert, corev1.TLSPrivateKeyKey: key}
		w.put(secret)
		w.until("ready, with a warning only in the last 30 days", func(mg *v1alpha1.Cluster, err error) bool {
			return ready(mg, err) && strings.HasPrefix(mg.Status.AtProvider.CredentialWarning, "the client certificate is valid only until") == step.warning
		})
	}
}

// A 401 response while reading the roles during a reconcile triggers an immediate probe of the endpoint.
func TestA401WhileReadingTheGuardTriggersAProbe(t *testing.T) {
	w := newWorld(t, tokenIn("edge-admin", goodToken))
	w.until("ready", ready)
	within(t, "a watch", func() bool { return w.server.watched() == 1 })
	w.server.answerWith(func(rw http.ResponseWriter, _ *http.Request) {
		rw.Header().Set("Content-Type", "application/json")
		rw.WriteHeader(http.StatusUnauthorized)
		_, _ = rw.Write([]byte(`{"kind":"Status","apiVersion":"v1","status":"Failure","reason":"Unauthorized","code":401}`))
	})
	mg := w.until("refused", not(steading.ReasonCredentialRefused, "401"))
	if mg.Status.AtProvider.Reachable {
		t.Error("it is told to be reached")
	}
	w.server.answerWith(nil)
	w.until("ready again", ready)
}

func TestTheLastGoodCredentialStays(t *testing.T) {
	w := newWorld(t, tokenIn("edge-admin", goodToken))
	w.until("ready", ready)
	lastGood := func(mg *v1alpha1.Cluster, err error) bool {
		return err != nil && strings.Contains(err.Error(), "the last good credential stays in use") && framework.IsReady(mg) && string(w.kept().Data["token"]) == goodToken
	}
	w.put(tokenIn("edge-admin", "planted-secret"))
	w.until("a wrong token", lastGood)
	if events := w.recordedEvents(); !strings.Contains(events, "CredentialRefused") {
		t.Errorf("events %q", events)
	}
	if err := w.kube.Delete(t.Context(), tokenIn("edge-admin", "")); err != nil {
		t.Fatal(err)
	}
	w.until("no Secret", lastGood)
	w.change(func(mg *v1alpha1.Cluster) { mg.Spec.ForProvider.CABundle = []byte("nonsense") })
	w.until("no CA", lastGood)

	cert, key := w.server.ca.issue(t, nil)
	w.put(&corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: "tenant-acme", Name: "edge-admin"}, Data: map[string][]byte{"tls.crt": cert, "tls.key": key}})
	w.change(func(mg *v1alpha1.Cluster) { mg.Spec.ForProvider.CABundle = w.server.ca.pem })
	w.until("ready with a certificate", func(mg *v1alpha1.Cluster, err error) bool {
		return ready(mg, err) && len(w.kept().Data["tls.crt"]) > 0 && len(w.kept().Data["token"]) == 0
	})
	w.until("the guard lets pass the new user", func(*v1alpha1.Cluster, error) bool {
		return w.server.objects.named("steading:environment-owner").GetAnnotations()[names.AnnotationGuards+"acme-edge"] == "edge-admin"
	})
}

func TestABrokenChangeIsNeverReportedAsSuccessful(t *testing.T) {
	w := newWorld(t, tokenIn("edge-admin", goodToken))
	w.until("ready", ready)
	for range 2 { // The second change starts from a failure.
		server := newAPIServer(t, nil).URL // Its certificate is from another CA.
		w.change(func(mg *v1alpha1.Cluster) { mg.Spec.ForProvider.Server = server })
		w.until("refused", func(mg *v1alpha1.Cluster, err error) bool {
			if err == nil && mg.GetCondition(xpv2.TypeReady).ObservedGeneration == mg.Generation {
				t.Fatalf("the status reports success for %s: %+v", server, mg.Status)
			}
			return err != nil && strings.Contains(err.Error(), "the last good credential stays in use")
		})
	}
}

// A change to another cluster must be rejected even if the environments were just placed, and the count in the status does not include them
// yet.
func TestAServerIsNotChangedUnderEnvironments(t *testing.T) {
	w := newWorld(t, append(on("edge")[:2], tokenIn("edge-admin", goodToken))...)
	w.until("ready", ready)
	other := newAPIServer(t, nil)
	w.change(func(mg *v1alpha1.Cluster) {
		mg.Spec.ForProvider.Server, mg.Spec.ForProvider.CABundle = other.URL, other.ca.pem
	})
	refused := func(_ *v1alpha1.Cluster, err error) bool {
		return err != nil && strings.Contains(err.Error(), "the cluster at "+other.URL+" is not the cluster that runs the context's environments: bound")
	}
	if o := w.until("refused", refused).Status.AtProvider; o.RejectedCredential == "" {
		t.Errorf("the status does not report the rejection: %+v", o)
	}
	for _, o := range on("edge")[:2] {
		if !refused(nil, w.reconcile()) {
			t.Errorf("it moves, or does not say why not, before %s is gone", o.GetName())
		}
		if err := w.kube.Delete(t.Context(), o); err != nil {
			t.Fatal(err)
		}
	}
	w.until("moved", func(mg *v1alpha1.Cluster, err error) bool {
		return ready(mg, err) && string(w.kept().Data[keyServer]) == other.URL
	})
}

func TestANewURLOfTheSameClusterKeepsTheEnvironments(t *testing.T) {
	w := newWorld(t, append(on("edge"), tokenIn("edge-admin", goodToken))...)
	w.until("ready", ready)
	renamed := newAPIServer(t, nil)
	renamed.uid = w.server.uid
	renamed.answerWith(func(rw http.ResponseWriter, r *http.Request) {
		if r.Header.Get("Authorization") != "" {
			t.Error("the previous token was sent to the new URL")
		}
		renamed.usual(rw, r)
	})
	cert, key := renamed.ca.issue(t, nil)
	w.put(&corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: "tenant-acme", Name: "edge-admin"}, Data: map[string][]byte{"tls.crt": cert, "tls.key": key}})
	w.change(func(mg *v1alpha1.Cluster) {
		mg.Spec.ForProvider.Server, mg.Spec.ForProvider.CABundle = renamed.URL, renamed.ca.pem
	})
	mg := w.until("at the new URL", func(mg *v1alpha1.Cluster, err error) bool {
		return ready(mg, err) && string(w.kept().Data[keyServer]) == renamed.URL
	})
	if left := w.server.objects.count(); left != guardObjects || mg.Status.AtProvider.RejectedCredential != "" {
		t.Errorf("%d guard objects are left at the previous URL, and the status is %s", left, describe(mg))
	}
}

// When a Context moves to another cluster, the roles and policies are removed from the old cluster, or a warning reports that they remain.
func TestMovingAContextRemovesTheGuardFromTheOldCluster(t *testing.T) {
	for name, answers := range map[string]bool{"Answers": true, "DoesNot": false} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, tokenIn("edge-admin", goodToken))
			w.until("ready", ready)
			if !answers {
				w.server.answerWith(overloaded)
				w.server.cut()
				w.until("down", not(steading.ReasonTargetUnreachable, "503"))
			}
			other := newAPIServer(t, nil)
			w.change(func(mg *v1alpha1.Cluster) {
				mg.Spec.ForProvider.Server, mg.Spec.ForProvider.CABundle = other.URL, other.ca.pem
			})
			w.until("moved", func(mg *v1alpha1.Cluster, err error) bool {
				return ready(mg, err) && string(w.kept().Data[keyServer]) == other.URL && other.objects.count() == guardObjects
			})
			said := strings.Contains(w.recordedEvents(), "may be left on "+w.server.URL)
			if said == answers || (w.server.objects.count() == 0) != answers {
				t.Errorf("%d guard objects are left, and it is said: %t", w.server.objects.count(), said)
			}
		})
	}
}

// A different cluster at the same URL must not be used, or the environments would look deleted.
func TestAnotherClusterBehindTheURL(t *testing.T) {
	slow.Test(t)
	for name, renewed := range map[string]bool{"NewCredential": true, "SameCredential": false} {
		t.Run(name, func(t *testing.T) {
			boundary := on("edge")[1]
			w := newWorld(t, boundary, tokenIn("edge-admin", goodToken))
			w.until("ready", ready)
			w.server.mu.Lock()
			w.server.uid = "green"
			w.server.mu.Unlock()
			if renewed {
				w.server.answerWith(func(rw http.ResponseWriter, r *http.Request) {
					r.Header.Del("Authorization") // The other cluster does not accept this token.
					w.server.usual(rw, r)
				})
				cert, key := w.server.ca.issue(t, nil)
				w.put(&corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: "tenant-acme", Name: "edge-admin"}, Data: map[string][]byte{"tls.crt": cert, "tls.key": key}})
			}
			w.server.cut()
			mg := w.until("refused", func(mg *v1alpha1.Cluster, err error) bool {
				return err != nil && strings.Contains(err.Error(), "the cluster at "+w.server.URL+" is not the cluster that runs the context's environments: bound; ") && !framework.IsReady(mg)
			})
			if _, err := w.c.clusterSet.Get(t.Context(), "acme-edge"); err == nil || !strings.HasSuffix(err.Error(), mg.GetCondition(xpv2.TypeReady).Message) || string(w.kept().Data["token"]) != goodToken {
				t.Errorf("what is placed on it says %v", err)
			}
			if err := w.kube.Delete(t.Context(), boundary); err != nil {
				t.Fatal(err)
			}
			w.until("moved", func(mg *v1alpha1.Cluster, err error) bool {
				return ready(mg, err) && string(w.kept().Data[keyCluster]) == "green"
			})
		})
	}
}

// A 404 for a namespace must count only if it comes from the registered cluster, even before the monitor notices that another cluster has
// taken over the URL.
func TestA404FromAnotherClusterIsIgnored(t *testing.T) {
	w := newWorld(t, tokenIn("edge-admin", goodToken))
	w.until("ready", ready)
	edge, _ := w.c.clusterSet.Get(t.Context(), "acme-edge") // The cluster is not watched.
	get := func() error {
		_, err := edge.Metadata.Resource(corev1.SchemeGroupVersion.WithResource("namespaces")).Get(t.Context(), "acme-bound", metav1.GetOptions{})
		return err
	}
	if err := get(); !kerrors.IsNotFound(err) {
		t.Errorf("the cluster says %v", err)
	}
	w.server.mu.Lock()
	w.server.uid = "green"
	w.server.mu.Unlock()
	if err := get(); clusterclient.ReasonOf(err) != steading.ReasonWrongAnswer || !strings.Contains(err.Error(), "the cluster at "+w.server.URL+" is not the cluster that") {
		t.Errorf("of another cluster it is said: %v", err)
	}
}

// Credentials stored by earlier releases do not include the cluster's UID, so the controller must add it.
func TestTheClusterUIDIsAddedToAnOldCredential(t *testing.T) {
	w := newWorld(t, tokenIn("edge-admin", goodToken))
	w.until("ready", ready)
	old := w.kept()
	delete(old.Data, keyCluster)
	w.put(old)
	w.until("learned", func(mg *v1alpha1.Cluster, err error) bool {
		return ready(mg, err) && string(w.kept().Data[keyCluster]) == w.server.URL
	})
}

// restored simulates a restore of the control plane, which gives composites new UIDs.
func (w *world) restored() {
	w.t.Helper()
	w.change(func(mg *v1alpha1.Cluster) { mg.Spec.ForProvider.Identity.UID = "restored" })
}

// The adopt-from annotation recovers the stored credential even if the credential in the Context no longer works.
func TestAStoredCredentialIsAdoptedAfterARestore(t *testing.T) {
	w := newWorld(t, tokenIn("edge-admin", goodToken))
	w.until("ready", ready)
	w.put(tokenIn("edge-admin", "planted-secret"))
	w.restored()
	w.until("refused", func(_ *v1alpha1.Cluster, err error) bool {
		return err != nil && strings.Contains(err.Error(), "set the annotation steading.dev/adopt-from: "+string(edgeIdentity.UID))
	})
	claim := &steading.Context{ObjectMeta: metav1.ObjectMeta{Namespace: "tenant-acme", Name: "edge", Annotations: map[string]string{names.AnnotationAdoptFrom: string(edgeIdentity.UID)}}}
	w.put(claim)
	w.until("adopted", func(mg *v1alpha1.Cluster, _ error) bool {
		return framework.IsReady(mg) && framework.Stamped(w.kept(), mg.Spec.ForProvider.Identity) && string(w.kept().Data["token"]) == goodToken
	})
}

func TestAClusterRecoversFromAnOutage(t *testing.T) {
	slow.Test(t)
	w := newWorld(t, tokenIn("edge-admin", goodToken))
	w.until("ready", ready)
	w.server.answerWith(overloaded)
	w.server.cut()
	mg := w.until("down", not(steading.ReasonTargetUnreachable, "503"))
	if _, err := w.c.clusterSet.Get(t.Context(), "acme-edge"); err == nil || !strings.Contains(err.Error(), "currently unavailable (503") {
		t.Errorf("what is placed on it says %v", err)
	}
	if o := mg.Status.AtProvider; o.Reachable || o.Version != "v1.35.4" || w.kept() == nil {
		t.Errorf("seen %+v", o)
	}
	before := describe(mg)
	_ = w.reconcile()
	if now := describe(w.get()); now != before {
		t.Errorf("the status changes without news:\n%s\n%s", before, now)
	}
	w.server.answerWith(nil)
	w.until("up", ready)
	if _, err := w.c.clusterSet.Get(t.Context(), "acme-edge"); err == nil || strings.Contains(err.Error(), "503") {
		t.Errorf("what is placed on it still says %v", err)
	}
}

// The roles are installed, and later removed, even if the admission policies cannot be installed.
func TestAnUnguardedClusterIsUsed(t *testing.T) {
	forbid := func(w http.ResponseWriter, r *http.Request) {
		status(w, http.StatusForbidden, metav1.StatusReasonForbidden, "policy", "you cannot "+r.Method)
	}
	cases := map[string]struct {
		reason string
		answer http.HandlerFunc // handles requests for admission policies
		want   string
	}{
		"NotServed":   {"Before Kubernetes 1.30 there are none.", http.NotFound, "could not find the requested resource"},
		"MayNotRead":  {"The credential may not see them.", forbid, "you cannot GET"},
		"MayNotWrite": {"The credential may see them only.", nil, "you cannot POST"},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, tokenIn("edge-admin", goodToken))
			w.server.answerWith(func(rw http.ResponseWriter, r *http.Request) {
				switch {
				case !strings.HasPrefix(r.URL.Path, "/apis/admissionregistration.k8s.io/"), tc.answer == nil && r.Method == http.MethodGet:
					w.server.usual(rw, r)
				case tc.answer == nil:
					forbid(rw, r)
				default:
					tc.answer(rw, r)
				}
			})
			mg := w.until("ready", func(mg *v1alpha1.Cluster, err error) bool {
				return err == nil && framework.IsReady(mg) && mg.Status.AtProvider.GuardMessage != ""
			})
			if o := mg.Status.AtProvider; o.Guarded || !strings.Contains(o.GuardMessage, tc.want) || w.server.objects.count() != 2 {
				t.Errorf("%s Have %d roles, %+v", tc.reason, w.server.objects.count(), o)
			}
			w.delete()
			w.until("gone", gone)
			if n := w.server.objects.count(); n != 0 {
				t.Errorf("%d roles are left", n)
			}
		})
	}
}

// After a failure to read the admission policies, the retry must not wait for the long poll interval of ready objects.
func TestAFailedReadOfTheGuardIsRetriedSoon(t *testing.T) {
	w := newWorld(t, tokenIn("edge-admin", goodToken))
	w.until("ready", ready)
	w.server.answerWith(func(rw http.ResponseWriter, r *http.Request) {
		if strings.HasPrefix(r.URL.Path, "/apis/admissionregistration.k8s.io/") {
			status(rw, http.StatusInternalServerError, metav1.StatusReasonInternalError, "policy", "etcd has no leader")
			return
		}
		w.server.usual(rw, r)
	})
	if next := w.next(); next != retryInterval || w.get().Status.AtProvider.Guarded {
		t.Errorf("it is looked at after %s, %+v", next, w.get().Status.AtProvider)
	}
	w.server.answerWith(nil)
	if next := w.next(); next != time.Hour || !w.get().Status.AtProvider.Guarded {
		t.Errorf("whole again, it is looked at after %s, %+v", next, w.get().Status.AtProvider)
	}
}

// Nothing can be deployed on a cluster without the roles, so the Cluster must report that they are missing.
func TestMissingRolesOnAClusterAreReported(t *testing.T) {
	w := newWorld(t, tokenIn("edge-admin", goodToken))
	w.server.objects.refuse = true
	w.until("an error", func(mg *v1alpha1.Cluster, err error) bool {
		return err != nil && strings.Contains(err.Error(), `nothing can be deployed on the cluster: cannot install ClusterRole steading:environment-deployer: User "edge-admin" cannot post`) &&
			framework.IsReady(mg) && !mg.Status.AtProvider.Guarded
	})
}

// The API server passes the probe, but sends too much data on a watch. The Cluster must not be ready.
func TestAClusterThatSendsTooMuchDataIsNotReady(t *testing.T) {
	w := newWorld(t, tokenIn("edge-admin", goodToken))
	w.server.answerWith(func(out http.ResponseWriter, r *http.Request) {
		if r.URL.Path != "/api/v1/namespaces" || r.URL.Query().Get("sendInitialEvents") == "" {
			w.server.usual(out, r)
			return
		}
		out.Header().Set("Content-Type", "application/json")
		for said := `{"type":"`; r.Context().Err() == nil; said = strings.Repeat("ADDED", 1<<14) {
			if _, err := io.WriteString(out, said); err != nil {
				return
			}
		}
	})
	woken := make(chan string, 10)
	w.c.clusterSet.OnExcess(func(name string) { woken <- name })
	go func() { _ = w.c.clusterSet.Start(t.Context()) }()
	mg := w.until("too much", not(steading.ReasonWrongAnswer, "sent a watch event that would take more than 4 MiB of the provider's memory"))
	if name := <-woken; mg.Status.AtProvider.Reachable || name != mg.Name {
		t.Errorf("%s is woken, and it is said of the cluster: %+v", name, mg.Status.AtProvider)
	}
	w.server.answerWith(nil)
	w.change(func(mg *v1alpha1.Cluster) {
		mg.Spec.ForProvider.CABundle = slices.Concat(w.server.ca.pem, []byte("\n"))
	})
	w.until("another address is tried at once", ready)
}

func TestGuardOfTwoContexts(t *testing.T) {
	w := newWorld(t, tokenIn("edge-admin", goodToken))
	w.server.objects.overtaken = true
	w.until("guarded", func(mg *v1alpha1.Cluster, err error) bool {
		if err != nil || mg.Status.AtProvider.GuardMessage != "" {
			t.Errorf("seen %v, %q", err, mg.Status.AtProvider.GuardMessage)
		}
		return framework.IsReady(mg) && mg.Status.AtProvider.Guarded
	})
	if w.server.objects.overtaken {
		t.Error("nobody was faster")
	}
}

func TestAddressesAreRefused(t *testing.T) {
	w := newWorld(t, tokenIn("edge-admin", goodToken))
	w.change(func(mg *v1alpha1.Cluster) { mg.Spec.ForProvider.Server = "https://169.254.77.77" })
	w.until("metadata", not(steading.ReasonAddressRefused, "169.254.77.77 is a link-local address"))
	w.change(func(mg *v1alpha1.Cluster) { mg.Spec.ForProvider.Server = "https://10.96.0.1" })
	w.until("control plane", not(steading.ReasonAddressRefused, "10.96.0.1 is the control plane's own API server"))
}

func TestCiphertext(t *testing.T) {
	id, err := age.GenerateX25519Identity()
	if err != nil {
		t.Fatal(err)
	}
	w := newWorld(t)
	set := func(text string) {
		w.change(func(mg *v1alpha1.Cluster) { mg.Spec.ForProvider.Credentials = steading.ContextCredentials{Age: text} })
	}
	set(w.sealed(id, "acme", "edge", goodToken))
	w.until("no identity", not(steading.ReasonCredentialMissing, "this platform has no age identity"))
	w.put(&corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: names.SystemNamespace, Name: names.AgeIdentity}, Data: map[string][]byte{"identity.txt": []byte("# old and new\n" + id.String() + "\n")}})
	set(w.sealed(id, "globex", "edge", "planted-secret"))
	mg := w.until("another's", not(steading.ReasonCiphertextRefused, "the credential was sealed for another tenant"))
	notIn(t, describe(mg)+w.recordedEvents(), "planted-secret", id.String())
	set("planted-secret")
	w.until("no ciphertext", not(steading.ReasonCiphertextRefused, "not armored age ciphertext"))
	set(w.sealed(id, "acme", "edge", goodToken))
	mg = w.until("ready", ready)
	if !strings.HasPrefix(mg.Status.AtProvider.Credential, "age ciphertext of the claim, generation") {
		t.Errorf("seen %+v", mg.Status.AtProvider)
	}
}

func TestExternalSecret(t *testing.T) {
	w := newWorld(t)
	w.change(func(mg *v1alpha1.Cluster) {
		mg.Spec.ForProvider.Credentials = steading.ContextCredentials{ExternalSecret: &steading.ExternalCredential{StoreRef: steading.StoreReference{Kind: "SecretStore", Name: "vault"}, Key: "contexts/edge"}}
	})
	w.until("no operator", not(steading.ReasonCredentialMissing, "the External Secrets operator is not installed"))
	w.externalSecrets()
	w.until("no answer", not(steading.ReasonCredentialPending, "has not reconciled ExternalSecret context-edge-credential yet"))

	es := &unstructured.Unstructured{}
	es.SetAPIVersion("external-secrets.io/v1")
	es.SetKind("ExternalSecret")
	key := client.ObjectKey{Namespace: "tenant-acme", Name: "context-edge-credential"}
	if err := w.kube.Get(t.Context(), key, es); err != nil {
		t.Fatal(err)
	}
	if labels, _, _ := unstructured.NestedStringMap(es.Object, "spec", "target", "template", "metadata", "labels"); labels[names.LabelManagedBy] != "" {
		t.Error("the Secret would carry our label, and its operator could not write it")
	}
	answer := func(status, message string) {
		if err := w.kube.Get(t.Context(), key, es); err != nil {
			t.Fatal(err)
		}
		_ = unstructured.SetNestedSlice(es.Object, []any{map[string]any{"type": "Ready", "status": status, "reason": "SecretSynced", "message": message, "lastTransitionTime": "2026-01-01T00:00:00Z"}}, "status", "conditions")
		if err := w.kube.Update(t.Context(), es); err != nil {
			t.Fatal(err)
		}
	}
	answer("False", `could not get SecretStore "vault"`)
	w.until("no store", not(steading.ReasonCredentialMissing, `cannot be fetched from SecretStore vault, key contexts/edge: could not get SecretStore "vault"`))
	answer("True", "")
	w.until("no Secret", not(steading.ReasonCredentialPending, "the External Secrets operator has not created it yet"))
	w.put(tokenIn("context-edge-credential", goodToken))
	w.until("ready", ready)

	w.put(tokenIn("edge-admin", goodToken))
	w.change(func(mg *v1alpha1.Cluster) {
		mg.Spec.ForProvider.Credentials = steading.ContextCredentials{SecretRef: &steading.LocalSecretReference{Name: "edge-admin"}}
	})
	w.until("ready", ready)
	w.delete()
	w.until("gone", gone)
	if err := w.kube.Get(t.Context(), key, es); client.IgnoreNotFound(err) != nil || err == nil {
		t.Errorf("the ExternalSecret is left: %v", err)
	}
}

func TestReadPermissionIsGrantedOnlyInTheTenantsNamespace(t *testing.T) {
	w := newWorld(t, tokenIn("edge-admin", goodToken))
	w.until("ready", ready)
	l := &rbacv1.RoleBindingList{}
	if err := w.kube.List(t.Context(), l); err != nil || len(l.Items) != 1 {
		t.Fatalf("bindings %v, %v", l.Items, err)
	}
	if b := l.Items[0]; b.Namespace != "tenant-acme" || b.Name != "steading-context-edge" || b.RoleRef.Name != names.ContextCredentialReader || !framework.Stamped(&b, edgeIdentity) {
		t.Errorf("binding %+v", b)
	}
}
