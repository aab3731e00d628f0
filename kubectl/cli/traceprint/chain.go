// Package traceprint prints the status of a claim that package trace has read, either in full or as progress lines while a command waits.
package traceprint

import (
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/util/duration"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client/trace"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
)

const (
	barWidth    = 20
	maxWarnings = 3
)

// Status shows the full status of one claim, beginning with the cause of its failure or wait.
func Status(s *terminal.Screen, c *trace.Chain) {
	addHeadline(s, c)
	addCause(s, c)
	addFacts(s, c)
	s.Block(terminal.Cut, inUserTerms(c, tree(c.Root, "", "", c.Cause)))
	addQuota(s, c.Quota)
	addWarnings(s, c)
	for _, note := range c.Notes {
		s.Paragraph(note)
	}
}

// refusedChange returns a suffix that explains why a running environment is marked as broken, or "".
func refusedChange(c *trace.Chain) string {
	if c.Phase == string(steading.EnvironmentRunning) && c.Refused() {
		return ", change refused"
	}
	return ""
}

func nested(path []trace.Part) trace.Part {
	p := path[0]
	if len(path) > 1 {
		p.Parts = []trace.Part{nested(path[1:])}
	}
	return p
}

func addHeadline(s *terminal.Screen, c *trace.Chain) {
	s.Block(terminal.Cut, terminal.Rows{{c.Title(), c.State.Mark() + " " + c.Phase + refusedChange(c), "created " + s.Age(c.Created) + " ago"}})
}

func addCause(s *terminal.Screen, c *trace.Chain) {
	var table terminal.Rows
	note, shown := c.Message, []string{c.Message}
	if cause := c.Cause; cause != nil {
		shown = append(shown, cause.Message)
		note = strings.TrimPrefix(note, cause.Message+"; ")
		if strings.Contains(cause.Message, note) {
			note = ""
		}
		label := "Cause"
		if cause.State == trace.Waiting {
			label = "Waiting"
		} else if c.State == trace.Good {
			label = "Warning"
		}
		table.Add(label, cause.Headline())
		if details := cause.Details(); details != "" {
			table.Add("Details", details)
		}
		if cause.Advice != "" && !c.NamesRemedy() {
			table.Add("To do", cause.Advice)
		}
	}
	for _, p := range c.Problems {
		shown = append(shown, p.Message)
		if p.ReplacesMessage || strings.Contains(p.Message, note) {
			note = ""
		}
		table.Add("Warning", p.Message)
		if p.Advice != "" {
			table.Add("To do", p.Advice)
		}
	}
	if note != "" {
		table.Add("Note", note)
	}
	if notKept := c.NotKept(); !strings.Contains(strings.Join(shown, "\n"), notKept) {
		table.Add("Note", notKept)
	}
	s.Block(terminal.Wrap, inUserTerms(c, table))
}

// inUserTerms rewords the message at the end of each row with [trace.InUserTerms].
func inUserTerms(c *trace.Chain, table terminal.Rows) terminal.Rows {
	for _, row := range table {
		row[len(row)-1] = trace.InUserTerms(c.Claim, row[len(row)-1])
	}
	return table
}

func addFacts(s *terminal.Screen, c *trace.Chain) {
	var table terminal.Rows
	for i, f := range c.Facts {
		if i > 0 && c.Facts[i-1].Name == f.Name {
			f.Name = ""
		}
		if f.URL != "" {
			f.Value += " (" + f.URL + ")"
		}
		table.Add(f.Name, f.Value)
	}
	var stages []string
	for _, stage := range c.Stages {
		text := stage.Name + " " + duration.HumanDuration(time.Duration(stage.Seconds)*time.Second)
		if !stage.Done {
			text += " so far"
		}
		stages = append(stages, text)
	}
	if len(stages) > 0 {
		table.Add("First start", strings.Join(stages, ", "))
	}
	s.Block(terminal.Wrap, table)
}

// tree returns the rows for a part and its descendants. branch is the prefix of the part's own row, and stem is the indentation of its
// children. It omits the cause's message, which is shown in full elsewhere.
func tree(p trace.Part, branch, stem string, cause *trace.Cause) terminal.Rows {
	name := p.Kind + "/" + p.Name
	if p.Kind == trace.KindCondition {
		name = p.Name
	}
	if cause != nil && p.Message == cause.Message {
		p.Message = ""
	}
	table := terminal.Rows{{branch + name, p.State.Mark() + " " + p.Reason, p.Message}}
	for i, child := range p.Parts {
		if i < len(p.Parts)-1 {
			table = append(table, tree(child, stem+"├─ ", stem+"│  ", cause)...)
		} else {
			table = append(table, tree(child, stem+"└─ ", stem+"   ", cause)...)
		}
	}
	return table
}

func addQuota(s *terminal.Screen, uses []trace.Use) {
	var table terminal.Rows
	label := "Reserved"
	for _, u := range uses {
		full := u.Percent() * barWidth / 100
		table.Add(label, u.Name, strings.Repeat("█", full)+strings.Repeat("░", barWidth-full), u.String(), trace.Short(u.Free())+" unreserved")
		label = ""
	}
	s.Block(terminal.Cut, table)
}

// addWarnings shows the latest warning events, but only if the chain has a cause.
func addWarnings(s *terminal.Screen, c *trace.Chain) {
	var table terminal.Rows
	for _, e := range c.Events {
		if c.Cause != nil && e.Warning && !strings.Contains(e.Message, c.Cause.Message) && len(table) < maxWarnings {
			table.Add(s.Age(e.Time)+" ago", e.Object, e.Reason+": "+trace.InUserTerms(c.Claim, e.Message))
		}
	}
	s.Block(terminal.Cut, table)
}
