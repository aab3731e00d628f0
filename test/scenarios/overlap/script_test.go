package overlap

import (
	"slices"
	"strings"
	"testing"
)

func TestSeedsGiveReplayableScriptsWithAllVerbs(t *testing.T) {
	for seed := range uint64(50) {
		script := Generate(seed, 120)
		if !slices.Equal(script, Generate(seed, 120)) || slices.Equal(script, Generate(seed+1, 120)) {
			t.Fatalf("seed %d does not determine the script", seed)
		}
		if replay, err := Parse(script.String()); err != nil || !slices.Equal(replay, script) {
			t.Fatalf("seed %d cannot be replayed: %v", seed, err)
		}
		for v := range arguments {
			if !slices.ContainsFunc(script, func(s Step) bool { return s.verb == v }) {
				t.Errorf("seed %d has no step %q", seed, v)
			}
		}
	}
}

func TestParseNamesTheInvalidLine(t *testing.T) {
	for text, want := range map[string]string{
		"# comment\nreboot": `line 2 has the unknown verb "reboot"`,
		"stop now":          `line 1 has the invalid argument "now"`,
		"rename\nwrite":     "line 2 follows rename",
		"crash":             `crash takes one of ["app" "migrate"]`,
	} {
		if _, err := Parse(text); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %v, want %s", text, err, want)
		}
	}
}

func FuzzParse(f *testing.F) {
	f.Add(fixedScript)
	f.Fuzz(func(t *testing.T, text string) {
		script, err := Parse(text)
		if err != nil {
			return
		}
		if again, err := Parse(script.String()); err != nil || !slices.Equal(again, script) {
			t.Errorf("%q is parsed as %q: %v", script, again, err)
		}
	})
}
