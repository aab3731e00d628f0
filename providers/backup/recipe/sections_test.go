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

// FuzzBeforeViews checks that the part of a script before the views and the part with the views together contain the whole script.
func FuzzBeforeViews(f *testing.F) {
	const heading = "-- Current Database: `a`\n"
	f.Add("SET x;\n" + heading + "tables\n" + heading + "views")
	f.Add(heading + "no views")
	f.Fuzz(func(t *testing.T, script string) {
		v := newBeforeViews(strings.NewReader(script))
		tables, err := io.ReadAll(iotest.OneByteReader(v))
		check(t, err)
		views, err := io.ReadAll(v.views())
		check(t, err)
		if string(tables)+string(views[len(v.preamble):]) != script {
			t.Errorf("got %q and %q", tables, views)
		}
	})
}

func check(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
