package bundle

import (
	"strings"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// LacksData ends the message of an omission with [Omission.DataMissing]. Do not change it: releases up to v0.9.0 write and read only this
// text, and a platform can be rolled back to such a release.
const LacksData = "the bundle lacks its data"

// convertLegacyOmissions sets the fields that releases up to v0.9.0 did not write. It ignores the manifest's version, because an export that
// was running during an upgrade seals the omissions that the earlier release recorded.
func convertLegacyOmissions(all []Omission) {
	for i, o := range all {
		if o.Reason == string(steading.ReasonServerBroken) && strings.HasSuffix(o.Message, LacksData) {
			all[i].DataMissing = true
		}
	}
}
