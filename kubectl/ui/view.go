package ui

import (
	"slices"
	"time"

	kerrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/chain"
)

// The overview shows this much, and links to the rest.
const (
	maxOwn      = 6
	maxTroubled = 8
	maxTenants  = 12
)

// A view is what the templates get. One of Overview, List and Detail is set.
type view struct {
	frame
	Title, User string
	Tabs        []tab
	Kind        *kind
	Loading     bool
	Problem     error
	// Outsider is true on a hosted page for somebody who has no role.
	Outsider bool

	Overview *overview
	List     *list
	Detail   *detail
}

type tab struct {
	Kind  *kind
	Count int
}

func newView(f frame, req request, now snapshot, read reading) view {
	v := view{frame: f, User: now.user, Kind: req.kind, Loading: now.loading, Problem: now.problem}
	if f.Hosted && isRefusal(now.problem) {
		v.Outsider, v.Problem = true, nil
	}
	for _, k := range kinds {
		v.Tabs = append(v.Tabs, tab{k, len(now.claims[k])})
	}
	switch {
	case req.claim != nil:
		v.Title, v.Detail = req.claim.Name, newDetail(read)
		v.Detail.BackupBegan = req.backupBegan
	case req.kind != nil:
		v.Title, v.List = req.kind.Title, req.filter.apply(now.claims[req.kind])
	default:
		v.Title, v.Overview = "Overview", newOverview(f, now)
		// A platform that cannot be read is not known to be empty.
		v.Loading = v.Loading || v.Overview.Empty && v.Problem != nil
	}
	return v
}

type overview struct {
	frame
	Empty        bool
	Environments []count
	// Own are the environments of User.
	User                               string
	Own, Troubled, Tenants             []*claim
	MoreOwn, MoreTroubled, MoreTenants int
	// Newest are environments with an address, for somebody who has none of their own, such as a reviewer.
	Newest []*claim
}

func newOverview(f frame, now snapshot) *overview {
	claims := now.claims
	// Tenants and contexts come first: their trouble is often the cause of the others'.
	all := slices.Concat(claims[tenants], claims[contexts], claims[pools], claims[environments])
	var troubled []*claim
	for _, state := range []chain.State{chain.Broken, chain.Waiting} {
		for _, c := range all {
			if c.State == state {
				troubled = append(troubled, c)
			}
		}
	}
	o := &overview{frame: f, Empty: len(all) == 0, Environments: countStates(claims[environments])}
	o.User = now.user
	o.Own, o.MoreOwn = head(slices.DeleteFunc(slices.Clone(claims[environments]), func(c *claim) bool { return now.rank(c) > 0 }), maxOwn)
	if len(o.Own) == 0 {
		exposed := slices.DeleteFunc(slices.Clone(claims[environments]), func(c *claim) bool { return c.Workspace == nil || len(c.Workspace.Addresses) == 0 })
		slices.SortStableFunc(exposed, func(a, b *claim) int { return b.Created.Compare(a.Created) })
		o.Newest, _ = head(exposed, maxOwn)
	}
	o.Troubled, o.MoreTroubled = head(troubled, maxTroubled)
	o.Tenants, o.MoreTenants = head(claims[tenants], maxTenants)
	return o
}

func head(claims []*claim, n int) (first []*claim, more int) {
	n = min(n, len(claims))
	return claims[:n], len(claims) - n
}

type detail struct {
	reading
	Gone, Forbidden bool
	Root            node
	// BackupBegan is zero unless its button has led here.
	BackupBegan time.Time
	// Workspace is nil for all but environments.
	Workspace *workspace
}

func newDetail(read reading) *detail {
	d := &detail{reading: read, Gone: kerrors.IsNotFound(read.Err), Forbidden: kerrors.IsForbidden(read.Err)}
	if c := read.Chain; c != nil {
		var path []chain.Part
		if c.Cause != nil {
			path = c.Cause.Path
		}
		d.Root = newNode(c.Root, path)
		if e, ok := c.Claim.(*steading.Environment); ok {
			d.Workspace = newWorkspace(e, c.Summary)
			d.Workspace.More = moreCommands(e)
		}
	}
	return d
}

// A node is a box in the picture of a chain.
type node struct {
	chain.Part
	// Path of the part's own page, which only a Context has.
	Path string
	// OnPath marks the nodes from the claim to the cause, Culprit the last of them.
	OnPath, Culprit bool
	Children        []node
}

// newNode takes the rest of the path to the cause, from the part's depth on.
func newNode(p chain.Part, path []chain.Part) node {
	n := node{Part: p, OnPath: len(path) > 0 && path[0].Kind == p.Kind && path[0].Name == p.Name}
	if tenant, ok := names.TenantOf(p.Namespace); ok && p.Kind == steading.ContextKind {
		n.Path = contexts.Path() + "/" + tenant + "/" + p.Name
	}
	var rest []chain.Part
	if n.OnPath {
		rest, n.Culprit = path[1:], len(path) == 1
	}
	for _, child := range p.Parts {
		n.Children = append(n.Children, newNode(child, rest))
	}
	return n
}
