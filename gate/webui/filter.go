package webui

import (
	"net/url"
	"slices"
	"strconv"
	"strings"

	"github.com/steading-dev/steading/internal/client/trace"
)

// pageSize is how many claims a list shows at once.
const pageSize = 100

// A filter selects claims of a list. Empty fields select all.
type filter struct {
	Text   string
	Tenant string
	State  trace.State
	Page   int
}

func parseFilter(query url.Values) filter {
	page, _ := strconv.Atoi(query.Get("page")) // An invalid value selects the first page.
	return filter{Text: query.Get("q"), Tenant: query.Get("tenant"), State: trace.State(query.Get("state")), Page: page}
}

// query returns the relative URL of the list with this filter.
func (f filter) query() string {
	query := url.Values{}
	for key, value := range map[string]string{"q": f.Text, "tenant": f.Tenant, "state": string(f.State)} {
		if value != "" {
			query.Set(key, value)
		}
	}
	if f.Page > 1 {
		query.Set("page", strconv.Itoa(f.Page))
	}
	return "?" + query.Encode()
}

func (f filter) words() []string { return strings.Fields(strings.ToLower(f.Text)) }

// WithState returns the URL of the first page, filtered by another state.
func (f filter) WithState(state trace.State) string {
	return filter{Text: f.Text, Tenant: f.Tenant, State: state}.query()
}

// WithoutTenant returns the URL of the first page for all tenants.
func (f filter) WithoutTenant() string { return filter{Text: f.Text, State: f.State}.query() }

// A list is one page of the claims that a filter selects.
type list struct {
	Filter filter
	Claims []*claim
	// Counts and AnyState count the claims that match the filter, ignoring its State.
	Counts   []count
	AnyState int
	// First and Last are the 1-based positions of the page's first and last claims. Selected is the number of matching claims.
	First, Last, Selected int
	// Previous and Next are URLs. They are empty on the first and last page respectively.
	Previous, Next string
}

func (f filter) apply(all []*claim) *list {
	words := f.words()
	found := slices.DeleteFunc(slices.Clone(all), func(c *claim) bool {
		return f.Tenant != "" && c.Tenant != f.Tenant || !c.mentions(words)
	})
	l := &list{Filter: f, Counts: countStates(found), AnyState: len(found)}
	found = slices.DeleteFunc(found, func(c *claim) bool { return f.State != "" && c.State != f.State })

	pages := (len(found) + pageSize - 1) / pageSize
	page := max(1, min(f.Page, pages))
	l.First, l.Last, l.Selected = (page-1)*pageSize+1, min(page*pageSize, len(found)), len(found)
	l.Claims = found[l.First-1 : l.Last]
	if page > 1 {
		f.Page = page - 1
		l.Previous = f.query()
	}
	if page < pages {
		f.Page = page + 1
		l.Next = f.query()
	}
	return l
}

// A count is the number of claims in a state.
type count struct {
	State trace.State
	N     int
}

func countStates(claims []*claim) []count {
	n := map[trace.State]int{}
	for _, c := range claims {
		n[c.State]++
	}
	var counts []count
	for _, state := range []trace.State{trace.Good, trace.Waiting, trace.Broken, trace.Off} {
		counts = append(counts, count{state, n[state]})
	}
	return counts
}
