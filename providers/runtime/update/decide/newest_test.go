package decide

import (
	"slices"
	"strings"
	"testing"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
)

func TestNewest(t *testing.T) {
	const tags = "latest 1 1.4 1.5 1.4.0 1.4.9 1.4.10 1.4.11-rc.1 1.5.0 2.0.0 v1.4.3 16.2-alpine 16.3-alpine 16.4 16.4.1-alpine 17-alpine " +
		"2024.01.5 2024.02.1 3.0.1_build.7 sha256-abc.sig 99999999999999999999999.0.0"
	const image, chart = v1alpha1.SourceImage, v1alpha1.SourceChart
	for name, tc := range map[string]struct {
		source                v1alpha1.UpdateSource
		current, within, want string
	}{
		"numbers are not text":            {image, "1.4.0", "1.4.x", "1.4.10"},
		"a caret takes minor versions":    {image, "1.4.0", "^1.4", "1.5.0"},
		"bounds":                          {image, "1.4.0", ">=1.4 <3", "2.0.0"},
		"never lower":                     {image, "1.5.0", "1.4.x", "1.5.0"},
		"a variant stays":                 {image, "16.2-alpine", "*", "16.3-alpine"},
		"a moving tag stays one":          {image, "1.4", "1.x", "1.5"},
		"a v stays":                       {image, "v1.4.0", "1.x", "v1.4.3"},
		"dates":                           {image, "2024.01.5", "2024.x", "2024.02.1"},
		"a chart skips prereleases":       {chart, "1.4.0", "1.4.x", "1.4.10"},
		"unless the range names one":      {chart, "1.4.0", "~1.4.0-0", "1.4.11-rc.1"},
		"a chart's metadata has its sign": {chart, "3.0.0", "3.x", "3.0.1+build.7"},
	} {
		if got, err := Newest(tc.source, tc.current, tc.within, strings.Fields(tags)); got != tc.want || err != nil {
			t.Errorf("%s: got %q, %v; want %s", name, got, err, tc.want)
		}
	}
	for want, in := range map[string][2]string{"latest is not a version": {"latest", "1.x"}, "is not a version range": {"1.0.0", "1.x or so"}} {
		if _, err := Newest(image, in[0], in[1], nil); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%v: got %v, want %q", in, err, want)
		}
	}
}

func FuzzNewestIsATagOfTheRegistry(f *testing.F) {
	f.Add("1.4.0", "1.x", "1.4.1 v2 1.5-a")
	f.Add("v01.2_x", ">=0, <9 || *", "v3.4_x ..")
	f.Fuzz(func(t *testing.T, current, within, list string) {
		tags := strings.Fields(list)
		if got, err := Newest(v1alpha1.SourceImage, current, within, tags); err == nil && got != current && !slices.Contains(tags, got) {
			t.Errorf("%q is none of %q", got, tags)
		}
	})
}
