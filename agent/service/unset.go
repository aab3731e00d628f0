package service

import (
	"os"
	"strings"
)

// UnsetVariables removes the variables of [UnsetVariable] from this process, since a pod cannot unset those of its image. It removes the
// list too, so that a value which a one-off command or a hook sets afterwards survives the next invocation of the agent.
func UnsetVariables() {
	for _, name := range append(strings.Fields(os.Getenv(UnsetVariable)), UnsetVariable) {
		_ = os.Unsetenv(name) // It cannot fail on Linux.
	}
}
