package compose

import (
	"bytes"
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/variablegroup"
)

// A Stack is the result of translating a project.
type Stack struct {
	// Spec contains the services, the volumes, and the runtime if there is one.
	Spec steading.EnvironmentSpec
	// Secret holds the values that the services refer to. The caller stores them in the Secret named by [names.ComposeSecret].
	Secret map[string][]byte
	// Groups holds the variables that [Stack.GroupVariables] can store in one key, by the service's name in the claim.
	Groups map[string]variablegroup.Group
	// RuntimeSecret holds the runtime's secret variables. The caller stores them in the Secret named by [names.ComposeRuntimeSecret].
	RuntimeSecret map[string][]byte
	// Names maps each compose service name to its name in the claim.
	Names  map[string]string
	Report Report
	// Sync is nil unless a service mounts the project's folder, or has develop.watch.
	Sync *Sync
	// Pulled are the containers whose pull_policy requests the newest image of their tag.
	Pulled []string
	// Entrypoints are the services whose command is an entrypoint without arguments.
	Entrypoints []string
	// VolumeNames maps the key of each volume in the compose file to its name under docker, without the project's prefix. It omits the
	// volumes whose name differs from the one in [Binding.VolumeNames].
	VolumeNames map[string]string
	// BackupFiles is the value for spec.backup.files. It is nil if the compose files do not state one.
	BackupFiles *bool
	// Dumps describes the choice of a recipe for each known database, by the service's name in the claim.
	Dumps map[string]Dump

	environment string
	// revision is the lowest revision for a new key of Secret.
	revision int
}

// NewStack returns an empty stack for an environment.
func NewStack(environment string) *Stack {
	return &Stack{
		environment: environment, Secret: map[string][]byte{}, RuntimeSecret: map[string][]byte{}, Names: map[string]string{}, VolumeNames: map[string]string{},
		Dumps: map[string]Dump{}, Groups: map[string]variablegroup.Group{},
	}
}

// SetRuntimeSecret sets an environment variable of the runtime, and stores its value in RuntimeSecret instead of in the claim. Spec.Runtime
// must not be nil.
func (s *Stack) SetRuntimeSecret(name, value string) {
	s.RuntimeSecret[name] = []byte(value)
	r, from := s.Spec.Runtime, steading.VariablesFrom{Kind: "Secret", Name: names.ComposeRuntimeSecret(s.environment)}
	r.Env = slices.DeleteFunc(r.Env, func(v steading.Variable) bool { return v.Name == name })
	if !slices.Contains(r.EnvFrom, from) {
		r.EnvFrom = append(r.EnvFrom, from)
	}
}

// storeInSecret stores a value in the Secret, and returns a reference to it.
func (s *Stack) storeInSecret(key string, value []byte) *steading.KeyReference {
	s.Secret[key] = value
	return &steading.KeyReference{VariablesFrom: steading.VariablesFrom{Kind: "Secret", Name: names.ComposeSecret(s.environment)}, Key: key}
}

// DropUnused removes the keys of s.Secret that spec does not refer to.
func (s *Stack) DropUnused(spec steading.EnvironmentSpec) {
	used := map[string]bool{}
	for _, reference := range References(spec, names.ComposeSecret(s.environment)) {
		used[reference.Key] = true
	}
	maps.DeleteFunc(s.Secret, func(key string, _ []byte) bool { return !used[key] })
}

// VersionSecretKeys renames the keys in s.Secret so that none overwrites a different value in stored, the Secret's current data. A changed
// value thus gets a new key, which changes the claim like any other edit. The affected services restart once, the CLI can wait for the
// change, and a rollback still finds the old value.
//
// A new key is numbered with the time. A counter would repeat after its keys were deleted, while the claims in backups still refer to them.
func (s *Stack) VersionSecretKeys(stored map[string][]byte, now time.Time) {
	s.revision = int(now.Unix())
	renamed, secret := map[string]string{}, map[string][]byte{}
	for key, value := range s.Secret {
		renamed[key] = s.versionedKey(stored, key, value)
		secret[renamed[key]] = value
	}
	s.Secret = secret
	for _, reference := range References(s.Spec, names.ComposeSecret(s.environment)) {
		reference.Key = renamed[reference.Key]
	}
}

// versionedKey returns the revision of key that already stores the value, or else a new revision.
func (s *Stack) versionedKey(stored map[string][]byte, key string, value []byte) string {
	var found string
	next := s.revision
	for candidate, data := range stored {
		if !names.IsComposeRevision(candidate, key) {
			continue
		}
		revision, _ := strconv.Atoi(strings.TrimSuffix(candidate, "."+key)) // Revision 0 has no number.
		next = max(next, revision+1)
		if bytes.Equal(data, value) && (found == "" || candidate < found) {
			found = candidate
		}
	}
	return cmp.Or(found, names.ComposeRevision(key, next))
}

// References returns the containers' references to the keys of a Secret.
func References(spec steading.EnvironmentSpec, secret string) []*steading.KeyReference {
	var all []*steading.KeyReference
	for _, s := range spec.Containers() {
		for _, v := range s.Env {
			all = append(all, v.From)
		}
		for _, f := range s.Files {
			all = append(all, f.From)
		}
	}
	return slices.DeleteFunc(all, func(r *steading.KeyReference) bool { return r == nil || r.Kind != "Secret" || r.Name != secret })
}

func sizeOf(data map[string][]byte) (size int) {
	for key, value := range data {
		size += len(key) + len(value)
	}
	return size
}
