package figures

import (
	"fmt"
	"strings"
)

// SSH holds the timings of OpenSSH's clients against the in-pod agent. The baseline is OpenSSH's server in the same container, behind a
// running kubectl port-forward.
type SSH struct {
	Circumstances
	Rounds int `json:"rounds"`
	// MiB is the size of the transferred file.
	MiB int `json:"mib"`
	// Command is the time to open a new connection and run the command true.
	Command  Latency `json:"command"`
	Upload   Latency `json:"upload"`
	Download Latency `json:"download"`
}

func (s *SSH) goals(t *strings.Builder) {
	if s == nil {
		return
	}
	beside := func(what string, l Latency) {
		ratio := l.Platform.P50 / l.Outside.P50
		have := fmt.Sprintf("%.2f x (%s against %s)", ratio, seconds(l.Platform.P50), seconds(l.Outside.P50))
		row(t, "ssh against OpenSSH's server, p50: "+what, "<= 1 x", have, ratio <= 1)
	}
	beside("the first command", s.Command)
	beside(fmt.Sprintf("scp of %d MiB into the environment", s.MiB), s.Upload)
	beside(fmt.Sprintf("scp of %d MiB out of the environment", s.MiB), s.Download)
}

func (s *SSH) details(t *strings.Builder) {
	if s != nil {
		t.WriteString("\n## SSH\n")
		s.circumstances(t, fmt.Sprintf("%d, on a real node", s.Rounds))
	}
}
