package loadbundle

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/bundle"
	"github.com/steading-dev/steading/providers/backup/transfer/failure"
	"github.com/steading-dev/steading/providers/backup/transfer/versioncheck"
)

// compareVersions rejects data that is newer than the chart or image that would read it, and returns the differences that it allows. The
// runtime and the services count as one app, because the schema in a database's dump belongs to the service that uses it.
func compareVersions(m bundle.Manifest, wanted []bundle.Artifact, claim *steading.Environment, skip bool) ([]v1alpha1.Difference, error) {
	if len(m.Programs) == 0 {
		return []v1alpha1.Difference{{Reason: steading.ReasonVersionsUnknown, Message: "the backup was taken by an earlier release of Steading, so image and chart versions were not compared"}}, nil
	}
	var older, unknown []string
	for _, now := range versioncheck.Of(claim) {
		then, component := versioncheck.Named(m.Programs, now.Name), names.RuntimeContainer
		if now.Chart != "" {
			component = now.Name
		}
		if then.Name == "" || !slices.ContainsFunc(wanted, func(a bundle.Artifact) bool { return a.Component == component }) {
			continue
		}
		switch both := fmt.Sprintf("%s runs %s, and the backup was made with %s", now.Name, describe(now), describe(then)); versioncheck.Compare(now, then) {
		case versioncheck.Older:
			older = append(older, both)
		case versioncheck.Unknown:
			unknown = append(unknown, both)
		case versioncheck.NotOlder:
		}
	}
	if len(older) > 0 && !skip && !m.IsSafetyCopy() {
		return nil, failure.New(steading.ReasonOlderVersion,
			"the data is newer than the deployed software: %s. Deploy the backup's version or a later version first, or set from.skipVersionCheck (--skip-version-check)",
			strings.Join(older, "; "))
	}
	var differences []v1alpha1.Difference
	for _, both := range older {
		differences = append(differences, v1alpha1.Difference{Reason: steading.ReasonOlderVersion, Message: both + ", which is newer"})
	}
	for _, both := range unknown {
		differences = append(differences, v1alpha1.Difference{Reason: steading.ReasonVersionsUnknown, Message: both + "; the two versions cannot be compared"})
	}
	return differences, nil
}

func describe(p bundle.Program) string {
	return strings.TrimSpace(p.Chart + p.Image + " " + cmp.Or(p.Version, "of an unknown version"))
}

// writersOf returns the charts and images that wrote a bundle's data. For a bundle from an earlier release, which does not list them, they
// are derived from the saved Environment spec.
func writersOf(m bundle.Manifest) []bundle.Program {
	if spec, err := SpecOf(m); err == nil && len(m.Programs) == 0 {
		return versioncheck.Of(&steading.Environment{Spec: spec})
	}
	return m.Programs
}

// noteAddress records a difference if the data was written under another URL.
func noteAddress(p *v1alpha1.Progress, then, now string) {
	d := v1alpha1.Difference{Reason: steading.ReasonOtherAddress, Message: "the data was written at " + then + ", and may still refer to that URL"}
	if then != "" && then != now && !slices.Contains(p.Differences, d) {
		p.Differences = append(p.Differences, d)
	}
}
