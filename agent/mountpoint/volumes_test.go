package mountpoint

import (
	"slices"
	"testing"

	"github.com/prometheus/procfs"
)

var mounts = []*procfs.MountInfo{
	{MountPoint: "/", FSType: "overlay"},
	{MountPoint: "/dev/shm", FSType: "tmpfs"},
	{MountPoint: "/etc/hosts", FSType: "ext4"},
	{MountPoint: "/proc/meminfo", FSType: "fuse.lxcfs"},
	{MountPoint: "/config", FSType: "ext4", Options: map[string]string{"ro": ""}},
	{MountPoint: `/my\040data`, FSType: "ext4"},
	{MountPoint: "/shared", FSType: "nfs4"},
}

func TestWritableReturnsOnlyVolumes(t *testing.T) {
	if got, want := Writable(mounts), []string{"/my data", "/shared"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestContainingReturnsTheInnermostMount(t *testing.T) {
	for path, want := range map[string]string{"/shared": "/shared", "/my data/db": `/my\040data`, "/shared-not": "/"} {
		if got := Containing(mounts, path).MountPoint; got != want {
			t.Errorf("%s: got %s, want %s", path, got, want)
		}
	}
}
