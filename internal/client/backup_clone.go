package client

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/allowlist"
	"github.com/steading-dev/steading/internal/client/power"
	"github.com/steading-dev/steading/internal/urlaccess"
)

// cloneKeepFor is the retention period of a backup that is created for a clone.
const cloneKeepFor steading.Period = "7d"

// CloneOptions configure [Client.Clone]. The zero value is valid.
type CloneOptions struct {
	// Export is the name of the backup to copy. If it is empty, a new backup is created. For a deleted or expired source, the newest
	// existing backup is used instead.
	Export string
	// Progress receives a line for each step of a new backup.
	Progress io.Writer
}

// A Clone holds the claim for a copy of an environment, and the backup that provides the copy's data.
type Clone struct {
	// Environment is the claim of the copy. The caller must create it.
	Environment *steading.Environment
	// Export is the backup that the clone starts from, and AsOf is the point in time of its data.
	Export string
	AsOf   time.Time
	Backup Backup
}

// Clone returns the claim for a copy of source, in the same tenant. It first backs up source, unless o.Export names a backup or source is
// deleted or expired.
func (c *Client) Clone(ctx context.Context, source *steading.Environment, name string, o CloneOptions) (*Clone, error) {
	b, err := c.backupToClone(ctx, source, o)
	if err != nil {
		return nil, err
	}
	if b.AsOf.IsZero() {
		return nil, fmt.Errorf("environment %s has no backup %s: kubectl steading backups %s lists its backups", source.Name, b.Export, NameOf(source))
	}
	if !b.Complete() && (o.Export == "" || b.state() == stateLost) {
		return nil, fmt.Errorf("backup %s; to clone from another backup, find it with kubectl steading backups %s and pass --from", b.DescribeDefect(), NameOf(source))
	}
	e, err := claimOfCopy(source, b, name)
	if err == nil && !c.recovers(ctx, source, b, name) {
		urlaccess.Unstate(&e.Spec.Expose)
	}
	if err == nil && name == source.Name && source.UID == "" {
		e.Spec.People, err = c.returningPeople(ctx, source, b, o.Progress)
	}
	return &Clone{Environment: e, Export: b.Export, AsOf: b.AsOf, Backup: b}, err
}

// recovers reports whether a clone brings a deleted environment back as it last was. Only such a clone keeps the access of the saved claim.
func (c *Client) recovers(ctx context.Context, source *steading.Environment, b Backup, name string) bool {
	if name != source.Name {
		return false
	}
	newest, err := c.ChooseBackup(ctx, source, "", io.Discard)
	return err == nil && !b.AsOf.Before(newest.AsOf)
}

// StartClone is like [Client.Clone], but returns as soon as a new backup has been accepted, and passes the claim to create. The platform
// restores the claim once the backup is complete, so the caller does not have to stay connected. If create fails, the backup is canceled.
func (c *Client) StartClone(ctx context.Context, source *steading.Environment, name string, create func(*steading.Environment) error) error {
	if source.Status.Phase == steading.EnvironmentExpired {
		made, err := c.Clone(ctx, source, name, CloneOptions{Progress: io.Discard})
		if err != nil {
			return err
		}
		return create(made.Environment)
	}
	if power.CheckRollback(source) != nil { // Only a finished backup has the spec that last worked.
		return fmt.Errorf("the last change of %s was rolled back, and a copy would get that change: correct the change, or clone one of its backups", NameOf(source))
	}
	ref, err := c.startCloneBackup(ctx, source)
	if err == nil {
		err = c.awaitAcceptance(ctx, ref)
	}
	if err != nil {
		return fmt.Errorf("cannot back up %s: %w", source.Name, err)
	}
	source = source.DeepCopy()
	source.TakeUpdates() // The images must match the data, as in the claim that a backup saves.
	e, err := claimOfCopy(source, Backup{Export: ref.Name}, name)
	if err == nil {
		urlaccess.Unstate(&e.Spec.Expose)
		err = create(e)
	}
	if err != nil {
		return errors.Join(err, c.Discard(ctx, ref))
	}
	return nil
}

// CheckCloneBackup returns an error if the backup from which a claim starts is known to have failed.
func (c *Client) CheckCloneBackup(ctx context.Context, e *steading.Environment) error {
	from := e.Spec.From
	if from == nil || from.Export == "" {
		return nil
	}
	if x, err := Get[backupv1.TenantExport](ctx, c, Ref{Resource: TenantExports, Namespace: e.Namespace, Name: from.Export}); err == nil {
		for _, b := range BackupsOf([]backupv1.TenantExport{*x}, from.Environment) {
			if b.Phase.Final() && !b.Complete() {
				return fmt.Errorf("cannot back up %s: %s", b.Environment, b.Message)
			}
		}
	}
	return nil
}

func (c *Client) backupToClone(ctx context.Context, source *steading.Environment, o CloneOptions) (Backup, error) {
	if o.Export != "" || source.UID == "" || source.Status.Phase == steading.EnvironmentExpired {
		return c.ChooseBackup(ctx, source, o.Export, o.Progress)
	}
	ref, err := c.startCloneBackup(ctx, source)
	if err != nil {
		return Backup{}, err
	}
	return c.AwaitBackup(ctx, ref, o.Progress)
}

// startCloneBackup starts the backup that provides the data of a clone.
func (c *Client) startCloneBackup(ctx context.Context, source *steading.Environment) (Ref, error) {
	if err := c.CheckCloneSource(ctx, source); err != nil {
		return Ref{}, err
	}
	meta := metav1.ObjectMeta{Annotations: map[string]string{backupv1.AnnotationForClone: "true"}}
	return c.CreateExport(ctx, source, meta, backupv1.TenantExportSpec{KeepFor: cloneKeepFor, Files: source.Spec.Backup.GetFiles()})
}

// claimOfCopy returns the claim for a clone. It prefers the claim saved in the backup, because that claim matches the data. The clone runs
// even if its source is stopped.
func claimOfCopy(source *steading.Environment, b Backup, name string) (*steading.Environment, error) {
	e := source.DeepCopy()
	if b.Status.Claim != "" || source.UID == "" {
		var err error
		e, err = b.Claim()
		if err != nil {
			return nil, err
		}
	}
	saved := maps.Clone(e.Annotations)
	maps.DeleteFunc(e.Labels, isSourceMark)
	maps.DeleteFunc(e.Annotations, isSourceMark)
	e.Spec.From, e.Spec.State, e.Spec.ExpireAt = &steading.BackupSource{Export: b.Export, Environment: source.Name}, "", nil
	e.Spec.Network = allowlist.ForCopy(source, e.Spec.Network)
	e.Spec.People = steading.People{} // A copy does not belong to the source's users.
	meta := metav1.ObjectMeta{Namespace: source.Namespace, Name: name, Labels: e.Labels, Annotations: e.Annotations}
	// AnnotationProject lets the commands up and down accept the copy. AnnotationSendIgnored lets the copy's first sync keep the files that
	// git ignores. AnnotationDefaultAccess keeps a recovered preview as private as it was.
	for _, key := range []string{names.AnnotationProject, names.AnnotationSendIgnored, names.AnnotationDefaultAccess} {
		if value := cmp.Or(saved[key], source.Annotations[key]); value != "" {
			metav1.SetMetaDataAnnotation(&meta, key, value)
		}
	}
	return &steading.Environment{ObjectMeta: meta, Spec: e.Spec}, nil
}

// isSourceMark reports whether a label or annotation applies only to the source, because it records ownership or a one-time request.
func isSourceMark(key, _ string) bool {
	prefix, _, _ := strings.Cut(key, "/")
	for _, tool := range []string{steading.Group, "crossplane.io", "argoproj.io", "fluxcd.io", "helm.sh", "kubectl.kubernetes.io"} {
		if prefix == tool || strings.HasSuffix(prefix, "."+tool) {
			return true
		}
	}
	return key == "app.kubernetes.io/instance" || key == "app.kubernetes.io/managed-by"
}
