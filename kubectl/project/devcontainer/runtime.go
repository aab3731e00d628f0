package devcontainer

import (
	"cmp"
	"fmt"
	"maps"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"k8s.io/utils/ptr"

	"github.com/steading-dev/steading/agent/process"
	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/shellword"
	"github.com/steading-dev/steading/kubectl/project/compose"
)

// maxVariables is the maximum number of variables of a claim's runtime. Additional ones are stored in the Secret.
const maxVariables = 64

// A translation is a runtime under construction.
type translation struct {
	*Plan
	stack   *compose.Stack
	runtime *steading.Runtime
	// secret holds the environment variables that are stored in the Secret instead of in the claim.
	secret map[string]string
	// preamble is shell code that is prepended to each lifecycle command. localPreamble is true if it contains values of the caller's
	// environment variables.
	preamble      string
	localPreamble bool
}

// Apply sets the stack's runtime from the dev container, or completes the runtime from the compose file. A non-empty image overrides the
// file's image.
func (p *Plan) Apply(stack *compose.Stack, image string) {
	if stack.Spec.Runtime == nil {
		stack.Spec.Runtime = &steading.Runtime{Image: p.text(p.Image)}
	}
	t := &translation{Plan: p, stack: stack, runtime: stack.Spec.Runtime, secret: map[string]string{}}
	t.runtime.Image = cmp.Or(image, t.runtime.Image)
	for _, step := range []func(){t.source, t.process, t.user, t.variables, t.mounts, t.runArgs} {
		step()
	}
	if !p.options.SkipCommands {
		t.commands()
	}
	t.otherKeys()
	for _, name := range slices.Sorted(maps.Keys(t.secret)) {
		stack.SetRuntimeSecret(name, t.secret[name])
	}
}

func (t *translation) addFinding(verdict compose.Outcome, key, format string, args ...any) {
	t.stack.Report.Add(verdict, filepath.Base(t.Path), key, fmt.Sprintf(format, args...))
}

func (t *translation) source() {
	const key = "workspaceFolder"
	t.runtime.WorkingDir, t.runtime.Home = t.Folder, &steading.HomeVolume{Path: t.home}
	if t.root != t.wanted {
		t.addFinding(compose.Changed, key, "the repository is at %s, not at %s", t.root, t.wanted)
	}
	const copied = "the dev container gets a copy of this directory, without .git, .env and git-ignored files. "
	switch {
	case t.copies() && t.OnMachine:
		t.addFinding(compose.Changed, key, copied+`On a machine, the copy is never updated, so a later "up" does not deliver your edits`)
	case t.copies():
		t.addFinding(compose.Changed, key, copied+`The next "up" applies your local edits, except to files that were also edited in the environment`)
	case t.OnMachine:
		t.addFinding(compose.Refused, key, "an environment on a machine cannot clone the repository: pass --copy to send this directory once, or choose a cluster with --on")
	default:
		t.clone(key)
	}
}

func (t *translation) clone(key string) {
	repository := &steading.Repository{URL: t.origin.url, Ref: t.origin.ref}
	t.stack.Spec.Repository = repository
	if t.options.Secret != "" {
		repository.SecretRef = &steading.LocalSecretReference{Name: t.options.Secret}
	} else if overSSH.MatchString(repository.URL) {
		t.addFinding(compose.Refused, key, "cloning %s needs an SSH key: pass the key's Secret with --repository-secret, or send this directory with --copy", repository.URL)
	}
	if t.origin.unpushed {
		t.addFinding(compose.Changed, key, "the dev container gets a clone of %s, without changes that you have not pushed; pass --copy to send this directory instead", repository.URL)
	}
	if t.mounted {
		t.runtime.Mounts = append(t.runtime.Mounts, steading.Mount{Path: t.root, Source: "."})
		t.preamble = "cd " + shellword.QuoteIfNeeded(t.Folder) + " || exit; "
	}
}

func (t *translation) overridesCommand() bool { return ptr.Deref(t.OverrideCommand, t.Project == nil) }

func (t *translation) process() {
	if t.overridesCommand() {
		t.runtime.Command, t.runtime.Args = process.IdleCommand(), nil
	}
	if ptr.Deref(t.Init, false) {
		t.runtime.Init = t.Init
	}
}

var variableName = regexp.MustCompile(`^[A-Za-z_][A-Za-z0-9_.-]{0,127}$`)

func (t *translation) variables() {
	for _, name := range slices.Sorted(maps.Keys(t.ContainerEnv)) {
		t.variable("containerEnv", name, string(t.ContainerEnv[name]))
	}
	for _, name := range slices.Sorted(maps.Keys(t.RemoteEnv)) {
		if value := t.RemoteEnv[name]; value != nil {
			t.variable("remoteEnv", name, string(*value))
		} else {
			t.addFinding(compose.Changed, "remoteEnv", "the value null does not unset %.40s", name)
		}
	}
}

func (t *translation) variable(key, name, written string) {
	value, local := t.expand(written)
	if local {
		t.addFinding(compose.Changed, key, "%s takes its value from this computer, so the value is stored in a Secret", name)
	}
	switch {
	case !variableName.MatchString(name), strings.HasPrefix(name, "STEADING_"):
		t.addFinding(compose.Refused, key, "%.40q is not a valid variable name: use letters, digits and _, and do not begin with STEADING_", name)
	case strings.Contains(written, "${containerEnv:") && shellName.MatchString(name):
		t.preamble, t.localPreamble = t.preamble+name+"="+inShell(value)+"; export "+name+"; ", t.localPreamble || local
		t.addFinding(compose.Changed, key, "%s refers to the image's variables, so it is set only for the lifecycle commands; for shells, set it with ENV in a Dockerfile", name)
	case local, compose.LooksSecret(name, value), len(value) > longestWord, len(t.runtime.Env) >= maxVariables:
		t.secret[name] = value
	default:
		delete(t.secret, name)
		t.runtime.Env = slices.DeleteFunc(t.runtime.Env, func(v steading.Variable) bool { return v.Name == name })
		t.runtime.Env = append(t.runtime.Env, steading.Variable{Name: name, Value: value})
	}
}

func (t *translation) mounts() {
	// Drop the volumes inside the source tree, such as for node_modules. Their paths are persisted with the source tree anyway, and a mount
	// there would obstruct the git clone.
	t.runtime.Mounts = slices.DeleteFunc(t.runtime.Mounts, func(m steading.Mount) bool {
		shared := slices.ContainsFunc(t.stack.Spec.Services, func(s steading.Service) bool {
			return slices.ContainsFunc(s.Mounts, func(o steading.Mount) bool { return o.Volume == m.Volume })
		})
		return m.Volume != "" && !shared && (within(m.Path, t.root) || m.Path == t.home)
	})
	t.stack.Spec.Volumes = slices.DeleteFunc(t.stack.Spec.Volumes, func(v steading.Volume) bool {
		return !slices.ContainsFunc(append(slices.Clone(t.stack.Spec.Services), steading.Service{Links: t.runtime.Links}), func(s steading.Service) bool {
			return slices.ContainsFunc(s.Mounts, func(m steading.Mount) bool { return m.Volume == v.Name })
		})
	})
	for _, m := range t.Mounts {
		switch source, target := t.text(m.Source), strings.TrimSuffix(t.text(m.Target), "/"); {
		case m.Type == "bind":
			t.addFinding(compose.Changed, "mounts", "%s is not mounted: an environment cannot access this computer's files", target)
		case within(target, t.home), within(target, t.root): // No volume is needed: these paths are already persisted.
		case slices.ContainsFunc(t.runtime.Mounts, func(o steading.Mount) bool { return o.Path == target }):
		case !strings.HasPrefix(target, "/"):
			t.addFinding(compose.Refused, "mounts", "%q is not an absolute path: correct the mount's target", target)
		case m.Type == "tmpfs":
			t.addFinding(compose.Changed, "mounts", "%s is an ordinary directory, which is emptied when the environment stops", target)
		default:
			volume := steading.Volume{Name: names.ComposeVolume(cmp.Or(source, target))}
			t.runtime.Mounts = append(t.runtime.Mounts, steading.Mount{Path: target, Volume: volume.Name, ReadOnly: m.readOnly})
			if !slices.ContainsFunc(t.stack.Spec.Volumes, func(v steading.Volume) bool { return v.Name == volume.Name }) {
				t.stack.Spec.Volumes = append(t.stack.Spec.Volumes, volume)
			}
		}
	}
}
