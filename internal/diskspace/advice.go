package diskspace

import "github.com/steading-dev/steading/apis/names"

// Enlarge returns the advice that gives a volume a new size. volume is the name of an entry of spec.volumes, or "" for the home.
func Enlarge(volume string, synced bool, size int64) string {
	const inClaim = " (spec.volumes in a claim)"
	switch {
	case volume == "":
		return "set spec.runtime.home.size to " + Quantity(size)
	case synced || volume == names.MountsVolume:
		return "set x-steading.size at the top of the compose file to " + Quantity(size) + inClaim
	default:
		return "set x-steading.size of volume " + volume + " to " + Quantity(size) + inClaim
	}
}
