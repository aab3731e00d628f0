package logfile

import (
	"errors"
	"os"
	"strconv"
	"strings"
	"testing"
	"time"
)

func write(t *testing.T, w *Writer, pieces ...string) {
	t.Helper()
	for _, piece := range pieces {
		if err := w.Append(Stdout, time.Now(), []byte(piece)); err != nil {
			t.Fatal(err)
		}
	}
}

func read(t *testing.T, r *Reader) string {
	t.Helper()
	var all strings.Builder
	if err := r.Each(func(record Record) error { all.Write(record.Output); return nil }); err != nil {
		t.Fatal(err)
	}
	return all.String()
}

func FuzzOutputComesBackAfterAnyDamage(f *testing.F) {
	f.Add("", "a\n\n  b \r\n", "no newline")
	f.Add("17 1", "1 2 P \n", "\x00\xff")
	f.Add("17 1 F cut of", "half a ", "line\n")
	f.Fuzz(func(t *testing.T, damage, first, second string) {
		dir := t.TempDir()
		if err := os.WriteFile(fileOf(dir, 0), []byte(damage), 0o600); err != nil {
			t.Fatal(err)
		}
		w, r := &Writer{Dir: dir}, &Reader{Dir: dir}
		write(t, w, "")
		read(t, r)
		write(t, w, first, second)
		if got := read(t, r); got != first+second {
			t.Errorf("got %q, want %q", got, first+second)
		}
	})
}

func TestTailCountsLinesThatWereWrittenInParts(t *testing.T) {
	w := &Writer{Dir: t.TempDir()}
	write(t, w, "one\nt", "w", "o\nthree")
	for lines, want := range map[int]string{1: "three", 2: "two\nthree", 9: "one\ntwo\nthree"} {
		r := &Reader{Dir: w.Dir}
		if err, got := r.Tail(lines), read(t, r); err != nil || got != want {
			t.Errorf("%d lines: got %q, %v", lines, got, err)
		}
	}
}

func TestAFollowerMissesNothingDuringRotation(t *testing.T) {
	w := &Writer{Dir: t.TempDir()}
	follower := &Reader{Dir: w.Dir}
	for i := range files + 1 {
		text := strings.Repeat(strconv.Itoa(i), fileSize)
		if write(t, w, text); read(t, follower) != text {
			t.Errorf("file %d was not followed", i)
		}
	}
	if _, err := os.Stat(fileOf(w.Dir, 0)); !errors.Is(err, os.ErrNotExist) || len(numbers(w.Dir)) != files {
		t.Errorf("the log has the files %v", numbers(w.Dir))
	}
}
