package figures

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

const (
	// databaseGoalRelease is the release of whose figures the goals for a database are fractions.
	databaseGoalRelease = "v0.8.0"
	// minDatabaseMiB is 2 GB. The times of a smaller database consist mostly of starting pods.
	minDatabaseMiB = 1908

	// A database of growthFactor times the size may take goalGrowthTime times as long. Its backup must use the same memory, within the
	// variation of Go's garbage collector.
	growthFactor     = 10
	goalGrowthTime   = 11
	goalGrowthMemory = 1.1

	// These goals are multiples of the baselines.
	goalBackupToRestic = 1
	goalCloneToCopy    = 6

	secondsFormat, megabytesFormat, mebibytesFormat = "%.1f s", "%.1f MB", "%.0f MiB"
)

// Database holds the times of the plugin's commands for a PostgreSQL database on a real node, in seconds.
type Database struct {
	Circumstances
	// Release is the measured release. It is empty for this tree.
	Release string `json:"release,omitempty"`
	// CompilerFlags are the flags with which Steading was compiled. They are empty for the flags of a release.
	CompilerFlags string `json:"compilerFlags,omitempty"`
	// MiB is the approximate size of the table and its indexes, and VolumeBytes is the size of all of the database's files.
	MiB         int   `json:"mib"`
	VolumeBytes int64 `json:"volumeBytes"`

	// Backup is the cost of backup --files, including the verification.
	Backup Cost `json:"backup"`
	// MoverMiB is the mover's peak memory during that backup. It is zero if the mover exited before it was observed.
	MoverMiB float64 `json:"moverMiB,omitempty"`
	// CloneFromBackup is the time of a clone from that backup.
	CloneFromBackup float64 `json:"cloneFromBackup"`
	// Clone is the time of a clone that first takes a full backup: as files for this tree, and as a dump for a release.
	Clone float64 `json:"clone"`
	// EmptyClone is the time of a clone from a backup of the empty database.
	EmptyClone float64 `json:"emptyClone"`
	// Baselines are measured only with this tree.
	Baselines DatabaseBaselines `json:"baselines,omitzero"`
}

// DatabaseBaselines holds the times that other tools need for a database's files, in seconds.
type DatabaseBaselines struct {
	// Copy is the time of cp -a and sync.
	Copy float64 `json:"copy"`
	// Restic is the cost of restic backup, and ResticCheck is the time of restic check --read-data.
	Restic      Cost    `json:"restic"`
	ResticCheck float64 `json:"resticCheck"`
}

// Verified returns the time that restic needs for a backup and its verification.
func (b DatabaseBaselines) Verified() float64 { return b.Restic.Seconds + b.ResticCheck }

// RecordDatabase adds a measurement, and replaces an earlier measurement of the same version and size.
func (r *Run) RecordDatabase(d Database) {
	order := func(a, b Database) int { return cmp.Or(cmp.Compare(a.Release, b.Release), cmp.Compare(a.MiB, b.MiB)) }
	r.Databases = append(slices.DeleteFunc(r.Databases, func(old Database) bool { return order(old, d) == 0 }), d)
	slices.SortFunc(r.Databases, order)
}

// Database returns this tree's measurement of the smallest database of at least 2 GB, or nil.
func (r *Run) Database() *Database {
	return r.findDatabase(func(d Database) bool { return d.Release == "" && d.MiB >= minDatabaseMiB })
}

// DatabaseOfRelease returns the measurement of an earlier release that is comparable with [Run.Database], or nil.
func (r *Run) DatabaseOfRelease() *Database {
	now := r.Database()
	if now == nil {
		return nil
	}
	return r.findDatabase(func(d Database) bool { return d.Release == databaseGoalRelease && d.MiB == now.MiB && now.sameSetup(d) })
}

func (r *Run) findDatabase(matches func(Database) bool) *Database {
	if i := slices.IndexFunc(r.Databases, matches); i >= 0 {
		return &r.Databases[i]
	}
	return nil
}

func (d *Database) sameSetup(other Database) bool {
	return d.Machine.same(other.Machine) && d.CompilerFlags == other.CompilerFlags
}

// DatabaseComparisons compares [Run.Database] with [Run.DatabaseOfRelease]. It returns nil unless both were measured.
func (r *Run) DatabaseComparisons() []FigurePair {
	now, before := r.Database(), r.DatabaseOfRelease()
	if before == nil {
		return nil
	}
	return append([]FigurePair{
		{"`backup --files` of a database", now.Backup.Seconds, before.Backup.Seconds, secondsFormat, 0.5},
		{"size of that backup", float64(now.Backup.Bytes) / 1e6, float64(before.Backup.Bytes) / 1e6, megabytesFormat, 1.1},
		{"`clone --from` that backup", now.CloneFromBackup, before.CloneFromBackup, secondsFormat, 0.6},
		{"plain `clone`, as files instead of a dump", now.Clone, before.Clone, secondsFormat, 0.5},
		{"`clone --from` a backup of the empty database", now.EmptyClone, before.EmptyClone, secondsFormat, 0.7},
	}, now.compareMemory(before, 0)...)
}

func (d *Database) compareMemory(other *Database, goal float64) []FigurePair {
	if d.MoverMiB == 0 || other.MoverMiB == 0 {
		return nil
	}
	return []FigurePair{{"memory of the backup pod", d.MoverMiB, other.MoverMiB, mebibytesFormat, goal}}
}

// A Growth holds this tree's measurements of two databases, of which Large has ten times the size of Small.
type Growth struct{ Small, Large *Database }

// DatabaseGrowth returns the largest such pair whose larger database has at least 2 GB, or nil.
func (r *Run) DatabaseGrowth() *Growth {
	for _, large := range slices.Backward(r.Databases) {
		if large.Release != "" || large.MiB < minDatabaseMiB {
			continue
		}
		small := r.findDatabase(func(d Database) bool { return d.Release == "" && growthFactor*d.MiB == large.MiB && large.sameSetup(d) })
		if small != nil {
			return &Growth{Small: small, Large: &large}
		}
	}
	return nil
}

// Comparisons compares the larger database with the smaller.
func (g *Growth) Comparisons() []FigurePair {
	return append([]FigurePair{
		{"`backup --files` of a database", g.Large.Backup.Seconds, g.Small.Backup.Seconds, secondsFormat, goalGrowthTime},
		{"`clone --from` that backup", g.Large.CloneFromBackup, g.Small.CloneFromBackup, secondsFormat, goalGrowthTime},
		{"plain `clone`", g.Large.Clone, g.Small.Clone, secondsFormat, goalGrowthTime},
	}, g.Large.compareMemory(g.Small, goalGrowthMemory)...)
}

func (r *Run) databaseGoals(t *strings.Builder) {
	if d := r.Database(); d != nil {
		FigurePair{"`backup --files` of a database", d.Backup.Seconds, d.Baselines.Verified(), secondsFormat, goalBackupToRestic}.write(t, "restic with its check")
		FigurePair{"plain `clone` of a database", d.Clone, d.Baselines.Copy, secondsFormat, goalCloneToCopy}.write(t, "`cp -a`")
	}
	for _, c := range r.DatabaseComparisons() {
		c.write(t, databaseGoalRelease)
	}
	if g := r.DatabaseGrowth(); g != nil {
		for _, c := range g.Comparisons() {
			c.write(t, fmt.Sprintf("a tenth of its %d MiB", g.Large.MiB))
		}
	}
}

func (r *Run) databaseDetails(t *strings.Builder) {
	for _, d := range r.Databases {
		fmt.Fprintf(t, "\n## A database of %d MiB, with %s\n", d.MiB, cmp.Or(d.Release, "this version"))
		d.circumstances(t, "1")
		if d.CompilerFlags != "" {
			fmt.Fprintf(t, "Steading was compiled with the flags %s.\n", d.CompilerFlags)
		}
		fmt.Fprintf(t, "The backup of %d bytes took %s, and stored %d bytes. A clone from that backup took %s, a plain clone %s, and an empty clone %s.\n",
			d.VolumeBytes, seconds(d.Backup.Seconds), d.Backup.Bytes, seconds(d.CloneFromBackup), seconds(d.Clone), seconds(d.EmptyClone))
		if b := d.Baselines; d.Release == "" {
			fmt.Fprintf(t, "cp -a took %s. restic took %s, stored %d bytes, and verified them in %s.\n",
				seconds(b.Copy), seconds(b.Restic.Seconds), b.Restic.Bytes, seconds(b.ResticCheck))
		}
	}
}
