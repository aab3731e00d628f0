package containercmd

import (
	"slices"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// unsetVariables unsets, for the one-off command, the variables that the compose files list without a value and that the deployed container
// does not unset yet.
func (o *oneOff) unsetVariables(stored steading.Container) {
	if o.definition == nil {
		return
	}
	unset := slices.DeleteFunc(slices.Clone(o.definition.UnsetEnv), func(name string) bool {
		return slices.Contains(stored.UnsetEnv, name) || slices.Contains(o.Env, name)
	})
	o.Env = slices.Concat(unset, o.Env) // Prepend, so that a value from -e takes precedence.
}
