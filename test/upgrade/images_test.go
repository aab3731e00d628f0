//go:build node

package upgrade

import (
	"archive/tar"
	"bytes"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-containerregistry/pkg/name"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/mutate"
	"github.com/google/go-containerregistry/pkg/v1/remote"
	"github.com/google/go-containerregistry/pkg/v1/static"
	"github.com/google/go-containerregistry/pkg/v1/types"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/skipinit"
	"github.com/steading-dev/steading/test/harness"
)

// ownImages is the scenario of environments with their own image. They are keyed by the directory that they persist.
type ownImages map[string]*steading.Environment

const (
	// writeFiles is a script that creates a private file, an executable, a symlink and a directory in the directory $0.
	writeFiles = `cd "$0" && mkdir -p .ssh empty && echo key >.ssh/id && chmod 600 .ssh/id && echo mine >run && chmod 755 run && ln -s run link`
	// listFiles is a script that prints the files from writeFiles, with their modes, owners and content.
	listFiles = `cd "$0" && stat -c '%N %a %u' .ssh/id run link && cat .ssh/id link && test -d empty && touch empty/new && rm empty/new`
)

func newOwnImages() ownImages {
	return ownImages{"/home/steading": harness.Environment("globex", "default"), "/srv": harness.Environment("globex", "path")}
}

// create runs an image as user 1000, with the default home and with home.path, and writes files there.
func (all ownImages) create(t *testing.T, _ version) {
	image := pushWithUser(t)
	for _, e := range all {
		e.Spec.Version, e.Spec.Size = "", steading.MustResources("300m", "256Mi", "2Gi")
		e.Spec.Runtime = &steading.Runtime{Image: image, Command: []string{"sh", "-c", "trap exit TERM; sleep 86400 & wait"}}
	}
	all["/srv"].Spec.Runtime.Home = &steading.HomeVolume{Path: "/srv"}
	awaitTenant(t, "globex")
	for _, e := range all {
		create(t, e)
	}
	for home, e := range all {
		suite.WaitFor(t, e, "ready", harness.Ready)
		shell(t, e.Name, runtime, writeFiles, home)
	}
}

// check does nothing, because the comparison of the [stored] state is sufficient.
func (ownImages) check(*testing.T, version) {}

// pushWithUser pushes a BusyBox image that runs as user 1000. The image's file /srv/run has the same name as a file that the user writes.
func pushWithUser(t *testing.T) string {
	t.Helper()
	tag, err := name.NewTag(suite.Registry.Host()+"/local/busybox:1", name.Insecure)
	must(t, err)
	image, err := remote.Image(tag, remote.WithContext(t.Context()))
	must(t, err)
	var files bytes.Buffer
	w := tar.NewWriter(&files)
	must(t, errors.Join(w.WriteHeader(&tar.Header{Name: "srv/run", Mode: 0o644}), w.Close()))
	image, err = mutate.AppendLayers(image, static.NewLayer(files.Bytes(), types.DockerUncompressedLayer))
	must(t, err)
	image, err = mutate.Config(image, v1.Config{User: "1000:1000", Cmd: []string{"sh"}, Env: []string{"PATH=/bin"}})
	must(t, err)
	tag = tag.Tag("user")
	must(t, remote.Write(tag, image, remote.WithContext(t.Context())))
	return tag.String()
}

// change stops and starts the environments. They then run on this version of the runtime chart, with their files.
func (all ownImages) change(t *testing.T, ours version) {
	before := map[string]string{}
	for home, e := range all {
		before[home] = shell(t, e.Name, runtime, listFiles, home)
	}
	restart(t, slices.Collect(maps.Values(all))...)
	for home, e := range all {
		awaitChart(t, "globex-"+e.Name, ours)
		if after := shell(t, e.Name, runtime, listFiles, home); after != before[home] || !strings.Contains(after, "mine") {
			t.Errorf("%s held\n%s\nand now holds\n%s", home, before[home], after)
		}
	}
}

// restart stops all environments, and then starts them.
func restart(t *testing.T, all ...*steading.Environment) {
	t.Helper()
	for _, state := range []steading.EnvironmentState{steading.StateStopped, steading.StateRunning} {
		for _, e := range all {
			harness.Change(t, &suite, e, func(e *steading.Environment) { e.Spec.State = state })
		}
		for _, e := range all {
			suite.WaitFor(t, e, string(state), func(e *steading.Environment) bool {
				return harness.Ready(e) && string(e.Status.Power) == string(state)
			})
		}
	}
}

// awaitChart waits until an environment's namespace has only pods of a version's runtime chart.
func awaitChart(t *testing.T, namespace string, v version) {
	t.Helper()
	harness.Eventually(t, namespace+" runs on "+v.Chart.Tagged(), func(context.Context) error {
		var agents []string // The agent's image is tagged with the chart's version.
		for _, p := range list(t, suite.Admin, &corev1.PodList{}, client.InNamespace(namespace)).Items {
			if p.Status.Phase != corev1.PodRunning {
				return fmt.Errorf("pod %s is %s", p.Name, p.Status.Phase)
			}
			for _, c := range p.Spec.InitContainers {
				if strings.HasPrefix(c.Image, v.Agent.Repository) {
					agents = append(agents, c.Image)
				}
			}
		}
		for _, d := range list(t, suite.Admin, &appsv1.DeploymentList{}, client.InNamespace(namespace)).Items {
			if skipinit.Undo(&d) && strings.Contains(fmt.Sprint(d.Spec.Template.Spec.InitContainers), v.Agent.Tagged()) { // A quick start.
				agents = append(agents, v.Agent.Tagged())
			}
		}
		if !slices.Equal(slices.Compact(agents), []string{v.Agent.Tagged()}) {
			return fmt.Errorf("its agents are %q", agents)
		}
		return nil
	})
}
