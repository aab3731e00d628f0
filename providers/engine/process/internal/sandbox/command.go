package sandbox

import (
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"os/exec"
	"path"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/steading-dev/steading/providers/engine"
	"github.com/steading-dev/steading/providers/engine/process/internal/rootfs"
	"github.com/steading-dev/steading/providers/engine/process/internal/wire"
)

// Command resolves a command's binary and user. It must be called inside the sandbox.
func Command(c wire.Command) (*exec.Cmd, error) {
	if len(c.Args) == 0 {
		return nil, fmt.Errorf("%w: the command is empty", engine.ErrInvalid)
	}
	user, home, err := lookUpUser(c.User, readTable("/etc/passwd"), readTable("/etc/group"))
	if err != nil {
		return nil, err
	}
	program, err := lookUpProgram(c.Args[0], c.Env["PATH"])
	if err != nil {
		return nil, err
	}
	cmd := &exec.Cmd{Path: program, Args: c.Args, Dir: c.WorkingDir, SysProcAttr: &syscall.SysProcAttr{Credential: user, Setsid: true}}
	env := map[string]string{"HOME": home}
	maps.Copy(env, c.Env)
	for _, name := range slices.Sorted(maps.Keys(env)) {
		cmd.Env = append(cmd.Env, name+"="+env[name])
	}
	return cmd, nil
}

// Own makes a command's user the owner of its pipes or terminal. Otherwise that user could not open /dev/stdout.
func Own(cmd *exec.Cmd, files ...*os.File) (err error) {
	for _, f := range files {
		err = errors.Join(err, f.Chown(int(cmd.SysProcAttr.Credential.Uid), -1))
	}
	return err
}

func lookUpProgram(name, folders string) (string, error) {
	if strings.Contains(name, "/") {
		return name, nil
	}
	for folder := range strings.SplitSeq(folders, ":") {
		program := path.Join("/", folder, name)
		if info, err := os.Stat(program); err == nil && info.Mode().IsRegular() && info.Mode()&0o111 != 0 {
			return program, nil
		}
	}
	return "", fmt.Errorf("cannot execute %q: %w", name, exec.ErrNotFound)
}

// readTable returns the first MiB of a file such as /etc/passwd, or "" if the image does not have it.
func readTable(name string) string {
	_, f, err := rootfs.OpenRegular(name)
	if err != nil {
		return ""
	}
	defer f.Close()                                    //nolint:errcheck // Nothing is written through this handle.
	_ = f.SetReadDeadline(time.Now().Add(time.Second)) // Set a deadline: it may be a symlink to a blocking file in /proc.
	text, _ := io.ReadAll(io.LimitReader(f, 1<<20))
	return string(text)
}
