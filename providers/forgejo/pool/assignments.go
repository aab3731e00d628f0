package pool

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/providers/forgejo/api"
)

// A Bidder describes a pool that competes with others for a server's jobs.
type Bidder struct {
	// Pool is the key of its Runner.
	Pool client.ObjectKey
	// Created is the Runner's creation time.
	Created time.Time
	// Labels are the runner labels that the pool serves.
	Labels []string
	// Session is the ID of the session that the pool polls through, or empty if it has none.
	Session string
	// Open is true if the pool can create runners now.
	Open bool
	// Room is the number of the pool's available runners plus its free slots. It includes runners that were created for a specific job.
	Room int
	// Pinned holds the jobs that the pool's runners were created for.
	Pinned map[jobKey]bool
	// Waiting holds the waiting jobs that the pool sees, oldest first.
	Waiting []api.Job
	// Polled is the start of the poll that listed Waiting.
	Polled time.Time

	// seen holds, for each job in Waiting, the start of the first poll that listed it.
	seen map[jobKey]time.Time
}

// Assignments assigns each waiting job to one of a server's pools. A job stays with its pool while that pool has a runner or room for it.
// Any other job goes to the oldest matching pool with room, or else to the oldest matching pool. For a job that calls a reusable
// workflow, the matching pools are those with the labels of that workflow, or all pools if none has them. The state is in memory only, and is
// rebuilt from the RunnerInstances after a restart.
type Assignments struct {
	mu      sync.Mutex
	servers map[string]*assignments
}

// assignments holds the pools and jobs of one server.
type assignments struct {
	pools map[client.ObjectKey]Bidder
	jobs  map[jobKey]assignment
}

type assignment struct {
	pool client.ObjectKey
	// held is whether the pool has a runner for the job or room for one.
	held bool
}

// NewAssignments returns an empty Assignments.
func NewAssignments() *Assignments { return &Assignments{servers: map[string]*assignments{}} }

// Bid updates a pool's entry and returns the jobs that are assigned to it, oldest first.
func (c *Assignments) Bid(server string, b Bidder) []api.Job {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.leave(b.Pool, server)
	s := c.servers[server]
	if s == nil {
		s = &assignments{pools: map[client.ObjectKey]Bidder{}, jobs: map[jobKey]assignment{}}
		c.servers[server] = s
	}
	b.seen = make(map[jobKey]time.Time, len(b.Waiting))
	for _, j := range b.Waiting {
		k := keyOf(queued(j))
		b.seen[k] = cmp.Or(s.pools[b.Pool].seen[k], b.Polled)
	}
	s.pools[b.Pool] = b
	return s.bid(b)
}

// Shared reports whether a server has pools other than the given one.
func (c *Assignments) Shared(server string, pool client.ObjectKey) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	s := c.servers[server]
	return s != nil && slices.ContainsFunc(s.sorted(), func(p Bidder) bool { return p.Pool != pool })
}

// Leave removes a pool and frees its jobs.
func (c *Assignments) Leave(pool client.ObjectKey) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.leave(pool, "")
}

// Close marks a pool as unable to create runners, and frees all its jobs except the pinned ones, for which it has already created runners.
func (c *Assignments) Close(pool client.ObjectKey, pinned map[jobKey]bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, s := range c.servers {
		b, ok := s.pools[pool]
		if !ok {
			continue
		}
		b.Session, b.Open, b.Room, b.Waiting, b.Pinned = "", false, 0, nil, pinned
		b.seen = nil
		s.pools[pool] = b
		maps.DeleteFunc(s.jobs, func(k jobKey, have assignment) bool { return have.pool == pool && !pinned[k] })
	}
}

// leave removes a pool from all servers except the one with the given URL.
func (c *Assignments) leave(pool client.ObjectKey, but string) {
	for url, s := range c.servers {
		if url == but {
			continue
		}
		delete(s.pools, pool)
		s.drop(pool)
		if len(s.pools) == 0 {
			delete(c.servers, url)
		}
	}
}

// Unserved counts a pool's waiting jobs that no pool of the server can serve. Each key of the result lists the labels that the closest
// pool is missing, shortened to one line. The key is empty for jobs that have no labels, or an empty label.
func (c *Assignments) Unserved(server string, pool client.ObjectKey, waiting []api.Job) map[string]int {
	c.mu.Lock()
	defer c.mu.Unlock()
	n := map[string]int{}
	s := c.servers[server]
	if s == nil {
		return n
	}
	for _, j := range waiting {
		switch absent, unserved := s.missingLabels(j, s.pools[pool]); {
		case !unserved:
		case slices.Contains(absent, ""):
			n[""]++
		default:
			n[api.Shorten(strings.Join(absent, ", "))]++
		}
	}
	return n
}

// missingLabels returns the labels of b's job that are missing from the closest pool that sees the job, or false if some pool matches.
func (s *assignments) missingLabels(j api.Job, b Bidder) (fewest []string, unserved bool) {
	k := keyOf(queued(j))
	for _, p := range s.sorted() {
		if p.maySee(k, b) && serves(p.Labels, j) {
			return nil, false
		}
		if m := missing(p.Labels, j.RunsOn); p.sees(k, b) && (fewest == nil || len(m) < len(fewest)) {
			fewest = m
		}
	}
	return fewest, true
}

// drop frees a pool's jobs. It returns the held flag that each job had.
func (s *assignments) drop(pool client.ObjectKey) (held map[jobKey]bool) {
	held = map[jobKey]bool{}
	for k, c := range s.jobs {
		if c.pool == pool {
			held[k] = c.held
			delete(s.jobs, k)
		}
	}
	return held
}

// bid reassigns the waiting jobs that the pool b sees, and returns the jobs that are assigned to b.
func (s *assignments) bid(b Bidder) []api.Job {
	kept := s.drop(b.Pool)
	room := s.rooms()
	var mine []api.Job
	for _, j := range b.Waiting {
		if !serves(b.Labels, j) {
			continue
		}
		candidates := s.candidates(j, b)
		if len(candidates) == 0 {
			continue
		}
		k := keyOf(queued(j))
		c := s.choose(k, candidates, b, room, kept[k])
		s.jobs[k] = c
		if c.held {
			room[c.pool]--
		}
		if c.pool == b.Pool {
			mine = append(mine, j)
		}
	}
	return mine
}

// rooms returns how many more jobs each pool has room for.
func (s *assignments) rooms() map[client.ObjectKey]int {
	room := map[client.ObjectKey]int{}
	for key, p := range s.pools {
		if p.Open {
			room[key] = p.Room
		}
	}
	for _, c := range s.jobs {
		if c.held {
			room[c.pool]--
		}
	}
	return room
}

// candidates returns the matching pools that see a job from b's list, oldest first. The result is empty while the only pools with the
// labels of a called workflow have not polled since the job was queued.
func (s *assignments) candidates(j api.Job, b Bidder) []Bidder {
	k := keyOf(queued(j))
	all := slices.DeleteFunc(s.sorted(), func(p Bidder) bool { return !serves(p.Labels, j) || !p.maySee(k, b) })
	if j.Call != nil {
		unsuited := func(p Bidder) bool { return !p.Pinned[k] && len(missing(p.Labels, j.Call.Labels)) > 0 }
		if suited := slices.DeleteFunc(slices.Clone(all), unsuited); len(suited) > 0 {
			all = suited
		}
	}
	return slices.DeleteFunc(all, func(p Bidder) bool { return !p.sees(k, b) })
}

// choose picks the pool for a job that b sees. kept means that b held the job before this bid.
func (s *assignments) choose(k jobKey, candidates []Bidder, b Bidder, room map[client.ObjectKey]int, kept bool) assignment {
	if have, ok := s.jobs[k]; ok && have.held {
		room[have.pool]++ // The job is already subtracted from the pool's room, and the caller subtracts it again.
		return have
	}
	for _, p := range candidates {
		if p.Pinned[k] {
			return assignment{pool: p.Pool, held: true}
		}
	}
	if kept && b.Open && room[b.Pool] > 0 {
		return assignment{pool: b.Pool, held: true}
	}
	for _, p := range candidates {
		if p.Open && room[p.Pool] > 0 {
			return assignment{pool: p.Pool, held: true}
		}
	}
	for _, p := range candidates {
		if p.Open {
			return assignment{pool: p.Pool}
		}
	}
	return assignment{pool: candidates[0].Pool}
}

// sees reports whether the pool p also sees the job k from b's list. That is true if the pools share a session, or if p's own bid contains
// the job.
func (p Bidder) sees(k jobKey, b Bidder) bool {
	_, listed := p.seen[k]
	return p.Session == b.Session || p.Pinned[k] || listed
}

// maySee is like sees, but is also true for a working pool that has not polled since b first saw the job.
func (p Bidder) maySee(k jobKey, b Bidder) bool {
	return p.sees(k, b) || p.Session != "" && p.Polled.Before(b.seen[k])
}

// sorted returns the pools, oldest first.
func (s *assignments) sorted() []Bidder {
	all := make([]Bidder, 0, len(s.pools))
	for _, p := range s.pools {
		all = append(all, p)
	}
	slices.SortFunc(all, func(a, b Bidder) int {
		return cmp.Or(a.Created.Compare(b.Created), cmp.Compare(a.Pool.Name, b.Pool.Name))
	})
	return all
}
