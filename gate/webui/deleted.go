package webui

import (
	"context"
	"slices"

	kerrors "k8s.io/apimachinery/pkg/api/errors"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
)

// isRestorable reports whether reading a claim has failed because it is a deleted environment that has a backup that the caller may clone.
func (s *server) isRestorable(ctx context.Context, ref client.Ref, readErr error) bool {
	if !s.frame.Changes || ref.Resource != client.Environments || !kerrors.IsNotFound(readErr) {
		return false
	}
	usable, _ := cloneableBackups(ctx, s.caller, ref.Namespace, ref.Name) // Ignore the error: the page then has no link.
	return len(restorable(ctx, s.caller, ref.Namespace, usable)) > 0
}

// restorable returns those backups of deleted environments that provider-backup would give to the caller. Sharing ends with an
// environment, so a member gets only their own. A backup whose user is not recorded is included.
func restorable(ctx context.Context, c *client.Client, namespace string, backups []client.Backup) []client.Backup {
	if len(backups) == 0 || !c.InTeam(ctx, namespace) {
		return backups
	}
	user := c.UserName(ctx)
	return slices.DeleteFunc(backups, func(b client.Backup) bool { return b.Status.Claim != "" && b.Person() != user })
}

// cloneableBackups returns an environment's backups that need neither a key nor consent to a defect, the newest first. If name is
// empty, it returns those of all environments.
func cloneableBackups(ctx context.Context, c *client.Client, namespace, name string) ([]client.Backup, error) {
	all, err := c.ListBackups(ctx, client.Scope{Namespaces: []string{namespace}}, name)
	return slices.DeleteFunc(all, func(b client.Backup) bool { return !b.Good() || b.NeedsKey }), err
}

// isBlockedByBackup reports whether an environment's deletion is blocked by a failed backup.
func isBlockedByBackup(e *steading.Environment) bool {
	return e.DeletionTimestamp != nil && e.Status.GetCondition(steading.ConditionDeletionBlocked).Reason == steading.ReasonExportFailed
}

// acceptsBackups reports whether a user can request a backup. During a deletion, that is possible only to replace a failed backup of a
// user. The platform retries a last backup by itself.
func acceptsBackups(e *steading.Environment) bool {
	return e.DeletionTimestamp == nil || isBlockedByBackup(e) && !client.GetsFinalBackup(e)
}
