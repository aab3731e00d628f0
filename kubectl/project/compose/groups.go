package compose

import (
	"bytes"
	"encoding/json"
	"maps"
	"slices"
	"unicode/utf8"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/databases/serverconfig"
	"github.com/steading-dev/steading/internal/datagaps"
	"github.com/steading-dev/steading/internal/variablegroup"
)

// leastGrouped is the size of the smallest group. Fewer entries cost little, and are easier to read in the claim.
const leastGrouped = 10

// findGroups fills s.Groups.
func (s *Stack) findGroups() {
	for _, service := range s.Spec.Services {
		g, isReadFromClaim := variablegroup.Group{}, readFromClaim(service)
		for _, v := range variablegroup.Groupable(service.Env) {
			if v.From == nil || isReadFromClaim(v.Name) {
				continue
			}
			if value := s.Secret[v.From.Key]; utf8.Valid(value) && !slices.Contains(value, 0) {
				g[v.Name] = value
			}
		}
		if len(g) >= leastGrouped {
			s.Groups[service.Name] = g
		}
	}
}

// readFromClaim returns a function that reports whether a variable needs its own entry, because a reader of the claim looks it up by name.
// That is the case if another field of the service mentions the variable, or if backups depend on it.
func readFromClaim(s steading.Service) func(name string) bool {
	s.Env = nil
	s.Image = ""                 // The groups must be the same before and after a build.
	fields, _ := json.Marshal(s) //nolint:errchkjson // An API type always encodes as JSON.
	return func(name string) bool {
		return bytes.Contains(fields, []byte(name)) || serverconfig.Reads(name) || len(s.Stores) > 0 && datagaps.IsLoginVariable(name)
	}
}

// GroupVariables adds all groups to s.Secret, and replaces the variables of the named services with their groups. stored is as for
// [Stack.VersionSecretKeys], which must not be called afterwards.
func (s *Stack) GroupVariables(services []string, stored map[string][]byte) {
	for name, g := range s.Groups {
		data := g.Encode()
		from := s.storeInSecret(s.versionedKey(stored, names.ComposeGroupKey(name), data), data)
		i := slices.IndexFunc(s.Spec.Services, func(service steading.Service) bool { return service.Name == name })
		if i >= 0 && slices.Contains(services, name) {
			s.Spec.Services[i].Env = g.Replace(s.Spec.Services[i].Env, from)
		}
	}
}

// grouped returns a copy of the stack's spec and Secret in which all groups are used, and the number of bytes of that Secret that do not
// count toward its limit.
func (s *Stack) grouped() (_ *Stack, exempt int) {
	all := &Stack{Spec: *s.Spec.DeepCopy(), Secret: maps.Clone(s.Secret), Groups: s.Groups, environment: s.environment}
	all.GroupVariables(slices.Collect(maps.Keys(s.Groups)), nil)
	all.DropUnused(all.Spec)
	var repeats variablegroup.Repeats
	for _, g := range s.Groups {
		repeats.Add(g)
	}
	return all, repeats.Exempt()
}
