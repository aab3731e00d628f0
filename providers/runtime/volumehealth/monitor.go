package volumehealth

import (
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/logging"
	"golang.org/x/sync/errgroup"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
)

const (
	interval = time.Minute
	// maxConcurrent limits how many Releases of one cluster are measured at once.
	maxConcurrent = 8
)

// An Exec runs a command in a container, and returns its standard output.
type Exec func(ctx context.Context, namespace, pod, container string, command []string) ([]byte, error)

// A Cluster holds the clients of a cluster that environments run on.
type Cluster struct {
	// Cache has the pods without their specs. Reader is uncached.
	Cache, Reader client.Reader
	Exec          Exec
}

// A Monitor measures the volumes of all Releases. Add it to the manager.
type Monitor struct {
	// Client reads the control plane's cache.
	Client client.Client
	// ClusterOf returns the name of a Release's cluster, and Connect returns the cluster with that name.
	ClusterOf func(*v1alpha1.Release) string
	Connect   func(ctx context.Context, name string) (Cluster, error)
	// Enqueue is called with the name of each Release whose status differs from [Monitor.Faults].
	Enqueue func(release string)
	Clock   clock.WithTicker
	Log     logging.Logger

	mu sync.Mutex
	// surveys holds the last results by the name of the Release.
	surveys map[string]survey
	// busy holds the names of the clusters whose round has not finished. Each cluster has its own, so that a slow one delays no other.
	busy   sync.Map
	rounds sync.WaitGroup
}

// Faults returns the last measured fault of each volume of a Release, by the UID of its PersistentVolumeClaim. A healthy volume has a nil
// entry, and a volume that could not be measured has none. The caller must not modify the result.
func (m *Monitor) Faults(release string) map[types.UID]*v1alpha1.VolumeFault {
	s, _ := m.last(release)
	return s.faults
}

func (m *Monitor) last(release string) (survey, bool) {
	m.mu.Lock()
	defer m.mu.Unlock()
	s, found := m.surveys[release]
	return s, found
}

// Start measures the volumes until ctx is done.
func (m *Monitor) Start(ctx context.Context) error {
	ticker := m.Clock.NewTicker(interval)
	defer ticker.Stop()
	defer m.rounds.Wait()
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-ticker.C():
		}
		if err := m.tick(ctx); err != nil {
			m.Log.Info("Cannot report the state of the volumes", "error", err)
		}
	}
}

// tick reports the shared disks of the previous rounds, and begins a round for each cluster.
func (m *Monitor) tick(ctx context.Context) error {
	list := &v1alpha1.ReleaseList{}
	if err := m.Client.List(ctx, list, client.InNamespace(names.SystemNamespace), client.UnsafeDisableDeepCopy); err != nil {
		return errors.Wrap(err, "cannot list the Releases")
	}
	releases := slices.DeleteFunc(list.Items, func(r v1alpha1.Release) bool { return !isMeasured(&r) })
	byCluster, current := map[string][]*v1alpha1.Release{}, map[string]bool{}
	for i := range releases {
		r := &releases[i]
		byCluster[m.ClusterOf(r)] = append(byCluster[m.ClusterOf(r)], r)
		current[r.Name] = true
	}
	m.mu.Lock()
	maps.DeleteFunc(m.surveys, func(name string, _ survey) bool { return !current[name] })
	m.mu.Unlock()
	err := m.reportDisks(ctx, releases)
	for name, own := range byCluster {
		if _, isBusy := m.busy.LoadOrStore(name, true); !isBusy {
			m.rounds.Go(func() {
				defer m.busy.Delete(name)
				m.round(ctx, name, own)
			})
		}
	}
	return err
}

// isMeasured reports whether a Release has volumes to measure. A builder limits its own cache.
func isMeasured(r *v1alpha1.Release) bool {
	w := r.Spec.ForProvider.Workspace
	return r.DeletionTimestamp == nil && r.Status.AtProvider.Volumes != nil && (w == nil || w.Builder == nil)
}

// round measures the Releases of one cluster.
func (m *Monitor) round(ctx context.Context, cluster string, releases []*v1alpha1.Release) {
	c, err := m.Connect(ctx, cluster)
	if err != nil {
		return // The Context reports that its cluster is unreachable.
	}
	var measuring errgroup.Group
	measuring.SetLimit(maxConcurrent)
	for _, r := range releases {
		if r.Status.AtProvider.Paused == "" { // A backup would freeze the command, and a restore replaces the files.
			measuring.Go(func() error { return errors.Wrapf(m.measure(ctx, c, r), "Release %s", r.Name) })
		}
	}
	if err := measuring.Wait(); err != nil && ctx.Err() == nil {
		m.Log.Info("Cannot measure volumes", "cluster", cluster, "error", err)
	}
}

func (m *Monitor) measure(ctx context.Context, c Cluster, r *v1alpha1.Release) error {
	before, _ := m.last(r.Name)
	s, err := surveyOf(ctx, c, r, before)
	if err != nil {
		return err
	}
	m.mu.Lock()
	if m.surveys == nil {
		m.surveys = map[string]survey{}
	}
	m.surveys[r.Name] = s
	m.mu.Unlock()
	if slices.ContainsFunc(r.Status.AtProvider.Volumes.Claims, func(v v1alpha1.RecordedVolume) bool {
		fault, known := s.faults[v.UID]
		return known && !equality.Semantic.DeepEqual(fault, v.Fault)
	}) {
		m.Enqueue(r.Name)
	}
	return nil
}
