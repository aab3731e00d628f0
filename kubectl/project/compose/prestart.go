package compose

import (
	"cmp"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/generatedsecrets"
)

const preStartKey = "pre_start"

// preStartVariable is the name of an environment variable that holds a digest of the service and its pre_start hooks, so that a change to
// any of them runs all hooks again.
const preStartVariable = "COMPOSE_PRE_START_DIGEST"

// ownHookKeys lists the keys in which a pre_start hook may differ from its service. The key networks is allowed because it has no effect:
// all services share one network.
var ownHookKeys = []string{"command", "entrypoint", "env_file", "environment", "image", "init", "networks", "user", "working_dir"}

// preStart returns a one-off service for each pre_start hook, and makes s depend on their completion. The hooks run in order, after the
// dependencies of s. Call it after the rest of s has been translated.
func (s *service) preStart() (tasks []steading.Service) {
	if len(s.in.PreStart) == 0 {
		return nil
	}
	if s.in.Name == s.options.Runtime {
		s.refuse(preStartKey, "a dev container does not support this hook: move its command to postCreateCommand in devcontainer.json")
		return nil
	}
	for i, hook := range s.in.PreStart {
		task := s.taskOf(i, hook)
		if i > 0 {
			task.DependsOn = append(task.DependsOn, steading.Dependency{Service: tasks[i-1].Name, Until: steading.UntilCompleted})
		}
		tasks = append(tasks, task)
	}
	digested := s.out
	digested.Stores = nil                                                  // Stores do not affect the pod.
	all, _ := json.Marshal(append([]steading.Service{digested}, tasks...)) //nolint:errchkjson // An API type always encodes as JSON.
	digest := steading.ServiceVariable{Name: preStartVariable, Value: fmt.Sprintf("%.8x", sha256.Sum256(all))}
	for i, task := range tasks {
		tasks[i].Env = append(tasks[i].Env, digest)
		s.out.DependsOn = append(s.out.DependsOn, steading.Dependency{Service: task.Name, Until: steading.UntilCompleted, Restart: !s.out.Once})
	}
	s.changed(preStartKey, "each hook becomes a service, such as %s, that runs once for each change and not at each start", tasks[0].Name)
	return tasks
}

// taskOf translates one pre_start hook into a one-off service. compose-go has already copied the service's keys into the hook, except for
// volumes.
func (s *service) taskOf(index int, hook types.PreStartHook) steading.Service {
	s.checkHookKeys(index, hook)
	of := s.out.DeepCopy()
	task := &service{translation: s.translation, in: types.ServiceConfig{Name: s.in.Name, ContainerSpec: hook.ContainerSpec}, out: steading.Service{
		Image: of.Image, Once: true, Retries: new(int32(0)), Files: of.Files, Share: steading.ShareSmall, CPU: of.CPU, Memory: of.Memory, ShmSize: of.ShmSize,
		Links: steading.Links{Mounts: of.Mounts, DependsOn: of.DependsOn}, Common: steading.Common{ExtraHosts: of.ExtraHosts},
	}}
	task.out.Name = names.ComposeService(fmt.Sprintf("%s-pre-start-%d", s.out.Name, index), func(name string) bool { return s.hosts[name] != "" })
	s.hosts[task.out.Name] = s.in.Name
	if s.in.NetworkMode != "" {
		task.out.Localhost = of.Localhost
	}
	for i := range task.out.DependsOn {
		task.out.DependsOn[i].Restart = false
	}
	if cmp.Or(hook.Image, s.in.Image) != s.in.Image {
		task.useOwnImage(index)
	}
	if slices.Contains(s.Pulled, s.out.Name) {
		s.Pulled = append(s.Pulled, task.out.Name)
	}
	task.inheritVariables(s)
	task.command()
	task.process()
	task.knownCommand()
	task.limits()
	return task.out
}

func (s *service) checkHookKeys(index int, hook types.PreStartHook) {
	own, inherited := reflect.ValueOf(hook.ContainerSpec), s.in.ContainerSpec
	inherited.Volumes = nil
	for _, field := range reflect.VisibleFields(own.Type()) {
		key, _, _ := strings.Cut(field.Tag.Get("json"), ",")
		value := own.FieldByIndex(field.Index)
		same := reflect.DeepEqual(value.Interface(), reflect.ValueOf(inherited).FieldByIndex(field.Index).Interface())
		if !same && slices.Contains(keysOf(hook.ContainerSpec), key) && !slices.Contains(ownHookKeys, key) {
			s.refuse(preStartKey, "hook %d cannot have its own %s: set that key on the service, or move the hook to a separate service and depend on it "+
				"with service_completed_successfully", index, key)
		}
	}
}

// useOwnImage configures a pre_start hook to run its own image instead of its service's image.
func (s *service) useOwnImage(index int) {
	_, built := s.project.builderOf(s.in)
	inImage := slices.ContainsFunc(s.project.binds[s.in.Name], func(b bind) bool { return b.kind == bindSource })
	switch {
	case built:
		s.refuse(preStartKey, "hook %d uses an image that this project builds: remove the hook's image key to use the service's image, or make the hook a service", index)
	case inImage:
		s.refuse(preStartKey, "hook %d needs a bind mount whose files are copied into the service's image: remove the hook's image key to use the service's image", index)
	}
	s.out.Image = s.in.Image
	s.checkImage()
	for i := range s.out.Mounts {
		s.out.Mounts[i].FollowsImage = false
	}
}

// inheritVariables sets the environment variables of a pre_start hook. It reuses the entry of the hook's service if the value is the same,
// and otherwise stores the value in the Secret.
func (s *service) inheritVariables(of *service) {
	for _, name := range slices.Sorted(maps.Keys(s.in.Environment)) {
		i := slices.IndexFunc(of.out.Env, func(v steading.ServiceVariable) bool { return v.Name == name })
		switch value := s.in.Environment[name]; {
		case generatedsecrets.IsVariable(name): // The name is reserved.
		case value == nil:
			s.unsetVariable(name)
		case i >= 0 && reflect.DeepEqual(value, of.in.Environment[name]):
			s.out.Env = append(s.out.Env, *of.out.Env[i].DeepCopy())
		case !variableName.MatchString(name):
			s.refuse(preStartKey, "%q is not a valid variable name: use letters, digits, _, . and -", name[:min(len(name), 20)])
		default:
			s.addSecretVariable(name, *value)
		}
	}
}
