//go:build node

package node

import (
	"archive/tar"
	"bytes"
	"context"
	"fmt"
	"strings"
	"testing"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"github.com/google/go-containerregistry/pkg/name"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/mutate"
	"github.com/google/go-containerregistry/pkg/v1/remote"
	"github.com/google/go-containerregistry/pkg/v1/static"
	"github.com/google/go-containerregistry/pkg/v1/types"
	"k8s.io/apimachinery/pkg/api/resource"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/test/harness"
)

// imagesAsUnderDocker live at the same time in the tenant like.
func imagesAsUnderDocker(t *testing.T) {
	suite.NewTenant(t, "like", steading.TenantSpec{})
	if err := suite.Registry.PushBusybox(t.Context(), func(line string) { t.Log(line) }); err != nil {
		t.Fatal(err)
	}
	for name, test := range map[string]func(*testing.T, *steading.Environment){
		"data": keepsVolumesAndFollowsTheImage, "moved": findsAVolumeThatTheRegistryHides, "server": isReadyWhenItAnswers,
		"setup": setsUpBeforeItIsReady,
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			e := harness.Environment("like", name)
			e.Spec.Version, e.Spec.Size = "", steading.MustResources("300m", "128Mi", "2Gi")
			test(t, e)
		})
	}
}

// pushDev pushes BusyBox with the user dev, whose home has a tool and settings of this version, and with VOLUMEs.
func pushDev(t *testing.T, repository, version string, volumes ...string) string {
	t.Helper()
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	parse := func(image string) name.Reference {
		ref, err := name.ParseReference(suite.Registry.Host()+"/"+image, name.Insecure)
		check(err)
		return ref
	}
	layer := &bytes.Buffer{}
	w := tar.NewWriter(layer)
	for _, f := range [][2]string{
		{"etc/passwd", "root:x:0:0::/root:/bin/sh\ndev:x:1000:1000::/home/dev:/bin/sh\n"},
		{"home/dev/"}, {"home/dev/tool", version}, {"home/dev/settings", version}, {"home/dev/db/"}, {"data/"}, {"data/seed", version},
	} {
		check(w.WriteHeader(&tar.Header{Name: f[0], Mode: 0o755, Uid: 1000, Gid: 1000, Size: int64(len(f[1]))}))
		_, err := w.Write([]byte(f[1]))
		check(err)
	}
	check(w.Close())
	config := v1.Config{User: "dev", Cmd: []string{"sh"}, Env: []string{"PATH=/bin"}, Volumes: map[string]struct{}{}}
	for _, volume := range volumes {
		config.Volumes[volume] = struct{}{}
	}
	image, err := remote.Image(parse("local/busybox:1"), remote.WithContext(t.Context()))
	check(err)
	image, err = mutate.AppendLayers(image, static.NewLayer(layer.Bytes(), types.DockerUncompressedLayer))
	check(err)
	image, err = mutate.Config(image, config)
	check(err)
	ref := parse("library/" + repository)
	check(remote.Write(ref, image, remote.WithContext(t.Context())))
	return ref.String()
}

func shell(t *testing.T, e *steading.Environment, script string) (string, error) {
	out, err := kubectlIn(t, e, "exec", "deployment/like-devops", "--", "sh", "-c", script).Output()
	return strings.Join(strings.Fields(string(out)), " "), err
}

func wantOutput(t *testing.T, e *steading.Environment, script, want string) {
	t.Helper()
	harness.Eventually(t, script+" prints "+want, func(context.Context) error {
		if have, err := shell(t, e, script); have != want {
			return fmt.Errorf("it prints %q: %w", have, err)
		}
		return nil
	})
}

func has(condition xpv2.ConditionType, reason xpv2.ConditionReason) func(*steading.Environment) bool {
	return func(e *steading.Environment) bool { return e.Status.GetCondition(condition).Reason == reason }
}

func stopAndStart(t *testing.T, e *steading.Environment) {
	t.Helper()
	for _, state := range []steading.EnvironmentState{steading.StateStopped, steading.StateRunning} {
		harness.Change(t, &suite, e, func(e *steading.Environment) { e.Spec.State = state })
		suite.WaitFor(t, e, string(state), func(e *steading.Environment) bool { return harness.Ready(e) && string(e.Status.Power) == string(state) })
	}
}

func keepsVolumesAndFollowsTheImage(t *testing.T, e *steading.Environment) {
	// A stop that waited for the image's shell to be killed would outlast the test's patience.
	e.Spec.Runtime = &steading.Runtime{Image: pushDev(t, "dev:1", "1", "/data", "/home/dev/db"), StopTimeoutSeconds: 600}
	suite.Create(t, e)
	suite.WaitFor(t, e, "naming the line that keeps the home", messageHas("spec.runtime.home.path: /home/dev"))
	wantOutput(t, e, "echo a >/data/row; echo b >/home/dev/db/row; cat /data/seed", "1")

	harness.Change(t, &suite, e, func(e *steading.Environment) { e.Spec.Runtime.Home = &steading.HomeVolume{Path: "/home/dev"} })
	suite.WaitFor(t, e, "keeping all", has(steading.ConditionDataKept, steading.ReasonKept))
	wantOutput(t, e, "cd; cat /data/row db/row tool; echo; stat -c '%u %a' .", "a b 1 1000 755")
	const worker = `trap "sleep 2; echo saved >work; exit" TERM; echo unsaved >work; while :; do sleep 1; done`
	wantOutput(t, e, "cd; echo mine >settings; setsid sh -c '"+worker+"' >/dev/null 2>&1 & until [ -s work ]; do sleep 1; done; cat work", "unsaved")

	second := pushDev(t, "dev:2", "2", "/data", "/home/dev/db")
	harness.Change(t, &suite, e, func(e *steading.Environment) { e.Spec.Runtime.Image = second })
	suite.WaitFor(t, e, "at version 2", func(e *steading.Environment) bool { return e.Status.DeployedVersion == "2" })
	wantOutput(t, e, "cd; cat /data/row db/row settings work tool /data/seed", "a b mine saved 21")
}

// The node keeps running the image that it has, after its tag has moved to one without a VOLUME.
func findsAVolumeThatTheRegistryHides(t *testing.T, e *steading.Environment) {
	first := e.DeepCopy()
	first.Name, first.Spec.Runtime = "puller", &steading.Runtime{Image: pushDev(t, "moved:1", "1", "/data")}
	suite.Create(t, first)
	suite.WaitFor(t, first, "ready", harness.Ready)

	e.Spec.Runtime = &steading.Runtime{Image: pushDev(t, "moved:1", "1")}
	suite.Create(t, e)
	suite.WaitFor(t, e, "ready", harness.Ready)
	wantOutput(t, e, "echo a >/data/row; grep -c ' /data ' /proc/self/mountinfo", "1")
	stopAndStart(t, e)
	wantOutput(t, e, "cat /data/row", "a")
}

func isReadyWhenItAnswers(t *testing.T, e *steading.Environment) {
	e.Spec.Runtime = &steading.Runtime{
		Image: pushDev(t, "server:1", "1"), Command: []string{"sleep", "99999"}, StopTimeoutSeconds: 600, ShmSize: new(resource.MustParse("96Mi")),
		Ports: []steading.Port{{Name: "web", Port: 8080}, {Name: "debug", Port: 9229}}, Ready: &steading.ReadyCheck{Path: "/tool", WithinSeconds: 1},
	}
	suite.Create(t, e)
	suite.WaitFor(t, e, "failing its check", messageHas("does not pass (GET /tool on port 8080)"))
	wantOutput(t, e, "httpd -p 8080 -h /home/dev </dev/null >/dev/null 2>&1; df -k /dev/shm | grep -c 98304", "1")
	suite.WaitFor(t, e, "ready", harness.Ready)
	suite.WaitFor(t, e, "naming the silent port", messageHas("nothing listens on port 9229 (debug)"))
	wantOutput(t, e, "httpd -p 9229 </dev/null >/dev/null 2>&1; (true &); sleep 1; cat /proc/[0-9]*/stat | grep -c ') Z '", "0")
	suite.WaitFor(t, e, "listening", has(steading.ConditionListening, steading.ReasonListening))
	harness.Change(t, &suite, e, func(e *steading.Environment) { e.Spec.State = steading.StateStopped })
	suite.WaitFor(t, e, "stopped", func(e *steading.Environment) bool { return e.Status.Power == steading.PowerStopped })
}
