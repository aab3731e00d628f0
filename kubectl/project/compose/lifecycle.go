package compose

import (
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// Limits of a service's postStart and preStop hooks. They are repeated here because package apis defines them only in kubebuilder markers.
const maxLifecycleHooks, maxWordsOfHook, maxWordOfHook = 8, 32, 4096

// lifecycle translates post_start and pre_stop.
func (s *service) lifecycle() {
	if s.out.Once {
		if len(s.in.PostStart) > 0 {
			s.refuse("post_start", "a service that runs once cannot have hooks: add the hook's command to the service's command, or set x-steading: {once: false}")
		}
		if len(s.in.PreStop) > 0 {
			s.changed("pre_stop", "the hook does not run in a service that runs once")
		}
		return
	}
	s.out.PostStart = s.lifecycleHooks("post_start", s.in.PostStart)
	s.out.PreStop = s.lifecycleHooks("pre_stop", s.in.PreStop)
	if len(s.out.PreStop) > 0 {
		s.changed("pre_stop", "the hook may run for up to stop_grace_period, and the service is stopped even if the hook fails")
	}
}

func (s *service) lifecycleHooks(key string, hooks []types.ServiceHook) (all []steading.LifecycleHook) {
	if len(hooks) > maxLifecycleHooks {
		s.refuse(key, "the service has %d hooks, but the maximum is %d: combine them in a script", len(hooks), maxLifecycleHooks)
	}
	for i, hook := range hooks {
		out := steading.LifecycleHook{User: strings.TrimSuffix(hook.User, ":"), WorkingDir: hook.WorkingDir}
		out.Command = s.words(fmt.Sprintf("%s_%d", key, i), hook.Command, maxWordOfHook)
		out.Env = s.hookVariables(key, i, hook.Environment)
		switch {
		case len(hook.Command) == 0, len(hook.Command) > maxWordsOfHook, len(out.Env) > maxWordsOfHook:
			s.refuse(key, "a hook needs a command, and may have at most %d arguments and %[1]d variables: move the rest into a script", maxWordsOfHook)
		case out.User != "" && !IsUser(out.User):
			s.refuse(key, "%q is not a valid user: write a name or a number, such as root or 1000:1000", out.User)
		case out.WorkingDir != "" && !path.IsAbs(out.WorkingDir):
			s.refuse(key, "the hook's working_dir is relative: write an absolute path")
		}
		if hook.Privileged {
			s.changed(key, "the hook runs without additional privileges")
		}
		if out.User != "" && s.out.User == "" {
			s.changed(key, "the hook can switch to user %s only if the image runs as root; otherwise, set the service's \"user\" key to the image's user", out.User)
		}
		all = append(all, out)
	}
	return all
}

// hookVariables returns a hook's variables as NAME=VALUE. The values go into the Secret, since any of them may be a password.
func (s *service) hookVariables(key string, hook int, variables types.MappingWithEquals) (all []string) {
	for i, name := range slices.Sorted(maps.Keys(variables)) {
		switch value := variables[name]; {
		case value == nil:
		case !variableName.MatchString(name):
			s.refuse(key, "%q is not a valid variable name: use letters, digits, _, . and -", name[:min(len(name), 20)])
		case s.in.Name == s.options.Runtime:
			s.refuse(key, "a dev container's hook cannot have its own variables: move %s to the service's \"environment\" key", name)
		default:
			hidden := fmt.Sprintf("COMPOSE_%s_%d_ENV_%d", strings.ToUpper(key), hook, i)
			s.addSecretVariable(hidden, *value)
			all = append(all, name+"=$("+hidden+")")
		}
	}
	return all
}
