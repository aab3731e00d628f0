package yamlstream

import (
	"errors"
	"io"
	"strings"
	"testing"
)

func TestDocumentsKeepsALastLineOfAnyLength(t *testing.T) {
	for _, length := range []int{4, 4095, 4096, 4097, 8192} {
		for _, end := range []string{"", "\n"} {
			text := "a: 1\nb: " + strings.Repeat("x", length-len("b: "))
			documents := Documents([]byte(text + end))
			if got, err := documents.Read(); err != nil || string(got) != text+"\n" {
				t.Errorf("last line of %d bytes and %q: got %d bytes and error %v, want %d bytes", length, end, len(got), err, len(text)+1)
			}
			if _, err := documents.Read(); !errors.Is(err, io.EOF) {
				t.Errorf("last line of %d bytes and %q: got error %v after the only document, want EOF", length, end, err)
			}
		}
	}
}

func TestDocumentsFindsNothingInEmptyText(t *testing.T) {
	if got, err := Documents(nil).Read(); !errors.Is(err, io.EOF) {
		t.Errorf("got %q and error %v, want EOF", got, err)
	}
}
