package stackpods

import (
	"reflect"
	"strings"
	"testing"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/skipinit"
)

func TestARevisionOfMountedFilesReplacesOnlyThePodsThatMountThem(t *testing.T) {
	build := func(revision string) map[string]Workload {
		in := shop()
		in.Workspace.Stack.Volumes = []steading.Volume{{Name: "files", Synced: true}}
		in.Workspace.Stack.Services[1].Mounts = []steading.Mount{{Path: "/app", Volume: "files", SubPath: "project", Revision: revision}}
		v, err := Build(in)
		if err != nil {
			t.Fatal(err)
		}
		all := map[string]Workload{}
		for _, w := range v.Workloads {
			all[w.Service] = w
		}
		return all
	}
	before, after := build(""), build("2")
	for _, name := range []string{"db", names.SyncService} {
		if before[name].Name == "" || !reflect.DeepEqual(before[name], after[name]) {
			t.Errorf("%s is missing, or restarts", name)
		}
	}
	was, is := before["migrate"], after["migrate"]
	if reflect.DeepEqual(was.Spec.Template, is.Spec.Template) || reflect.DeepEqual(was.Settings, is.Settings) {
		t.Error("migrate does not run again")
	}
	if key := skipinit.AnnotationPreparation; was.Spec.Template.Annotations[key] != is.Spec.Template.Annotations[key] {
		t.Error("migrate could not start quickly")
	}
	if plan := strings.Join(is.Spec.Template.Spec.InitContainers[1].Command, " "); !strings.Contains(plan, `"sent":[{"volume":"/.steading/volume-files","subPath":"project"}]`) {
		t.Errorf("migrate does not wait for its files: %s", plan)
	}
}
