package mover_test

import (
	"strings"
	"testing"

	"github.com/steading-dev/steading/providers/backup/bundle"
	"github.com/steading-dev/steading/providers/backup/mover"
	"github.com/steading-dev/steading/providers/backup/volumearchive"
	"github.com/steading-dev/steading/test/harness/bundles"
	"github.com/steading-dev/steading/test/harness/needs"
)

// dumpWithNeeds backs up a volume, and returns the order that restores it into another directory.
func dumpWithNeeds(t *testing.T, d *bundles.Destination, from, to string) (*bundle.Bundle, mover.Order) {
	t.Helper()
	o := volumeOrder(from)
	o.Passes = &mover.Passes{}
	b := must(d.Dump(t.Context(), bundles.InProcess(), o))
	o = volumeOrder(to)
	o.Needs = volumearchive.Footprint{Bytes: b.Artifacts[0].DiskBytes, Inodes: b.Artifacts[0].Inodes}
	return b, o
}

func TestADumpRecordsBlocksWithoutHolesAndCountsHardLinksOnce(t *testing.T) {
	dir := needs.Disk(t, "ext4", "32M")
	sh(t, dir, "head -c 1M /dev/urandom >data; ln data link; truncate -s 5G sparse; mkdir sub; : >sub/empty")
	_, o := dumpWithNeeds(t, bundles.New(t), dir, dir)
	if want := (volumearchive.Footprint{Bytes: 1 << 20, Inodes: 5}); o.Needs != want {
		t.Errorf("got %+v, want %+v", o.Needs, want)
	}
}

func TestAVolumeIsNotEmptiedForDataThatCannotFit(t *testing.T) {
	for name, c := range map[string]struct{ source, neighbor, want string }{
		"Blocks":     {"head -c 40M /dev/urandom >large", "true", "needs at least 40Mi"},
		"Inodes":     {"seq 9000 | xargs touch", "true", "has 9001 files and directories"},
		"SharedDisk": {"head -c 15M /dev/urandom >large", "head -c 15M /dev/urandom >neighbor", "needs at least 15Mi"},
	} {
		t.Run(name, func(t *testing.T) {
			d, source, disk := bundles.New(t), t.TempDir(), needs.Disk(t, "ext4", "32M")
			sh(t, source, c.source)
			sh(t, disk, "mkdir volume; echo mine >volume/work; "+c.neighbor)
			b, o := dumpWithNeeds(t, d, source, disk+"/volume")
			restore := bundles.ReportOf(d.Restore(t.Context(), bundles.InProcess(), b, o))
			o.Action = mover.Measure
			for _, r := range []mover.Report{restore, (&mover.Mover{Order: o}).Run(t.Context())} {
				if r.Reason != mover.DoesNotFit || !r.OutOfSpace || r.Changed || r.FileSystemSize == 0 || !strings.Contains(r.Message, c.want) {
					t.Errorf("got %+v, want %q", r, c.want)
				}
			}
			sh(t, disk, "grep mine volume/work")
		})
	}
}

func TestAFullVolumeIsRestoredOntoItself(t *testing.T) {
	d, dir := bundles.New(t), needs.Disk(t, "ext4", "32M")
	sh(t, dir, "! cat /dev/urandom >large")
	b, o := dumpWithNeeds(t, d, dir, dir)
	check(d.Restore(t.Context(), bundles.InProcess(), b, o))
}

func TestALoadWithoutFiguresReportsThatItRanOutOfSpace(t *testing.T) {
	d, source := bundles.New(t), t.TempDir()
	sh(t, source, "head -c 40M /dev/urandom >large")
	b, o := dumpWithNeeds(t, d, source, needs.Disk(t, "ext4", "32M"))
	o.Needs = volumearchive.Footprint{}
	if r := bundles.ReportOf(d.Restore(t.Context(), bundles.InProcess(), b, o)); !r.OutOfSpace || !r.Changed {
		t.Errorf("got %+v", r)
	}
}
