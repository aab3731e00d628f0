package relay

import (
	"context"
	"encoding/base64"
	"fmt"
	"slices"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/logging"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"
	toolscache "k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/manager"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
)

const (
	// RequestTTL is how long an AccessRequest is valid.
	RequestTTL = 5 * time.Minute
	// recheck is the time between two checks of the APIService while it is needed.
	recheck = 5 * time.Second
	// timeout is how long the APIService may be unavailable before it is deleted, and pause is how long it then stays deleted. An
	// unavailable APIService blocks the deletion of namespaces, which can proceed during the pause.
	timeout = time.Minute
	pause   = 5 * time.Minute
	// stopTimeout limits the deletion of the APIService at shutdown. It fits into a pod's termination grace period of 30 seconds.
	stopTimeout = 15 * time.Second
)

// A registration maintains the APIService of a group for as long as it is needed and works.
type registration struct {
	group  string
	wanted *unstructured.Unstructured
	client client.Client
	log    logging.Logger

	// absent is set while the APIService is known not to exist.
	absent bool
	// applied is when this process last applied the APIService. It is zero after withdraw has deleted the APIService.
	applied time.Time
	// unavailableFor is how long the APIService has been unavailable. It is not reset when the APIService is deleted, so that a series of
	// short AccessRequests cannot avoid the pause.
	unavailableFor time.Duration
	pausedUntil    time.Time
}

func apiService(group string, at service, f Flags) *unstructured.Unstructured {
	u := &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": "apiregistration.k8s.io/v1",
		"kind":       "APIService",
		"spec": map[string]any{
			"group": group, "version": names.RelayVersion, "groupPriorityMinimum": int64(100), "versionPriority": int64(1),
			"service":  map[string]any{"namespace": at.namespace, "name": at.name, "port": at.port},
			"caBundle": base64.StdEncoding.EncodeToString(at.ca),
		},
	}}
	u.SetName(names.RelayAPIService(group))
	if f.RevisionName != "" && f.RevisionUID != "" { // An owned APIService is deleted with its package, even if the provider is killed.
		u.SetOwnerReferences([]metav1.OwnerReference{{APIVersion: "pkg.crossplane.io/v1", Kind: "ProviderRevision", Name: f.RevisionName, UID: types.UID(f.RevisionUID)}})
	}
	return u
}

// run reconciles the APIService with the AccessRequests until ctx is done. It then deletes the APIService, since there may be no other
// replica left.
func (r *registration) run(ctx context.Context, mgr manager.Manager) {
	changed := r.watch(ctx, mgr)
	for ctx.Err() == nil {
		r.report(r.reconcile(ctx, time.Now()))
		select {
		case <-ctx.Done():
		case <-changed:
		case <-time.After(recheck):
		}
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), stopTimeout)
	defer cancel()
	r.report(r.withdraw(ctx))
}

func (r *registration) report(err error) {
	if err != nil {
		r.log.Info("Cannot update the APIService of the relay", "error", err)
	}
}

// watch returns a channel that signals updates of AccessRequests. It waits until the API server serves that kind, which another Crossplane
// package may install.
func (r *registration) watch(ctx context.Context, mgr manager.Manager) <-chan struct{} {
	changed := make(chan struct{}, 1)
	notify := toolscache.ResourceEventHandlerFuncs{UpdateFunc: func(_, _ any) {
		select {
		case changed <- struct{}{}:
		default:
		}
	}}
	_ = wait.PollUntilContextCancel(ctx, recheck, true, func(ctx context.Context) (bool, error) { // Ignore the error, which occurs only when ctx is done.
		informer, err := mgr.GetCache().GetInformer(ctx, &v1alpha1.AccessRequest{})
		if err == nil {
			_, err = informer.AddEventHandler(notify)
		}
		return err == nil, nil
	})
	return changed
}

// reconcile applies or deletes the APIService. While the relay is not needed, it reads only the cache.
func (r *registration) reconcile(ctx context.Context, now time.Time) error {
	requests := &v1alpha1.AccessRequestList{}
	if err := r.client.List(ctx, requests, client.UnsafeDisableDeepCopy); err != nil {
		return err
	}
	needed := slices.ContainsFunc(requests.Items, func(q v1alpha1.AccessRequest) bool {
		return q.Status.Relay == r.group && now.Sub(q.CreationTimestamp.Time) < RequestTTL
	})
	if !needed || now.Before(r.pausedUntil) {
		return r.withdraw(ctx)
	}
	have := r.wanted.DeepCopy()
	r.absent = false
	if err := r.client.Apply(ctx, client.ApplyConfigurationFromUnstructured(have), client.FieldOwner(r.group), client.ForceOwnership); err != nil {
		return err
	}
	ok, why := available(have)
	if ok {
		r.unavailableFor = 0
	} else if !r.applied.IsZero() {
		r.unavailableFor += now.Sub(r.applied)
	}
	r.applied = now
	if r.unavailableFor < timeout {
		return nil
	}
	r.log.Info("Pausing the relay, because the API server cannot reach it: allow traffic from the control plane to the relay's port", "pause", pause.String(), "cause", why)
	r.pausedUntil, r.unavailableFor = now.Add(pause), 0
	return r.withdraw(ctx)
}

func (r *registration) withdraw(ctx context.Context) error {
	if r.absent {
		return nil
	}
	if err := r.client.Delete(ctx, r.wanted.DeepCopy()); client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("cannot delete APIService %s: %w", r.wanted.GetName(), err)
	}
	r.absent, r.applied = true, time.Time{}
	return nil
}

func available(apiService *unstructured.Unstructured) (ok bool, why string) {
	conditions, _, _ := unstructured.NestedSlice(apiService.Object, "status", "conditions")
	for _, condition := range conditions {
		if c, _ := condition.(map[string]any); c["type"] == "Available" {
			return c["status"] == "True", fmt.Sprint(c["message"])
		}
	}
	return false, "the APIService has no Available condition"
}
