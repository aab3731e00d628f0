//go:build linux

package filesync

import (
	"bytes"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// requests returns a round as the client would write it, before compression.
func requests(write func(*encoder)) []byte {
	raw := &bytes.Buffer{}
	e := newEncoder(raw)
	e.number(protocol)
	e.number(requestBegin)
	write(e)
	e.number(requestCommit)
	e.number(0)
	_ = e.flush()
	return raw.Bytes()
}

func putFile(name string) func(*encoder) {
	return func(e *encoder) {
		e.number(requestPut)
		e.text(name)
		e.number(int64(File))
		_, _, _ = e.content(strings.NewReader("text"), make([]byte, 3))
		e.flag(true)
		e.entry(Entry{Kind: File, Mode: 0o666, Size: 4})
	}
}

// serve returns the server's error, and fails the test if anything is written outside the volume.
func serve(t *testing.T, raw []byte) (volume string, _ error) {
	t.Helper()
	volume = filepath.Join(t.TempDir(), "volume")
	if err := os.Mkdir(volume, 0o700); err != nil {
		t.Fatal(err)
	}
	in := &bytes.Buffer{}
	e := compressing(in)
	e.raw(raw)
	_ = e.flush()
	err := Serve(volume, in, io.Discard)
	if beside, _ := os.ReadDir(filepath.Dir(volume)); len(beside) != 1 {
		t.Errorf("beside the volume: %v", beside)
	}
	return volume, err
}

func throughLink(e *encoder) {
	e.number(requestPut)
	e.text("up")
	e.number(int64(Link))
	e.text("../..")
	putFile("up/file")(e)
}

func TestPathsCannotEscapeTheVolume(t *testing.T) {
	for _, name := range []string{"../../file", "/file", "a//b", "", "."} {
		if _, err := serve(t, requests(putFile(name))); err == nil || !strings.Contains(err.Error(), "not a relative path") {
			t.Errorf("%q: got %v", name, err)
		}
	}
	volume, err := serve(t, requests(throughLink))
	if text, _ := os.ReadFile(filepath.Join(volume, "data/up/file")); err != nil || string(text) != "text" {
		t.Errorf("a folder has to take the link's place: %q, %v", text, err)
	}
}

func TestTruncatedUploadCreatesNoFile(t *testing.T) {
	raw := requests(putFile("file"))
	for length := range len(raw) - 2 {
		volume, _ := serve(t, raw[:length])
		if _, err := os.Stat(filepath.Join(volume, "data/file")); err == nil {
			t.Errorf("it is there after %d of %d bytes", length, len(raw))
		}
	}
}

func TestAnotherProtocolIsRefused(t *testing.T) {
	if _, err := serve(t, []byte{2 * (protocol + 1)}); err == nil || !strings.Contains(err.Error(), "install the plugin") {
		t.Errorf("got %v", err)
	}
}

func FuzzServe(f *testing.F) {
	f.Add(requests(putFile("a/b")))
	f.Add(requests(throughLink))
	f.Fuzz(func(t *testing.T, raw []byte) { _, _ = serve(t, raw) })
}

func FuzzAnswers(f *testing.F) {
	f.Add([]byte{2, 2, 2, 'a', 2, 0, 0})
	f.Add([]byte{2, 0xff, 0xff, 0xff, 0xff, 0x0f})
	f.Fuzz(func(t *testing.T, raw []byte) {
		c := &Client{in: newDecoder(bytes.NewReader(raw)), out: newEncoder(io.Discard)}
		if c.Begin() != nil {
			return
		}
		changes, err := c.RemoteChanges(nil)
		for _, change := range changes {
			if err == nil && !filepath.IsLocal(change.Path) {
				t.Errorf("took the path %q", change.Path)
			}
		}
		_, _ = c.Get("a", io.Discard)
		_, _ = c.Commit(nil)
	})
}
