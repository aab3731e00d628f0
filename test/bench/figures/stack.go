package figures

import (
	"fmt"
	"strings"
)

const (
	goalStackFactor = 1.5
	// goalFirstAdded is the time that the first up of a compose project may add to the baseline. It allows for the image push, the pull and
	// the creation of volumes.
	goalFirstAdded = 5.0 // seconds
)

// Stack holds the timings of a compose project on a real node. The baseline is docker compose up --wait on a docker host.
type Stack struct {
	Circumstances
	Rounds int `json:"rounds"`
	// First is the time of the first up, and Again is the time of an up after down. The platform's times end with the web server's first
	// response.
	First Latency `json:"first"`
	Again Latency `json:"again"`
}

func (s *Stack) goals(t *strings.Builder) {
	if s == nil {
		return
	}
	compare := func(what, goal string, l Latency, added float64) {
		row(t, "real node, p50: "+what+", against docker compose up --wait", goal,
			fmt.Sprintf("%s against %s", seconds(l.Platform.P50), seconds(l.Outside.P50)), l.Platform.P50 <= goalStackFactor*l.Outside.P50+added)
	}
	compare("a stack with a build, from `up` to the first response", "<= 1.5 times + 5 s", s.First, goalFirstAdded)
	compare("the same stack after `down`", "<= 1.5 times", s.Again, 0)
}

func (s *Stack) details(t *strings.Builder) {
	if s != nil {
		t.WriteString("\n## A compose file on a real node\n")
		s.circumstances(t, fmt.Sprintf("%d, with the base image already pulled, and a build of one new layer", s.Rounds))
	}
}
