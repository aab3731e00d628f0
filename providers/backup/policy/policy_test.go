package policy

import (
	"slices"
	"strings"
	"testing"
	"time"
)

func at(text string) time.Time {
	t, _ := time.Parse("2006-01-02 15:04", text)
	return t
}

// nights creates one backup of each size, a day apart from 1 January 2025, and applies retention after each. A negative size sets
// SizeAccepted.
func nights(k Keep, sizes ...int64) (kept, shrunk string) {
	var all []Backup
	for i, size := range sizes {
		t := at("2025-01-01 03:00").AddDate(0, 0, i)
		all = append(all, Backup{ID: t.Format("06-01-02"), Time: t, Size: max(size, -size), Scheduled: true, Verified: true, SizeAccepted: size < 0})
		d := k.Decide(all, nil)
		all, shrunk = slices.DeleteFunc(all, func(b Backup) bool { return slices.Contains(d.Expired, b.ID) }), strings.TrimPrefix(d.Shrunk, "25-01-")
	}
	var days []string
	for _, b := range all {
		days = append(days, strings.TrimPrefix(b.ID, "25-01-"))
	}
	return strings.Join(days, " "), shrunk
}

func TestRetention(t *testing.T) {
	for name, tc := range map[string]struct {
		keep   Keep
		sizes  []int64
		want   string
		shrunk string
	}{
		"no tiers":        {Keep{}, []int64{9, 9, 9}, "01 02 03", ""},
		"last":            {Keep{Last: 2}, []int64{9, 9, 9}, "02 03", ""},
		"never none":      {Keep{Last: -1}, []int64{9, 9}, "02", ""},
		"tiers":           {Keep{Daily: 2, Weekly: 3, Monthly: 2, Yearly: 2}, slices.Repeat([]int64{9}, 450), "25-12-31 26-02-28 26-03-15 26-03-22 26-03-25 26-03-26", ""},
		"halved for good": {Keep{Last: 1}, []int64{10, 5, 5, 5}, "01 02 04", "02"},
		"halved twice":    {Keep{Last: 1}, []int64{10, 4, 4, 1, 1, 1}, "01 02 03 04 06", "04"},
		"not quite half":  {Keep{Last: 1}, []int64{10, 6}, "02", ""},
		"recovered":       {Keep{Last: 1}, []int64{10, 1, 9}, "03", ""},
		"accepted":        {Keep{Last: 1}, []int64{10, -1, 1}, "03", ""},
		"stays accepted":  {Keep{Weekly: 2}, []int64{9, 9, 9, 9, 9, -1, 1, 1}, "05 06 08", ""},
		"halved again":    {Keep{Last: 1}, []int64{10, -4, 1}, "02 03", "03"},
	} {
		if got, shrunk := nights(tc.keep, tc.sizes...); got != tc.want || shrunk != tc.shrunk {
			t.Errorf("%s: kept %s, shrunk %q", name, got, shrunk)
		}
	}
}

func TestAnUpgradeDeletesNoBackupThatADropInSizeHasRetained(t *testing.T) {
	var all []Backup
	for i, size := range []int64{10, 1, 1, 1, 1, 1} {
		taken := at("2025-01-01 03:00").AddDate(0, 0, i)
		all = append(all, Backup{ID: taken.Format("02"), Time: taken, Size: size, Scheduled: true, Verified: true, Legacy: i < 4})
	}
	if d := (Keep{Last: 1}).Decide(all, nil); !slices.Equal(d.Expired, []string{"05"}) || d.Shrunk != "02" {
		t.Errorf("the decision is %+v, want only the new release's older backup to expire", d)
	}
}

func TestOnlyGoodBackupsCountByLocalDays(t *testing.T) {
	all := []Backup{
		{ID: "unread", Time: at("2025-01-05 00:00"), Scheduled: true},
		{ID: "requested", Time: at("2024-01-04 00:00"), Verified: true},
		{ID: "noon", Time: at("2025-01-01 12:00"), Scheduled: true, Verified: true},
		{ID: "night", Time: at("2025-01-01 23:30"), Scheduled: true, Verified: true},
	}
	for offset, want := range map[int][]string{0: {"noon"}, 3600: nil} {
		if got := (Keep{Daily: 2}).Decide(all, time.FixedZone("", offset)).Expired; !slices.Equal(got, want) {
			t.Errorf("offset %d: %v expire", offset, got)
		}
	}
}

func parse(t *testing.T, expression, zone string) *Schedule {
	t.Helper()
	s, err := ParseSchedule(expression, zone)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func TestDue(t *testing.T) {
	s := parse(t, "0 3 * * *", "Europe/Berlin")
	for name, tc := range map[string]struct {
		last, now, at, next string
		missed              int
	}{
		"not yet":         {"2025-01-01 02:00", "2025-01-02 01:59", "", "2025-01-02 02:00", 0},
		"on time":         {"2025-01-01 02:00", "2025-01-02 02:00", "2025-01-02 02:00", "2025-01-03 02:00", 0},
		"done":            {"2025-01-02 02:00", "2025-01-02 02:30", "", "2025-01-03 02:00", 0},
		"after days":      {"2025-01-01 02:00", "2025-01-04 03:00", "2025-01-04 02:00", "2025-01-05 02:00", 2},
		"past its window": {"2025-01-01 02:00", "2025-01-02 03:01", "", "2025-01-03 02:00", 1},
		"after years":     {"2015-01-01 02:00", "2025-07-02 01:00", "2025-07-02 01:00", "2025-07-03 01:00", maxMissed},
	} {
		if got := s.Due(at(tc.last), at(tc.now), time.Hour); !got.At.Equal(at(tc.at)) || !got.Next.Equal(at(tc.next)) || got.Missed != tc.missed {
			t.Errorf("%s: got %v", name, got)
		}
	}
}

func TestChangingClocksNeitherSkipsNorRepeats(t *testing.T) {
	for _, tc := range [][3]string{
		{"30 2 * * *", "Europe/Berlin", "2025-03-28"}, {"30 2 * * *", "Europe/Berlin", "2025-10-24"},
		{"30 2 * * *", "America/New_York", "2025-03-07"}, {"30 1 * * *", "America/New_York", "2025-10-31"},
	} {
		s, start := parse(t, tc[0], tc[1]), at(tc[2]+" 12:00")
		runs := []time.Time{start}
		for now := start; now.Sub(start) < 72*time.Hour; now = now.Add(10 * time.Minute) {
			if due := s.Due(runs[len(runs)-1], now, time.Minute); !due.At.IsZero() {
				runs = append(runs, due.At)
			}
		}
		if len(runs[1:]) != 3 {
			t.Errorf("%v: in three days it ran at %v", tc, runs[1:])
		}
	}
}

func TestShortestGap(t *testing.T) {
	for expression, want := range map[string]time.Duration{"@daily": 24 * time.Hour, "0 1,23 * * *": 2 * time.Hour, "*/25 * * * *": 10 * time.Minute} {
		if got := parse(t, expression, "Europe/Berlin").ShortestGap(); got != want {
			t.Errorf("%s: got %s", expression, got)
		}
	}
}

func TestBadSchedulesAreRefused(t *testing.T) {
	for _, tc := range [][2]string{{""}, {"0 3 * *"}, {"0 0 30 2 *"}, {"@every 1s"}, {"TZ=UTC"}, {", * * * *"}, {"@daily", "Local"}, {"@daily", "Mars"}} {
		if _, err := ParseSchedule(tc[0], tc[1]); err == nil {
			t.Errorf("%q is taken", tc)
		}
	}
}

func TestSundayIsAlsoDaySeven(t *testing.T) {
	s, err := ParseSchedule("0 3 * * 7", "")
	if err != nil || s.Next(time.Unix(0, 0)).Weekday() != time.Sunday {
		t.Errorf("have %v, %v", s, err)
	}
}

func FuzzSchedule(f *testing.F) {
	f.Add("*/20 2 * * SUN", uint16(2113))
	f.Add("0 0 29 2 *", uint16(0))
	f.Fuzz(func(t *testing.T, expression string, hours uint16) {
		s, err := ParseSchedule(expression, "Europe/Berlin")
		if err != nil {
			return
		}
		now := at("2025-01-01 00:00").Add(time.Duration(hours) * time.Hour)
		if due := s.Due(now.Add(-48*time.Hour), now, 0); due.At.After(now) || !due.Next.IsZero() && !due.Next.After(now) {
			t.Errorf("at %s: %v", now, due)
		}
	})
}
