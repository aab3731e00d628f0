package pool

import (
	"errors"
	"fmt"
	"time"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/timewindow"
)

// minimumAt returns the minRunners of the first open window in spec.schedule, or else spec.minRunners. It skips invalid windows and names
// them in the error.
func minimumAt(s steading.RunnerPoolSpec, now time.Time) (int, error) {
	minimum, found := int(s.MinRunners), false
	var errs []error
	for n, w := range s.Schedule {
		hours, err := timewindow.Parse(steading.Window{Start: w.Start, DurationSeconds: w.DurationSeconds, TimeZone: w.TimeZone})
		if err == nil && hours.Next(now).IsZero() {
			err = fmt.Errorf("the start schedule %q does not match any future date", w.Start)
		}
		if err != nil {
			errs = append(errs, fmt.Errorf("spec.schedule[%d] is ignored: %w", n, err))
			continue
		}
		if _, open := hours.Open(now); open && !found {
			minimum, found = int(w.MinRunners), true
		}
	}
	return minimum, errors.Join(errs...)
}
