// Package volumehealth measures the file systems of the environments' volumes once a minute, and detects those that are nearly full, out of
// inodes or read-only.
//
// The kubelet's statistics need the permission nodes/proxy, so the [Monitor] runs a command in a container that mounts the volume instead.
// It keeps the results in memory, and enqueues a Release only if a volume has crossed a threshold. A volume that is a directory on a larger
// disk has no fault of its own: the disk is reported once, in a condition of the tenant's Home.
package volumehealth
