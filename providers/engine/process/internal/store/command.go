package store

import (
	"cmp"
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/steading-dev/steading/providers/engine/process/internal/wire"
)

// RawFolder returns the directory in which a raw workload, which runs on the host's file system, finds the files of its image.
func (w *Workload) RawFolder() string { return w.Runtime("files") }

// Hostname returns the hostname of a workload that has its own network.
func (w *Workload) Hostname() string { return w.ID[:12] }

// Main returns the workload's main command, merged from spec and image as docker does it.
func (w *Workload) Main() wire.Command {
	program, args := w.Spec.Command, w.Spec.Args
	if len(program) == 0 {
		program = w.Image.Config.Entrypoint
		if len(args) == 0 {
			args = w.Image.Config.Cmd
		}
	}
	all := slices.Concat(program, args)
	if w.Spec.Raw && len(all) > 0 && (len(w.Spec.Command) == 0 || !path.IsAbs(all[0])) {
		all[0] = path.Join(w.RawFolder(), all[0])
	}
	return w.Complete(wire.Command{Args: all, TTY: w.Spec.TTY})
}

// Complete returns c with the environment variables, user and working directory that it inherits from the workload and its image.
func (w *Workload) Complete(c wire.Command) wire.Command {
	image := w.Image.Config
	if w.Spec.Raw {
		image.WorkingDir = w.RawFolder()
	}
	env := map[string]string{"PATH": "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"}
	if c.TTY {
		env["TERM"] = "xterm"
	}
	for _, variable := range image.Env {
		name, value, _ := strings.Cut(variable, "=")
		env[name] = value
	}
	maps.Copy(env, w.Spec.Env)
	maps.Copy(env, c.Env)
	c.Env = env
	c.User = cmp.Or(c.User, w.Spec.User, image.User)
	c.WorkingDir = path.Join("/", cmp.Or(c.WorkingDir, w.Spec.WorkingDir, image.WorkingDir))
	return c
}
