package envfile

import (
	"fmt"
	"strings"
	"testing"
)

func FuzzParseRaw(f *testing.F) {
	wants := map[string]string{
		"\uFEFFA=1\r\n #B=2\nC=a#b=\n": "map[A:1 C:a#b=]", "\xff\xfeA\x00=\x00b\x00\r\x00\n\x00": "map[A:b]",
		"A=1\nexport B=2": "line 2", "TOKEN": "line 1", "A=\xff": "line 1", "=1": "line 1",
	}
	for text := range wants {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		variables := map[string]string{}
		err := ParseRaw(strings.NewReader(text), "a.env", variables, nil)
		if _, unnamed := variables[""]; unnamed || !strings.Contains(fmt.Sprint(variables, err), wants[text]) {
			t.Errorf("%q: got %q and %v, want %s", text, variables, err, wants[text])
		}
	})
}

func TestParseBoundsAFileAndItsReferences(t *testing.T) {
	for text, want := range map[string]string{
		"A=${A}b\nB=$A$SHELL":                      "map[A:ab B:absh] <nil>",
		strings.Repeat("A=$A$A\n", 60):             "expand to more than 4 MiB",
		strings.Repeat("NAME=value\n", maxFile/10): "larger than 1 MiB",
	} {
		variables := map[string]string{"A": "a"}
		err := Parse(strings.NewReader(text), "a.env", variables, func(name string) (string, bool) { return "sh", name == "SHELL" })
		if got := fmt.Sprint(variables, err); !strings.Contains(got, want) {
			t.Errorf("%.20q: got %.100s, want %s", text, got, want)
		}
	}
}
