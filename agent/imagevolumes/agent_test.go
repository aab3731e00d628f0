//go:build linux

package imagevolumes

import (
	"os"
	"path/filepath"
	"strconv"
	"testing"
)

func TestTheHomeKeepsTheNewestAgents(t *testing.T) {
	home, program := t.TempDir(), filepath.Join(t.TempDir(), "agent")
	for version := range 5 {
		if err := os.WriteFile(program, []byte(strconv.Itoa(version)), 0o600); err != nil {
			t.Fatal(err)
		}
		folder, err := KeepAgent(home, program)
		if err != nil {
			t.Fatal(err)
		}
		report, _ := ParseReport(`{"agent":"` + folder + `"}`)
		if kept, err := os.ReadFile(filepath.Join(home, report.Agent, "agent")); string(kept) != strconv.Itoa(version) {
			t.Errorf("version %d is kept in %q as %q: %v", version, report.Agent, kept, err)
		}
	}
	if all, err := os.ReadDir(filepath.Join(home, AgentFolder)); len(all) != 3 {
		t.Errorf("%d versions are kept, want the newest and two before it: %v", len(all), err)
	}
}

func TestAnAgentThatAnotherPodHasWrittenIsNotReplaced(t *testing.T) {
	file := filepath.Join(t.TempDir(), "version", "agent")
	var written []os.FileInfo
	for range 2 {
		if err := writeProgram(file, []byte("agent")); err != nil {
			t.Fatal(err)
		}
		info, err := os.Stat(file)
		if err != nil {
			t.Fatal(err)
		}
		written = append(written, info)
	}
	if !os.SameFile(written[0], written[1]) {
		t.Error("the second pod has written its own copy")
	}
}
