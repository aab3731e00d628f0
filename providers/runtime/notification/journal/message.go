package journal

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/steading-dev/steading/internal/problem"
	"github.com/steading-dev/steading/providers/runtime/notification/findings"
)

// maxLines limits a message, including its headline. A count of the omitted notices follows.
const maxLines = 20

// order is the order of the notices in a message.
var order = []change{began, unsolved, solved}

func message(tenant string, notices []notice, now time.Time) string {
	notices = mergeSolved(notices)
	return compose(tenant, summary(notices, "new problem"), notices, now)
}

func firstMessage(tenant string, notices []notice, now time.Time) string {
	notices = mergeSolved(notices)
	return compose(tenant, "notifications are set up, "+cmp.Or(summary(notices, "current problem"), "and there is nothing to report"), notices, now)
}

// mergeSolved removes the notices of a problem that a later notice reports as solved, as happens after a receiver's outage. If the receiver
// has missed the problem's beginning, the remaining notice describes the problem too.
func mergeSolved(notices []notice) (merged []notice) {
	solvedAt := map[findings.Key]int{}
	for _, n := range slices.Backward(notices) {
		i, isSolved := solvedAt[n.Key]
		switch {
		case n.Change == solved:
			solvedAt[n.Key] = len(merged)
			merged = append(merged, n)
		case !isSolved:
			merged = append(merged, n)
		case n.Change == began:
			merged[i].missed = &n
		}
	}
	return merged
}

// summary counts the notices. noun describes a problem that has begun.
func summary(notices []notice, noun string) string {
	counts := map[change]int{}
	for _, n := range notices {
		counts[n.Change]++
	}
	var parts []string
	for _, c := range order {
		switch n := counts[c]; {
		case n == 0:
		case c != began:
			parts = append(parts, fmt.Sprintf("%d %s", n, c))
		case n == 1:
			parts = append(parts, "1 "+noun)
		default:
			parts = append(parts, fmt.Sprintf("%d %ss", n, noun))
		}
	}
	return strings.Join(parts, ", ")
}

func compose(tenant, headline string, notices []notice, now time.Time) string {
	slices.SortFunc(notices, func(a, b notice) int {
		return cmp.Or(
			slices.Index(order, a.Change)-slices.Index(order, b.Change),
			slices.Index(problem.Topics, a.Topic)-slices.Index(problem.Topics, b.Topic),
			strings.Compare(a.Name, b.Name),
		)
	})
	lines := []string{"Steading, tenant " + tenant + ": " + headline}
	shown := min(len(notices), maxLines-1)
	for _, n := range notices[:shown] {
		lines = append(lines, n.line(tenant, now))
	}
	if rest := len(notices) - shown; rest > 0 {
		lines = append(lines, fmt.Sprintf("And %d more. Details: kubectl steading status tenant/%s", rest, tenant))
	}
	return strings.Join(lines, "\n")
}
