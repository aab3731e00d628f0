package yamlstream

import (
	"strings"
	"testing"
)

func TestDocumentsKeepsALastLineOfAnyLength(t *testing.T) {
	for _, length := range []int{4, 4095, 4096, 4097, 8192} {
		for _, end := range []string{"", "\n"} {
			text := "a: 1\nb: " + strings.Repeat("x", length-len("b: "))
			if got, err := Documents([]byte(text + end)); err != nil || len(got) != 1 || string(got[0]) != text+"\n" {
				t.Errorf("last line of %d bytes and %q: got %d documents and error %v, want the whole text", length, end, len(got), err)
			}
		}
	}
}

func TestObjectsOmitsEmptyDocuments(t *testing.T) {
	for text, want := range map[string]int{"": 0, "# a comment\n---\n{}\n---\nkind: A\n---\n{\"a\": 1}\n---\n": 2} {
		if got, err := Objects([]byte(text)); err != nil || len(got) != want {
			t.Errorf("%q: got %v and error %v, want %d objects", text, got, err, want)
		}
	}
}
