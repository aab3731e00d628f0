//go:build node

package node

import (
	"context"
	"fmt"
	"net"
	"net/http"
	"strings"
	"sync"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/test/harness"
)

// notingServer answers /cgi-bin/note with the visitor's name, and notes each query in the home.
const notingServer = `cd && mkdir -p cgi-bin && echo page >index.html
printf '%s\n' '#!/bin/sh' "echo \$QUERY_STRING >>$PWD/notes" 'printf "Content-Type: text/plain\r\n\r\n%s" "$HTTP_X_FORWARDED_USER"' >cgi-bin/note
chmod +x cgi-bin/note
trap exit TERM
httpd -f -p 8080 & wait`

// An address is an environment that people reach through Traefik.
type address struct {
	*harness.Traefik
	tenant *steading.Tenant
	e      *steading.Environment
	url    string
	owner  http.Header
}

// TestAddresses changes the platform's settings, so it runs alone. Each step builds on those before.
func TestAddresses(t *testing.T) {
	a := &address{Traefik: suite.StartTraefik(t), e: harness.Environment("link", "shop")}
	a.url = fmt.Sprintf("http://web.link-shop.localhost:%d", a.ByIngress.Port)
	suite.Configure(t, func(c *runtimev1.ProviderConfigSpec) {
		c.PlatformCluster = &runtimev1.PlatformCluster{Exposure: &runtimev1.Exposure{Zone: "localhost", Ingress: a.ByIngress}}
	})
	if err := suite.Registry.PushBusybox(t.Context(), func(line string) { t.Log(line) }); err != nil {
		t.Fatal(err)
	}
	a.tenant = suite.NewTenant(t, "link", steading.TenantSpec{Owners: []steading.Subject{{Kind: "User", Name: "lina"}}})
	a.e.Spec.Version, a.e.Spec.Size = "", steading.MustResources("300m", "128Mi", "2Gi")
	a.e.Spec.Runtime = &steading.Runtime{
		Image: suite.Registry.Host() + "/local/busybox:1", Command: []string{"sh", "-c", notingServer}, Ports: []steading.Port{{Name: "web", Port: 8080}},
	}
	suite.Create(t, a.e)
	for _, step := range []struct {
		name string
		run  func(*testing.T)
	}{
		{"public, by Ingress", a.public},
		{"a login is closed without a gate, and has no side door", a.login},
		{"requests wake it once", a.wakes},
		{"by Gateway", a.byGateway},
		{"closed while the gate is down", a.gateDown},
		{"a removed owner is out, and public again", a.publicAgain},
		{"503 during a restore", a.restore},
	} {
		if !t.Run(step.name, step.run) {
			return
		}
	}
	harness.Change(t, &suite, a.e, func(e *steading.Environment) { e.Spec.Expose.Access = steading.AccessSignedIn })
	a.Want(t, a.url, nil, http.StatusUnauthorized)
	uid := suite.CompositeUID(t, "link", "shop")
	suite.Delete(t, a.e)
	suite.WantGone(t, a.e)
	harness.WantNothingOwned(t, suite.Plane.Config(), uid)
}

func settings(t *testing.T, edit func(*runtimev1.ProviderConfigSpec)) {
	t.Helper()
	c := &runtimev1.ClusterProviderConfig{ObjectMeta: metav1.ObjectMeta{Name: names.DefaultProviderConfig}}
	harness.Change(t, &suite, c, func(c *runtimev1.ClusterProviderConfig) { edit(&c.Spec) })
}

func (a *address) public(t *testing.T) {
	suite.WaitFor(t, a.e, "has its link", func(e *steading.Environment) bool { return harness.Ready(e) && e.Status.URL == a.url })
	if got := a.Want(t, a.url, nil, http.StatusOK); got.Body != "page\n" || strings.Contains(a.e.Status.Message, "certificate") {
		t.Errorf("it answers %q, and the claim says %q", got.Body, a.e.Status.Message)
	}
}

func (a *address) login(t *testing.T) {
	before := runtimePod(t, "link-shop")
	harness.Change(t, &suite, a.e, func(e *steading.Environment) {
		e.Spec.Expose.Access, e.Spec.Expose.Wake = steading.AccessOwners, new(true)
	})
	suite.WaitFor(t, a.e, "closed", has(steading.ConditionExposed, steading.ReasonGateMissing))
	a.Want(t, a.url, nil, http.StatusNotFound)

	settings(t, func(c *runtimev1.ProviderConfigSpec) { c.Gate = &runtimev1.GateSettings{} })
	suite.WaitFor(t, a.e, "behind the gate", func(e *steading.Environment) bool {
		return harness.Ready(e) && e.Status.URL == a.url && e.Status.Access == steading.AccessOwners && has(steading.ConditionGateReady, steading.ReasonGated)(e)
	})
	a.Want(t, a.url, http.Header{"X-Forwarded-User": {"lina"}}, http.StatusUnauthorized)
	a.owner = http.Header{"Steading-Token": {strings.TrimSpace(suite.PluginUser(t, "lina").Run(t, "token", "link/shop"))}}
	if got := a.Want(t, a.url+"/cgi-bin/note?first", a.owner, http.StatusOK); got.Body != "lina" {
		t.Errorf("the app takes its visitor for %q", got.Body)
	}
	if now := runtimePod(t, "link-shop"); now.UID != before.UID {
		t.Error("the login has restarted the environment")
	}

	port := net.JoinHostPort(before.Status.PodIP, "8080")
	elsewhere := &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: "next-door"}}
	suite.Create(t, elsewhere)
	gate := "steading-gate.steading-gate.svc.cluster.local:80" // It shows that the probe can connect at all.
	probe(t, pod(elsewhere.Name, "probe", pushProgram(t, "probe", "probe", "1").Pinned()), []string{"open=" + gate}, []string{"closed=" + port})
	door := &networkingv1.NetworkPolicy{
		ObjectMeta: metav1.ObjectMeta{Namespace: "link-shop", Name: "door"},
		Spec:       networkingv1.NetworkPolicySpec{Ingress: []networkingv1.NetworkPolicyIngressRule{{}}},
	}
	if err := suite.Admin.Create(t.Context(), door); err == nil || !strings.Contains(err.Error(), "past the login") {
		t.Errorf("a policy that opens every port: got %v, want it refused", err)
	}
}

func (a *address) wakes(t *testing.T) {
	// More at once would overflow the listen queue of BusyBox.
	const requests = 8
	harness.Change(t, &suite, a.e, func(e *steading.Environment) { e.Spec.StopAfterIdle = "10s" })
	suite.WaitFor(t, a.e, "asleep", func(e *steading.Environment) bool {
		return e.Status.Schedule.Is(steading.ScheduleIdle) && e.Status.Power == steading.PowerStopped
	})
	generation := a.e.Generation
	a.Want(t, a.url, nil, http.StatusUnauthorized)
	table := harness.Get(t, &suite, &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: names.GateNamespace, Name: "link-shop"}})
	if asked := table.Annotations["gate.steading.dev/wake"]; asked != "" {
		t.Errorf("a stranger has asked for a start, at %s", asked)
	}
	var all sync.WaitGroup
	for i := range requests {
		all.Go(func() {
			for { // On a busy machine the start outlasts the gate's patience.
				got, err := a.Get(t.Context(), fmt.Sprintf("%s/cgi-bin/note?%d", a.url, i), a.owner)
				if err != nil || got.Status != http.StatusOK && got.Header.Get("Retry-After") == "" {
					t.Errorf("request %d: %+v, %v", i, got, err)
				}
				if err != nil || got.Header.Get("Retry-After") == "" {
					return
				}
			}
		})
	}
	all.Wait()
	if notes := strings.Fields(a.Want(t, a.url+"/notes", a.owner, http.StatusOK).Body); len(notes) != 1+requests {
		t.Errorf("the app has seen %v, want the first request and %d more", notes, requests)
	}
	if harness.Get(t, &suite, a.e).Generation != generation {
		t.Error("waking has changed the claim")
	}
	harness.Change(t, &suite, a.e, func(e *steading.Environment) { e.Spec.StopAfterIdle = "1h" })
	suite.WaitFor(t, a.e, "kept awake by requests", func(e *steading.Environment) bool {
		return e.Status.Power == steading.PowerRunning && strings.Contains(fmt.Sprint(e.Status.KeptAwakeBy), string(steading.SignRequests))
	})
}

func (a *address) byGateway(t *testing.T) {
	settings(t, func(c *runtimev1.ProviderConfigSpec) { c.PlatformCluster.Exposure.Ingress = a.ByGateway })
	suite.WantGone(t, &networkingv1.Ingress{ObjectMeta: metav1.ObjectMeta{Namespace: names.GateNamespace, Name: "link-shop"}})
	a.Want(t, a.url, a.owner, http.StatusOK)
	a.Want(t, a.url, nil, http.StatusUnauthorized)
	suite.WaitFor(t, a.e, "exposed", has(steading.ConditionExposed, steading.ReasonExposed))
}

func (a *address) gateDown(t *testing.T) {
	settings(t, func(c *runtimev1.ProviderConfigSpec) { c.Gate.Image = suite.Registry.Host() + "/no/gate:1" })
	// An upgrade that hangs keeps the old pod, so the Deployment has to go.
	gate := &appsv1.Deployment{ObjectMeta: metav1.ObjectMeta{Namespace: names.GateNamespace, Name: names.Gate}}
	harness.Eventually(t, "the gate has the wrong image", func(ctx context.Context) error {
		if err := suite.Reload(ctx, gate); err != nil || !strings.HasSuffix(gate.Spec.Template.Spec.Containers[0].Image, "/no/gate:1") {
			return fmt.Errorf("%v: %w", gate.Spec.Template.Spec.Containers, err)
		}
		return nil
	})
	suite.Delete(t, gate)
	suite.WaitFor(t, a.e, "closed", func(e *steading.Environment) bool { return e.Status.URL == "" })
	harness.Eventually(t, "not even an owner gets in", func(ctx context.Context) error {
		if got, err := a.Get(ctx, a.url, a.owner); err != nil || got.Status == http.StatusOK {
			return fmt.Errorf("it answers %d: %w", got.Status, err)
		}
		return nil
	})
	settings(t, func(c *runtimev1.ProviderConfigSpec) { c.Gate.Image = "" })
	a.Want(t, a.url, a.owner, http.StatusOK)
}

func (a *address) publicAgain(t *testing.T) {
	harness.Change(t, &suite, a.tenant, func(x *steading.Tenant) { x.Spec.Owners = nil })
	a.Want(t, a.url, a.owner, http.StatusForbidden)
	harness.Change(t, &suite, a.e, func(e *steading.Environment) { e.Spec.Expose.Access, e.Spec.Expose.Wake = "", nil })
	suite.WantGone(t, &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: names.GateNamespace, Name: "link-shop"}})
	a.Want(t, a.url, nil, http.StatusOK)
	suite.WaitFor(t, a.e, "public", func(e *steading.Environment) bool {
		return harness.Ready(e) && e.Status.URL == a.url && e.Status.Access == ""
	})
}

// restore writes the Task as provider-backup does for a restore. The environment's own route is direct.
func (a *address) restore(t *testing.T) {
	id := runtimev1.Identity{Tenant: "link", Environment: "shop", UID: types.UID(suite.CompositeUID(t, "link", "shop"))}
	task := &runtimev1.Task{
		ObjectMeta: metav1.ObjectMeta{
			Namespace: names.SystemNamespace, Name: "link-shop", Annotations: map[string]string{names.AnnotationBreakGlass: "a test"},
			Labels: map[string]string{names.LabelTenant: id.Tenant, names.LabelEnvironment: id.Environment, names.LabelComposite: string(id.UID)},
		},
		Spec: runtimev1.TaskSpec{ForProvider: runtimev1.TaskParameters{
			Identity: id, Claim: runtimev1.ClaimReference{Namespace: a.e.Namespace, Name: a.e.Name}, Context: steading.PlatformContext,
			Holder: "test", Purpose: "a restore", RenewedUntil: metav1.NewTime(time.Now().Add(time.Hour)),
			Hold: &runtimev1.Hold{Limit: metav1.Duration{Duration: time.Hour}, Closed: true},
		}},
	}
	suite.Create(t, task)
	harness.Eventually(t, "the pods have stopped, and the gate says when to come back", func(ctx context.Context) error {
		pods := &corev1.PodList{}
		if err := suite.Admin.List(ctx, pods, client.InNamespace("link-shop")); err != nil || len(pods.Items) > 0 {
			return fmt.Errorf("%d pods: %w", len(pods.Items), err)
		}
		if got, err := a.Get(ctx, a.url, nil); got.Status != http.StatusServiceUnavailable || got.Header.Get("Retry-After") == "" {
			return fmt.Errorf("it answers %+v: %w", got, err)
		}
		return nil
	})
	suite.Delete(t, task)
	suite.WantGone(t, &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: names.GateNamespace, Name: "link-shop"}})
	a.Want(t, a.url, nil, http.StatusOK)
}
