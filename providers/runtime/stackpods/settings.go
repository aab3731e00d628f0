package stackpods

import (
	"bytes"
	"fmt"
	"maps"
	"slices"
	"strings"
	"unicode/utf8"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/validation"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/variablegroup"
	"github.com/steading-dev/steading/providers/internal/tenantrefs"
)

// An Object holds the UID and data of one of the tenant's Secrets or ConfigMaps.
type Object struct {
	UID  types.UID
	Data map[string][]byte
}

// Settings holds the data that one container takes from the tenant's Secrets and ConfigMaps.
type Settings struct {
	// Variables are keyed by name, and Files by path.
	Variables, Files map[string][]byte
	// Env replaces the container's env. It is nil unless the container has a group of variables.
	Env []steading.ServiceVariable
	// Version is a digest of Variables and Files. It is salted with the objects' UIDs, so that users who see it cannot use it to guess a
	// password.
	Version string
}

// Bytes returns the total size of the settings.
func (s Settings) Bytes() (n int) {
	for _, data := range []map[string][]byte{s.Variables, s.Files} {
		for key, value := range data {
			n += len(key) + len(value)
		}
	}
	return n
}

// SettingsOf selects a container's settings from the existing objects. On error, it still returns all the settings that it found.
func SettingsOf(s steading.Container, objects map[steading.VariablesFrom]Object) (_ Settings, problem error) {
	found := Settings{Variables: map[string][]byte{}, Files: map[string][]byte{}}
	who := "service " + s.Name
	if s.IsRuntime() {
		who = "spec.runtime"
	}
	refuse := func(format string, args ...any) {
		if problem == nil {
			problem = fmt.Errorf("%s: %s", who, fmt.Sprintf(format, args...))
		}
	}
	var salt []types.UID
	for _, from := range s.References() {
		o, exists := objects[from]
		if salt = append(salt, o.UID); !exists {
			refuse("there is no %s %s in the tenant's namespace: create it, or correct the name"+tenantrefs.KustomizeHint, from.Kind, from.Name)
		}
	}
	pick := func(into map[string][]byte, name string, from *steading.KeyReference) {
		if from == nil {
			return
		}
		if value, ok := objects[from.VariablesFrom].Data[from.Key]; ok {
			into[name] = value
		} else {
			refuse("%s %s has no key %s: add it, or correct the name", from.Kind, from.Name, from.Key)
		}
	}
	for _, from := range s.EnvFrom {
		maps.Copy(found.Variables, objects[from].Data)
	}
	env, grouped := variablegroup.Expand(s.Env, func(from steading.KeyReference) []byte { return objects[from.VariablesFrom].Data[from.Key] })
	if slices.ContainsFunc(s.Env, steading.ServiceVariable.IsGroup) {
		found.Env = env
	}
	for _, v := range env {
		delete(found.Variables, v.Name)
		pick(found.Variables, v.Name, v.From)
		if v.IsGroup() {
			refuse("key %s of %s %s is not a group of variables: run kubectl steading up again", v.From.Key, v.From.Kind, v.From.Name)
		}
	}
	maps.Copy(found.Variables, grouped)
	for _, f := range s.Files {
		pick(found.Files, f.Path, f.From)
	}
	for _, name := range slices.Sorted(maps.Keys(found.Variables)) {
		switch value := found.Variables[name]; {
		case !utf8.Valid(value) || bytes.IndexByte(value, 0) >= 0:
			refuse("the value of %s is binary and cannot be used as an environment variable: encode it, or mount it as a file", name)
		case len(validation.IsEnvVarName(name)) > 0 || strings.HasPrefix(name, "STEADING_") || len(name) > longestVariable:
			refuse("key %s of envFrom is not a valid environment variable name: rename it", name)
		default:
			continue
		}
		delete(found.Variables, name)
	}
	found.Version = Digest(salt, found.Variables, found.Files)
	return found, problem
}

const longestVariable = 128
