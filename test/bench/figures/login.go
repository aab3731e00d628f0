package figures

import (
	"fmt"
	"strconv"
	"strings"
)

// Login holds the times of commands that use a valid token from kubectl steading login. Outside is the same with a client certificate.
type Login struct {
	Circumstances
	Rounds int `json:"rounds"`
	// Plugin is kubectl steading status.
	Plugin Latency `json:"plugin"`
	// Kubectl is kubectl get environments, which starts the plugin for its token.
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
