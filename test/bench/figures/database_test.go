package figures

import (
	"strings"
	"testing"
)

func exampleDatabase(release string, mib int, seconds float64) Database {
	return Database{
		Release: release, MiB: mib, VolumeBytes: int64(mib) << 20,
		Backup: Cost{Seconds: seconds, Bytes: 700e6}, MoverMiB: 80, CloneFromBackup: seconds, Clone: 2 * seconds, EmptyClone: 20,
		Baselines: DatabaseBaselines{Copy: 8, Restic: Cost{Seconds: 15, Bytes: 650e6}, ResticCheck: 5},
	}
}

// withDatabases returns the recorded figures, with only the given measurements of a database.
func withDatabases(t *testing.T, all ...Database) *Run {
	t.Helper()
	r := compared(t)
	r.Databases = nil
	for _, d := range all {
		r.RecordDatabase(d)
	}
	return r
}

func TestDatabaseIsShownOnceMeasured(t *testing.T) {
	with := reportAndPages(t, withDatabases(t,
		exampleDatabase("", 20000, 480), exampleDatabase(databaseGoalRelease, 2000, 80), exampleDatabase("", 2000, 40), exampleDatabase("", 200, 10)))
	without := reportAndPages(t, withDatabases(t))
	for _, text := range []string{
		"whose files have 2.1 GB.\n",
		"| 40 s, 700.0 MB | 20 s and 650.0 MB for `restic backup`",
		"2.00 times as long as restic, and 5.00 times as long as `cp -a`. The backup pod used 80 MiB of memory.\n\n## ",
		"| `backup --files` of a database, against v0.8.0 | <= 0.5 times | 0.50 (40.0 s against 80.0 s) | met |",
		"| <= 0.7 times | 1.00 (20.0 s against 20.0 s) | **missed** |",
		"against restic with its check | <= 1 times | 2.00 (40.0 s against 20.0 s) | **missed** |",
		"against `cp -a` | <= 6 times | 10.00 (80.0 s against 8.0 s) | **missed** |",
		"| size of that backup | 700.0 MB | 700.0 MB | 1.00 |",
		"against a tenth of its 20000 MiB | <= 11 times | 12.00 (480.0 s against 40.0 s) | **missed** |",
		"| what | 20000 MiB | 2000 MiB | ratio |",
		"| `database` | 1 |",
	} {
		if !strings.Contains(with, text) || strings.Contains(without, text) {
			t.Errorf("want %q only with its figures, got:\n%s", text, with)
		}
	}
}

func TestSmallDatabasesAndReleasesAreNotPublished(t *testing.T) {
	r := withDatabases(t, exampleDatabase("", 20, 9), exampleDatabase("", 200, 10), exampleDatabase(databaseGoalRelease, 2000, 80))
	if d, g := r.Database(), r.DatabaseGrowth(); d != nil || g != nil {
		t.Errorf("got %+v and %+v, want neither", d, g)
	}
}

func TestDatabaseIsComparedOnlyWithTheSameSetup(t *testing.T) {
	for name, change := range map[string]func(*Database){
		"Size":          func(d *Database) { d.MiB++ },
		"Hardware":      func(d *Database) { d.Machine.Cores++ },
		"CompilerFlags": func(d *Database) { d.CompilerFlags = "-l" },
	} {
		t.Run(name, func(t *testing.T) {
			release, tenth := exampleDatabase(databaseGoalRelease, 2000, 80), exampleDatabase("", 200, 10)
			change(&release)
			change(&tenth)
			r := withDatabases(t, exampleDatabase("", 2000, 40), release, tenth)
			if c, g := r.DatabaseComparisons(), r.DatabaseGrowth(); c != nil || g != nil {
				t.Errorf("got %+v and %+v, want no comparison", c, g)
			}
		})
	}
}

func TestRepeatedDatabaseMeasurementReplacesTheEarlier(t *testing.T) {
	r := withDatabases(t, exampleDatabase("", 2000, 40), exampleDatabase(databaseGoalRelease, 2000, 80), exampleDatabase("", 2000, 30))
	if len(r.Databases) != 2 || r.Database().Backup.Seconds != 30 || r.DatabaseOfRelease().Backup.Seconds != 80 {
		t.Errorf("got %+v, want the second measurement of this tree, and the release", r.Databases)
	}
}

func TestManualNamesCompilerFlagsAndOmitsUnmeasuredMemory(t *testing.T) {
	now, release := exampleDatabase("", 2000, 40), exampleDatabase(databaseGoalRelease, 2000, 80)
	now.CompilerFlags, release.CompilerFlags = "-l", "-l"
	now.MoverMiB = 0
	got := reportAndPages(t, withDatabases(t, now, release))
	if !strings.Contains(got, "compiled with the flags `-l`") || strings.Contains(got, "backup pod used") || strings.Contains(got, "memory of the backup pod") {
		t.Errorf("want the flags and no memory, got:\n%s", got)
	}
}
