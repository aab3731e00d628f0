package pool

import (
	"sync"
	"sync/atomic"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	forgejov1 "github.com/steading-dev/steading/apis/forgejo/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/forgejo/serverpoll"
)

// A memory holds a pool's state between reconciles. After a restart it is rebuilt from stored objects and new polls.
type memory struct {
	// token is true if the token's Secret may have changed since it was read.
	token atomic.Bool

	// right is true once the RoleBinding for reading the token has been created.
	right bool

	session    *serverpoll.Session
	sessionErr error
	plan       Plan
	backoff    Backoff
	// replaced is true if the token has changed. lifted is the backoff deadline that was most recently canceled.
	replaced bool
	lifted   time.Time
	// config is the last known runner config, or nil.
	config *forgejov1.RunnerConfig
	// recent holds the most recently finished runners. It is nil until a runner finishes or the status is read.
	recent []steading.EndedRunner
	// jobs holds the names of the runners' jobs, by runner.
	jobs map[string]string
	// called holds the labels that the reusable workflows of waiting jobs request, by job ID. A nil value means that they cannot be read.
	called map[int64][]string
	// asked records, for each registration that is missing from a listing, whether the server has confirmed that it is gone. askedOf
	// identifies that listing.
	askedOf ListingID
	asked   map[int64]bool
	// offline stores [State.Offline] between reconciles.
	offline map[int64]time.Time
	// made holds the created RunnerInstances that the informer cache does not show yet, by name.
	made map[string]madeRunner
	// read is true if the informer cache and made together contain all RunnerInstances. Until then, RunnerInstances are listed uncached.
	read bool
	// starting holds the runners that have no registration or no child yet, with the start time of the poll that caused them.
	starting map[string]time.Time
	// waiting holds the time at which each job was first seen waiting.
	waiting map[jobKey]time.Time
	// withheld holds the waiting jobs that the server did not hand out although a runner was idle.
	withheld  map[jobKey]hold
	preflight preflight
	// taken is the last generation that passed the dry run.
	taken int64
	// served means that discovery has confirmed the optional kinds.
	served bool
	swept  sweeps
	cache  cacheCheck
	// cached holds the namespaces in which the pool may have a cache server.
	cached      map[string]bool
	restriction restrictionCheck
	// restricted and proxied hold the namespaces in which the pool may have a network policy, and an egress proxy.
	restricted, proxied map[string]bool
	// namespaces holds the namespaces in which runners were created. It is nil until it is read.
	namespaces map[string]bool
	status     written
}

// A madeRunner is a created RunnerInstance that the informer cache may not show yet.
type madeRunner struct {
	instance forgejov1.RunnerInstance
	at       time.Time
}

// preflight caches the check of the job namespace for one listing and generation.
type preflight struct {
	listing    ListingID
	generation int64
	known      bool
	gate       *Gate
	// tried means that the dry run was done too.
	tried bool
}

// sweeps records the last successful sweeps of registrations and of job namespaces.
type sweeps struct {
	listing  ListingID
	children time.Time
}

// written is the status that was last written.
type written struct {
	at     time.Time
	status *forgejov1.RunnerStatus
}

type memories struct {
	mu  sync.Mutex
	all map[client.ObjectKey]*memory
}

func newMemories() *memories { return &memories{all: map[client.ObjectKey]*memory{}} }

// of returns a pool's memory. The caller may use it without a lock, because reconciles of one pool never overlap.
func (m *memories) of(key client.ObjectKey) *memory {
	m.mu.Lock()
	defer m.mu.Unlock()
	have := m.all[key]
	if have == nil {
		have = &memory{
			asked: map[int64]bool{}, made: map[string]madeRunner{}, starting: map[string]time.Time{}, waiting: map[jobKey]time.Time{},
			cached: map[string]bool{}, restricted: map[string]bool{}, proxied: map[string]bool{},
		}
		have.token.Store(true)
		m.all[key] = have
	}
	return have
}

func (m *memories) forget(key client.ObjectKey) {
	m.mu.Lock()
	defer m.mu.Unlock()
	delete(m.all, key)
}
