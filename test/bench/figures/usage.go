package figures

import (
	"fmt"
	"strconv"
	"strings"
)

// Usage is the arithmetic of a year of environments that stop each night, in process. Times are medians, in seconds.
type Usage struct {
	Circumstances
	Environments int `json:"environments"`
	Events       int `json:"events"`
	Rounds       int `json:"rounds"`
	// Count turns the events into days, Decode reads the days from MiB of JSON, and Sum adds them up.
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
