//go:build linux

package process

// InScript reports whether the container's command is still a shell's script, as an entrypoint is until it becomes the server.
func InScript() bool {
	all, _ := readTable() // Without the table, nothing is known of a script.
	return all.inScript()
}

func (t table) inScript() bool {
	if len(t) == 0 {
		return false
	}
	command := t.roles().main.command
	return isShell(command) && !isPrompt(command)
}
