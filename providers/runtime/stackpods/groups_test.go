package stackpods

import (
	"reflect"
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/variablegroup"
)

func TestAGroupGivesTheSamePodsAsSingleVariables(t *testing.T) {
	secret := steading.VariablesFrom{Kind: "Secret", Name: "shop"}
	from := func(key string) *steading.KeyReference {
		return &steading.KeyReference{VariablesFrom: secret, Key: key}
	}
	g := variablegroup.Group{"A": []byte("a"), "D": []byte("d")}
	data := map[string][]byte{"a": g["A"], "c": []byte("c"), "d": g["D"], "group": g.Encode()}
	build := func(env []steading.ServiceVariable) ([]Workload, error) {
		in := shop()
		db := &in.Workspace.Stack.Services[0]
		db.Env = env
		db.Ready = &steading.ReadyCheck{Command: []string{"ping", "$(C)"}}
		settings, problem := SettingsOf(steading.Container{Service: *db}, map[steading.VariablesFrom]Object{secret: {Data: data}})
		in.Settings = map[string]Settings{db.Name: settings}
		v, err := Build(in)
		if err != nil {
			t.Fatal(err)
		}
		return v.Workloads, problem
	}
	single := []steading.ServiceVariable{{Name: "A", From: from("a")}, {Name: "B", Value: "b"}, {Name: "C", From: from("c")}, {Name: "D", From: from("d")}}
	grouped := g.Replace(single, from("group"))
	want, _ := build(single)
	if got, problem := build(grouped); problem != nil || !reflect.DeepEqual(got, want) {
		t.Errorf("the workloads differ (%v):\n%+v\nwant:\n%+v", problem, got, want)
	}

	data["group"] = []byte("A=edited by hand")
	got, problem := build(grouped)
	if problem == nil || !strings.Contains(problem.Error(), "is not a group of variables") {
		t.Errorf("an invalid group: %v", problem)
	}
	isRequired := slices.ContainsFunc(got[0].Spec.Template.Spec.Containers[0].Env, func(v corev1.EnvVar) bool { return v.Name == g.EntryName() })
	if _, exists := got[0].Settings["env."+g.EntryName()]; exists || !isRequired {
		t.Error("the container can start without its variables")
	}
}
