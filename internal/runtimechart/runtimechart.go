// Package runtimechart defines which versions of the runtime chart this release can deploy.
package runtimechart

import "k8s.io/apimachinery/pkg/util/version"

// Oldest is the oldest version of the runtime chart that this release can deploy.
const Oldest = "0.8.0"

// Outdated reports whether a version is older than [Oldest] and its prereleases. An environment with such a chart is moved to the
// configured chart, which restarts its containers.
func Outdated(chartVersion string) bool {
	v, err := version.ParseGeneric(chartVersion)
	return err == nil && v.LessThan(version.MustParseGeneric(Oldest))
}
