package task

import (
	"bufio"
	"crypto/rand"
	"io"
	"os/exec"
	"syscall"
	"testing"
)

// startJob starts a shell and a child without variables, in a process group of their own. The returned pipe closes when both have exited.
func startJob(t *testing.T, variable string) (*exec.Cmd, io.Reader) {
	t.Helper()
	job := exec.CommandContext(t.Context(), "env", "FIRST=a\nb", variable, "sh", "-c", "env -i sleep 600 & echo started; wait")
	job.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	job.Cancel = func() error { return syscall.Kill(-job.Process.Pid, syscall.SIGKILL) }
	output, err := job.StdoutPipe()
	if err == nil {
		err = job.Start()
	}
	if err == nil {
		_, err = bufio.NewReader(output).ReadString('\n')
	}
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = job.Wait() })
	return job, output
}

func TestTheKillScriptKillsOnlyTheProcessesOfTheHook(t *testing.T) {
	mark := "STEADING_HOOK_ID=" + rand.Text()
	_, hook := startJob(t, mark)
	other, _ := startJob(t, "STEADING_HOOK_ID="+rand.Text())
	if out, err := exec.CommandContext(t.Context(), "sh", "-c", killScript, mark).CombinedOutput(); err != nil || len(out) > 0 {
		t.Fatalf("the script returned %v, and printed %q", err, out)
	}
	if _, err := io.Copy(io.Discard, hook); err != nil {
		t.Fatal(err)
	}
	if err := syscall.Kill(-other.Process.Pid, syscall.SIGTERM); err != nil {
		t.Fatal(err)
	}
	if err := other.Wait(); err == nil || err.Error() != "signal: terminated" {
		t.Errorf("another process ended with %v", err)
	}
}
