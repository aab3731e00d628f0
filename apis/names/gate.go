package names

import (
	"path"
	"strings"
)

// Names of the gate, the auth proxy that adds sign-in and wake-on-request to exposed services.
const (
	// Gate names the gate's Deployment, Service, ServiceAccount, Role and network policy.
	Gate = "steading-gate"
	// LabelBehindLogin is "true" on the namespace of an environment that only the gate may reach.
	LabelBehindLogin = "steading.dev/behind-login"
)

// GateRouteOf names the HTTPRoute of one exposed service in the gate's namespace. The dot prevents collisions between environments.
func GateRouteOf(tenant, environment, service string) string {
	return Environment(tenant, environment) + "." + service
}

// GateImage returns the reference of the gate image that is published with a runtime chart.
func GateImage(chart, version string) string {
	top, unit := path.Split(UnitImage(chart, version))
	_, tag, _ := strings.Cut(unit, ":")
	return top + "gate:" + tag
}
