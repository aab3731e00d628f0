package podstate

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/steading-dev/steading/apis/names"
)

// Message describes the problem with the container of a pod that is failing, retrying or unprepared. It omits restart counts and delays, so
// that it stays the same while the kubelet retries.
func (v Verdict) Message() string {
	subject := "container " + v.Container.Name
	return v.explain(subject, subject+": ")
}

// Problem is like [Verdict.Message], but for a line that already names the service. It omits the container's name if users regard that
// container as the service itself.
func (v Verdict) Problem() string {
	if v.Container.Name == names.ServiceContainer || v.Container.Name == prepareContainer {
		return v.explain("it", "")
	}
	return v.Message()
}

// explain describes the container's problem. It prefixes a full sentence with subject, and any other text with label.
func (v Verdict) explain(subject, label string) string {
	c := v.Container
	switch last := c.LastTerminationState.Terminated; {
	case slices.Contains(pullReasons, v.Reason):
		return joined(label+"cannot pull image "+c.Image, pullCause(v.Detail, c.Image))
	case v.Exhausted():
		return fmt.Sprintf("%s failed with exit code %d, and has no retries left", subject, finalFailure(c).ExitCode)
	case c.State.Terminated != nil:
		return joined(fmt.Sprintf("%s terminated with exit code %d", subject, c.State.Terminated.ExitCode), v.Detail)
	case v.Reason != crashLoop || last == nil:
		return joined(label+v.Reason, v.Detail)
	case last.Reason == "" || last.Reason == "Error":
		return joined(fmt.Sprintf("%s keeps crashing: exit code %d", subject, last.ExitCode), last.Message)
	default:
		return joined(fmt.Sprintf("%s keeps crashing: exit code %d (%s)", subject, last.ExitCode, last.Reason), last.Message)
	}
}

func joined(what, why string) string {
	return strings.TrimSuffix(what+": "+strings.TrimSpace(why), ": ")
}

// pullSteps matches the prefixes that the kubelet and containerd wrap around a pull error, which repeat the image's name.
var pullSteps = regexp.MustCompile(`rpc error: code = \w+ desc = |[Ff]ailed to (pull and unpack image|pull image|resolve reference|resolve image) "[^"]*": `)

// pullCause extracts the cause of a failed pull, which may be empty. The result is the same for ErrImagePull and ImagePullBackOff, between
// which the kubelet alternates.
func pullCause(message, image string) string {
	if _, cause, ok := strings.Cut(message, ": ErrImagePull: "); ok {
		message = cause
	}
	message = strings.TrimPrefix(pullSteps.ReplaceAllString(message, ""), image+": ")
	if strings.HasPrefix(message, "Back-off pulling image") {
		return ""
	}
	return message
}
