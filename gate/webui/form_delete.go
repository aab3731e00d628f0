package webui

import (
	"context"
	"fmt"
	"slices"

	rbacv1 "k8s.io/api/rbac/v1"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/gitops"
)

var deleteForm = &formKind{Name: "delete", Label: "Delete", Busy: "Deleting…", load: checkDelete, submit: submitDelete}

// checkDelete uses a dry run to detect a missing permission, a protected environment, or a claim that git manages.
func checkDelete(ctx context.Context, c *client.Client, f *form) error {
	f.Awaited = awaitedBackups(ctx, c, f.Environment)
	return c.DeleteEnvironment(ctx, f.Environment, client.DeleteOptions{DryRun: client.DryRunServer})
}

// deletionObstacle returns why a user who may work in an environment cannot delete it, or "". It only selects what the page offers.
func (s snapshot) deletionObstacle(e *steading.Environment) string {
	isColleague := e.Spec.Person != s.user && e.Spec.LetsWork(s.user, s.groups)
	switch {
	case isColleague && !s.audience.operator && !s.isOwnerOf(client.TenantOf(e)):
		return "You cannot delete an environment that is shared with you."
	case gitops.CheckDelete(e) != nil:
		return "To delete this environment, remove it from git."
	case e.DeletionTimestamp == nil && e.Annotations[names.AnnotationProtected] == "true":
		return "This environment is protected from deletion."
	default:
		return ""
	}
}

// isOwnerOf reports whether the Tenant lists the user, or one of the user's groups, as an owner.
func (s snapshot) isOwnerOf(name string) bool {
	tenant := s.tenant(name)
	return tenant != nil && slices.ContainsFunc(tenant.owners, func(owner steading.Subject) bool {
		return owner.Kind == rbacv1.UserKind && owner.Name == s.user || owner.Kind == rbacv1.GroupKind && slices.Contains(s.groups, owner.Name)
	})
}

// awaitedBackups returns the unfinished backups of users and clones, or nil if the backups cannot be listed.
func awaitedBackups(ctx context.Context, c *client.Client, e *steading.Environment) (awaited []string) {
	if e.Annotations[names.AnnotationSkipFinalExport] == "true" {
		return nil
	}
	all, _ := c.ListBackups(ctx, client.Scope{Namespaces: []string{e.Namespace}}, e.Name)
	for _, b := range all {
		if b.Trigger == backupv1.TriggerRequest && !b.Phase.Final() {
			awaited = append(awaited, b.Export)
		}
	}
	return awaited
}

func submitDelete(ctx context.Context, c *client.Client, f *form) (string, error) {
	if f.Value("name") != f.Target {
		return "", fmt.Errorf("the name does not match: type %s to delete the environment", f.Target)
	}
	skip := f.Blocked() && f.Value("skip") != "" // A form that was opened before the failure did not announce the loss.
	return f.Target, c.DeleteEnvironment(ctx, f.Environment, client.DeleteOptions{SkipBackup: skip})
}

// Blocked reports whether a failed backup blocks the environment's deletion. The form then deletes without that backup.
func (f *form) Blocked() bool { return isBlockedByBackup(f.Environment) }

// FinalBackup reports whether the environment is backed up before its deletion.
func (f *form) FinalBackup() bool { return client.GetsFinalBackup(f.Environment) }

// Person returns the user to whom the environment belongs, or else its creator.
func (f *form) Person() string { return client.PersonOf(f.Environment) }
