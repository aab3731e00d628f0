//go:build node

package upgrade

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/google/go-containerregistry/pkg/name"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/mutate"
	"github.com/google/go-containerregistry/pkg/v1/remote"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	buildagent "github.com/steading-dev/steading/agent/builder"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/local"
	"github.com/steading-dev/steading/test/harness"
)

// builder is the scenario of a user's image builder, with a file in its cache. The claim, the pod and the volume are real, but it builds
// nothing. Its image has a script in place of the BuildKit daemon, because compiling BuildKit would take too long.
type builder struct{}

const builderUser, cachedFile = "max@example.com", buildagent.Mount + "/note"

var builderName = names.Builder(builderUser, "")

// useFakeBuildKit makes builders use an image with a fake BuildKit.
func useFakeBuildKit(t *testing.T) {
	t.Helper()
	script := filepath.Join(t.TempDir(), "rootlesskit")
	must(t, os.WriteFile(script, []byte("#!/bin/sh\ntrap exit TERM\nsleep 86400 & wait\n"), 0o700))
	image, err := suite.Registry.PushPrograms(t.Context(), func(line string) { t.Log(line) }, "local/fake-buildkit:1", local.Program{File: script, As: "/usr/bin/rootlesskit"})
	must(t, err)
	// Give the fake the same command as BuildKit's image, because the pod's spec depends on the image's command.
	tag, err := name.NewTag(image)
	must(t, err)
	pushed, err := remote.Image(tag)
	must(t, err)
	pushed, err = mutate.Config(pushed, v1.Config{Entrypoint: []string{"rootlesskit", "buildkitd"}, Env: []string{"PATH=/usr/bin:/bin"}})
	must(t, err)
	must(t, local.PushIndex(t.Context(), tag, pushed))
	settings := &runtimev1.ClusterProviderConfig{ObjectMeta: metav1.ObjectMeta{Name: names.DefaultProviderConfig}}
	harness.Change(t, &suite, settings, func(c *runtimev1.ClusterProviderConfig) { c.Spec.BuilderImage = image })
}

// claim returns the Environment that the release's up command creates for a build.
func (builder) claim() *steading.Environment {
	return &steading.Environment{
		ObjectMeta: metav1.ObjectMeta{Namespace: names.TenantNamespace(teamTenant), Name: builderName},
		Spec: steading.EnvironmentSpec{
			Type: steading.TypeRuntime, Builder: &steading.Builder{}, People: steading.People{Person: builderUser},
			ExpireAt: &metav1.Time{Time: time.Now().Add(30 * 24 * time.Hour)},
		},
	}
}

func (b builder) create(t *testing.T, release version) {
	create(t, b.claim())
	suite.WaitFor(t, b.claim(), "ready", harness.Ready)
	b.exec(t, release, "echo layers >"+cachedFile)
}

func (b builder) check(t *testing.T, installed version) {
	if cached := b.exec(t, installed, "cat "+cachedFile); cached != "layers\n" {
		t.Errorf("the builder's cache has %q", cached)
	}
}

// change stops and starts the builder, which then runs on this version of the runtime chart, with its cache.
func (b builder) change(t *testing.T, ours version) {
	restart(t, b.claim())
	awaitChart(t, names.EnvironmentNamespace(teamTenant, builderName), ours)
	b.check(t, ours)
}

func (builder) exec(t *testing.T, v version, script string) string {
	t.Helper()
	return v.operator.Run(t, "exec", teamTenant+"/"+builderName, "--", "sh", "-ec", script)
}
