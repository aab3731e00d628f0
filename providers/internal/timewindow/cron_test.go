package timewindow

import (
	"fmt"
	"testing"
	"time"
)

func TestADailyScheduleStartsOnceOnEachDay(t *testing.T) {
	for _, name := range []string{"America/Santiago", "America/Havana", "America/New_York", "Atlantic/Azores", "Europe/Berlin", "Asia/Beirut", "Australia/Lord_Howe"} {
		zone, err := ParseZone(name)
		if err != nil {
			t.Fatal(err)
		}
		for hour := range 24 {
			daily, err := ParseCron(fmt.Sprintf("15 %d * * *", hour), zone)
			if err != nil {
				t.Fatal(err)
			}
			start := time.Date(2027, 1, 1, 0, 0, 0, 0, zone)
			for day := 1; day <= 365; day++ {
				start = daily.Next(start)
				if start.YearDay() != day {
					t.Errorf("%s at %d:15: start %d is at %s", name, hour, day, start)
					break
				}
			}
		}
	}
}
