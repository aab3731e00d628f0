package background

import (
	"bytes"
	"strings"
	"testing"
	"unicode/utf8"
)

func TestLongOutputKeepsHeadAndTailAndReportsTheGap(t *testing.T) {
	o := &Output{}
	_, _ = o.Write([]byte("first"))
	for range 1000 {
		_, _ = o.Write(bytes.Repeat([]byte("x"), 1000))
	}
	_, _ = o.Write([]byte("last"))
	if held := cap(o.head) + cap(o.tail); held > 3*(headSize+tailSize) {
		t.Errorf("it holds %d bytes", held)
	}
	text := o.Take(true)
	if !strings.HasPrefix(text, "first") || !strings.HasSuffix(text, "last") || !strings.Contains(text, "[... 967241 bytes cut") {
		t.Errorf("got %q", strings.ReplaceAll(text, "x", ""))
	}
	if again := o.Take(false); again != "" {
		t.Errorf("got %q twice", again)
	}
}

func FuzzOutputArrivesWholeHoweverItIsRead(f *testing.F) {
	f.Add("größer 🙂 als", uint8(1))
	f.Add("\xf0\x9f\xff", uint8(2))
	f.Fuzz(func(t *testing.T, text string, step uint8) {
		o, got := &Output{}, ""
		for rest := text; rest != ""; {
			n := min(len(rest), int(step)+1)
			_, _ = o.Write([]byte(rest[:n]))
			got, rest = got+o.Take(true), rest[n:]
		}
		got += o.Take(false)
		if !utf8.ValidString(got) || utf8.ValidString(text) && got != text {
			t.Errorf("got %q of %q", got, text)
		}
	})
}
