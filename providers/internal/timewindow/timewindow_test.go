package timewindow

import (
	"strings"
	"testing"
	"time"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

var monday = time.Date(2026, 3, 2, 0, 0, 0, 0, time.UTC)

const allWeek = "Mon Tue Wed Thu Fri Sat Sun"

var spellings = map[string]string{
	"@daily":          allWeek,
	"@Weekly\n":       "Sun",
	"0 0 * * 7":       "Sun",
	"0 0 * * 6,7":     "Sat Sun",
	"0 0 * * 6-7":     "Sat Sun",
	"0 0 * * 6-0":     "Sat Sun",
	"0 0 * * SAT-SUN": "Sat Sun",
	"0 0 * * fri-mon": "Mon Fri Sat Sun",
	"0 0 * * 7-4":     "Mon Tue Wed Thu Sun",
	"0 0 * * 0-7":     allWeek,
	"0 0 * * 1-7/2":   "Mon Wed Fri Sun",
	"0 0 * * 2-7/2":   "Tue Thu Sat",
	"0 0 * * 1-5":     "Mon Tue Wed Thu Fri",
	"0 0 7 * *":       "Sat",
}

func TestEveryNotationOfWeekdaysIsParsed(t *testing.T) {
	for start, want := range spellings {
		w, err := Parse(steading.Window{Start: start, DurationSeconds: 60})
		if err != nil {
			t.Error(err)
			continue
		}
		var days []string
		for n := range 7 {
			if until, open := w.Open(monday.AddDate(0, 0, n)); open {
				days = append(days, until.Format("Mon"))
			}
		}
		if have := strings.Join(days, " "); have != want {
			t.Errorf("%q is open on %s, want %s", start, have, want)
		}
	}
}

// FuzzStart checks that a window which parses is open at its next start.
func FuzzStart(f *testing.F) {
	for start := range spellings {
		f.Add(start)
	}
	f.Add("@every 1h")
	f.Add("0 0 * * 1-7/0")
	f.Fuzz(func(t *testing.T, start string) {
		w, err := Parse(steading.Window{Start: start, DurationSeconds: 60})
		if err != nil || w.Next(monday).IsZero() {
			return
		}
		if _, open := w.Open(w.Next(monday)); !open {
			t.Errorf("%q is closed at its start", start)
		}
	})
}

func TestWindowsOpenWhenTheClocksChange(t *testing.T) {
	spring, autumn := time.Date(2026, 3, 29, 1, 45, 0, 0, time.UTC), time.Date(2026, 10, 25, 0, 45, 0, 0, time.UTC)
	for start, times := range map[string][]time.Time{
		"30 2 * * *": {spring},
		"0 * * * *":  {spring, autumn, autumn.Add(time.Hour), autumn.Add(2 * time.Hour)},
	} {
		w, err := Parse(steading.Window{Start: start, DurationSeconds: 3600, TimeZone: "Europe/Berlin"})
		if err != nil {
			t.Fatal(err)
		}
		for _, at := range times {
			if _, open := w.Open(at); !open {
				t.Errorf("%q is closed at %s", start, at)
			}
		}
	}
}
