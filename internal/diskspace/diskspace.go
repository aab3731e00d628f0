// Package diskspace describes the usage of file systems, and computes the volume size to advise when one is too small. It does no I/O.
package diskspace

// Usage describes a mounted file system. For a volume that is a directory, that is the whole disk.
type Usage struct {
	// Bytes is the size of the file system without its metadata. FreeBytes is the part that any user may still write.
	Bytes     int64 `json:"bytes"`
	FreeBytes int64 `json:"freeBytes"`
	// ReservedBytes are free too, but only root may use them.
	ReservedBytes int64 `json:"reservedBytes,omitempty"`
	// Inodes is zero if the file system has no such limit.
	Inodes     int64 `json:"inodes,omitempty"`
	FreeInodes int64 `json:"freeInodes,omitempty"`
	// ReadOnly is true if the file system or the measured mount is read-only.
	ReadOnly bool `json:"readOnly,omitempty"`
}

// UsedBytes returns the space that files occupy.
func (u Usage) UsedBytes() int64 { return u.Bytes - u.FreeBytes - u.ReservedBytes }

// UsedInodes returns the number of files and directories.
func (u Usage) UsedInodes() int64 { return u.Inodes - u.FreeInodes }
