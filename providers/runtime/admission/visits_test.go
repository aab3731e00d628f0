package admission

import (
	"testing"
	"time"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

func onTheFifthAt(hour int) time.Time { return time.Date(2026, 1, 5, hour, 0, 0, 0, time.UTC) }

func TestARequestCountsAsActivityAndWakesOnlyIfConfigured(t *testing.T) {
	tt := timetableOf(steading.Schedule{StopAfterIdle: "2h"})
	tt.Idle, tt.Visited = true, onTheFifthAt(9)
	wantState(t, tt, "01-05 10:00", steading.ScheduleAwake, "01-05 11:00")
	tt.Idle = true
	wantState(t, tt, "01-05 11:00", steading.ScheduleIdle, "")
	tt.Visited = onTheFifthAt(12)
	wantState(t, tt, "01-05 12:00", steading.ScheduleIdle, "")
	tt.Gate.Wake = true
	wantState(t, tt, "01-05 14:00", steading.ScheduleIdle, "")
	tt.Visited = onTheFifthAt(15)
	wantState(t, tt, "01-05 15:00", steading.ScheduleAwake, "01-05 17:00")
	if !tt.Before.Visited {
		t.Error("the status does not say what keeps it awake")
	}
	wantState(t, tt, "01-05 17:00", steading.ScheduleAwake, "") // The runtime reports other activity.
}

func TestARequestWakesOutsideTheHoursOnlyIfAllowed(t *testing.T) {
	tt := timetableOf(steading.Schedule{Hours: []steading.Window{{Start: "0 8 * * *", DurationSeconds: 3600}}})
	tt.Gate.Wake, tt.Visited = true, onTheFifthAt(20)
	wantState(t, tt, "01-05 20:00", steading.ScheduleOutsideHours, "01-06 08:00")
	tt.Gate.WakeOutsideHours, tt.Request.Stopped = true, true
	wantState(t, tt, "01-05 20:00", steading.ScheduleOutsideHours, "01-06 08:00")
	tt.Request.Stopped = false
	wantState(t, tt, "01-05 20:00", steading.ScheduleAwake, "01-05 21:00")
	wantState(t, tt, "01-05 21:00", steading.ScheduleOutsideHours, "01-06 08:00")
}
