package host

import "os"

const needrestartOverride = `# Written by Steading. A workload's unit holds a container, whose programs come from its image.
$nrconf{override_rc}{qr(^eru-[0-9a-f]{32}\.service$)} = 0;
`

// exemptFromNeedrestart writes a needrestart override for the workloads' units. Without it, Ubuntu restarts all workloads after it has
// updated a library that slirp4netns uses. Errors are ignored: a machine without needrestart does not have the directory, and a read-only
// machine gets no updates.
func exemptFromNeedrestart() {
	const file = "/etc/needrestart/conf.d/steading.conf"
	if _, err := os.Lstat(file); err != nil {
		_ = os.WriteFile(file, []byte(needrestartOverride), 0o644) //nolint:gosec // The directory's other files have this mode.
	}
}
