package loadbundle

import (
	"fmt"
	"strings"
	"testing"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/bundle"
)

func TestVersionsAreComparedForTheDataThatIsRestored(t *testing.T) {
	claim := &steading.Environment{Spec: steading.EnvironmentSpec{
		Components: []steading.Component{{Name: "wiki", Chart: "wiki", Version: "nightly"}},
		Services:   []steading.Service{{Name: "db", Image: "postgres:16"}, {Name: "web", Image: "shop:1"}, {Name: "new", Image: "cache:1"}},
	}}
	then := []bundle.Program{{Name: "wiki", Chart: "wiki", Version: "3.0.0"}, {Name: "db", Image: "postgres", Version: "16"}, {Name: "web", Image: "shop", Version: "2"}}
	for name, tc := range map[string]struct {
		programs  []bundle.Program
		component string
		want      string
	}{
		"a database has the schema of its app": {then, "devops", "[] the data is newer than the deployed software: web runs shop 1, and the backup was made with shop 2."},
		"another component does not count":     {then, "wiki", "[{VersionsUnknown wiki runs wiki nightly, and the backup was made with wiki 3.0.0; the two versions cannot be compared}] <nil>"},
		"an earlier release":                   {nil, "devops", "[{VersionsUnknown the backup was taken by an earlier release of Steading, so image and chart versions were not compared}] <nil>"},
	} {
		differences, err := compareVersions(bundle.Manifest{Programs: tc.programs}, []bundle.Artifact{{Component: tc.component}}, claim, false)
		if have := fmt.Sprintf("%v %v", differences, err); !strings.HasPrefix(have, tc.want) {
			t.Errorf("%s: %s", name, have)
		}
	}
}
