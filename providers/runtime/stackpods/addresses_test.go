package stackpods

import (
	"encoding/json"
	"reflect"
	"strings"
	"testing"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

func TestAnAddressRestartsOnlyTheContainersThatReferToIt(t *testing.T) {
	in := shop()
	in.Workspace.Runtime.Env = []steading.Variable{{Name: "API", Value: "$(STEADING_URL_API)/v1 $(STEADING_URL_GONE)"}}
	in.Settings = map[string]Settings{"migrate": {Variables: map[string][]byte{"BACK": []byte("$(STEADING_URL_API)/done")}}}
	build := func(addresses map[string]string) []Workload {
		in.Addresses = addresses
		v, err := Build(in)
		if err != nil {
			t.Fatal(err)
		}
		return v.Workloads
	}
	before, after := build(nil), build(map[string]string{"STEADING_URL_API": "https://api.example.com"})
	for i, w := range after {
		if same := reflect.DeepEqual(w.Spec, before[i].Spec); same != (w.Service == "db") {
			t.Errorf("the pod of %s stays the same: %t", w.Name, same)
		}
		if raw, err := json.Marshal(w.Spec); err != nil || !strings.Contains(string(raw), "acme-devops-addresses") {
			t.Errorf("%s does not get the addresses: %v", w.Name, err)
		}
	}
	if got := string(after[1].Settings["env.BACK"]); got != "https://api.example.com/done" {
		t.Errorf("the secret variable is %q", got)
	}
	env := after[2].Spec.Template.Spec.Containers[0].Env
	if got := env[len(env)-1].Value; got != "https://api.example.com/v1 $$(STEADING_URL_GONE)" {
		t.Errorf("the variable is %q", got)
	}
	if !reflect.DeepEqual(build(nil), before) {
		t.Error("building has changed its input")
	}
}
