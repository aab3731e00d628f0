package service

import (
	"os"
	"os/exec"
	"testing"
)

func TestACommandInheritsUlimitsUpToTheHardLimit(t *testing.T) {
	const child = "TEST_ULIMITS_CHILD"
	if os.Getenv(child) != "" { // A hard limit cannot be raised again, so the limits are set in a process of their own.
		node := Ulimits{{Name: "nofile", Soft: 100, Hard: 500}}
		requested := Ulimits{{Name: "nofile", Soft: 300, Hard: -1}, {Name: "core", Soft: 0, Hard: 0}}
		if err := append(node, requested...).Apply(os.Stdout); err != nil {
			t.Fatal(err)
		}
		t.Fatal(Become([]string{"sh", "-c", "ulimit -Sn; ulimit -Hn; ulimit -Hc"}))
	}
	cmd := exec.CommandContext(t.Context(), os.Args[0], "-test.run=^"+t.Name()+"$")
	cmd.Env = append(os.Environ(), child+"=1")
	const want = "the ulimit nofile is lowered to 500, which is the node's hard limit\n300\n500\n0\n"
	if out, err := cmd.CombinedOutput(); err != nil || string(out) != want {
		t.Errorf("the command printed %q (%v), want %q", out, err, want)
	}
}
