// Package versioncheck lists the charts and images that an environment runs, and compares their versions. It does no I/O.
package versioncheck

import (
	"cmp"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/Masterminds/semver/v3"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/bundle"
)

// Of returns the charts and images that an environment runs, or will run. A version is empty if it is not certain.
func Of(claim *steading.Environment) (all []bundle.Program) {
	claim = claim.DeepCopy()
	claim.TakeUpdates()
	for _, c := range claim.Spec.Components {
		p := bundle.Program{Name: c.Name, Chart: path.Base(c.Chart), Version: c.Version}
		for _, deployed := range claim.Status.Components {
			if deployed.Name == c.Name && deployed.State == steading.ComponentRolledBack {
				p.Version = deployed.Version
			}
		}
		all = append(all, p)
	}
	for _, c := range claim.Spec.Containers() {
		p := bundle.Program{Name: c.Name, Version: claim.Spec.Version}
		if c.Image != "" {
			name, build := steading.SplitImage(c.Image)
			p.Image = path.Base(name) // Drop the registry: the same image may come from a mirror.
			p.Version = build.Version
		}
		if claim.Status.Rollback != nil { // After a rollback, the spec does not name the running version.
			p.Version = ""
		}
		all = append(all, p)
	}
	return all
}

// Named returns the chart or image of a component or container, or the zero value if there is none.
func Named(all []bundle.Program, name string) bundle.Program {
	if i := slices.IndexFunc(all, func(p bundle.Program) bool { return p.Name == name }); i >= 0 {
		return all[i]
	}
	return bundle.Program{}
}

// An Order is the result of comparing two versions.
type Order int

// Results of [Compare].
const (
	Unknown Order = iota
	Older
	// NotOlder is the same version or a newer one.
	NotOlder
)

// numbered matches a tag that begins with a version, such as 16, v1.2.3 or 8.4-alpine. The first number is limited to four digits, because
// a longer one may be a commit or a date.
var numbered = regexp.MustCompile(`^v?([0-9]{1,4}(?:\.[0-9]{1,9}){0,3})([-_+].*)?$`)

// Compare compares the chart or image that runs now with the one that wrote the data.
func Compare(now, then bundle.Program) Order {
	switch {
	case now.Chart != then.Chart || now.Image != then.Image || now.Version == "" || then.Version == "":
		return Unknown
	case now.Version == then.Version:
		return NotOlder
	case now.Chart != "":
		return compareCharts(now.Version, then.Version)
	default:
		return compareTags(now.Version, then.Version)
	}
}

func compareCharts(now, then string) Order {
	// Convert underscores back to plus signs: a registry stores the plus sign of a chart's version as an underscore.
	is, err := semver.NewVersion(strings.ReplaceAll(now, "_", "+"))
	was, failed := semver.NewVersion(strings.ReplaceAll(then, "_", "+"))
	switch {
	case cmp.Or(err, failed) != nil:
		return Unknown
	case is.LessThan(was):
		return Older
	default:
		return NotOlder
	}
}

// compareTags compares two image tags by the version components that both have. A tag such as 16 is a moving tag, so it is neither older
// nor newer than 16.4.
func compareTags(now, then string) Order {
	is, was := numbered.FindStringSubmatch(now), numbered.FindStringSubmatch(then)
	if is == nil || was == nil {
		return Unknown
	}
	a, b := numbers(is[1]), numbers(was[1])
	shared := min(len(a), len(b))
	switch order := slices.Compare(a[:shared], b[:shared]); {
	case order < 0:
		return Older
	case order > 0, len(a) == len(b) && is[2] == was[2]:
		return NotOlder
	default:
		return Unknown
	}
}

func numbers(version string) (all []int) {
	for part := range strings.SplitSeq(version, ".") {
		n, _ := strconv.Atoi(part) // Cannot fail: a part has at most nine digits.
		all = append(all, n)
	}
	return all
}
