//go:build linux

package imagevolumes

import (
	"fmt"
	"net/url"
	"os"
	"slices"

	"golang.org/x/sys/unix"
)

// noteLeftBehind adds a note for each VOLUME of an earlier image whose files are still on the volume, but are not visible to the runtime.
func (r *run) noteLeftBehind() {
	entries, _ := os.ReadDir(r.at(volumesFolder)) // A missing directory means no earlier VOLUMEs.
	for _, e := range entries {
		name, err := url.PathUnescape(e.Name())
		volume := "/" + name
		if err != nil || empty(r.at(asideFolder(volume))) {
			continue
		}
		switch {
		case !slices.Contains(r.Declared, volume):
			r.notes = append(r.notes, fmt.Sprintf("the files in %s are kept but not mounted, since this image has no VOLUME there: "+
				"switch back to the earlier image to access them", volume))
		case within(volume, r.home()):
			r.notes = append(r.notes, fmt.Sprintf("the earlier files in %s are kept but not mounted, since the home has other files at that path: "+
				"switch back to the earlier spec.runtime.home.path to access them", volume))
		}
	}
}

// noteClosedHome adds a note if the image's user cannot write to a home that an earlier image's user owns.
func (r *run) noteClosedHome() {
	if unix.Access(r.at(homeFolder), unix.W_OK) != nil {
		r.notes = append(r.notes, fmt.Sprintf("user %d cannot write to %s, which belongs to the user of an earlier image: "+
			"run an image as root once, and chown the files", os.Getuid(), r.home()))
	}
}
