package recipe

import (
	"archive/tar"
	"bytes"
	"io"
	"strings"
	"testing"
	"testing/iotest"
)

func FuzzSections(f *testing.F) {
	f.Add("", uint32(0))
	f.Add("abcd", uint32(pieceSize/4))
	f.Add("abc", uint32(pieceSize-1))
	f.Fuzz(func(t *testing.T, word string, times uint32) {
		want := strings.Repeat(word[:min(len(word), 4)], int(times%pieceSize))
		var dump bytes.Buffer
		archive := tar.NewWriter(&dump)
		for _, name := range []string{"unread", "read"} {
			check(t, writeSection(archive, name, func(w io.Writer) error {
				_, err := io.WriteString(w, want)
				return err
			}))
		}
		check(t, archive.Close())
		s := readSections(&dump)
		check(t, s.open("unread"))
		if got, err := s.text("read"); got != want || err != nil || s.open("missing") == nil {
			t.Errorf("got %d of %d bytes: %v", len(got), len(want), err)
		}
	})
}

// FuzzSQLScript checks that the databases' parts of a script together contain the whole script.
func FuzzSQLScript(f *testing.F) {
	const a, b = "-- Current Database: `a`\n", "-- Current Database: `b`\n"
	f.Add("SET x;\n" + a + "tables\n" + b + "more\n" + a + "views\n" + b)
	f.Add(a + "no views")
	f.Fuzz(func(t *testing.T, text string) {
		script, err := openScript(strings.NewReader(text))
		check(t, err)
		joined := string(script.preamble)
		for script.heading != "" {
			check(t, script.eachDatabase(func(_ string, statements io.Reader) error {
				part, err := io.ReadAll(iotest.OneByteReader(statements))
				joined += string(part[len(script.preamble):])
				return err
			}))
		}
		if joined != text {
			t.Errorf("got %q", joined)
		}
	})
}

func check(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
