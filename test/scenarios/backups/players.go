package backups

import (
	"errors"
	"slices"
	"strings"
	"sync"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/client-go/rest"
	ctrlcache "sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
)

// players runs one tenant's backup steps on all clusters.
type players struct {
	tenant string
	dir    string
	// stalled maps a namespace to the mover action that is blocked there.
	stalled sync.Map
	// watched maps a namespace to a channel that receives a sighting for each step there.
	watched sync.Map
}

// playOn runs the steps of a cluster until the test ends.
func (p *players) playOn(t *testing.T, c client.Client, cfg *rest.Config) {
	t.Helper()
	stop, err := Player{Cluster: c, Cache: watchSteps(t, cfg, p.tenant), Dir: p.dir, Before: func(s Step) error {
		if action, _ := p.stalled.Load(s.Pod.Namespace); action == s.Order.Action {
			return errors.New("stalled")
		}
		if s.Order.Only == nil && (s.Order.Passes == nil || !s.Order.Passes.Ahead) {
			p.wantHeld(t, s)
		}
		watcher, _ := p.watched.Load(s.Pod.Namespace)
		if sightings, ok := watcher.(chan sighting); ok {
			seen, err := sight(t.Context(), p.tenant, s)
			if err != nil {
				return err
			}
			sightings <- seen
		}
		return nil
	}}.Start(t.Context())
	must(t, err)
	t.Cleanup(stop)
}

// watchSteps caches the pods of a tenant's backup steps until the test ends, which saves five list requests per second.
func watchSteps(t *testing.T, cfg *rest.Config, tenant string) client.Reader {
	t.Helper()
	steps, err := labels.Parse(names.LabelStep + "," + names.LabelTenant + "=" + tenant)
	must(t, err)
	pods, err := ctrlcache.New(cfg, ctrlcache.Options{DefaultLabelSelector: steps})
	must(t, err)
	go pods.Start(t.Context()) //nolint:errcheck // Start fails only if it is called twice.
	return pods
}

// wantHeld expects that exactly the workloads in the hold's scope are stopped during a step. The database must be running for its dump.
func (p *players) wantHeld(t *testing.T, s Step) {
	task := &runtimev1.Task{ObjectMeta: inSystem(s.Pod.Namespace)}
	err := suite.Admin.Get(t.Context(), client.ObjectKeyFromObject(task), task)
	hold := task.Spec.ForProvider.Hold
	if err != nil || hold == nil && task.Spec.ForProvider.Step == nil { // The step's attempt has just ended.
		return
	}
	runs := func(component string) bool {
		return slices.ContainsFunc(s.Beside, func(p corev1.Pod) bool {
			return p.Labels[names.LabelStep] == "" && p.Labels[names.LabelComponent] == component
		})
	}
	stops := func(workload string) bool { return hold == nil || hold.MayStop(workload) }
	runtime, db := !stops("Deployment/"+names.Release(p.tenant)), s.Order.Host != "" || !stops("StatefulSet/"+p.tenant+"-db")
	if runs("") != runtime || strings.HasSuffix(s.VolumeClaim, "-db-0") && runs("db") != db {
		t.Errorf("%s is copied by host %q under %+v; the runtime runs: %t, the database runs: %t", s.VolumeClaim, s.Order.Host, hold, runs(""), runs("db"))
	}
}
