package toolchain

import (
	"fmt"
	"testing"
)

func TestSourcesAreSelectedByTheSettings(t *testing.T) {
	for name, tc := range map[string]struct {
		releases                       bool
		ci, sources, mirror, want, err string
	}{
		"make up":        {releases: true, want: "[release conda build]"},
		"make up in CI":  {releases: true, ci: "true", want: "[conda build]"},
		"tests":          {want: "[conda build]"},
		"a mirror":       {ci: "true", mirror: "https://mirror.example.org/", want: "[release conda build]"},
		"a choice":       {ci: "true", sources: "release, build", want: "[release build]"},
		"only build":     {releases: true, sources: "build", mirror: "https://mirror.example.org/", want: "[build]"},
		"unknown source": {sources: "apt", err: `"apt" is not a valid source`},
		"no URL":         {mirror: "mirror.example.org", err: "STEADING_MIRROR: it must be a URL"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Setenv("CI", tc.ci)
			t.Setenv(SourcesVariable, tc.sources)
			t.Setenv(MirrorVariable, tc.mirror)
			s, err := readSettings(tc.releases)
			if tc.err != "" {
				wantError(t, err, tc.err)
			} else if got := fmt.Sprint(s.asked); err != nil || got != tc.want {
				t.Errorf("got %s and error %v, want %s", got, err, tc.want)
			}
		})
	}
}
