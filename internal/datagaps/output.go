package datagaps

import (
	"strings"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// checkFailed begins the note about a failed check.
const checkFailed = "the files were restored, but the server does not work with them"

// FailedCheckNote returns the note about a server that does not work with its restored files. The cause can quote a container's output.
func FailedCheckNote(cause error) string { return checkFailed + ": " + cause.Error() }

// WithoutOutput returns a copy of an environment whose condition Restored ends before the cause of the first failed check, so that its
// message can be published. The notes come after all omissions, so only notes are lost.
func WithoutOutput(e *steading.Environment) *steading.Environment {
	e = e.DeepCopy()
	for i, c := range e.Status.Conditions {
		if before, _, found := strings.Cut(c.Message, checkFailed); found && c.Type == steading.ConditionRestored {
			e.Status.Conditions[i].Message = before + checkFailed
		}
	}
	return e
}
