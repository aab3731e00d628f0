// Package variablegroup stores many variables of a service in one key of a Secret, so that the claim needs one entry of env for all of them.
// The API server validates and tracks each entry in every write of the claim, the composite and the Release.
//
// The entry has a reserved name and an ordinary reference to the key. Everything that copies, prunes or authorizes keys therefore handles a
// group unchanged, and a platform that cannot expand groups refuses the name instead of omitting the variables.
package variablegroup

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// A Group holds values by variable name. No value contains a zero byte.
type Group map[string][]byte

// Encode returns NAME=VALUE and a zero byte for each variable. Nothing is escaped, so a search of the Secret's data still finds the
// references to generated secrets and URLs.
func (g Group) Encode() (data []byte) {
	for _, name := range g.names() {
		data = fmt.Appendf(data, "%s=%s\x00", name, g[name])
	}
	return data
}

var variableName = regexp.MustCompile(`^[A-Za-z_][A-Za-z0-9_.-]{0,127}$`)

// decode reverses [Group.Encode]. It returns nil for any other data.
func decode(data []byte) Group {
	data, isComplete := bytes.CutSuffix(data, []byte{0})
	if !isComplete {
		return nil
	}
	g := Group{}
	for variable := range bytes.SplitSeq(data, []byte{0}) {
		name, value, found := bytes.Cut(variable, []byte("="))
		if !found || !variableName.Match(name) {
			return nil
		}
		g[string(name)] = value
	}
	return g
}

func (g Group) names() []string { return slices.Sorted(maps.Keys(g)) }

// EntryName returns the name of the group's entry in env. It contains the number of the variables and a digest of their names, so adding or
// removing a variable changes the claim even if the key stays the same.
func (g Group) EntryName() string {
	return fmt.Sprintf("%s%d_%.4X", steading.VariableGroupPrefix, len(g), sha256.Sum256([]byte(strings.Join(g.names(), " "))))
}

// IsMissingVariablesOf reports whether the name of an entry shows that its group has a variable that g does not have. It is for users who may
// not read the Secret, and it cannot detect a missing variable if g is the larger group.
func (g Group) IsMissingVariablesOf(entry steading.ServiceVariable) bool {
	var count int
	_, err := fmt.Sscanf(entry.Name, steading.VariableGroupPrefix+"%d", &count)
	return err != nil || len(g) <= count && g.EntryName() != entry.Name
}

// Groupable returns the leading entries of env that are sorted by name. [Expand] restores the position of only these entries.
func Groupable(env []steading.ServiceVariable) []steading.ServiceVariable {
	for i := 1; i < len(env); i++ {
		if env[i].Name < env[i-1].Name {
			return env[:i]
		}
	}
	return env
}

// Replace returns env with one entry in place of the group's variables, which must be among [Groupable]. from is the key that stores the group.
func (g Group) Replace(env []steading.ServiceVariable, from *steading.KeyReference) []steading.ServiceVariable {
	sorted := Groupable(env)
	single := slices.DeleteFunc(slices.Clone(sorted), func(v steading.ServiceVariable) bool {
		_, isGrouped := g[v.Name]
		return isGrouped
	})
	return slices.Concat(single, []steading.ServiceVariable{{Name: g.EntryName(), From: from}}, env[len(sorted):])
}

// Expand reverses [Group.Replace], and also returns the values of the added entries. These entries refer to the key of their group. An entry
// of env overrides a group's variable with the same name. A group's entry remains if read does not return a group for its key.
func Expand(env []steading.ServiceVariable, read func(steading.KeyReference) []byte) (expanded []steading.ServiceVariable, values Group) {
	values = Group{}
	taken := map[string]bool{}
	for _, v := range env {
		taken[v.Name] = true
	}
	for _, v := range env {
		var g Group
		if v.IsGroup() {
			g = decode(read(*v.From))
		}
		if g == nil {
			expanded = append(expanded, v)
			continue
		}
		for name, value := range g {
			if !taken[name] {
				taken[name] = true
				values[name] = value
				expanded = append(expanded, steading.ServiceVariable{Name: name, From: v.From})
			}
		}
		slices.SortFunc(expanded, func(a, b steading.ServiceVariable) int { return cmp.Compare(a.Name, b.Name) })
	}
	return expanded, values
}
