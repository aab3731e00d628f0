package docs

import (
	"cmp"
	"strings"
)

// A Subject is the container that a remedy in [Reasons] is about. The zero value is the runtime of any environment, as in the manual.
type Subject struct {
	// LogArguments select the container in the logs command, such as "acme/shop db".
	LogArguments string
	// Service is the name of the service, or empty for the runtime.
	Service string
	// NeverStarted is true if a change was rolled back before the container ran, so that it has no log.
	NeverStarted bool
}

// Expand replaces the placeholders {logs}, {failedlog}, {container}, {check} and {image} in a remedy.
func (s Subject) Expand(remedy string) string {
	container, check, image := "the runtime", "`spec.runtime.ready`", "the image's name and tag (`spec.runtime.image` or `spec.version`)"
	if s.Service != "" {
		container = "service " + s.Service
		check = "its readiness check"
		image = "the name and tag of the image of " + container
	}
	logs := "kubectl steading logs " + cmp.Or(s.LogArguments, "NAME")
	failedLog := "If the failed version has started, read its log: `" + logs + " --rolled-back`"
	if s.NeverStarted {
		failedLog = ""
	}
	placeholders := strings.NewReplacer("{logs}", logs, "{failedlog}", failedLog, "{container}", container, "{check}", check, "{image}", image)
	return strings.TrimSpace(placeholders.Replace(remedy))
}
