package variablegroup

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

func TestExpandReversesReplace(t *testing.T) {
	from := &steading.KeyReference{Key: "group"}
	g := Group{"A": []byte("a=b\nc"), "C": []byte("$(STEADING_SECRET_C)")}
	env := []steading.ServiceVariable{{Name: "A", From: from}, {Name: "B", Value: "b"}, {Name: "C", From: from}, {Name: "D"}, {Name: "AFTER"}}
	replaced := g.Replace(env, from)
	if len(replaced) != len(env)-1 {
		t.Errorf("two variables are not replaced by one entry: %+v", replaced)
	}
	expanded, values := Expand(replaced, func(steading.KeyReference) []byte { return g.Encode() })
	if diff := cmp.Diff(env, expanded) + cmp.Diff(g, values); diff != "" {
		t.Error(diff)
	}
}

func TestAnEntryOverridesItsGroup(t *testing.T) {
	g := Group{"A": []byte("grouped")}
	env := []steading.ServiceVariable{{Name: g.EntryName(), From: &steading.KeyReference{}}, {Name: "A", Value: "own"}}
	expanded, values := Expand(env, func(steading.KeyReference) []byte { return g.Encode() })
	if diff := cmp.Diff(env[1:], expanded) + cmp.Diff(Group{}, values); diff != "" {
		t.Error(diff)
	}
}

func TestAnInvalidGroupIsNotExpanded(t *testing.T) {
	env := []steading.ServiceVariable{{Name: Group{}.EntryName(), From: &steading.KeyReference{}}}
	for _, data := range []string{"", "A=a", "A=a\x00B\x00", "A B=a\x00"} {
		expanded, _ := Expand(env, func(steading.KeyReference) []byte { return []byte(data) })
		if diff := cmp.Diff(env, expanded); diff != "" {
			t.Errorf("%q: %s", data, diff)
		}
	}
}

func TestTheEntryShowsMissingVariables(t *testing.T) {
	groupOf := func(names string) Group {
		g := Group{}
		for name := range strings.FieldsSeq(names) {
			g[name] = []byte(names)
		}
		return g
	}
	entry := steading.ServiceVariable{Name: groupOf("B A").EntryName()}
	for names, want := range map[string]bool{"A B": false, "A B C": false, "A": true, "A C": true, "": true} {
		if got := groupOf(names).IsMissingVariablesOf(entry); got != want {
			t.Errorf("%q: %t, want %t", names, got, want)
		}
	}
}

func TestOnlyRepeatedVariablesAreExempt(t *testing.T) {
	var r Repeats
	r.Add(Group{"A": []byte("same"), "B": []byte("1")})
	r.Add(Group{"A": []byte("same"), "B": []byte("2")})
	if got := r.Exempt(); got != len("Asame") {
		t.Errorf("%d bytes are exempt, want those of one variable", got)
	}
	for range 2 {
		r.Add(Group{"LARGE": make([]byte, mostRepeatedBytes)})
	}
	if got := r.Exempt(); got != mostRepeatedBytes {
		t.Errorf("%d bytes are exempt, want the maximum", got)
	}
}
