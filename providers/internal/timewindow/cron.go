package timewindow

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"
	_ "time/tzdata" // The providers' images have no time zones.

	"github.com/robfig/cron/v3"
)

// epoch is the fixed start time for checks of an expression, so that they do not depend on the current date.
var epoch = time.Date(2024, 1, 1, 0, 0, 0, 0, time.UTC)

// A Cron is a cron expression in a time zone.
type Cron struct {
	// wall operates on the zone's wall-clock time, represented as UTC.
	wall cron.SpecSchedule
	zone *time.Location
}

// ParseZone reads the name of a time zone, such as Europe/Berlin. The empty name is UTC.
func ParseZone(name string) (*time.Location, error) {
	zone, err := time.LoadLocation(name)
	if err != nil || name == "Local" {
		return nil, fmt.Errorf("timeZone %q is not in the IANA database: use a case-sensitive name such as Europe/Berlin or UTC", name)
	}
	return zone, nil
}

// ParseCron reads a cron expression of five fields, or a word such as @daily.
func ParseCron(text string, zone *time.Location) (Cron, error) {
	wall, err := parseFields(text)
	if err != nil {
		return Cron{}, err
	}
	wall.Location = time.UTC
	return Cron{wall: *wall, zone: zone}, nil
}

// Location returns the expression's time zone.
func (c Cron) Location() *time.Location { return c.zone }

// Never reports whether the expression names a day that does not exist.
func (c Cron) Never() bool { return c.wall.Next(epoch).IsZero() }

// Next returns the first start after a time, or zero if there is none within five years. A start that daylight saving skips or
// repeats comes exactly once.
func (c Cron) Next(after time.Time) time.Time {
	// Use the smaller of the current UTC offset and that of two hours ago. Just after the clocks were put forward, a start in the skipped
	// hour can still be in the future.
	_, offset := after.In(c.zone).Zone()
	_, earlier := after.Add(-2 * time.Hour).In(c.zone).Zone()
	for w := c.wall.Next(after.UTC().Add(time.Duration(min(offset, earlier)) * time.Second)); !w.IsZero(); w = c.wall.Next(w) {
		if t := c.instantOf(w); t.After(after) {
			return t
		}
	}
	return time.Time{}
}

// instantOf returns the instant at which the zone's wall clock shows a time. A time that daylight saving skips comes after the gap. For
// zones west of Greenwich, [time.Date] would choose an instant before the gap, which can be on the previous day.
func (c Cron) instantOf(wall time.Time) time.Time {
	t := time.Date(wall.Year(), wall.Month(), wall.Day(), wall.Hour(), wall.Minute(), 0, 0, c.zone)
	_, offset := t.Zone()
	shown := t.Add(time.Duration(offset) * time.Second)
	return t.Add(max(0, wall.Sub(shown)))
}

// ShortestGap returns the shortest wall-clock time between two starts, among 1500 consecutive starts.
func (c Cron) ShortestGap() time.Duration {
	t := c.wall.Next(epoch)
	shortest := c.wall.Next(t).Sub(t)
	for range 1500 {
		next := c.wall.Next(t)
		if next.IsZero() {
			break
		}
		shortest, t = min(shortest, next.Sub(t)), next
	}
	return shortest
}

// nextShown returns the next time at which the zone's wall clock shows a start time. Unlike Next, it returns both occurrences of a start
// that daylight saving repeats.
func (c Cron) nextShown(after time.Time) time.Time {
	c.wall.Location = c.zone
	return c.wall.Next(after.In(c.zone))
}

func parseFields(text string) (*cron.SpecSchedule, error) {
	fields := strings.Fields(strings.ToLower(text))
	switch {
	case strings.Contains(text, "="):
		return nil, errors.New("the cron expression contains a time zone: set timeZone instead")
	case slices.Contains(fields, "@every"):
		return nil, errors.New("@every has no fixed start: write '0 */2 * * *' for every two hours")
	case len(fields) == 5:
		days := strings.Split(fields[4], ",")
		for i := range days {
			days[i] = acrossSunday(days[i])
		}
		fields[4] = strings.Join(days, ",")
	}
	s, err := cron.ParseStandard(strings.Join(fields, " "))
	if err != nil {
		return nil, fmt.Errorf("expected five cron fields (minute, hour, day, month and weekday) such as '0 8 * * 1-5', or a macro such as @daily: %w", err)
	}
	// Reject an empty minute or hour field. robfig/cron parses "," as a field that matches nothing, and would then search five years minute
	// by minute.
	spec, ok := s.(*cron.SpecSchedule)
	if !ok || spec.Minute == 0 || spec.Hour == 0 {
		return nil, errors.New("the cron expression never matches any date")
	}
	return spec, nil
}

// acrossSunday rewrites weekday items such as 7, 6-7 and fri-mon as lists of days, because robfig/cron's week ends on Saturday. Any other
// item is returned unchanged.
func acrossSunday(item string) string {
	if item == "7" {
		return "0"
	}
	span, every, stepped := strings.Cut(item, "/")
	if !stepped {
		every = "1"
	}
	from, to, _ := strings.Cut(span, "-")
	first, last := weekday(from), weekday(to)
	step, err := strconv.ParseUint(every, 10, 8)
	if first < 0 || last < 0 || err != nil || step == 0 {
		return item
	}
	if last < first {
		last += 7
	}
	var days []string
	for d := first; d <= last; d += int(step) {
		days = append(days, strconv.Itoa(d%7))
	}
	return strings.Join(days, ",")
}

// weekday returns a day's number from 0 to 7, or a negative number for any other text.
func weekday(text string) int {
	if n, err := strconv.Atoi(text); err == nil && n <= 7 {
		return n
	}
	return slices.Index([]string{"sun", "mon", "tue", "wed", "thu", "fri", "sat"}, text)
}
