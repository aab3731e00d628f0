package install

import (
	"strings"
	"testing"
)

func TestOnlyNewRoutesInheritAllAnnotations(t *testing.T) {
	const current = " --version 0.9.0"
	for name, tc := range map[string]struct {
		cluster answers
		line    string
		want    int
	}{
		"NewPlatform": {k3s, firstWithDefaults + current, 2},
		"Declined":    {k3s, firstWithDefaults + current + " -f " + file(t, "objectStore: {inheritAnnotations: false}"), 1},
		"WithoutZone": {k3s, "install" + current, 0},
		"SecondRun":   {installedWithStore(t, firstWithDefaults+current), "install" + current, 2},
		"Upgrade":     {installedWithEarlierStore(t, withStore), "install" + current, 0},
		"OtherZone":   {installedWithEarlierStore(t, withStore), "install --zone other.example.com" + current, 0},
		"FirstZone":   {installedWithEarlierStore(t, "install --version 0.9.0"), firstWithDefaults + current, 2},
		"AddedStore":  {installed(t), "install --object-store" + current, 2},
	} {
		if values := tc.cluster.values(t, tc.line); strings.Count(values, "inheritAnnotations: true") != tc.want {
			t.Errorf("%s: want %d routes that inherit all annotations in:\n%s", name, tc.want, values)
		}
	}
}
