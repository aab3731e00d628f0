package specflags

import (
	"fmt"

	"github.com/steading-dev/steading/kubectl/cli/envfile"
)

// FileVariables returns the variables of --env-file. [Settings.Apply] omits them, because they belong in a Secret.
func (s *Settings) FileVariables() (map[string][]byte, error) {
	// Unlike docker, reject a name without a value, which docker would take from the shell.
	variables, err := envfile.Load(envfile.ParseRaw, nil, s.VariableFiles...)
	if err != nil {
		return nil, fmt.Errorf("cannot use --env-file: %w", err)
	}
	all := map[string][]byte{}
	for name, value := range variables {
		if err := envfile.CheckVariable(name, value); err != nil {
			return nil, fmt.Errorf("cannot use --env-file: %w", err)
		}
		all[name] = []byte(value)
	}
	return all, nil
}
