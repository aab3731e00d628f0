package service

import (
	"os"
	"strings"
)

// UnsetVariables removes the variables that [UnsetVariable] lists from this process, because a pod spec cannot unset the variables of its
// image. It also removes UnsetVariable itself. Otherwise the next invocation of the agent would remove a value that a one-off command or a
// hook has set since.
func UnsetVariables() {
	for _, name := range append(strings.Fields(os.Getenv(UnsetVariable)), UnsetVariable) {
		_ = os.Unsetenv(name) // It cannot fail on Linux.
	}
}
