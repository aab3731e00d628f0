package names

import (
	"cmp"
	"strconv"
	"time"
)

// Labels of a UsageDay. Both are dates as [Day] writes them, so that selectors can compare them with < and >.
const (
	// LabelDay is the date that the UsageDay covers.
	LabelDay = "steading.dev/day"
	// LabelNextDay is the date of the tenant's next UsageDay, or [NoNextDay].
	LabelNextDay = "steading.dev/next-day"
	// NoNextDay marks a tenant's newest UsageDay.
	NoNextDay = "99999999"
)

// ReportKey is the Secret in [SystemNamespace] with the key that signs the daily report.
const ReportKey = "steading-report-key"

// Day returns the date of t in UTC, in the format YYYYMMDD.
func Day(t time.Time) string { return t.UTC().Format("20060102") }

// UsageDay returns the name of a tenant's UsageDay for a date. uid is the tenant's UID, and may be empty.
func UsageDay(tenant, uid string, day time.Time) string {
	return tenant + "-" + Day(day) + "-" + cmp.Or(uid[:min(len(uid), 8)], "earlier")
}

// UsageSample returns the name of the UsageSample of a tenant's environments on one cluster or machine at the given time.
func UsageSample(tenant, cluster string, at time.Time) string {
	return tenant + "." + cluster + "." + strconv.FormatInt(at.Unix(), 10)
}

// RunnerSample is the UsageSample of the RunnerInstance with this name.
func RunnerSample(instance string) string { return "runner." + instance }
