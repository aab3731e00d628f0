package apt

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// brokenSource is an apt-get on a machine with one unsigned source. Only the package runc can be installed.
const brokenSource = `#!/bin/sh
case "$*" in
update) echo "E: The repository 'https://packages.example stable InRelease' is not signed."; exit 100 ;;
"install "*" runc") ;;
*) echo 'E: Unable to locate package'; exit 100 ;;
esac
`

func TestABrokenSourceIsReportedOnlyIfTheInstallationFails(t *testing.T) {
	bin := t.TempDir()
	if err := os.WriteFile(filepath.Join(bin, "apt-get"), []byte(brokenSource), 0o700); err != nil {
		t.Fatal(err)
	}
	t.Setenv("PATH", bin)
	if err := updateAndInstall(t.Context(), []string{"runc"}); err != nil {
		t.Errorf("an installable package fails with: %v", err)
	}
	err := updateAndInstall(t.Context(), []string{"containerd"})
	if err == nil || !strings.Contains(err.Error(), "is not signed") || !strings.Contains(err.Error(), "Unable to locate") {
		t.Errorf("got %v, want the errors of both the update and the installation", err)
	}
}
