package move

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strconv"
	"strings"
	"sync"
	"testing"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	jsonpatch "gopkg.in/evanphx/json-patch.v4"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/yaml"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/move"
)

const namespace = "tenant-acme"

// A cluster is a fake API server with the platform's controllers, and with an application in the environment web that writes numbered
// records. The controllers run whenever a client starts a watch, so a client that does not wait sees every intermediate state.
type cluster struct {
	t  *testing.T
	mu sync.Mutex

	claims   map[string]*steading.Environment
	exports  map[string]*backupv1.TenantExport
	restores []backupv1.TenantRestore
	version  int

	// written is the number of acknowledged records. volumes and bundles hold the number of records in each environment and backup.
	written int
	volumes map[types.UID]int
	bundles map[string]int
	stops   int

	// The following fields are the faults. unreachable and broken name a context that cannot reach the bucket, or cannot restore.
	refusal, unreachable, broken string
	noRoom, noStorage            bool
	checkOmits, backupOmits      []runtimev1.Omission
	encryption                   *backupv1.Encryption
	// beforeWrite is called with each write that is not a dry run.
	beforeWrite func(request string)
}

func newCluster(t *testing.T) *cluster {
	t.Helper()
	c := &cluster{
		t: t, claims: map[string]*steading.Environment{}, exports: map[string]*backupv1.TenantExport{},
		volumes: map[types.UID]int{}, bundles: map[string]int{}, beforeWrite: func(string) {},
	}
	web := &steading.Environment{}
	c.must(yaml.UnmarshalStrict([]byte(`
metadata:
  name: web
  labels: {team: shop}
  annotations: {steading.dev/up-by: mia, steading.dev/compose-volumes: "{}", steading.dev/restart: "1", crossplane.io/external-name: x}
spec:
  {type: runtime, state: Running, runtime: {image: "node:22"}, contextRef: {name: platform}, expireAt: "2999-01-01T00:00:00Z",
  person: mia, sharedWith: [{kind: User, name: max, may: Work}], expose: {access: Public}}`), web))
	c.stamp(web)
	c.claims[web.Name] = web
	c.reconcile()
	c.reconcile()
	return c
}

func (c *cluster) must(err error) {
	if err != nil {
		c.t.Error(err)
	}
}

func (c *cluster) stamp(obj metav1.Object) {
	c.touch(obj)
	obj.SetNamespace(namespace)
	obj.SetUID(types.UID("uid-" + obj.GetResourceVersion()))
	obj.SetGeneration(1)
	obj.SetCreationTimestamp(metav1.Unix(int64(c.version), 0))
}

func (c *cluster) touch(obj metav1.Object) {
	c.version++
	obj.SetResourceVersion(strconv.Itoa(c.version))
}

// setState acts as another user who starts or stops web.
func (c *cluster) setState(state steading.EnvironmentState) {
	web := c.claims["web"]
	web.Spec.State = state
	web.Generation++
	c.touch(web)
	c.reconcile()
}

func (c *cluster) reconcile() {
	for _, x := range c.exports {
		c.reconcileExport(x)
	}
	for name, e := range c.claims {
		if name == "web" && e.Status.Power == steading.PowerRunning { // The application also writes while it shuts down.
			c.written++
			c.volumes[e.UID]++
		}
		if e.DeletionTimestamp != nil {
			c.remove(e)
			continue
		}
		before := e.Status.DeepCopy()
		c.reconcileClaim(e)
		if !equality.Semantic.DeepEqual(before, &e.Status) {
			c.touch(e)
		}
	}
}

func (c *cluster) remove(e *steading.Environment) {
	saved := c.volumes[e.UID] == 0
	for _, records := range c.bundles {
		saved = saved || records == c.volumes[e.UID]
	}
	if !saved {
		c.t.Errorf("%s is deleted with %d records, but the backups have %v", e.Name, c.volumes[e.UID], c.bundles)
	}
	delete(c.claims, e.Name)
}

func (c *cluster) reconcileClaim(e *steading.Environment) {
	s := &e.Status
	s.ObservedGeneration = e.Generation
	set := func(t xpv2.ConditionType, status corev1.ConditionStatus, reason xpv2.ConditionReason) {
		s.SetConditions(xpv2.Condition{Type: t, Status: status, Reason: reason, Message: string(reason)})
	}
	switch on := e.Spec.ContextRef.Name; {
	case e.Spec.State == steading.StatePlanned:
		s.Plan, s.PlanVerdict = []string{"decide"}, &steading.PlanVerdict{Admitted: c.refusal == "", Message: c.refusal}
	case c.noRoom && e.Name != "web":
		s.Phase = steading.EnvironmentPending
		set(steading.ConditionAdmitted, corev1.ConditionFalse, steading.ReasonEnvironmentLimit)
	case e.AwaitsRestore() && on == c.broken:
		s.Phase, s.Context = steading.EnvironmentFailed, &steading.PlacedContext{Name: on}
		set(steading.ConditionRestored, corev1.ConditionFalse, steading.ReasonRestoreFailed)
	default:
		if e.AwaitsRestore() {
			c.volumes[e.UID] = c.bundles[e.Spec.From.Export]
			set(steading.ConditionRestored, corev1.ConditionTrue, steading.ReasonRestored)
		}
		if s.Power == steading.PowerRunning && e.Spec.State == steading.StateStopped {
			c.stops++
		}
		s.Phase, s.Power, s.Context = steading.EnvironmentRunning, steading.Power(e.Spec.State), &steading.PlacedContext{Name: on}
		s.Addresses = []steading.Address{{Name: "app", URL: "https://app." + on + ".example.com"}}
		set(xpv2.TypeReady, corev1.ConditionTrue, xpv2.ReasonAvailable)
	}
}

func (c *cluster) reconcileExport(x *backupv1.TenantExport) {
	e := c.claims[x.Spec.Environments[0]]
	if len(x.Status.Environments) > 0 || e == nil {
		return
	}
	b := backupv1.EnvironmentExport{Name: e.Name, UID: e.UID, Encryption: c.encryption}
	switch {
	case c.noStorage:
		b.Progress = backupv1.Progress{Phase: backupv1.Pending, Reason: steading.ReasonNoDestination, Message: "the platform has no backup storage"}
	case e.Status.Context.Name == c.unreachable:
		b.Progress = backupv1.Progress{Phase: backupv1.Failed, Message: "no route to the bucket"}
	case x.Annotations[names.AnnotationCheckOnly] != "":
		b.Progress = backupv1.Progress{Phase: backupv1.Skipped, Reason: move.ReasonChecked, NotIncluded: c.checkOmits}
	default:
		saved := &steading.Environment{Spec: *e.Spec.DeepCopy()}
		saved.Spec.ExpireAt = nil
		claim, err := yaml.Marshal(saved)
		c.must(err)
		b.Progress = backupv1.Progress{Phase: backupv1.Complete, NotIncluded: c.backupOmits}
		b.Claim, b.VerifiedAt = string(claim), new(metav1.Now())
		c.bundles[x.Name] = c.volumes[e.UID]
	}
	x.Status.Environments = []backupv1.EnvironmentExport{b}
	c.touch(x)
}

// A connection carries the requests of one process. It calls interrupt after the given number of writes.
type connection struct {
	*cluster
	writesLeft int
	interrupt  func()
	// closed is true once the process has exited or was killed.
	closed bool
}

func (c *connection) RoundTrip(r *http.Request) (*http.Response, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.closed || r.Context().Err() != nil {
		return nil, errors.New("the connection is closed")
	}
	_, path, _ := strings.Cut(r.URL.Path, namespace+"/")
	resource, name, _ := strings.Cut(path, "/")
	writes := r.Method != http.MethodGet && !r.URL.Query().Has("dryRun") && strings.Contains(r.URL.Path, namespace)
	if writes {
		c.beforeWrite(r.Method + " " + resource + "/" + name)
	}
	response, failure := c.serve(r, resource, name)
	w := httptest.NewRecorder()
	w.Header().Set("Content-Type", "application/json")
	if failure != nil {
		failure.ErrStatus.TypeMeta = metav1.TypeMeta{APIVersion: "v1", Kind: "Status"}
		response = failure.ErrStatus
		w.WriteHeader(int(failure.ErrStatus.Code))
	}
	c.must(json.NewEncoder(w).Encode(response))
	if writes {
		c.writesLeft--
		if c.writesLeft == 0 {
			c.interrupt()
			return nil, errors.New("the response is lost")
		}
	}
	return w.Result(), nil
}

func (c *cluster) serve(r *http.Request, resource, name string) (any, *kerrors.StatusError) {
	switch {
	case r.URL.Query().Has("watch"): // The client polls instead.
		c.reconcile()
		return nil, kerrors.NewMethodNotSupported(schema.GroupResource{}, "watch")
	case resource == "environments":
		return serveKind(c, r, c.claims, name)
	case resource == "tenantexports":
		return serveKind(c, r, c.exports, name)
	case resource == "tenantrestores":
		return backupv1.TenantRestoreList{Items: c.restores}, nil
	default:
		return nil, kerrors.NewForbidden(schema.GroupResource{Resource: resource}, name, errors.New("not served"))
	}
}

func serveKind[T any, P interface {
	*T
	metav1.Object
}](c *cluster, r *http.Request, all map[string]P, name string) (any, *kerrors.StatusError) {
	var body []byte
	if r.Body != nil {
		body, _ = io.ReadAll(r.Body)
	}
	stored, dryRun := all[name], r.URL.Query().Has("dryRun")
	switch {
	case r.Method == http.MethodPost:
		obj := P(new(T))
		c.must(json.Unmarshal(body, obj))
		if all[obj.GetName()] != nil {
			return nil, kerrors.NewAlreadyExists(schema.GroupResource{}, obj.GetName())
		}
		c.stamp(obj)
		all[obj.GetName()] = obj
		return obj, nil
	case name == "":
		items := []P{}
		for name, obj := range all {
			if selector := r.URL.Query().Get("fieldSelector"); selector == "" || selector == "metadata.name="+name {
				items = append(items, obj)
			}
		}
		return map[string]any{"metadata": metav1.ListMeta{ResourceVersion: strconv.Itoa(c.version)}, "items": items}, nil
	case stored == nil:
		return nil, kerrors.NewNotFound(schema.GroupResource{}, name)
	case r.Method == http.MethodGet, dryRun:
		return stored, nil
	}
	if e, ok := any(stored).(*steading.Environment); ok {
		return e, c.writeClaim(e, r.Method, body)
	}
	delete(all, name)
	return stored, nil
}

// writeClaim patches or deletes a claim, with the API server's preconditions and generations.
func (c *cluster) writeClaim(e *steading.Environment, method string, body []byte) *kerrors.StatusError {
	var request struct {
		Metadata      metav1.ObjectMeta `json:"metadata"`
		Preconditions metav1.ObjectMeta `json:"preconditions"`
	}
	_ = json.Unmarshal(body, &request) // A deletion may have no body.
	for _, want := range []metav1.ObjectMeta{request.Metadata, request.Preconditions} {
		if want.UID != "" && want.UID != e.UID || want.ResourceVersion != "" && want.ResourceVersion != e.ResourceVersion {
			return kerrors.NewConflict(schema.GroupResource{}, e.Name, fmt.Errorf("the claim has version %s", e.ResourceVersion))
		}
	}
	next := e.DeepCopy()
	if method == http.MethodPatch {
		text, err := json.Marshal(e)
		c.must(err)
		text, err = jsonpatch.MergePatch(text, body)
		c.must(err)
		next = &steading.Environment{}
		c.must(json.Unmarshal(text, next))
	} else if e.DeletionTimestamp == nil {
		next.DeletionTimestamp = new(metav1.Now())
		next.Generation++
	}
	if !equality.Semantic.DeepEqual(e.Spec, next.Spec) {
		next.Generation++
	}
	*e = *next
	c.touch(e)
	return nil
}
