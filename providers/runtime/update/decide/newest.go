package decide

import (
	"fmt"
	"regexp"
	"strings"

	"github.com/Masterminds/semver/v3"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
)

// Newest returns the highest version among the tags that is in the given range. It returns current if no such version is higher than
// current.
func Newest(source v1alpha1.UpdateSource, current, within string, tags []string) (string, error) {
	allowed, err := semver.NewConstraint(within)
	if err != nil {
		return "", fmt.Errorf("update.range %q is not a version range; use a range such as 1.4.x, ^1.4 or \">=1.4 <3\"", within)
	}
	parse := imageVersion
	if source == v1alpha1.SourceChart {
		parse = chartVersion
	}
	highest, form := parse(current)
	if highest == nil {
		return "", fmt.Errorf("%s is not a version, so update.range does not apply; specify a version such as 1.4.0, or remove the range", current)
	}
	newest := current
	for _, tag := range tags {
		if v, f := parse(tag); v != nil && f == form && v.GreaterThan(highest) && allowed.Check(v) {
			highest, newest = v, tag
		}
	}
	if source == v1alpha1.SourceChart && newest != current {
		return highest.Original(), nil
	}
	return newest, nil
}

var imageTag = regexp.MustCompile(`^(v?)([0-9]+(?:\.[0-9]+){0,2})([-_.].*)?$`)

// imageVersion splits an image tag into its version and its format. Text after the numbers is a variant, as in 16.2-alpine. A tag with
// fewer numbers is a moving tag. An update therefore replaces a tag only with a tag of the same format, as Renovate does.
func imageVersion(tag string) (_ *semver.Version, form string) {
	parts := imageTag.FindStringSubmatch(tag)
	if parts == nil {
		return nil, ""
	}
	v, _ := semver.NewVersion(parts[2]) // Nil if a number is too large.
	return v, fmt.Sprint(parts[1], strings.Count(parts[2], "."), parts[3])
}

// chartVersion parses a chart's tag as a version. Helm stores "+" as "_" in tags, so this is reversed first. The returned format is always
// empty, because all versions of a chart have the same format.
func chartVersion(tag string) (_ *semver.Version, form string) {
	v, _ := semver.NewVersion(strings.ReplaceAll(tag, "_", "+")) // Nil if the tag is not a version, as with a signature.
	return v, ""
}
