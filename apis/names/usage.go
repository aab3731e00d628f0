package names

import (
	"cmp"
	"strconv"
	"time"
)

// Labels of a UsageDay. Both are dates as [Day] writes them, so that selectors can compare them with < and >.
const (
	// LabelDay is the day itself.
	LabelDay = "steading.dev/day"
	// LabelNextDay is the tenant's next day that has an object, or [NoNextDay].
	LabelNextDay = "steading.dev/next-day"
	// NoNextDay marks a tenant's newest UsageDay.
	NoNextDay = "99999999"
)

// ReportKey is the Secret in [SystemNamespace] with the key that signs the daily report.
const ReportKey = "steading-report-key"

// Day is the date in UTC, as a number.
func Day(t time.Time) string { return t.UTC().Format("20060102") }

// UsageDay is the record of a day of the tenant with this UID, which may be empty.
func UsageDay(tenant, uid string, day time.Time) string {
	return tenant + "-" + Day(day) + "-" + cmp.Or(uid[:min(len(uid), 8)], "earlier")
}

// UsageSample is a provider's sample of a tenant's environments on one cluster or machine.
func UsageSample(tenant, cluster string, at time.Time) string {
	return tenant + "." + cluster + "." + strconv.FormatInt(at.Unix(), 10)
}

// RunnerSample is the UsageSample of the RunnerInstance with this name.
func RunnerSample(instance string) string { return "runner." + instance }
