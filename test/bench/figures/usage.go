package figures

import (
	"fmt"
	"strconv"
	"strings"
)

// Usage holds the in-process timings of aggregating a year of usage, for environments that stop each night. Times are medians, in seconds.
type Usage struct {
	Circumstances
	Environments int `json:"environments"`
	Events       int `json:"events"`
	Rounds       int `json:"rounds"`
	// Count is the time to turn the usage events into days, Decode the time to read the days from JSON, and Sum the time to add them up.
	// MiB is the size of that JSON.
	Count  float64 `json:"count"`
	Decode float64 `json:"decode"`
	Sum    float64 `json:"sum"`
	MiB    float64 `json:"mib"`
}

func (u *Usage) goals(t *strings.Builder) {
	if u != nil {
		row(t, fmt.Sprintf("summing a year of usage of %d environments that stop each night, excluding decoding", u.Environments), "< 1 s", seconds(u.Sum), u.Sum < 1)
	}
}

func (u *Usage) details(t *strings.Builder) {
	if u == nil {
		return
	}
	fmt.Fprintf(t, "\n## A year of usage\n\n%d environments stop each night. The benchmark runs in one process, so it excludes the API server's time to list the days.\n"+
		"`BENCHFLAGS=--only=usage` measures it.\n\n| what | median |\n|---|---|\n", u.Environments)
	fmt.Fprintf(t, "| provider-runtime aggregates %d events into days | %s |\n", u.Events, seconds(u.Count))
	fmt.Fprintf(t, "| the plugin decodes the days, %.0f MiB with samples | %s |\n", u.MiB, seconds(u.Decode))
	fmt.Fprintf(t, "| the plugin sums them | %s |\n", seconds(u.Sum))
	u.circumstances(t, strconv.Itoa(u.Rounds))
}
