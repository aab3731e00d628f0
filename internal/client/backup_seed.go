package client

import (
	"context"
	"fmt"
	"io"
	"slices"
	"time"

	kerrors "k8s.io/apimachinery/pkg/api/errors"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/seedbackup"
)

// seedPoll is the longest interval between two listings of a tenant's TenantExports.
const seedPoll = 3 * time.Second

// A SeedBackup is the backup that --data-from uses.
type SeedBackup struct {
	Backup
	// Note is a line for the user that reports whether the seed has a newer backup. It is empty if the newest backup is used by default.
	Note string
}

// AwaitSeedBackups waits until the environment name has no [seedbackup.Unfinished] backup, so that a copy does not get older data.
func (c *Client) AwaitSeedBackups(ctx context.Context, namespace, name string, progress io.Writer) error {
	lines := NewSteps(progress)
	return PollEvery(ctx, seedPoll, 0, func() (bool, error) {
		exports, err := List[backupv1.TenantExport](ctx, c, Ref{Resource: TenantExports, Namespace: namespace})
		i := slices.IndexFunc(exports, func(x backupv1.TenantExport) bool { return seedbackup.Unfinished(&x, name) })
		if i < 0 {
			return true, err
		}
		x := &exports[i]
		lines.Show(seedbackup.Waiting(x, name))
		p := backupv1.Progress{Phase: x.Status.Phase}
		if j := slices.IndexFunc(x.Status.Environments, func(e backupv1.EnvironmentExport) bool { return e.Name == name }); j >= 0 {
			p.Reason = x.Status.Environments[j].Reason
			p.Message = x.Status.Environments[j].Message
		}
		return false, checkBegun(p, time.Since(lines.began))
	})
}

// ChooseSeedBackup returns the backup of the environment name that --data-from uses: the backup that [seedbackup.Choose] selects, or else
// the newest backup. The environment may have been deleted.
func (c *Client) ChooseSeedBackup(ctx context.Context, namespace, name string) (SeedBackup, error) {
	newest, err := c.NewestBackup(ctx, namespace, name)
	if err != nil {
		return SeedBackup{}, err
	}
	seed, err := Get[steading.Environment](ctx, c, Ref{Resource: Environments, Namespace: namespace, Name: name})
	if kerrors.IsNotFound(err) {
		return SeedBackup{Backup: newest}, nil
	}
	if err != nil {
		return SeedBackup{}, fmt.Errorf("cannot read environment %s: %w", name, err)
	}
	exports, err := List[backupv1.TenantExport](ctx, c, Ref{Resource: TenantExports, Namespace: namespace})
	if err != nil {
		return SeedBackup{}, err
	}
	choice, all := seedbackup.Choose(seed, exports), BackupsOf(exports, name)
	named := func(export string) Backup {
		return all[slices.IndexFunc(all, func(b Backup) bool { return b.Export == export })]
	}
	command := fmt.Sprintf("kubectl steading backup %s --files", NameOf(seed))
	switch {
	case choice.Newer != "":
		note := fmt.Sprintf("A newer backup exists: %s. It is skipped, because no user requested it, and %s sets spec.backup.files. "+
			"To update the seed's backup, run: %s",
			named(choice.Newer), name, command)
		return SeedBackup{Backup: named(choice.Export), Note: note}, nil
	case choice.Export != "":
		return SeedBackup{Backup: named(choice.Export), Note: name + " has no newer backup that can be used."}, nil
	case seed.Spec.Backup.GetFiles() && seed.Status.Phase != steading.EnvironmentExpired:
		note := fmt.Sprintf("This is the newest backup of %s, so any later backup replaces it. To create a backup that --data-from prefers, run: %s", name, command)
		return SeedBackup{Backup: newest, Note: note}, nil
	default:
		return SeedBackup{Backup: newest}, nil
	}
}
