package compose

import (
	"slices"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// backups copies the backup hooks and data stores from x-steading into the claim unchanged. Because the hooks are stored as plain text, it
// rejects a hook that contains a value that may be secret.
func (s *service) backups(hooks *steading.Hooks, stores []steading.Store) {
	s.out.Hooks = hooks
	s.out.Stores = stores
	if hooks != nil && slices.Contains(s.privateWords(slices.Concat(hooks.BeforeBackup, hooks.AfterBackup, hooks.AfterRestore)), true) {
		s.refuse(extensionKey, "a hook would store a password, or a value that is not in git, in the claim as plain text: set the variable under \"environment\", and write $$NAME so that the hook's shell expands it")
	}
}
