package launch

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestASmallDockerMachineIsRefused(t *testing.T) {
	for name, tc := range map[string]struct{ docker, check, want string }{
		"Colima's default":   {docker: "echo 2054324224", want: "has 1.9 GiB of memory, and the platform needs at least 6 GiB. Increase its memory, for example with `colima stop; colima start --memory 8`"},
		"the check is off":   {docker: "echo 2054324224", check: "false"},
		"a machine of 4 GiB": {docker: "echo 4094320640", want: "has 3.8 GiB of memory"},
		"a machine of 6 GiB": {docker: "echo 6197440512"},
		"no answer":          {docker: "exit 1"},
	} {
		t.Run(name, func(t *testing.T) {
			dir := t.TempDir()
			if err := os.WriteFile(filepath.Join(dir, "docker"), []byte("#!/bin/sh\n"+tc.docker+"\n"), 0o700); err != nil {
				t.Fatal(err)
			}
			t.Setenv("PATH", dir)
			t.Setenv(memoryCheckVariable, tc.check)
			if err := checkMemory(t.Context(), inDocker); (err == nil) != (tc.want == "") || err != nil && !strings.Contains(err.Error(), tc.want) {
				t.Errorf("got error %v, want %q", err, tc.want)
			}
		})
	}
}

func TestTheMemoryOfThisMachineIsRead(t *testing.T) {
	for meminfo, want := range map[string]int64{"MemTotal:        2006176 kB\nMemFree:          100000 kB\n": 2006176 << 10, "": 0} {
		if got := totalMemory(meminfo); got != want {
			t.Errorf("%q: got %d, want %d", meminfo, got, want)
		}
	}
}
