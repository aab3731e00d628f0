package bundle

import (
	"strings"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// lacksData ends the message with which releases up to v0.9.0 marked an omission with [Omission.DataMissing].
const lacksData = "the bundle lacks its data"

// convertLegacyOmissions sets the fields that releases up to v0.9.0 did not write. It ignores the manifest's version, because an export that
// was running during an upgrade seals the omissions that the earlier release recorded.
func convertLegacyOmissions(all []Omission) {
	for i, o := range all {
		if o.Reason == string(steading.ReasonServerBroken) && strings.HasSuffix(o.Message, lacksData) {
			all[i].DataMissing = true
		}
	}
}
