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

const (
	// maxLines and maxBytes limit a message, including its headline. A count of the omitted notices follows. Telegram, ntfy, Google Chat and
	// an embed of Discord hold 4,096 bytes or characters, and Slack splits a message after 4,000.
	maxLines = 20
	maxBytes = 4000
	// maxSubjects limits how many names the headline lists.
	maxSubjects = 3
)

// order is the order of the notices in a message.
var order = []change{began, unsolved, solved}

// An Audience is the team that gets a message.
type Audience struct {
	Tenant string
	// WebUI is the URL of the platform's web UI, without a path, or empty.
	WebUI string
}

func (to Audience) message(notices []notice, now time.Time) string {
	notices = mergeSolved(notices)
	return to.compose(summary(notices, "new problem"), notices, now)
}

func (to Audience) firstMessage(notices []notice, now time.Time) string {
	notices = mergeSolved(notices)
	return to.compose("notifications are set up, "+cmp.Or(summary(notices, "current problem"), "and there is nothing to report"), notices, now)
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

func (to Audience) compose(headline string, notices []notice, now time.Time) string {
	slices.SortFunc(notices, func(a, b notice) int {
		return cmp.Or(
			slices.Index(order, a.Change)-slices.Index(order, b.Change),
			slices.Index(problem.Topics, a.Topic)-slices.Index(problem.Topics, b.Topic),
			strings.Compare(a.Name, b.Name),
		)
	})
	text := "Steading, tenant " + to.Tenant + ": " + headline + subjects(notices)
	omitted := func(n int) string {
		return fmt.Sprintf("\nAnd %d more. %s", n, to.details("/", "status tenant/"+to.Tenant))
	}
	for i, n := range notices {
		line := "\n" + n.line(to, now)
		if i == maxLines-1 || len(text)+len(line)+len(omitted(len(notices))) > maxBytes {
			return text + omitted(len(notices)-i)
		}
		text += line
	}
	return text
}

// subjects returns the end of a headline, which is also the subject of a mail. It names what the first notices are about.
func subjects(notices []notice) string {
	var listed []string
	for _, n := range notices {
		switch subject := n.subject(); {
		case slices.Contains(listed, subject):
		case len(listed) == maxSubjects:
			return " (" + strings.Join(listed, ", ") + " and others)"
		default:
			listed = append(listed, subject)
		}
	}
	if len(listed) == 0 {
		return ""
	}
	return " (" + strings.Join(listed, ", ") + ")"
}
