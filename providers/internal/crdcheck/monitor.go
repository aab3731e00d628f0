// Package crdcheck compares the CRDs that the API server serves with those that a provider was built with. Controllers do not call it
// directly.
package crdcheck

import (
	"context"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/logging"
	extv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	toolscache "k8s.io/client-go/tools/cache"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"github.com/steading-dev/steading/apis/definitions"
)

// Times between two checks, unless a CRD changes.
const (
	// Recheck is the interval while a CRD is missing, outdated or unreadable.
	Recheck = 30 * time.Second
	// usual is the interval while all CRDs are current.
	usual = 5 * time.Minute
	// starting is the interval until the API server has responded once.
	starting = time.Second
)

// configKinds are the kinds whose CRDs are checked for every controller, because an outdated CRD would silently drop an operator's setting.
var configKinds = []string{"ProviderConfig", "ClusterProviderConfig", "ProviderConfigUsage"}

// Options configures a [Monitor].
type Options struct {
	// Provider is the name that messages use.
	Provider string
	// GroupVersion is the API group and version of the provider's kinds.
	GroupVersion schema.GroupVersion
	// Written lists, by a controller's kind, the other kinds that it writes.
	Written map[string][]string
	// Reader reads CRDs, uncached.
	Reader client.Reader
	Clock  clock.Clock
	Log    logging.Logger
}

// A Monitor periodically checks the CRDs of one provider. It runs on every replica, so a new leader already has the results.
type Monitor struct {
	o       Options
	changed chan struct{}
	checked chan struct{} // closed after the first check

	mu          sync.Mutex
	wrong       map[string]definitions.Finding // by kind
	subscribers []chan event.GenericEvent
}

// NewMonitor returns a monitor that has not started.
func NewMonitor(o Options) *Monitor {
	return &Monitor{o: o, changed: make(chan struct{}, 1), checked: make(chan struct{}), wrong: map[string]definitions.Finding{}}
}

// Setup adds the monitor to the manager and watches CRDs.
func (m *Monitor) Setup(mgr manager.Manager) error {
	crd := &metav1.PartialObjectMetadata{}
	crd.SetGroupVersionKind(extv1.SchemeGroupVersion.WithKind("CustomResourceDefinition"))
	informer, err := mgr.GetCache().GetInformer(context.Background(), crd, cache.BlockUntilSynced(false))
	if err == nil {
		_, err = informer.AddEventHandler(toolscache.ResourceEventHandlerFuncs{
			AddFunc: m.notice, UpdateFunc: func(_, now any) { m.notice(now) }, DeleteFunc: m.notice,
		})
	}
	if err != nil {
		return errors.Wrap(err, "cannot watch CRDs")
	}
	return mgr.Add(m)
}

// Result reports whether the CRDs that a kind's controller needs are current. It waits for the first check.
func (m *Monitor) Result(ctx context.Context, kind string) (definitions.Verdict, error) {
	select {
	case <-m.checked:
	case <-ctx.Done():
		return definitions.Verdict{}, ctx.Err()
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	var found []definitions.Finding
	for i, k := range slices.Concat([]string{kind}, m.o.Written[kind], configKinds) {
		if f, ok := m.wrong[k]; ok && (i == 0 || k != kind) {
			found = append(found, f)
		}
	}
	return definitions.Judge(m.o.Provider, found...), nil
}

// Changes returns a source that fires whenever the result of [Monitor.Result] may have changed. The source enqueues the requests that the
// given function returns.
func (m *Monitor) Changes(all handler.MapFunc) source.Source {
	m.mu.Lock()
	defer m.mu.Unlock()
	events := make(chan event.GenericEvent, 1)
	m.subscribers = append(m.subscribers, events)
	return source.Channel(events, handler.EnqueueRequestsFromMapFunc(all))
}

// NeedLeaderElection returns false, so that the monitor runs on every replica.
func (m *Monitor) NeedLeaderElection() bool { return false }

// Start checks until ctx is done.
func (m *Monitor) Start(ctx context.Context) error {
	for ctx.Err() == nil {
		t := m.o.Clock.NewTimer(m.Check(ctx))
		select {
		case <-ctx.Done():
		case <-m.changed:
		case <-t.C():
		}
		t.Stop()
	}
	return nil
}

// Check reads all CRDs and returns the delay until the next check. An unreadable CRD keeps its previous finding.
func (m *Monitor) Check(ctx context.Context) time.Duration {
	next, answered := usual, true
	for _, k := range definitions.All() {
		if k.GroupVersion() != m.o.GroupVersion {
			continue
		}
		crd := &extv1.CustomResourceDefinition{}
		if err := m.o.Reader.Get(ctx, client.ObjectKey{Name: k.Definition}, crd); kerrors.IsNotFound(err) {
			crd = nil
		} else if err != nil {
			m.o.Log.Info("Cannot compare an installed CRD with the version that the provider was built with", "definition", k.Definition, "error", err)
			next, answered = Recheck, answered && kerrors.IsForbidden(err)
			continue
		}
		f := k.Find(crd)
		if m.note(f); !f.Current() {
			next = Recheck
		}
	}
	select {
	case <-m.checked:
	default:
		if !answered {
			return starting
		}
		close(m.checked)
	}
	return next
}

// note stores a finding, and notifies the subscribers if it is new.
func (m *Monitor) note(f definitions.Finding) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if before := m.wrong[f.Kind.Kind]; before.Absent == f.Absent && slices.Equal(before.Missing, f.Missing) {
		return
	}
	if f.Current() {
		delete(m.wrong, f.Kind.Kind)
		m.o.Log.Info("Resuming reconciliation: the CRD is up to date", "definition", f.Definition)
	} else {
		m.wrong[f.Kind.Kind] = f
		m.o.Log.Info("Pausing reconciliation of the resources that depend on the CRD", "message", definitions.Judge(m.o.Provider, f).Message)
	}
	for _, s := range m.subscribers {
		signal(s, event.GenericEvent{Object: &metav1.PartialObjectMetadata{}})
	}
}

// notice triggers a check if the CRD belongs to the provider.
func (m *Monitor) notice(crd any) {
	if name, _ := toolscache.DeletionHandlingMetaNamespaceKeyFunc(crd); strings.HasSuffix(name, "."+m.o.GroupVersion.Group) {
		signal(m.changed, struct{}{})
	}
}

// signal sends v unless a value is waiting already.
func signal[T any](c chan T, v T) {
	select {
	case c <- v:
	default:
	}
}
