package webui

import (
	"context"
	"fmt"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
)

var deleteForm = &formKind{Name: "delete", Label: "Delete", Busy: "Deleting…", load: checkDelete, submit: submitDelete}

// checkDelete uses a dry run to detect a missing permission, a protected environment, or a claim that git manages.
func checkDelete(ctx context.Context, c *client.Client, f *form) error {
	f.Awaited = awaitedBackups(ctx, c, f.Environment)
	return c.DeleteEnvironment(ctx, f.Environment, client.DeleteOptions{DryRun: client.DryRunServer})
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

// Person returns the user to whom the environment belongs.
func (f *form) Person() string { return client.PersonOf(f.Environment) }
