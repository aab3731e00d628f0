package webui

import (
	"slices"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/internal/client/trace"
)

// The overview shows at most these numbers of items, and links to the rest.
const (
	maxOwn      = 6
	maxTroubled = 8
	maxTenants  = 12
)

// A view is the data that is passed to the templates. One of Overview, List, Detail and Form is set.
type view struct {
	frame
	Title, User string
	Tabs        []tab
	Kind        *kind
	Loading     bool
	Problem     error
	// Outsider is true in the hosted web UI for a user who has no role.
	Outsider bool
	// AwaitsRole is true for an outsider whom a Tenant lists, until the platform has granted the role.
	AwaitsRole bool
	// Viewer is true for a user who is only a viewer in all tenants.
	Viewer bool
	// MayCreate is true if the page links to the form for a new environment.
	MayCreate bool
	Names     usernames

	Overview *overview
	List     *list
	// Cards holds a card for each claim in List. Lists of environments do not use cards.
	Cards []card
	// Deleted holds the deleted environments that the filter of List selects. MoreDeleted is the number of those that are omitted.
	Deleted     []deletedEnvironment
	MoreDeleted int

	Detail *detail
	Form   *form
	// Allowance is shown next to a form that adds an environment.
	Allowance *allowance
}

// Sections returns the number of links in the navigation.
func (v view) Sections() int { return len(v.Tabs) + 1 }

type tab struct {
	Kind  *kind
	Count int
}

func newView(f frame, req request, now snapshot, read claimResult) view {
	v := view{frame: f, User: now.user, Kind: req.kind, Loading: now.loading, Problem: now.problem, Viewer: now.audience.onlyViewer, Names: usernamesIn(now)}
	if f.Hosted && isAccessDenied(now.problem) {
		v.Outsider, v.Problem = true, nil
	}
	for _, k := range kinds {
		if count := len(now.claims[k]); k == req.kind || now.audience.hasTab(k, count) {
			v.Tabs = append(v.Tabs, tab{k, count})
		}
	}
	v.MayCreate = f.Changes && len(now.writableTenants()) > 0 && !now.audience.isViewerIn(req.filter.Tenant)
	switch {
	case req.form != nil:
		v.Title, v.Form = req.form.title(), req.form
		v.Allowance = now.allowanceFor(req.form)
	case req.claim != nil:
		v.Title, v.Detail = req.claim.Name, newDetail(read, now)
		if tenant, _ := names.TenantOf(req.claim.Namespace); read.Restorable && !now.audience.isViewerIn(tenant) {
			v.Detail.RestoreForm = cloneFormOf(tenant, req.claim.Name)
		}
	case req.kind != nil:
		v.Title, v.List = req.kind.Title, req.filter.apply(now.claims[req.kind])
		v.Cards = now.cards(v.List.Claims)
		v.Deleted = read.Deleted[:min(len(read.Deleted), maxDeleted)]
		v.MoreDeleted = len(read.Deleted) - len(v.Deleted)
	default:
		v.Title, v.Overview = "Overview", newOverview(now)
		// Do not show the platform as empty if it could not be read.
		v.Loading = v.Loading || v.Overview.Empty && v.Problem != nil
	}
	return v
}

type overview struct {
	// Empty is true if the caller sees no claim at all.
	Empty bool
	// Environments counts the environments by state. It is empty for a viewer.
	Environments []count
	// Own lists the user's environments, Previews the newest previews of other users, and Troubled the claims that need attention.
	Own, Previews, Troubled []*claim
	// Newest lists the newest environments that have a URL and are not previews. It is set only for a user who has no environment, such as
	// a reviewer.
	Newest  []*claim
	Tenants []card

	MoreOwn, MorePreviews, MoreTroubled, MoreTenants int
}

func newOverview(now snapshot) *overview {
	claims := now.claims
	// Tenants and contexts come first, because their problems often cause those of other claims.
	all := slices.Concat(claims[tenants], claims[contexts], claims[pools], claims[environments])
	o := &overview{Empty: len(all) == 0}
	o.Own, o.MoreOwn = head(where(claims[environments], func(c *claim) bool { return now.rank(c) == 0 }), maxOwn)

	others := where(claims[environments], func(c *claim) bool { return now.rank(c) > 0 && c.Workspace != nil })
	slices.SortStableFunc(others, func(a, b *claim) int { return b.Created.Compare(a.Created) })
	o.Previews, o.MorePreviews = head(where(others, func(c *claim) bool { return c.Workspace.Preview != nil }), maxOwn)
	if len(o.Own) == 0 {
		o.Newest, _ = head(where(others, func(c *claim) bool { return c.Workspace.Preview == nil && len(c.Workspace.Addresses) > 0 }), maxOwn)
	}
	if now.audience.onlyViewer {
		return o
	}

	o.Environments = countStates(claims[environments])
	var troubled []*claim
	for _, state := range []trace.State{trace.Broken, trace.Waiting} {
		troubled = append(troubled, where(all, func(c *claim) bool { return c.State == state && c.needsAttention() })...)
	}
	o.Troubled, o.MoreTroubled = head(troubled, maxTroubled)
	first, more := head(claims[tenants], maxTenants)
	o.Tenants = now.cards(first)
	o.MoreTenants = more
	return o
}

func head(claims []*claim, n int) (first []*claim, more int) {
	n = min(n, len(claims))
	return claims[:n], len(claims) - n
}
