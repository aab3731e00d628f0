package backups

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

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/client"
	"github.com/steading-dev/steading/kubectl/terminal"
)

var errNoBackups = errors.New("this platform makes no backups: ask its operator to install provider-backup")

// safetyName tells the safety copies that an earlier version has listed without safetyOf.
var safetyName = regexp.MustCompile(`^before-.+-[0-9a-f]{5}(-[0-9])?\.[0-9a-f]{8}$`)

// Triggers that a TenantExport's own does not tell.
const (
	triggerSchedule = "Schedule"
	triggerRestore  = "Restore"
)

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
	// AsOf is the moment that it holds, or else when it began.
	AsOf    time.Time `json:"asOf"`
	Phase   string    `json:"phase"`
	Message string    `json:"message,omitempty"`
	// Trigger is that of the TenantExport, or Restore for the safety copy before one.
	Trigger string `json:"trigger"`
	// Size in the bucket, in bytes.
	Size        int64      `json:"size"`
	ExpiresAt   time.Time  `json:"expiresAt,omitzero"`
	NotIncluded []Omission `json:"notIncluded,omitempty"`
	// Defect is set if the backup lacks a store, or its files are missing or damaged.
	Defect *Defect `json:"defect,omitempty"`
	// NeedsKey is true if the platform cannot open it.
	NeedsKey bool `json:"needsKey,omitempty"`

	status environmentExport
}

// Of returns the backups in exports, the newest first: those of one environment, or all if the name is empty.
func Of(exports []Export, environment string) []Backup {
	all := []Backup{}
	for _, x := range exports {
		tenant, _ := names.TenantOf(x.Namespace)
		for _, e := range x.Status.Environments {
			b := Backup{
				Tenant: tenant, Environment: e.Name, Export: x.Name, AsOf: cmp.Or(e.DataAt, e.StartedAt, &x.CreationTimestamp).Time, Phase: e.Phase,
				Message: e.Message, Trigger: x.Spec.Trigger, Size: e.Size, NotIncluded: e.NotIncluded, Defect: e.Defect, NeedsKey: e.Encryption != nil, status: e,
			}
			switch {
			case e.SafetyOf != "", x.Spec.Trigger == "Found" && safetyName.MatchString(x.Name):
				b.Trigger = triggerRestore
			case e.Scheduled:
				b.Trigger = triggerSchedule
			}
			if e.ExpiresAt != nil {
				b.ExpiresAt = e.ExpiresAt.Time
			}
			if environment == "" || e.Name == environment {
				all = append(all, b)
			}
		}
	}
	slices.SortFunc(all, func(a, b Backup) int { return cmp.Or(b.AsOf.Compare(a.AsOf), cmp.Compare(b.Export, a.Export)) })
	return all
}

func list(ctx context.Context, c *client.Client, scope client.Scope, environment string) ([]Backup, error) {
	var all []Export
	for _, ref := range scope.Refs(Exports) {
		exports, err := client.List[Export](ctx, c, ref)
		if kerrors.IsNotFound(err) {
			return nil, errNoBackups
		}
		if err != nil {
			return nil, err
		}
		all = append(all, exports...)
	}
	return Of(all, environment), nil
}

// Last sums an environment's backups up in a line: the last good one, and a later one that runs or is not good. It may be empty.
func Last(all []Backup) string {
	all = slices.DeleteFunc(slices.Clone(all), func(b Backup) bool { return b.Trigger == triggerRestore || b.Phase == phaseSkipped })
	if len(all) == 0 {
		return ""
	}
	line := "none"
	if i := slices.IndexFunc(all, Backup.good); i >= 0 {
		line = fmt.Sprintf("%s, %s, %s", date(all[i].AsOf), all[i].Export, terminal.Bytes(all[i].Size))
	}
	switch newest := all[0]; {
	case newest.good():
		return line
	case newest.Defect != nil:
		return line + "; " + newest.verdict()
	case newest.Phase == phaseFailed:
		return line + "; " + newest.Export + " has failed: " + newest.Message
	default:
		return line + "; " + newest.Export + " is under way"
	}
}

func (b Backup) complete() bool { return b.Phase == phaseComplete }

func (b Backup) good() bool { return b.complete() && b.Defect == nil }

// sealed reports whether the backup has ended with a bundle, good or not.
func (b Backup) sealed() bool { return b.complete() || b.Defect != nil }

// state is the phase, or a word for the defect.
func (b Backup) state() string {
	if b.Defect == nil {
		return b.Phase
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

// verdict says what is wrong with a backup that has a defect.
func (b Backup) verdict() string {
	return fmt.Sprintf("%s is %s: %s", b.Export, strings.ToLower(b.state()), b.Defect.Message)
}

// person returns whose environment it was, or "". Several people may have had one of the same name.
func (b Backup) person() string {
	var claim struct {
		Spec steading.People `json:"spec"`
	}
	_ = yaml.Unmarshal([]byte(b.status.Claim), &claim) // It is only shown.
	return claim.Spec.Person
}

func (b Backup) String() string {
	if person := b.person(); person != "" {
		return person + "'s " + moment(b.Export, b.AsOf)
	}
	return moment(b.Export, b.AsOf)
}

func moment(export string, at time.Time) string {
	return fmt.Sprintf("backup %s of %s (%s ago)", export, date(at), duration.HumanDuration(max(0, time.Since(at))))
}

// choose returns the backup that a name stands for, or without a name the newest that provider-backup calls good. If none is good, a
// complete one will do.
func choose(ctx context.Context, c *client.Client, e *steading.Environment, export string, progress io.Writer) (Backup, error) {
	all, err := list(ctx, c, client.Scope{Namespaces: []string{e.Namespace}}, e.Name)
	if err != nil {
		return Backup{}, err
	}
	if export != "" {
		return named(all, e, export)
	}
	all = slices.DeleteFunc(all, func(b Backup) bool { return !b.sealed() || b.Trigger == triggerRestore })
	i := slices.IndexFunc(all, Backup.good)
	if i < 0 {
		i = slices.IndexFunc(all, Backup.complete)
	}
	if i < 0 {
		return Backup{}, fmt.Errorf("environment %s has no backup that can be used: kubectl steading backups %s lists all attempts", e.Name, client.NameOf(e))
	}
	if i > 0 {
		terminal.Sayf(progress, "Passing over a newer backup, since %s", all[0].verdict())
	}
	return all[i], nil
}

// Newest returns the backup that a restore of an environment would take. The environment need not exist any more.
func Newest(ctx context.Context, c *client.Client, namespace, name string) (Backup, error) {
	e := &steading.Environment{}
	e.Namespace, e.Name = namespace, name
	return choose(ctx, c, e, "", io.Discard)
}

// chooseOrLeave leaves the choice to the platform, which sees the bucket, unless the backup is named or needs a key.
func chooseOrLeave(ctx context.Context, c *client.Client, e *steading.Environment, export string) (Backup, error) {
	b, err := choose(ctx, c, e, export, io.Discard)
	if export == "" && !b.NeedsKey {
		b = Backup{Environment: e.Name}
	}
	return b, err
}

// named returns a backup without AsOf if no TenantExport has the name: the bucket may still have the bundle.
func named(all []Backup, e *steading.Environment, export string) (Backup, error) {
	i := slices.IndexFunc(all, func(b Backup) bool { return b.Export == export })
	if i < 0 { // A bundle that was found again is listed with a suffix.
		i = slices.IndexFunc(all, func(b Backup) bool {
			first, _, _ := names.BundleOf(b.status.Bundle)
			return first == export && b.sealed()
		})
	}
	switch {
	case i < 0:
		return Backup{Environment: e.Name, Export: export}, nil
	case !all[i].sealed():
		return Backup{}, fmt.Errorf("backup %s is %s: %s", export, all[i].Phase, all[i].Message)
	default:
		return all[i], nil
	}
}

// Source finds an environment by its name. One that was deleted and still has backups is returned with nothing but its name.
func Source(ctx context.Context, c *client.Client, text string) (*steading.Environment, error) {
	e, err := c.Environment(ctx, text)
	missing, ok := errors.AsType[*client.NotFoundError](err)
	if !ok {
		return e, err
	}
	scope, err := c.ScopeOf(ctx, missing.Name.Tenant)
	if err != nil {
		return nil, err
	}
	all, err := list(ctx, c, scope, missing.Name.Name)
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
