package schedule

import (
	"fmt"
	"strings"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// listProblems returns the value of status.problems.
func (p *plan) listProblems() *[]steading.BackupProblem {
	if len(p.problems) == 0 {
		return nil
	}
	var all []steading.BackupProblem
	for _, one := range p.problems {
		all = append(all, steading.BackupProblem{Environment: one.environment, Reason: string(one.reason)})
	}
	return &all
}

// maxDescribed is the maximum number of problems in the message of the condition.
const maxDescribed = 20

// describeProblems returns one line for each problem.
func (p *plan) describeProblems() string {
	var lines []string
	for _, one := range p.problems[:min(len(p.problems), maxDescribed)] {
		lines = append(lines, strings.ReplaceAll(one.message, "\n", " "))
	}
	if more := len(p.problems) - maxDescribed; more > 0 {
		lines = append(lines, fmt.Sprintf("and %d more", more))
	}
	return strings.Join(lines, "\n")
}
