package filestream

import (
	"bytes"
	"io"
	"slices"
	"testing"
)

// A recording is a stream that returns fixed bytes, and discards its input.
type recording struct{ io.Reader }

func (recording) Write(p []byte) (int, error) { return len(p), nil }
func (recording) Close() error                { return nil }
func (recording) CloseWrite() error           { return nil }

func FuzzAnAgentDeliversOnlyRequestedFiles(f *testing.F) {
	for _, files := range [][]File{
		{{Path: "0"}, {Path: "1", Content: []byte("text")}},
		{{Path: "1"}, {Path: "1"}},
		{{Path: "2"}},
		{{Path: "-1"}},
		{{Path: "../0"}},
		{{Path: "0", Content: make([]byte, MaxSize+1)}},
	} {
		var archive bytes.Buffer
		if _, err := writeArchive(&archive, slices.Values(files)); err != nil {
			f.Fatal(err)
		}
		f.Add(archive.Bytes())
	}
	f.Fuzz(func(t *testing.T, archive []byte) {
		missing := map[int]bool{0: true, 1: true}
		_ = Download(recording{bytes.NewReader(archive)}, []string{"a", "b"}, func(i int, content []byte) error {
			if !missing[i] || len(content) > MaxSize {
				t.Errorf("received file %d, of %d bytes", i, len(content))
			}
			delete(missing, i)
			return nil
		})
	})
}
