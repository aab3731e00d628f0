package cli

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/steading-dev/steading/local"
	"github.com/steading-dev/steading/local/hostcheck"
	"github.com/steading-dev/steading/local/platform"
)

// damagedPrefix begins the name of a directory that holds the damaged state of an earlier platform.
const damagedPrefix = "damaged-"

// startedNode returns the node type of the platform that can resume, or "" if there is none.
func (s *state) startedNode() local.Node { return local.Node(hostcheck.StartedNode(s.dir)) }

// recordStart makes later starts resume the platform.
func (s *state) recordStart(node local.Node) error {
	return local.WriteDurably(s.dir, hostcheck.StartedFile, []byte(node))
}

// mayHoldData reports whether a user may have stored data on the platform. A first start creates no volume, so a volume is evidence even
// without the record of a start, which releases before v0.10.0 did not write.
func (s *state) mayHoldData() bool {
	_, err := os.Stat(filepath.Join(s.dir, hostcheck.StartedFile))
	volumes, _ := os.ReadDir(filepath.Join(s.plane(), "node", "volumes")) // The directory is missing without a real node.
	return err == nil || len(volumes) > 0
}

// damagedCopies returns the directories that [supervisor.moveAside] has created.
func (s *state) damagedCopies() (dirs []string) {
	entries, _ := os.ReadDir(s.dir) // A missing directory has no copies.
	for _, e := range entries {
		if strings.HasPrefix(e.Name(), damagedPrefix) {
			dirs = append(dirs, filepath.Join(s.dir, e.Name()))
		}
	}
	return dirs
}

// resumeOrStart resumes a stopped platform, or starts a new one. It discards only the files of a first start that has not finished.
func (s *supervisor) resumeOrStart(ctx context.Context, o platform.Options) (*platform.Platform, error) {
	var err error
	switch {
	case s.state.startedNode() != "":
		s.announce("Resuming the stopped platform, with its environments, volumes and backups.")
		resuming := o
		resuming.Resume = true
		p, failure := s.start(ctx, resuming)
		if !errors.Is(failure, local.ErrDamaged) {
			return p, failure
		}
		err = s.moveAside(failure.Error())
	case s.state.mayHoldData():
		err = s.moveAside("cannot resume the stopped platform: it has no valid record of its start, possibly because it is older than v0.10.0")
	default:
		err = errors.Join(local.RemoveCgroups(s.state.plane()), os.RemoveAll(s.state.platform()))
	}
	if err != nil {
		return nil, fmt.Errorf("cannot clear the state of the previous platform: %w: fix the cause, or run `make down`, which erases all environments, volumes and backups", err)
	}
	p, err := s.start(ctx, o)
	if err != nil {
		return nil, err
	}
	if err := s.state.recordStart(o.Node); err != nil {
		return nil, errors.Join(fmt.Errorf("cannot record the platform's start: %w", err), p.Stop())
	}
	return p, nil
}

// moveAside renames the platform's whole directory, so that its volumes and backups stay together with etcd and the keys that they need.
func (s *supervisor) moveAside(why string) error {
	to := filepath.Join(s.state.dir, damagedPrefix+time.Now().UTC().Format("20060102T150405.000Z"))
	if err := local.RemoveCgroups(s.state.plane()); err != nil {
		return err
	}
	if err := os.Rename(s.state.platform(), to); err != nil {
		return err
	}
	s.announce(fmt.Sprintf("Warning: %s\nIts files, including the volumes, backups, etcd and keys, were moved to %s. Starting a new platform.", why, to))
	return nil
}
