package webui

import (
	"cmp"
	"slices"
	"strings"
	"time"

	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/trace"
)

// maxBackups is how many backups an environment's page lists.
const maxBackups = 5

// shownAbove lists the facts that an environment's page shows in dedicated sections.
var shownAbove = []string{"Pull request", "Branch", "Commit", "Address", "Last backup"}

// A detail holds the template data for the page of one claim.
type detail struct {
	claimResult
	Gone, Forbidden bool
	// Noun is the claim's kind, or Preview or Builder.
	Noun string
	// Viewer is true if the user is only a viewer in the claim's tenant. The page then hides information that is useful only for changing
	// the claim.
	Viewer bool
	// Failed is true if the claim or its cause is broken. The page then expands the conditions and the events.
	Failed bool
	// Cause is nil if the claim is neither waiting nor failing. The page then shows Note.
	Cause *causeView
	Note  string
	Root  node
	Facts []trace.Fact
	// Tenant is set only for tenants.
	Tenant *card
	// Editor explains who can change the claim's fields. It is set only if the cause or a note asks for such a change, and EditsCause is true
	// for the cause.
	Editor     string
	EditsCause bool

	// Workspace and the fields below are set only for environments.
	Workspace *workspace
	// MayWork is true if the user may change the environment. The page then shows the buttons and the commands.
	MayWork bool
	// HasButtons is true if the page shows the buttons of [workspace.Actions].
	HasButtons bool
	// MayClone and MayDelete are true if the page links to those forms.
	MayClone, MayDelete bool
	// DeletionObstacle is shown in place of the link to the delete form.
	DeletionObstacle string
	// RestoreForm is the path of the clone form of a deleted environment, or of the source of a clone whose backup was refused.
	RestoreForm string
	// Recreate is true if the remedy needs an edit, for which the web UI has no form, and the environment has no data to lose.
	Recreate bool
	// Backups is nil if the page has no backups section.
	Backups *backupList

	mayReadLogs bool
}

func newDetail(read claimResult, now snapshot) *detail {
	d := &detail{claimResult: read, Gone: kerrors.IsNotFound(read.Err), Forbidden: kerrors.IsForbidden(read.Err)}
	c := read.Chain
	if c == nil {
		return d
	}
	var path []trace.Part
	if c.Cause != nil {
		path = c.Cause.Path
	}
	d.Noun = c.Kind
	d.Root = newNode(c.Claim, c.Root, path)
	d.Viewer = now.audience.isViewerIn(c.Tenant)
	d.Facts = c.Facts
	switch object := c.Claim.(type) {
	case *steading.Environment:
		d.addEnvironment(object, now)
	case *steading.Tenant:
		d.Tenant = &now.cards([]*claim{{Summary: c.Summary, Quota: c.Quota}})[0]
	}
	d.addCause()
	if c.Claim != nil {
		d.addEditor(now)
	}
	return d
}

// addCause gives the page the state that lists show, and words the chain's cause.
func (d *detail) addCause() {
	c := *d.Chain
	d.Chain = &c
	d.Note = noteOf(c.Claim, c.Message)
	c.Events = slices.Clone(c.Events)
	for i := range c.Events {
		c.Events[i].Message = trace.WithoutInternalNames(c.Claim, c.Events[i].Message)
	}
	if c.Claim != nil {
		c.State = trace.Explain(c.Claim).State
	}
	if c.Cause != nil && c.Cause.IsNote() {
		d.Note = c.Cause.Message
		c.Cause = nil
	}
	d.Cause = newCauseView(&c, d.mayReadLogs)
	d.Failed = c.State == trace.Broken || c.Cause != nil && c.Cause.State == trace.Broken
}

func (d *detail) addEditor(now snapshot) {
	c := d.Chain
	e, isEnvironment := c.Claim.(*steading.Environment)
	notKept := isEnvironment && e.Status.GetCondition(steading.ConditionDataKept).Reason == steading.ReasonNotKept
	d.EditsCause = c.Cause.MayNeedEdit()
	if (d.EditsCause || notKept) && !d.Viewer && c.Claim.GetDeletionTimestamp() == nil {
		d.Editor = editorOf(c.Claim, c.Summary, usernamesIn(now))
	}
}

func (d *detail) addEnvironment(e *steading.Environment, now snapshot) {
	d.Workspace = newWorkspace(e, d.Chain.Summary)
	d.Workspace.More = moreCommands(e)
	switch {
	case e.Spec.Builder != nil:
		d.Noun = "Builder"
	case d.Workspace.Preview != nil:
		d.Noun = "Preview"
	}
	d.MayWork = !d.Viewer && d.Refusal == nil
	if (e.DeletionTimestamp == nil || isBlockedByBackup(e)) && !d.Viewer {
		copyable := e.Spec.Builder == nil && d.Chain.Backups != nil && (hasData(e) && wasDeployed(e) || len(d.Chain.Backups) > 0)
		d.MayClone = copyable && (d.MayWork || e.Spec.LetsCopy(now.user, now.groups))
		d.HasButtons = d.MayWork
		if d.MayWork {
			d.DeletionObstacle = now.deletionObstacle(e)
			d.MayDelete = d.DeletionObstacle == ""
		}
	}
	if cause := d.Chain.Cause; d.MayDelete && cause != nil && cause.State == trace.Broken && isUnused(e) {
		d.Recreate = cause.MayNeedEdit()
		if from := e.Spec.From; from != nil && from.Tenant == "" && d.Chain.BundleRefused() {
			d.RestoreForm = cloneFormOf(d.Chain.Tenant, cmp.Or(from.Environment, e.Name))
		}
	}
	d.mayReadLogs = d.MayWork || !d.Viewer && e.Spec.LetsReadLogs(now.user, now.groups)
	if !d.mayReadLogs {
		d.Workspace.RolledBackLog = ""
		for i := range d.Workspace.Services {
			d.Workspace.Services[i].Log = ""
		}
	}
	d.Facts = slices.DeleteFunc(slices.Clone(d.Facts), func(f trace.Fact) bool { return slices.Contains(shownAbove, f.Name) })
	if all := d.Chain.Backups; len(all) > 0 && !d.Viewer || all != nil && d.MayWork && e.Spec.Builder == nil {
		d.Backups = newBackupList(slices.DeleteFunc(slices.Clone(all), wasRefused))
	}
	if caps := e.Status.Caps; caps != nil {
		c := *d.Chain
		c.Quota = withinSize(c.Quota, *caps)
		d.Chain = &c
	}
}

// wasRefused reports whether a backup was requested by a member who may not copy the environment. Its message addresses that member.
func wasRefused(b client.Backup) bool { return b.Status.Reason == "AnotherPerson" }

// withinSize limits the bars of a namespace's quota to the environment's size. The platform raises the quota while it runs its own pods
// in the namespace, such as for a backup.
func withinSize(quota []trace.Use, size steading.Resources) []trace.Use {
	limits := map[string]resource.Quantity{"cpu": size.CPU, "memory": size.Memory, "storage": size.Storage}
	quota = slices.Clone(quota)
	for i := range quota {
		u := &quota[i]
		limit, known := limits[u.Name]
		if !known || u.Limit.Cmp(limit) <= 0 {
			continue
		}
		u.Limit = limit
		if u.Used.Cmp(limit) > 0 {
			u.Used = limit
		}
	}
	return quota
}

// isUnused reports whether an environment has never run, and has no compose file in which its user could correct it.
func isUnused(e *steading.Environment) bool {
	started := slices.ContainsFunc(e.Status.Stages, func(s steading.Stage) bool { return s.Name == "runtime" })
	first := e.Status.Phase == steading.EnvironmentPending || e.Status.Phase == steading.EnvironmentFailed
	editable := e.Annotations[names.AnnotationProject] != "" && e.Spec.From == nil
	return first && !started && !editable && e.Status.DeployedVersion == "" && e.Annotations[names.AnnotationAdoptFrom] == ""
}

type backupList struct {
	Newest []backupRow
	More   int
}

type backupRow struct {
	Name, Result, Size, Notes string
	State                     trace.State
	AsOf                      time.Time
}

func newBackupList(all []client.Backup) *backupList {
	l := &backupList{More: max(0, len(all)-maxBackups)}
	for _, b := range all[:len(all)-l.More] {
		s := b.Summary()
		row := backupRow{Name: b.Export, Result: cmp.Or(s.Result, "Pending"), Size: s.Size, Notes: strings.Join(s.Notes, "; "), AsOf: b.AsOf}
		switch {
		case s.Good:
			row.State = trace.Good
		case s.Running:
			row.State = trace.Waiting
		case s.Skipped:
			row.State = trace.Off
		default:
			row.State = trace.Broken
		}
		l.Newest = append(l.Newest, row)
	}
	return l
}

// A node is a box in the diagram that shows a claim and the resources created for it.
type node struct {
	trace.Part
	// Path is the URL path of the part's own page. Only a Context has one.
	Path string
	// OnPath is true for the nodes on the path from the claim to the resource that causes its problem. Culprit is true for the last node on
	// that path.
	OnPath, Culprit bool
	Children        []node
}

// newNode returns the node for a part. path is the remaining path to the cause, starting at the part's depth.
func newNode(claim client.Claim, p trace.Part, path []trace.Part) node {
	n := node{Part: p, OnPath: len(path) > 0 && path[0].Kind == p.Kind && path[0].Name == p.Name}
	n.Message = trace.WithoutInternalNames(claim, p.Message)
	if tenant, ok := names.TenantOf(p.Namespace); ok && p.Kind == steading.ContextKind {
		n.Path = contexts.Path() + "/" + tenant + "/" + p.Name
	}
	if p.Reason == string(steading.ReasonStands) {
		n.Reason = "Ready"
	}
	var rest []trace.Part
	if n.OnPath {
		rest, n.Culprit = path[1:], len(path) == 1
	}
	for _, child := range p.Parts {
		n.Children = append(n.Children, newNode(claim, child, rest))
	}
	return n
}
