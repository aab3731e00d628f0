package datagaps

import (
	"cmp"
	"fmt"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// Failure returns the error of a command whose copy has gaps, or nil if the message is empty. from is the source of the data, and may be nil.
func Failure(e *steading.Environment, from *steading.BackupSource, message string) error {
	if message == "" {
		return nil
	}
	from = cmp.Or(from, &steading.BackupSource{})
	source := cmp.Or(from.Environment, e.Name)
	if source == e.Name && from.Export != "" { // A newer backup of this name would have the same gaps.
		source += " --from " + from.Export
	}
	tenant, _ := names.TenantOf(e.Namespace)
	return fmt.Errorf("%[2]s does not have all of its data: it was %[4]s. Correct the cause, and run kubectl steading restore %[1]s/%[2]s --data-from %[3]s",
		tenant, e.Name, source, message)
}
