package activity

import (
	"os"
	"path/filepath"
	"strconv"
)

// firstPseudoTerminal is the major device number of /dev/pts/0.
const firstPseudoTerminal = 136

// lastOutput returns the Unix time, in seconds, of a terminal's last output, including echoed input. device is encoded as in
// /proc/PID/stat. The dev directory is expected next to root.
func lastOutput(root string, device int) (int64, bool) {
	major, minor := device>>8&0xfff, device&0xff|device>>12&0xfff00
	info, err := os.Stat(filepath.Join(root, "..", "dev", "pts", strconv.Itoa(minor)))
	if err != nil || major != firstPseudoTerminal {
		return 0, false
	}
	return info.ModTime().Unix(), true
}
