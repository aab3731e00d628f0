package webui

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/url"
	"path"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
)

var cloneForm = &formKind{Name: "clone", Label: "Clone", Busy: "Cloning…", load: listCloneSources, submit: submitClone}

// cloneFormOf returns the path of an environment's clone form.
func cloneFormOf(tenant, name string) string {
	return path.Join(environments.Path(), tenant, name, "clone")
}

// listCloneSources offers a new backup if the user may take one, and the newest existing backups. For a deleted environment, it suggests
// the former name.
func listCloneSources(ctx context.Context, c *client.Client, f *form) error {
	e := f.Environment
	usable, err := cloneableBackups(ctx, c, e.Namespace, e.Name)
	if err != nil {
		return err
	}
	if e.UID == "" && len(usable) > 0 {
		usable = restorable(ctx, c, e.Namespace, usable)
		if len(usable) == 0 {
			return fmt.Errorf("environment %s was deleted, and its backups belong to another user: ask that user or an owner of the tenant to restore it", e.Name)
		}
	}
	if hasData(e) && wasDeployed(e) && acceptsBackups(e) && checkWork(ctx, c, e) == nil {
		f.Sources = []backupRow{{}}
	}
	f.Sources = append(f.Sources, newBackupList(usable).Newest...)
	switch {
	case len(f.Sources) == 0 && e.UID == "":
		return fmt.Errorf("environment %s no longer exists, and has no backup to restore", e.Name)
	case len(f.Sources) == 0:
		return errors.New("the environment has no backup to copy: ask a user who works in it to back it up")
	case e.UID == "" && len(f.values) == 0:
		f.values = url.Values{"name": {e.Name}}
	}
	return nil
}

// hasData reports whether an environment has a namespace that can be backed up.
func hasData(e *steading.Environment) bool {
	return e.Status.Context != nil && e.Status.Phase != steading.EnvironmentExpired
}

func submitClone(ctx context.Context, c *client.Client, f *form) (string, error) {
	if f.Value("backup") == "" && f.Environment.UID == "" {
		return "", fmt.Errorf("environment %s no longer exists: choose one of its backups", f.Target)
	}
	if f.Value("backup") == "" {
		return f.Value("name"), cloneCurrentData(ctx, c, f)
	}
	return f.Value("name"), cloneBackup(ctx, c, f)
}

// cloneCurrentData does not wait for the new backup, which can take longer than a request may.
func cloneCurrentData(ctx context.Context, c *client.Client, f *form) error {
	trial := f.newEnvironment(*f.Environment.Spec.DeepCopy())
	trial.Spec.People = steading.People{}
	trial.Spec.From = nil
	trial.Spec.ExpireAt = nil
	if err := checkNew(ctx, c, trial); err != nil {
		return err
	}
	return c.StartClone(ctx, f.Environment, trial.Name, func(e *steading.Environment) error { return c.CreateEnvironment(ctx, e, client.DryRunNone) })
}

func cloneBackup(ctx context.Context, c *client.Client, f *form) error {
	clone, err := c.Clone(ctx, f.Environment, f.Value("name"), client.CloneOptions{Export: f.Value("backup"), Progress: io.Discard})
	if err != nil {
		return err
	}
	e := clone.Environment
	if err := checkNew(ctx, c, e); err != nil {
		return err
	}
	if e.Spec.From.Requester != nil { // A member can list backups that they may not read.
		if err := c.CheckBackupAccess(ctx, f.Environment, *e.Spec.From); err != nil {
			return err
		}
	}
	return c.CreateEnvironment(ctx, e, client.DryRunNone)
}
