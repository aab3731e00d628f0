package textfile

import (
	"errors"
	"strings"
	"testing"
)

func TestDecodeHonorsAByteOrderMarkAndReplacesNothing(t *testing.T) {
	for content, want := range map[string]string{
		"": "", "a": "a", "\xef\xbb\xbfa\xff": "a\xff", "caf\xe9": "caf\xe9", "\ufffd": "\ufffd",
		"\xff\xfea\x00\xe9\x00": "a\u00e9", "\xfe\xff\x00a": "a", "\xff\xfe\x00\xd8a\x00": "error", "\xff\xfea\x00b": "error",
	} {
		got, err := Decode([]byte(content))
		if err != nil {
			got = []byte("error")
		}
		if string(got) != want {
			t.Errorf("%q is decoded as %q, want %q", content, got, want)
		}
	}
}

func TestAPastedMistakeIsNamedWithItsLine(t *testing.T) {
	for text, want := range map[string]string{
		"a:\n\tb: c": "Line 2 has a tab", "```yaml\na: b": "Line 1 has a Markdown", "a:\n\n\u00a0b: c": "Line 3 has a no-break", "a: \u201cb\u201d": "typographic",
		"a: b\nc: K\xf6ln": "Line 2 has a character in another encoding",
	} {
		if got := ExplainYAML(errors.New("invalid"), []byte(text)); !strings.Contains(got.Error(), want) {
			t.Errorf("%q: got %q, want %q", text, got, want)
		}
	}
}
