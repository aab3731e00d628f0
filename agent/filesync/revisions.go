package filesync

import (
	"encoding/json"
	"os"
	"path/filepath"
)

// Folders and files of the volume.
const (
	dataFolder    = "data"
	ownFolder     = "sync"
	recordFile    = ownFolder + "/record"
	revisionsFile = ownFolder + "/revisions"
)

// Arrived reports whether the first copy of a path is complete. volume is the mount path of the whole volume.
func Arrived(volume, name string) bool {
	for place := range readRevisions(volume) {
		if Within(name, place) || name == "" {
			_, err := os.Lstat(filepath.Join(volume, dataFolder, name))
			return err == nil
		}
	}
	return false
}

// readRevisions reads the revisions file. A missing or corrupt file is treated as empty, and the next commit rewrites it.
func readRevisions(volume string) map[string]string {
	var all map[string]string
	raw, err := os.ReadFile(filepath.Join(volume, revisionsFile)) //nolint:gosec // The agent chooses this path.
	if err != nil || json.Unmarshal(raw, &all) != nil || all == nil {
		return map[string]string{}
	}
	return all
}
