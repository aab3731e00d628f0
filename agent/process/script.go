//go:build linux

package process

// InScript reports whether the container's main process is still a shell script, as an entrypoint is until it execs the server.
func InScript() bool {
	all, _ := readTable() // On error, assume that there is no script.
	return all.inScript()
}

func (t table) inScript() bool {
	if len(t) == 0 {
		return false
	}
	command := t.roles().main.command
	return isShell(command) && !isInteractiveShell(command)
}
