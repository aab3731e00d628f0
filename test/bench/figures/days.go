package figures

import (
	"fmt"
	"strings"
)

// Days holds the measurements of four daily backups of a PostgreSQL database and a volume.
type Days struct {
	Circumstances
	// MiB is the approximate size of the database.
	MiB int `json:"mib"`
	// Backups has one entry for each day.
	Backups []Race `json:"backups"`
	// IndexedCPU and PlainCPU are the CPU seconds of the first backup, with and without the index that later backups need.
	IndexedCPU float64 `json:"indexedCPU"`
	PlainCPU   float64 `json:"plainCPU"`
	// CloneFromFiles is the time in seconds to load a backup as files. CloneFromDump is the time to verify and load one with a dump.
	CloneFromFiles float64 `json:"cloneFromFiles"`
	CloneFromDump  float64 `json:"cloneFromDump"`
	// HugePeakMiB is the mover's peak memory during a full and an incremental backup of one file of HugeGiB.
	HugeGiB     int     `json:"hugeGiB"`
	HugePeakMiB float64 `json:"hugePeakMiB"`
}

func (d *Days) goals(t *strings.Builder) {
	if d == nil {
		return
	}
	var later Race
	for i, day := range d.Backups {
		row(t, fmt.Sprintf("a database and its files, day %d: bytes against restic", i+1), "<= 2", day.sizes(), day.Unit.Bytes <= 2*day.Restic.Bytes)
		if i > 0 {
			later.Unit.Bytes += day.Unit.Bytes
			later.Restic.Bytes += day.Restic.Bytes
		}
	}
	row(t, "days 2 to 4 together: bytes against restic", "<= 0.5", later.sizes(), 2*later.Unit.Bytes <= later.Restic.Bytes)
	cpu, clone := d.IndexedCPU/d.PlainCPU, d.CloneFromFiles/d.CloneFromDump
	row(t, "day 1: CPU time against a backup without an index", "<= 1.15", fmt.Sprintf("%.2f", cpu), cpu <= 1.15)
	row(t, "loading a backup as files: time against verifying and loading a dump", "<= 0.5",
		fmt.Sprintf("%.2f (%s against %s)", clone, seconds(d.CloneFromFiles), seconds(d.CloneFromDump)), clone <= 0.5)
	row(t, fmt.Sprintf("memory of the mover with a file of %d GiB", d.HugeGiB), "< 128 MiB", fmt.Sprintf("%.0f MiB", d.HugePeakMiB), d.HugePeakMiB < goalBackupMemory)
}

func (d *Days) details(t *strings.Builder) {
	if d != nil {
		fmt.Fprintf(t, "\n### Four daily backups of a database of %d MiB\n", d.MiB)
		d.circumstances(t, "1")
	}
}
