package diskspace

import "github.com/steading-dev/steading/apis/names"

// SizeField names the setting for a volume's size, for advice that has no figure. volume is the name of an entry of spec.volumes, or "" for
// the home.
func SizeField(volume string) string {
	switch volume {
	case "":
		return "spec.runtime.home.size"
	case names.ProjectVolume, names.MountsVolume:
		return "x-steading.size at the top of the compose file (spec.volumes in a claim)"
	default:
		return "x-steading.size of volume " + volume + " (spec.volumes in a claim)"
	}
}
