package build

import (
	"strings"
	"testing"
)

var dockerfiles = map[string]string{
	"FROM base": "base",
	"from --platform=$BUILDPLATFORM a:1 as b\r\n":                                                              "a:1",
	"FROM base AS base\nFROM Base\nCOPY --from=base / /":                                                       "base",
	"FROM a\nCOPY --chown=1 --from=b x y\nRUN --mount=type=bind,from=c,target=/c --mount=from=d true --from=e": "a b c d",
	"ARG A=x/${GIVEN}\nARG B GIVEN=no\nARG C=\"x/$GIVEN\"\nFROM ${B:-fallback}\nARG C=late\nFROM $C":           "fallback x/yes",
	"FROM \\\n# comment\n  a\nRUN x \\\n FROM b":                                                               "a",
	"FROM a\nRUN python3 <<-'END' <<TWO\nfrom b import c\n\tEND\nFROM c\nTWO\nFROM d":                          "a d",
	"# syntax=docker/dockerfile:1\n# escape=`\nFROM `\n a\nWORKDIR c:\\\nFROM b":                               "a b",
}

func TestImageReferencesOfADockerfile(t *testing.T) {
	for dockerfile, want := range dockerfiles {
		var images []string
		for _, ref := range referencesIn(dockerfile, map[string]string{"GIVEN": "yes"}) {
			images = append(images, ref.image)
		}
		if got := strings.Join(images, " "); got != want {
			t.Errorf("%q uses %q, want %q", dockerfile, got, want)
		}
	}
}

func FuzzImageReferences(f *testing.F) {
	for dockerfile := range dockerfiles {
		f.Add(dockerfile)
	}
	f.Fuzz(func(t *testing.T, dockerfile string) {
		end := 0
		for _, ref := range referencesIn(dockerfile, nil) {
			if ref.start < end || ref.end <= ref.start || ref.end > len(dockerfile) || strings.ContainsAny(dockerfile[ref.start:ref.end], " \n") {
				t.Fatalf("%+v is not a word after offset %d", ref, end)
			}
			end = ref.end
		}
	})
}
