//go:build node && long

package forge

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/runtime"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/steading-dev/steading/apis/forgejo/v1alpha1"
	"github.com/steading-dev/steading/providers/forgejo/api"
	"github.com/steading-dev/steading/providers/forgejo/runnerobjects"
	"github.com/steading-dev/steading/test/harness/hosts"
	"github.com/steading-dev/steading/test/harness/timeout"
)

func TestTheGuestBootsRunsOneJobAndPowersOff(t *testing.T) {
	machine, err := hosts.NewGuest(t.Context(), func(line string) { t.Log(line) }, t.TempDir(), strings.TrimPrefix(server.URL, "https://"))
	must(t, err)
	booted := filepath.Join(machine.Root(), "etc/.updated") // As in an image that booted a minute ago.
	must(t, os.WriteFile(booted, nil, 0o600))
	must(t, os.Chtimes(booted, time.Time{}, time.Now().Add(-time.Minute)))
	if out, err := exec.CommandContext(t.Context(), "../../../package/images/guest/install.sh", machine.Root(), program).CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	repository, c := push(t, "booted", `on: push
jobs:
  first:
    runs-on: debian
    steps:
    - run: git clone "https://x:${{ github.token }}@${GITHUB_SERVER_URL#https://}/$GITHUB_REPOSITORY" . && test -d .gitea
    - run: test "$(id -un)@$(uname -n)" = runner@guest
    - run: test "$(stat -c '%U %a' /run/steading-disc/runner.json)" = 'runner 400'
  second: {needs: first, runs-on: debian, steps: [{run: "true"}]}
`)
	mg, r, disc := register(t, c, "debian")
	must(t, os.Chmod(filepath.Join(disc, "runner.json"), 0o644)) // A Secret's files have this mode, so the guest must restrict it.
	bootUntilOff := func(t *testing.T) {
		ctx, cancel := context.WithTimeout(t.Context(), timeout.Start)
		defer cancel()
		must(t, machine.Run(ctx, t.Output(), discLabel(t, mg), disc))
	}

	bootUntilOff(t)
	wantConclusion(t, repository, "success")
	if _, err := c.Runner(t.Context(), r.ID); !errors.Is(err, api.ErrGone) {
		t.Fatalf("after its job the runner is not gone: %v", err)
	}
	t.Run("WithASpentCredential", bootUntilOff)
	if jobs := queue(t, c, nil); len(jobs) != 1 || jobs[0].Name != "second" || jobs[0].Status != api.JobWaiting {
		t.Errorf("the queue is %+v, want the second job to wait for a runner of its own", jobs)
	}
}

func TestAStockGuestBootsAsARunnerWithCloudInit(t *testing.T) {
	machine, err := hosts.NewGuest(t.Context(), func(line string) { t.Log(line) }, t.TempDir(), strings.TrimPrefix(server.URL, "https://"))
	must(t, err)
	// The guest reaches only the git server, so the runner's URL refers to a file, and no package is installed.
	binary, err := os.ReadFile(program)
	must(t, err)
	must(t, os.WriteFile(filepath.Join(machine.Root(), "gitea-runner-amd64"), binary, 0o600))
	sum := fmt.Sprintf("%x", sha256.Sum256(binary))
	userData, err := exec.CommandContext(t.Context(), "../../../package/images/guest/cloud-init.sh", "debian", "file:///gitea-runner-amd64", sum).Output()
	must(t, err)
	must(t, machine.UseCloudInit(t.Context(), userData))
	repository, c := push(t, "stock", `on: push
jobs:
  only:
    runs-on: stock
    steps:
    - run: test "$(id -un)@$(uname -n)" = runner@guest
`)
	mg, _, disc := register(t, c, "stock")
	ctx, cancel := context.WithTimeout(t.Context(), timeout.Start)
	defer cancel()
	must(t, machine.Run(ctx, t.Output(), discLabel(t, mg), disc))
	wantConclusion(t, repository, "success")
}

// discLabel returns the disc label that the runner's VirtualMachine requests from KubeVirt.
func discLabel(t *testing.T, mg *v1alpha1.RunnerInstance) string {
	t.Helper()
	mg.Spec.ForProvider.Config.VM.Template.Raw = []byte(`{"spec": {"template": {"spec": {"domain": {"devices": {}}}}}}`)
	o, err := runnerobjects.Of(mg, "")
	must(t, err)
	fields, err := runtime.DefaultUnstructuredConverter.ToUnstructured(o)
	must(t, err)
	var vm kubevirtv1.VirtualMachine
	must(t, runtime.DefaultUnstructuredConverter.FromUnstructured(fields, &vm))
	return vm.Spec.Template.Spec.Volumes[0].Secret.VolumeLabel
}
