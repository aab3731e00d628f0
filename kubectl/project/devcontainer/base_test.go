package devcontainer

import (
	"testing"

	"github.com/compose-spec/compose-go/v2/types"
)

func TestTheBaseImageIsFoundInContinuedLines(t *testing.T) {
	const text = "FROM --platform=linux/amd64 \\\n  a AS first\nFROM first\nRUN python <<END\nfrom b import c\nEND\n"
	if got := baseOf(&types.BuildConfig{DockerfileInline: text}); got != "a" {
		t.Errorf("got %q", got)
	}
}
