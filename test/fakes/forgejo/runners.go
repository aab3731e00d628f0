package forgejo

import (
	"encoding/binary"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/util/uuid"
)

// Time limits from which Forgejo derives a runner's status.
const (
	offlineAfter = time.Minute
	idleAfter    = 10 * time.Second
)

// The statuses of a runner.
const (
	RunnerOffline = "offline"
	RunnerIdle    = "idle"
	RunnerActive  = "active"
)

// A runner is a runner registration. Deleted registrations are kept, as in Forgejo's database.
type runner struct {
	id          int64
	uuid        string
	registered  string // The UUID that the runner had before it was deleted.
	token       string
	name        string
	description string
	version     string
	labels      []string
	owner       *owner // Nil for a runner of the instance or of a repository.
	repo        *repo
	ephemeral   bool

	created    time.Time
	lastOnline time.Time
	lastActive time.Time
	deleted    time.Time
	why        string // The reason for its deletion.

	tasks []*task
	// fetched holds the fetched tasks, by request key.
	fetched map[string]*task
}

func (s *Server) status(r *runner) string {
	switch now := s.clock.Now(); {
	case now.Sub(r.lastOnline) > offlineAfter:
		return RunnerOffline
	case now.Sub(r.lastActive) > idleAfter:
		return RunnerIdle
	default:
		return RunnerActive
	}
}

// visibleTo reports whether the runner serves the jobs of the given owner or repository. If both are nil, it is true for every runner.
func (r *runner) visibleTo(o *owner, in *repo) bool {
	return r.editableBy(o, in) || r.owner == nil && r.repo == nil || in != nil && r.owner == in.owner
}

// editableBy reports whether the runner belongs to exactly the given owner or repository. If both are nil, the request comes from an
// administrator, and the result is true.
func (r *runner) editableBy(o *owner, in *repo) bool {
	return o == nil && in == nil || o != nil && r.owner == o || in != nil && r.repo == in
}

// register registers a runner for an owner, a repository, or the whole instance.
func (s *Server) register(name, description string, ephemeral bool, o *owner, in *repo) *runner {
	r := &runner{
		id: s.nextID(), uuid: string(uuid.NewUUID()), token: newToken(), name: cut(name), description: description,
		owner: o, repo: in, ephemeral: ephemeral, created: s.now(), fetched: map[string]*task{},
	}
	r.registered = r.uuid
	s.runners = append(s.runners, r)
	s.peak = max(s.peak, len(s.live()))
	return r
}

// cut truncates a name to 255 bytes at a character boundary. The last three bytes are an ellipsis.
func cut(name string) string {
	if len(name) <= 255 {
		return name
	}
	return strings.ToValidUTF8(name[:252], "") + "…"
}

func (s *Server) live() []*runner {
	return slices.DeleteFunc(slices.Clone(s.runners), func(r *runner) bool { return !r.deleted.IsZero() })
}

func (s *Server) runner(id int64) *runner {
	for _, r := range s.live() {
		if r.id == id {
			return r
		}
	}
	return nil
}

// deleteRunner soft-deletes a runner: the row stays, and gets an unused UUID.
func (s *Server) deleteRunner(r *runner, why string) {
	if !r.deleted.IsZero() {
		return
	}
	b := binary.LittleEndian.AppendUint64(nil, uint64(r.id)) //nolint:gosec // Ids are positive.
	r.uuid = fmt.Sprintf("ffffffff-ffff-ffff-%x-%x", b[:2], b[2:])
	r.deleted, r.why = s.now(), why
}

// DeleteRunner deletes a registration, as a user can.
func (s *Server) DeleteRunner(id int64) error {
	defer s.lock()()
	r := s.runner(id)
	if r == nil {
		return fmt.Errorf("there is no runner %d", id)
	}
	s.deleteRunner(r, "by hand")
	return nil
}

// RestoreBefore simulates restoring the database from a backup that predates a registration: the registration disappears, and the next one
// reuses its ID.
func (s *Server) RestoreBefore(id int64) error {
	defer s.lock()()
	r := s.runner(id)
	if r == nil {
		return fmt.Errorf("there is no runner %d", id)
	}
	s.runners = slices.DeleteFunc(s.runners, func(o *runner) bool { return o == r })
	s.again = id
	return nil
}

// CleanUpOfflineRunners runs Forgejo's cron job of that name, which is off by default. It deletes the runners whose last contact is older
// than olderThan. It also deletes the runners that are older than olderThan and never made contact.
func (s *Server) CleanUpOfflineRunners(olderThan time.Duration) {
	defer s.lock()()
	before := s.now().Add(-olderThan)
	for _, r := range s.live() {
		if seen := r.lastOnline; seen.IsZero() && r.created.Before(before) || !seen.IsZero() && seen.Before(before) {
			s.deleteRunner(r, "offline")
		}
	}
}

// A Registration is a snapshot of a runner, for a test to inspect.
type Registration struct {
	ID          int64     `json:"id"`
	UUID        string    `json:"uuid"`
	Name        string    `json:"name"`
	Description string    `json:"description"`
	Scope       string    `json:"scope"` // "instance", an owner's name, or a repository's full name.
	Ephemeral   bool      `json:"ephemeral"`
	Labels      []string  `json:"labels,omitempty"`
	Status      string    `json:"status,omitempty"` // Empty if the runner is deleted.
	Created     time.Time `json:"created"`
	LastOnline  time.Time `json:"lastOnline,omitzero"`
	Deleted     time.Time `json:"deleted,omitzero"`
	// Why is the reason for the deletion: "api", "by hand", "job reported", "job stopped", "offline", "repository deleted" or "owner
	// deleted".
	Why string `json:"why,omitempty"`
	// Jobs lists the IDs of the jobs that the runner was given.
	Jobs []int64 `json:"jobs,omitempty"`
}

// Registrations returns all registrations in order, including deleted ones.
func (s *Server) Registrations() []Registration {
	defer s.lock()()
	all := make([]Registration, len(s.runners))
	for i, r := range s.runners {
		all[i] = s.registration(r)
	}
	return all
}

func (s *Server) registration(r *runner) Registration {
	out := Registration{
		ID: r.id, UUID: r.registered, Name: r.name, Description: r.description, Scope: "instance", Ephemeral: r.ephemeral,
		Labels: slices.Clone(r.labels), Created: r.created, LastOnline: r.lastOnline, Deleted: r.deleted, Why: r.why,
	}
	if r.deleted.IsZero() {
		out.Status = s.status(r)
	}
	switch {
	case r.repo != nil:
		out.Scope = r.repo.fullName()
	case r.owner != nil:
		out.Scope = r.owner.name
	}
	for _, t := range r.tasks {
		out.Jobs = append(out.Jobs, t.job.id)
	}
	return out
}

// PeakRegistrations returns the highest number of concurrent registrations.
func (s *Server) PeakRegistrations() int {
	defer s.lock()()
	return s.peak
}
