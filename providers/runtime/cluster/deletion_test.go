package cluster

import (
	"context"
	"errors"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"

	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/clusterclient"
	"github.com/steading-dev/steading/test/harness/slow"
)

func overloaded(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusServiceUnavailable) }

func gone(_ *v1alpha1.Cluster, err error) bool { return errors.Is(err, errGone) }

func (w *world) delete() {
	w.t.Helper()
	if err := w.kube.Delete(w.t.Context(), w.get()); err != nil {
		w.t.Fatal(err)
	}
}

func blocked(reason, message string) func(*v1alpha1.Cluster, error) bool {
	return func(mg *v1alpha1.Cluster, _ error) bool {
		c := mg.GetCondition(steading.ConditionDeletionBlocked)
		return c.Status == corev1.ConditionTrue && string(c.Reason) == reason && strings.Contains(c.Message, message)
	}
}

// on returns one managed resource of each kind that can depend on a context.
func on(context string) []client.Object {
	m := func(name string) metav1.ObjectMeta {
		return metav1.ObjectMeta{Namespace: names.SystemNamespace, Name: "acme-" + name, Labels: map[string]string{names.LabelTenant: "acme", names.LabelEnvironment: name}}
	}
	p := &v1alpha1.Placement{ObjectMeta: m("placed")}
	p.Status.AtProvider.Grant = &v1alpha1.Grant{Context: context}
	b, r, e := &v1alpha1.Boundary{ObjectMeta: m("bound")}, &v1alpha1.Release{ObjectMeta: m("released")}, &v1alpha1.Edge{ObjectMeta: m("exposed")}
	b.Spec.ForProvider.Context, r.Spec.ForProvider.Context, e.Spec.ForProvider.Context = context, context, context
	return []client.Object{p, b, r, e}
}

func TestDeletionWaitsForEveryReferenceToTheContext(t *testing.T) {
	slow.Test(t)
	for _, o := range on("edge") {
		_, kind := contextOf(o)
		t.Run(kind, func(t *testing.T) {
			w := newWorld(t, append(on("other"), o, tokenIn("edge-admin", goodToken))[4:]...)
			w.until("ready", ready)
			w.delete()
			w.until("blocked", blocked("WaitingForDependents", "environments are on it: "+o.GetLabels()[names.LabelEnvironment]))
			if w.kept() == nil || w.server.objects.count() != guardObjects {
				t.Error("what is on the context cannot be taken down any more")
			}
			if _, err := w.c.clusterSet.Get(t.Context(), "acme-edge"); err != nil && strings.Contains(err.Error(), "no such context") {
				t.Errorf("the context is no target any more: %v", err)
			}
			if err := w.kube.Delete(t.Context(), o); err != nil {
				t.Fatal(err)
			}
			w.until("gone", gone)
		})
	}
}

// A deleted Context lists the environments that it waits for. The environments report their own blockers.
func TestDeletionListsTheEnvironmentsThatItWaitsFor(t *testing.T) {
	boundary, claim := on("edge")[1], &steading.Context{ObjectMeta: metav1.ObjectMeta{Namespace: "tenant-acme", Name: "edge"}}
	w := newWorld(t, boundary, tokenIn("edge-admin", goodToken))
	w.until("ready", ready)
	for _, o := range []client.Object{boundary, claim} {
		o.SetFinalizers([]string{"example.com/held"})
		w.put(o)
		if err := w.kube.Delete(t.Context(), o); err != nil {
			t.Fatal(err)
		}
	}
	w.delete()
	w.until("waiting", func(*v1alpha1.Cluster, error) bool {
		err := w.kube.Get(t.Context(), client.ObjectKeyFromObject(claim), claim)
		return err == nil && claim.Status.Phase == steading.ContextDeleting && claim.Status.Message == "waiting for the deletion of the environments on the context: bound"
	})
}

func TestDeletionLeavesNothing(t *testing.T) {
	w := newWorld(t, append(on("other"), tokenIn("edge-admin", goodToken))...)
	w.until("ready", ready)
	w.delete()
	w.until("gone", gone)
	if k := w.kept(); k != nil || w.server.objects.count() != 0 {
		t.Errorf("kept %v, %d guard objects", k, w.server.objects.count())
	}
	l := &rbacv1.RoleBindingList{}
	if err := w.kube.List(t.Context(), l); err != nil || len(l.Items) != 0 {
		t.Errorf("bindings %v, %v", l.Items, err)
	}
	unknown := new(clusterclient.UnreachableError)
	if _, err := w.c.clusterSet.Get(t.Context(), "acme-edge"); !errors.As(err, &unknown) {
		t.Errorf("the context is still a target: %v", err)
	}
	if s := tokenIn("edge-admin", ""); w.kube.Get(t.Context(), client.ObjectKeyFromObject(s), s) != nil {
		t.Error("the tenant's own Secret was deleted")
	}
	if len(w.c.monitors.byCluster) != 0 || !w.c.informed.Empty() || len(w.c.registered.keys) != 0 {
		t.Error("something is still held for the cluster")
	}
}

// withEgressNamespace makes the cluster serve an empty namespace for egress proxies. deletion is the status code of its deletion.
func (w *world) withEgressNamespace(deletion int) (deleted *atomic.Bool) {
	const path = "/api/v1/namespaces/" + names.EgressNamespace
	deleted = &atomic.Bool{}
	w.server.answerWith(func(rw http.ResponseWriter, r *http.Request) {
		switch {
		case r.URL.Path == path+"/services":
			reply(rw, http.StatusOK, corev1.ServiceList{TypeMeta: metav1.TypeMeta{APIVersion: "v1", Kind: "ServiceList"}, Items: []corev1.Service{}})
		case r.URL.Path != path || deleted.Load():
			w.server.usual(rw, r)
		case r.Method == http.MethodDelete && deletion != http.StatusOK:
			status(rw, deletion, metav1.StatusReasonInternalError, names.EgressNamespace, "failed calling webhook")
		default:
			deleted.Store(r.Method == http.MethodDelete)
			reply(rw, http.StatusOK, corev1.Namespace{
				TypeMeta:   metav1.TypeMeta{APIVersion: "v1", Kind: "Namespace"},
				ObjectMeta: metav1.ObjectMeta{Name: names.EgressNamespace, Labels: map[string]string{names.LabelManagedBy: names.EgressNamespace}},
			})
		}
	})
	return deleted
}

func TestDeletionRemovesTheNamespaceOfEgressProxies(t *testing.T) {
	w := newWorld(t, tokenIn("edge-admin", goodToken))
	w.until("ready", ready)
	deleted := w.withEgressNamespace(http.StatusOK)
	w.delete()
	w.until("gone", gone)
	if events := w.recordedEvents(); !deleted.Load() || w.server.objects.count() != 0 || strings.Contains(events, "Abandoned") {
		t.Errorf("namespace deleted: %t, %d guard objects, events %q", deleted.Load(), w.server.objects.count(), events)
	}
}

func TestAFailedCleanupStepIsRetriedAndSkipsNoOtherStep(t *testing.T) {
	w := newWorld(t, tokenIn("edge-admin", goodToken))
	w.until("ready", ready)
	w.withEgressNamespace(http.StatusInternalServerError)
	w.delete()
	w.until("blocked", blocked("TargetUnreachable", "failed calling webhook"))
	if left := w.server.objects.count(); left != 0 {
		t.Errorf("%d guard objects are left", left)
	}
	deleted := w.withEgressNamespace(http.StatusOK)
	w.until("gone", gone)
	if !deleted.Load() {
		t.Error("the namespace was not deleted")
	}
}

func TestAContextThatNeverWorkedCanBeDeleted(t *testing.T) {
	w := newWorld(t)
	w.until("no Secret", not(steading.ReasonCredentialMissing, "there is no Secret"))
	w.delete()
	w.until("gone", gone)
}

func TestAnUnreachableClusterCanBeAbandoned(t *testing.T) {
	w := newWorld(t, tokenIn("edge-admin", goodToken))
	w.until("ready", ready)
	w.server.answerWith(overloaded)
	w.server.cut()
	w.until("down", not(steading.ReasonTargetUnreachable, "503"))
	w.delete()
	w.until("blocked", blocked("TargetUnreachable", "steading.dev/abandon: "+string(edgeIdentity.UID)))

	claim := &steading.Context{ObjectMeta: metav1.ObjectMeta{Namespace: "tenant-acme", Name: "edge", Annotations: map[string]string{names.AnnotationAbandon: "another"}}}
	w.put(claim)
	w.until("still blocked", blocked("TargetUnreachable", ""))
	claim.Annotations[names.AnnotationAbandon] = string(edgeIdentity.UID)
	w.put(claim)
	w.until("gone", gone)
	if events := w.recordedEvents(); !strings.Contains(events, "may be left on "+w.server.URL) || w.kept() != nil {
		t.Errorf("events %q", events)
	}
}

// The cluster is reachable, but a broken webhook rejects the deletion of roles.
func TestAClusterThatKeepsItsGuardIsAbandoned(t *testing.T) {
	w := newWorld(t, tokenIn("edge-admin", goodToken))
	w.until("ready", ready)
	w.server.answerWith(func(rw http.ResponseWriter, r *http.Request) {
		if r.Method == http.MethodDelete && strings.Contains(r.URL.Path, "/clusterroles/") {
			status(rw, http.StatusInternalServerError, metav1.StatusReasonInternalError, "role", "failed calling webhook")
			return
		}
		w.server.usual(rw, r)
	})
	w.delete()
	w.until("blocked", func(mg *v1alpha1.Cluster, err error) bool {
		return err != nil && blocked("TargetUnreachable", "cannot remove ClusterRole steading:environment-owner: failed calling webhook")(mg, err)
	})
	w.put(&steading.Context{ObjectMeta: metav1.ObjectMeta{Namespace: "tenant-acme", Name: "edge", Annotations: map[string]string{names.AnnotationAbandon: string(edgeIdentity.UID)}}})
	w.until("gone", gone)
	if events := w.recordedEvents(); !strings.Contains(events, "may be left on "+w.server.URL) {
		t.Errorf("events %q", events)
	}
}

func TestADeletedStoredCredentialIsRecreated(t *testing.T) {
	w := newWorld(t, tokenIn("edge-admin", goodToken))
	w.until("ready", ready)
	old := w.kept()
	if err := w.kube.Delete(t.Context(), old); err != nil {
		t.Fatal(err)
	}
	if w.kept() == nil {
		t.Fatal("it is gone, though it may be needed")
	}
	w.until("made anew", func(mg *v1alpha1.Cluster, err error) bool {
		return ready(mg, err) && w.kept() != nil && w.kept().DeletionTimestamp == nil
	})
}

// After a restore, the composite has a new UID. A credential that was stored under the previous UID is not deleted.
func TestDeletionAfterARestore(t *testing.T) {
	w := newWorld(t, tokenIn("edge-admin", goodToken))
	w.until("ready", ready)
	w.restored()
	w.delete()
	w.until("gone", gone)
	if w.kept() == nil {
		t.Error("another's credential is gone")
	}
}

func TestEverythingDeletedAtOnce(t *testing.T) {
	w := newWorld(t, tokenIn("edge-admin", goodToken))
	w.until("ready", ready)
	for _, o := range []client.Object{w.kept(), tokenIn("edge-admin", ""), &rbacv1.RoleBinding{ObjectMeta: metav1.ObjectMeta{Namespace: "tenant-acme", Name: "steading-context-edge"}},
		&steading.Context{ObjectMeta: metav1.ObjectMeta{Namespace: "tenant-acme", Name: "edge"}}} {
		if err := w.kube.Delete(t.Context(), o); err != nil && !kerrors.IsNotFound(err) {
			t.Fatal(err)
		}
	}
	w.delete()
	w.until("gone", gone)
	if w.kept() != nil || w.server.objects.count() != 0 {
		t.Errorf("%d guard objects are left", w.server.objects.count())
	}
}

// A failed read of the renewed credential is retried soon. The deletion may need that credential, and the deletion's own backoff can last
// hours.
func TestARenewedCredentialIsReadAgainSoon(t *testing.T) {
	w := newWorld(t, on("edge")[1], tokenIn("edge-admin", goodToken))
	w.until("ready", ready)
	w.delete()
	if next := w.next(); next <= retryInterval {
		t.Errorf("it is looked at after %s", next)
	}
	w.c.offers.Reader = interceptor.NewClient(w.kube.(client.WithWatch), interceptor.Funcs{ //nolint:forcetypeassert // The fake has Watch.
		Get: func(context.Context, client.WithWatch, client.ObjectKey, client.Object, ...client.GetOption) error {
			return errors.New("etcd has no leader")
		},
	})
	if next := w.next(); next != retryInterval {
		t.Errorf("after an error it is looked at after %s", next)
	}
}

// A new credential is accepted while the Context is being deleted: the stored credential has expired, and the environments cannot be
// deleted without a valid one.
func TestACredentialIsRenewedWhileTheContextIsBeingDeleted(t *testing.T) {
	boundary := on("edge")[1]
	w := newWorld(t, boundary, tokenIn("edge-admin", goodToken))
	w.until("ready", ready)
	w.server.answerWith(func(rw http.ResponseWriter, r *http.Request) {
		r.Header.Del("Authorization") // The token has expired.
		w.server.usual(rw, r)
	})
	w.server.cut()
	w.delete()
	if err := w.kube.Delete(t.Context(), w.kept()); err != nil {
		t.Fatal(err)
	}
	w.until("blocked", blocked("WaitingForDependents", ""))

	cert, key := w.server.ca.issue(t, nil)
	w.put(&corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: "tenant-acme", Name: "edge-admin"}, Data: map[string][]byte{"tls.crt": cert, "tls.key": key}})
	w.until("renewed in place", func(*v1alpha1.Cluster, error) bool {
		return len(w.kept().Data["tls.crt"]) > 0 && w.kept().DeletionTimestamp != nil
	})
	w.until("the guard lets pass the new user", func(*v1alpha1.Cluster, error) bool {
		return passes(t, w.server) == `request.userInfo.username in ["edge-admin"]`
	})
	if err := w.kube.Delete(t.Context(), boundary); err != nil {
		t.Fatal(err)
	}
	w.until("gone", gone)
	if w.kept() != nil || w.server.objects.count() != 0 {
		t.Errorf("%d guard objects are left", w.server.objects.count())
	}
}
