package helm

import (
	"slices"
	"strings"

	helmrelease "helm.sh/helm/v3/pkg/release"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// UseLevel sets the SELinux level for the pods whose chart sets none. An empty level has no effect.
func (c *Client) UseLevel(level string) { c.level = level }

// spareRunning clears c.level if the release's pods are running without that SELinux level, to avoid restarting them. The pods get the
// level after their next stop.
func (c *Client) spareRunning(from origin) {
	if r := from.succeeded; r != nil && !c.stopped && !stoppedBy(r.Labels) && !strings.Contains(r.Manifest, c.level) {
		c.level = ""
	}
}

// giveLevel sets the SELinux level on a workload's pods. It skips Jobs that are not hooks, because a changed pod template would run such a
// Job again.
func (s stamp) giveLevel(obj *unstructured.Unstructured) error {
	pod := podIn(obj)
	if s.level == "" || pod == nil || obj.GetKind() == kindJob && obj.GetAnnotations()[helmrelease.HookAnnotation] == "" {
		return nil
	}
	hasOwn := func(of map[string]any) bool {
		level, _, _ := unstructured.NestedString(of, "securityContext", "seLinuxOptions", "level")
		return level != ""
	}
	if hasOwn(pod) || slices.ContainsFunc(mapsAt(pod, "containers"), hasOwn) {
		return nil
	}
	if err := setNested(pod, s.level, "securityContext", "seLinuxOptions", "level"); err != nil {
		return refuse("the chart contains %s with a malformed securityContext: %w", describe(obj), err)
	}
	return nil
}
