package main

import (
	"io/fs"
	"syscall"
	"time"
)

// identity identifies the environment that this runtime belongs to.
type identity struct {
	Tenant      string `json:"tenant" jsonschema:"name of the tenant"`
	Environment string `json:"environment" jsonschema:"name of the tenant's environment"`
	Namespace   string `json:"namespace" jsonschema:"Kubernetes namespace of the environment"`
	Version     string `json:"version" jsonschema:"version of the runtime"`
}

// environment holds the information that the runtime reports about itself.
type environment struct {
	identity identity
	cgroup   fs.FS
	home     string
	now      func() time.Time
	started  time.Time
}

// description is the result of the MCP tool "environment".
type description struct {
	identity

	StartedAt     time.Time `json:"startedAt" jsonschema:"when the runtime started"`
	UptimeSeconds int64     `json:"uptimeSeconds" jsonschema:"seconds since the runtime started"`
	Limits        limits    `json:"limits" jsonschema:"resource limits of the runtime's container"`
}

// usage is the result of the MCP tool "usage".
type usage struct {
	CPUSeconds  *float64 `json:"cpuSeconds,omitempty" jsonschema:"CPU time used since the container started, in seconds"`
	MemoryBytes *int64   `json:"memoryBytes,omitempty" jsonschema:"memory in use, page cache included"`
	Limits      limits   `json:"limits" jsonschema:"resource limits of the runtime's container"`
	Home        *volume  `json:"home,omitempty" jsonschema:"the persistent home volume"`
}

type volume struct {
	Path      string `json:"path" jsonschema:"mount path of the volume"`
	SizeBytes uint64 `json:"sizeBytes" jsonschema:"size of the volume in bytes"`
	FreeBytes uint64 `json:"freeBytes" jsonschema:"free space in bytes"`
}

func (e *environment) describe() description {
	return description{
		identity:      e.identity,
		StartedAt:     e.started.UTC().Truncate(time.Second),
		UptimeSeconds: int64(e.now().Sub(e.started) / time.Second),
		Limits:        readLimits(e.cgroup),
	}
}

func (e *environment) usage() usage {
	u := usage{Limits: readLimits(e.cgroup), Home: readVolume(e.home)}
	u.CPUSeconds, u.MemoryBytes = readUsage(e.cgroup)
	return u
}

// readVolume describes the file system at path, or returns nil.
func readVolume(path string) *volume {
	var s syscall.Statfs_t
	if path == "" || syscall.Statfs(path, &s) != nil {
		return nil
	}
	size := uint64(s.Bsize) //nolint:gosec // G115: a block's size is positive.
	return &volume{Path: path, SizeBytes: s.Blocks * size, FreeBytes: s.Bavail * size}
}
