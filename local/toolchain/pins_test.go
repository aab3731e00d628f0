package toolchain

import (
	"maps"
	"os"
	"runtime"
	"testing"
)

// repinned runs Repin and returns what it has written.
func (m *machine) repinned(t *testing.T) (string, error) {
	t.Helper()
	file := m.root + "/local/toolchain/pins.txt"
	write(t, file, "")
	failed := m.Repin(t.Context())
	text, err := os.ReadFile(file)
	check(t, err)
	return string(text), failed
}

func TestRepinAddsAndDropsButNeverChanges(t *testing.T) {
	m := newMachine(t, "release,conda")
	m.addInstaller(t)
	unserved := projectOf(Crossplane).releaseFile("arm64")
	delete(m.files, unserved)
	delete(m.pins, unserved)
	want := m.pins.String()
	delete(m.pins, projectOf(KWOK).releaseFile("arm64"))
	delete(m.pins, condaFile(Kubelet, runtime.GOARCH))
	m.pins["example.org/old"] = "00"
	m.files[projectOf(Etcd).releaseFile("amd64")] = []byte("replaced")

	got, err := m.repinned(t)
	wantError(t, err, "cannot pin crossplane for arm64")
	if got != want {
		t.Errorf("got:\n%swant:\n%s", got, want)
	}
}

func TestThePinsAreOfTheVersionsInUse(t *testing.T) {
	m := newMachine(t, "build")
	var err error
	m.pins, err = parsePins(pinned)
	check(t, err)
	if got, err := m.repinned(t); err != nil || got != pinned {
		t.Errorf("pins.txt is out of date: run go run ./local/cmd/pin. Got error %v, and in use are:\n%s", err, got)
	}
}

func FuzzPins(f *testing.F) {
	f.Add(pinned)
	f.Add("00  short\n")
	f.Add("# comment\n\nword")
	f.Fuzz(func(t *testing.T, text string) {
		read, err := parsePins(text)
		if err != nil {
			wantError(t, err, "cannot read line")
			return
		}
		if again, err := parsePins(read.String()); err != nil || !maps.Equal(read, again) {
			t.Errorf("wrote %v, read %v and error %v", read, again, err)
		}
	})
}
