package filesync

// A Delivery updates a directory or file of a volume from a container's own copy of the project's files. It takes the place of a [Client]
// in an environment that is deployed without sync.
//
// A path is replaced or removed only if it has changed in the copy since the container's last delivery, and if no other container has
// delivered that change. A modified file is then kept under a conflict name, as in a sync.
type Delivery struct {
	// Volume is where the whole volume is mounted, and SubPath is the path on it that the container mounts.
	Volume  string `json:"volume"`
	SubPath string `json:"subPath"`
	// From is the path of the container's copy. If it does not exist, SubPath is only created.
	From string `json:"from"`
	// Container is the container's name in the claim.
	Container string `json:"container"`
	// Covered lists the paths, relative to SubPath, that the container's other mounts hide. They are not delivered.
	Covered []MountPoint `json:"covered,omitempty"`
	// ReadOnly is true if the mount is read-only, so that the container runtime cannot create the mount points in Covered.
	ReadOnly bool `json:"readOnly,omitempty"`
}
