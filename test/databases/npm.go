package databases

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"
)

// Npm installs what a folder's package-lock.json names into a temporary one, and returns that. It puts Node.js and the packages'
// programs on the test's PATH.
func Npm(t *testing.T, folder string) string {
	t.Helper()
	programs, installed := Conda(t, "nodejs=24"), t.TempDir()
	t.Setenv("PATH", filepath.Join(installed, "node_modules", ".bin")+":"+programs+":"+os.Getenv("PATH"))
	check(t, os.CopyFS(installed, os.DirFS(folder)))
	install := exec.CommandContext(t.Context(), "npm", "ci", "--ignore-scripts", "--no-audit", "--no-update-notifier")
	install.Dir, install.Stderr = installed, t.Output()
	check(t, install.Run())
	return installed
}
