package stackpods

import (
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/agent/filesync"
	"github.com/steading-dev/steading/agent/imagevolumes"
	"github.com/steading-dev/steading/agent/service"
	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/skipinit"
)

func TestTheInitContainerCopiesTheProjectsFilesIntoWritableMounts(t *testing.T) {
	in := shop()
	in.Workspace.Stack.Volumes = []steading.Volume{{Name: names.MountsVolume}}
	db := &in.Workspace.Stack.Services[0]
	db.Mounts = []steading.Mount{
		{Path: "/app", Volume: names.MountsVolume, SubPath: "project", FollowsImage: true},
		{Path: "/app/pages", Volume: names.MountsVolume, SubPath: "project/pages"},
	}
	db.Files = []steading.File{{Path: "/.steading-mounts/app/pages/start", Content: "welcome"}, {Path: "/app/.env", Content: "A=1"}}
	v, err := Build(in)
	if err != nil {
		t.Fatal(err)
	}
	w := v.Workloads[slices.IndexFunc(v.Workloads, func(w Workload) bool { return w.Service == db.Name })]
	spec := w.Spec.Template.Spec
	prepare := spec.InitContainers[slices.IndexFunc(spec.InitContainers, func(c corev1.Container) bool { return c.Name == imagevolumes.Container })]
	plan, err := service.Parse[service.Plan](prepare.Command[len(prepare.Command)-1])
	if err != nil {
		t.Fatal(err)
	}
	const volume = "/.steading/volume-steading-mounts"
	want := []filesync.Delivery{
		{Volume: volume, SubPath: "project", From: "/app", Container: db.Name, Covered: []filesync.MountPoint{{Path: "pages"}, {Path: ".env", File: true}}},
		{Volume: volume, SubPath: "project/pages", From: "/.steading-mounts/app/pages", Container: db.Name},
	}
	if diff := cmp.Diff(want, plan.Deliver); diff != "" {
		t.Error(diff)
	}
	has := func(c corev1.Container, at string) bool {
		return slices.ContainsFunc(c.VolumeMounts, func(m corev1.VolumeMount) bool { return m.MountPath == at })
	}
	if main := spec.Containers[0]; !has(prepare, volume) || !has(prepare, db.Files[0].Path) || has(main, db.Files[0].Path) || !has(main, db.Files[1].Path) {
		t.Errorf("the init container mounts %v, and the service %v", prepare.VolumeMounts, main.VolumeMounts)
	}
	if !strings.Contains(w.Annotations[skipinit.AnnotationObstacle], "writable bind mount") {
		t.Error("a quick start could skip the copy")
	}
}
