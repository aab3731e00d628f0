package client

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"
	"time"

	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/util/duration"
	"sigs.k8s.io/yaml"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client/display"
	"github.com/steading-dev/steading/internal/clockskew"
)

var errNoBackups = errors.New("backups are not available on this platform: ask its operator to install provider-backup")

// safetyName matches the names of safety copies. It identifies those that an earlier version of the platform listed without the safetyOf
// field.
var safetyName = regexp.MustCompile(`^before-.+-[0-9a-f]{5}(-[0-9])?\.[0-9a-f]{8}$`)

// triggerRestore is the trigger that the CLI shows for the safety copy taken before a restore. No TenantExport has it in spec.trigger.
const triggerRestore backupv1.Trigger = "Restore"

// States of a backup with a defect.
const (
	stateIncomplete = "Incomplete"
	stateLost       = "Lost"
	stateDamaged    = "Damaged"
)

// A Backup is one environment's part of a TenantExport. Its JSON is the output of backups -o json.
type Backup struct {
	Tenant      string `json:"tenant"`
	Environment string `json:"environment"`
	Export      string `json:"export"`
	// AsOf is the point in time of the backup's data, or else the time when the backup began.
	AsOf    time.Time      `json:"asOf"`
	Phase   backupv1.Phase `json:"phase"`
	Message string         `json:"message,omitempty"`
	// Trigger is the TenantExport's trigger, or Restore for the safety copy taken before a restore.
	Trigger backupv1.Trigger `json:"trigger"`
	// Size in the bucket, in bytes.
	Size        int64                `json:"size"`
	ExpiresAt   time.Time            `json:"expiresAt,omitzero"`
	NotIncluded []runtimev1.Omission `json:"notIncluded,omitempty"`
	// Defect is set if a data store, such as a volume or database, is missing from the backup, or if the backup's files are missing or
	// damaged.
	Defect *backupv1.Defect `json:"defect,omitempty"`
	// NeedsKey is true if the platform cannot decrypt the backup.
	NeedsKey bool `json:"needsKey,omitempty"`

	// Status is this environment's entry in the TenantExport's status.environments.
	Status backupv1.EnvironmentExport `json:"-"`
}

// BackupsOf returns the backups in exports, newest first. If environment is not empty, it returns only the backups of that environment.
func BackupsOf(exports []backupv1.TenantExport, environment string) []Backup {
	all := []Backup{}
	for _, x := range exports {
		tenant, _ := names.TenantOf(x.Namespace)
		for _, e := range x.Status.Environments {
			b := Backup{
				Tenant: tenant, Environment: e.Name, Export: x.Name, AsOf: cmp.Or(e.DataAt, e.StartedAt, &x.CreationTimestamp).Time, Phase: e.Phase,
				Message: e.Message, Trigger: x.Spec.Trigger, Size: e.Size, NotIncluded: e.NotIncluded, Defect: e.Defect, NeedsKey: e.Encryption != nil, Status: e,
			}
			switch {
			case e.SafetyOf != "", x.Spec.Trigger == backupv1.TriggerFound && safetyName.MatchString(x.Name):
				b.Trigger = triggerRestore
			case e.Scheduled:
				b.Trigger = backupv1.TriggerSchedule
			}
			b.ExpiresAt = e.End()
			if environment == "" || e.Name == environment {
				all = append(all, b)
			}
		}
	}
	slices.SortFunc(all, func(a, b Backup) int { return cmp.Or(b.AsOf.Compare(a.AsOf), cmp.Compare(b.Export, a.Export)) })
	return all
}

// ListBackups returns the backups in a scope, newest first. If environment is not empty, it returns only the backups of that environment.
func (c *Client) ListBackups(ctx context.Context, scope Scope, environment string) ([]Backup, error) {
	var all []backupv1.TenantExport
	for _, ref := range scope.Refs(TenantExports) {
		exports, err := List[backupv1.TenantExport](ctx, c, ref)
		if kerrors.IsNotFound(err) {
			return nil, errNoBackups
		}
		if err != nil {
			return nil, err
		}
		all = append(all, exports...)
	}
	return BackupsOf(all, environment), nil
}

// Complete reports whether the backup has finished successfully. It may still have a defect.
func (b Backup) Complete() bool { return b.Phase == backupv1.Complete }

// Good reports whether the backup is complete and has no defect.
func (b Backup) Good() bool { return b.Status.Good() }

// state returns the backup's phase. For a backup with a defect, it returns Lost, Damaged or Incomplete instead.
func (b Backup) state() string {
	if b.Defect == nil {
		return string(b.Phase)
	}
	switch b.Defect.Reason {
	case "BundleNotFound", "BundleIncomplete":
		return stateLost
	case "BundleDamaged":
		return stateDamaged
	default:
		return stateIncomplete
	}
}

// DescribeDefect returns what is wrong with a backup that has a defect.
func (b Backup) DescribeDefect() string {
	return fmt.Sprintf("%s is %s: %s", b.Export, strings.ToLower(b.state()), b.Defect.Message)
}

// Person returns the user to whom the environment belonged, or "". Several users may have had an environment with the same name.
func (b Backup) Person() string { return b.people().Person }

// Claim returns the Environment that the backup has saved.
func (b Backup) Claim() (*steading.Environment, error) {
	if b.Status.Claim == "" {
		return nil, fmt.Errorf("the claim of %s is not available from backup %s: write a new claim with spec.from", b.Environment, b.Export)
	}
	e := &steading.Environment{}
	if err := yaml.UnmarshalStrict([]byte(b.Status.Claim), e); err != nil {
		return nil, fmt.Errorf("cannot read the claim in backup %s; kubectl steading may be older than the platform: %w", b.Export, err)
	}
	return e, nil
}

func (b Backup) String() string {
	if person := b.Person(); person != "" {
		return person + "'s " + DescribeBackup(b.Export, b.AsOf)
	}
	return DescribeBackup(b.Export, b.AsOf)
}

// DescribeBackup returns a description of a backup with its name, time and age.
func DescribeBackup(export string, at time.Time) string {
	return fmt.Sprintf("backup %s of %s (%s ago)", export, display.Date(at), duration.HumanDuration(max(0, time.Since(at))))
}

// ChooseBackup returns the named backup, or without a name the newest backup that provider-backup reports as good. If none is good, it
// falls back to a complete backup.
func (c *Client) ChooseBackup(ctx context.Context, e *steading.Environment, export string, progress io.Writer) (Backup, error) {
	all, err := c.ListBackups(ctx, Scope{Namespaces: []string{e.Namespace}}, e.Name)
	if err != nil {
		return Backup{}, err
	}
	if export != "" {
		return namedBackup(all, e, export)
	}
	return chooseNewest(all, e, progress)
}

func chooseNewest(all []Backup, e *steading.Environment, progress io.Writer) (Backup, error) {
	all = slices.DeleteFunc(all, func(b Backup) bool { return !b.Status.Sealed() || b.Trigger == triggerRestore })
	misdated := func(b Backup) bool { return clockskew.InFuture(b.AsOf, time.Now()) }
	i := slices.IndexFunc(all, func(b Backup) bool { return b.Good() && !misdated(b) })
	if i < 0 {
		i = slices.IndexFunc(all, Backup.Good)
	}
	if i < 0 {
		i = slices.IndexFunc(all, Backup.Complete)
	}
	if i < 0 {
		return Backup{}, fmt.Errorf("environment %s has no backup that can be used: kubectl steading backups %s lists all attempts", e.Name, NameOf(e))
	}
	switch {
	case i == 0:
	case all[0].Defect == nil:
		display.Sayf(progress, "Skipping backup %s, because it is dated in the future", all[0].Export)
	default:
		display.Sayf(progress, "Skipping a newer backup, because %s", all[0].DescribeDefect())
	}
	return all[i], nil
}

// NewestBackup returns the backup that a restore of an environment would use by default. The environment may have been deleted.
func (c *Client) NewestBackup(ctx context.Context, namespace, name string) (Backup, error) {
	e := &steading.Environment{}
	e.Namespace, e.Name = namespace, name
	return c.ChooseBackup(ctx, e, "", io.Discard)
}

// OwnBackups returns those backups that were taken of the given Environment, and not of an earlier one with the same name. An Environment
// that was cloned from the backups of its own name owns those too.
func OwnBackups(all []Backup, e *steading.Environment) []Backup {
	if from := e.Spec.From; from != nil && cmp.Or(from.Environment, e.Name) == e.Name {
		return all
	}
	return slices.DeleteFunc(slices.Clone(all), func(b Backup) bool { return cmp.Or(b.Status.UID, e.UID) != e.UID })
}

// NewestOf returns the backup among all that a restore of an environment would use by default.
func NewestOf(all []Backup, e *steading.Environment) (Backup, error) {
	return chooseNewest(slices.Clone(all), e, io.Discard)
}

// namedBackup returns the backup with the given name. If no TenantExport has the name, it returns a Backup with a zero AsOf instead of an
// error, because the backup may still be in the bucket.
func namedBackup(all []Backup, e *steading.Environment, export string) (Backup, error) {
	i := slices.IndexFunc(all, func(b Backup) bool { return b.Export == export })
	if i < 0 { // The name of a backup that was rediscovered in the bucket has a suffix, so compare the original name.
		i = slices.IndexFunc(all, func(b Backup) bool {
			first, _, _ := names.BundleOf(b.Status.Bundle)
			return first == export && b.Status.Sealed()
		})
	}
	switch {
	case i < 0:
		return Backup{Environment: e.Name, Export: export}, nil
	case !all[i].Status.Sealed():
		return Backup{}, fmt.Errorf("backup %s is %s: %s", export, all[i].Phase, all[i].Message)
	default:
		return all[i], nil
	}
}

// BackupSource finds an environment by name. For a deleted environment that still has backups, it returns an object with only the namespace
// and name set.
func (c *Client) BackupSource(ctx context.Context, text string) (*steading.Environment, error) {
	e, err := c.Environment(ctx, text)
	missing, ok := errors.AsType[*NotFoundError](err)
	if !ok {
		return e, err
	}
	scope, err := c.ScopeOf(ctx, missing.Name.Tenant)
	if err != nil {
		return nil, err
	}
	all, err := c.ListBackups(ctx, scope, missing.Name.Name)
	if err != nil || len(all) == 0 {
		return nil, missing
	}
	if slices.ContainsFunc(all, func(b Backup) bool { return b.Tenant != all[0].Tenant }) {
		return nil, fmt.Errorf("several tenants have backups of %s: name the tenant, as in %s/%[1]s", missing.Name.Name, all[0].Tenant)
	}
	e = &steading.Environment{}
	e.Namespace, e.Name = names.TenantNamespace(all[0].Tenant), missing.Name.Name
	return e, nil
}
