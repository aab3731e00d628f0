package status

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"sync"

	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/draft"
	"github.com/steading-dev/steading/internal/client/trace"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
)

// maxRows is the maximum number of rows per kind, which keeps the overview to about one screen.
const maxRows = 20

// maxRemark is the length to which a healthy claim's message is truncated, so that the messages of unhealthy claims stand out.
const maxRemark = 50

// personColumn is the heading of the column with each environment's user. It is shown only if an environment belongs to a user other than
// the caller.
const personColumn = "PERSON"

// sections lists the sections of the overview, each with the columns that [details] fills.
var sections = []struct {
	kind     string
	resource schema.GroupVersionResource
	columns  []string
}{
	{steading.TenantKind, client.Tenants, []string{"ENVIRONMENTS", "CPU", "MEMORY", "STORAGE"}},
	{steading.ContextKind, client.Contexts, []string{"ENVIRONMENTS", "VERSION"}},
	{steading.RunnerPoolKind, client.RunnerPools, []string{"RUNNERS", "WAITING"}},
	{steading.EnvironmentKind, client.Environments, []string{"CONTEXT", "VERSION"}},
}

// An entry is a claim in the overview.
type entry struct {
	trace.Summary
	claim client.Claim
	// colleagues is true if the claim belongs to a user other than the caller.
	colleagues bool
}

// readOverview lists the claims of a scope, most urgent first. It reads no other objects.
func readOverview(ctx context.Context, c *client.Client, scope client.Scope) ([]entry, error) {
	claims, errs := make([][]client.Claim, len(sections)), make([]error, len(sections))
	var lists sync.WaitGroup
	for i, section := range sections {
		lists.Go(func() {
			claims[i], errs[i] = c.Claims(ctx, scope, section.resource, "")
			if kerrors.IsForbidden(errs[i]) && section.resource != client.Environments {
				errs[i] = nil // Skip this kind: a custom role may allow only environments.
			}
		})
	}
	lists.Wait()
	entries, user := []entry{}, sync.OnceValue(func() string { return c.UserName(ctx) })
	for _, claim := range slices.Concat(claims...) {
		if !draft.Is(claim) {
			s := trace.Summarize(claim)
			entries = append(entries, entry{Summary: s, claim: claim, colleagues: s.Person != "" && s.Person != user()})
		}
	}
	slices.SortStableFunc(entries, func(a, b entry) int { return b.State.Urgency() - a.State.Urgency() })
	return entries, cmp.Or(errs...)
}

func addOverview(s *terminal.Screen, entries []entry, all bool) {
	for _, section := range sections {
		columns := section.columns
		if slices.ContainsFunc(entries, func(e entry) bool { return e.Kind == section.kind && e.colleagues }) {
			columns = append(slices.Clone(columns), personColumn)
		}
		table := terminal.Rows{slices.Concat([]string{strings.ToUpper(section.kind), "PHASE"}, columns, []string{"AGE", "MESSAGE"})}
		hidden := map[string]int{}
		for _, e := range entries {
			switch {
			case e.Kind != section.kind:
			case len(table) > maxRows && !all:
				hidden[e.Phase]++
			default:
				table.Add(row(s, e, columns)...)
			}
		}
		if len(hidden) > 0 {
			table.Add("and " + tally(hidden) + "; --all shows them")
		}
		if len(table) > 1 {
			s.Block(terminal.Cut, table)
		}
	}
}

func row(s *terminal.Screen, e entry, columns []string) []string {
	name := e.Tenant + "/" + e.Name
	if e.Kind == steading.TenantKind {
		name = e.Name
	}
	message := messageOf(e)
	if e.State == trace.Good {
		message = terminal.Cut(message, maxRemark)[0]
	}
	cells := make([]string, len(columns))
	copy(cells, details(e.claim))
	if i := slices.Index(columns, personColumn); i >= 0 {
		cells[i] = e.Person
	}
	return slices.Concat([]string{name, e.State.Mark() + " " + e.Phase}, cells, []string{s.Age(e.Created), message})
}

// messageOf returns the cause that why shows for a claim. Without a cause, it returns the claim's status message.
func messageOf(e entry) string {
	if cause := trace.Explain(e.claim).Cause; cause != nil {
		return trace.InUserTerms(e.claim, cause.Headline())
	}
	return trace.InUserTerms(e.claim, e.Message)
}

// details returns the cells of a claim's kind-specific columns, or nil if its status does not have the values yet.
func details(claim client.Claim) []string {
	var cells []string
	switch c := claim.(type) {
	case *steading.Tenant:
		for _, use := range trace.TenantQuota(c) {
			cells = append(cells, trace.Short(&use.Used)+"/"+trace.Short(&use.Limit))
		}
	case *steading.Context:
		if use := c.Status.Environments; use != nil {
			cells = []string{fmt.Sprintf("%d/%d", use.Used, use.Used+use.Free), c.Status.Version}
		}
	case *steading.RunnerPool:
		cells = []string{fmt.Sprintf("%d/%d", c.Status.Live, c.Spec.MaxRunners), strconv.Itoa(int(c.Status.Waiting))}
	case *steading.Environment:
		if c.Status.Context != nil {
			cells = []string{c.Status.Context.Name, c.Status.DeployedVersion}
			if p := trace.PreviewOf(c); p != nil {
				cells[1] = p.String()
			}
		}
	}
	return cells
}

func tally(phases map[string]int) string {
	var counts []string
	for _, phase := range slices.Sorted(maps.Keys(phases)) {
		counts = append(counts, fmt.Sprintf("%d %s", phases[phase], phase))
	}
	return strings.Join(counts, ", ")
}
