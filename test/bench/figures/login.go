package figures

import (
	"fmt"
	"strconv"
	"strings"
)

// Login holds the times of commands that use a valid token from kubectl steading login. The baseline is the same command with a client
// certificate.
type Login struct {
	Circumstances
	Rounds int `json:"rounds"`
	// Plugin is the time of kubectl steading status.
	Plugin Latency `json:"plugin"`
	// Kubectl is the time of kubectl get environments, which runs the plugin to get its token.
	Kubectl Latency `json:"kubectl"`
}

func (l *Login) goals(t *strings.Builder) {
	if l == nil {
		return
	}
	beside := func(what string, l Latency) {
		ratio := l.Platform.P50 / l.Outside.P50
		have := fmt.Sprintf("%.2f x (%.0f ms against %.0f ms)", ratio, 1000*l.Platform.P50, 1000*l.Outside.P50)
		row(t, "a token from `login` against a client certificate, p50: "+what, "<= 1.1 x", have, ratio <= 1.1)
	}
	beside("`kubectl steading status`", l.Plugin)
	beside("plain `kubectl get`", l.Kubectl)
}

func (l *Login) details(t *strings.Builder) {
	if l != nil {
		t.WriteString("\n## Signing in\n")
		l.circumstances(t, strconv.Itoa(l.Rounds))
	}
}
