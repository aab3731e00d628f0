package main

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/test/bench/figures"
	"github.com/steading-dev/steading/test/harness"
)

type buildsOptions struct {
	Rounds int `name:"builds-rounds" default:"5" help:"How often an image is built again."`
	Files  int `name:"builds-files" default:"50000" help:"How many files the larger context has."`
}

// builtFile is a Dockerfile with a step that depends on the source, as a compile step would.
const builtFile = "FROM IMAGE\nCOPY src /src\nCOPY main /main\nRUN sha256sum /main >/sum\n"

// buildOnly is an up command line that builds and pushes the images, and writes no claim.
const buildOnly = "up stack/NAME --cpu 1 --memory 1Gi --storage 5Gi --build --dry-run=client"

var sentFiles = regexp.MustCompile(`sent (\d+) of \d+ files`)

func (o *options) measureBuilds(ctx context.Context, r *figures.Run) error {
	if o.Builds.Rounds < 1 || o.Builds.Files < 100 {
		return errors.New("cannot measure builds: give at least one round and 100 files")
	}
	return o.withStackTools(ctx, onlyBuilds, func(t stackTools) (err error) {
		if err := t.allowBuilds(ctx); err != nil {
			return err
		}
		b := &figures.Builds{Circumstances: t.circumstances, Rounds: o.Builds.Rounds}
		b.Small, err = t.measureRebuilds(ctx, 100, b.Rounds)
		if err != nil {
			return err
		}
		b.Large, err = t.measureRebuilds(ctx, o.Builds.Files, b.Rounds)
		if err != nil {
			return err
		}
		b.Machine.LoadAtEnd = loadAverage()
		r.Builds = b
		return nil
	})
}

// allowBuilds allows in-cluster builds for the tenant, and waits until the provider has the new settings.
func (t stackTools) allowBuilds(ctx context.Context) error {
	admin, err := harness.Client(t.platform.Plane.Config())
	if err := errors.Join(err, t.platform.AllowBuilds(ctx, stackTenant), t.platform.StartBuilds(ctx)); err != nil {
		return err
	}
	return eventually(ctx, "the tenant may build", func(ctx context.Context) (bool, error) {
		home := &runtimev1.Home{}
		err := admin.Get(ctx, client.ObjectKey{Namespace: names.SystemNamespace, Name: names.Home(stackTenant)}, home)
		return home.Spec.ForProvider.Settings.Builds != nil, err
	})
}

// measureRebuilds changes one file, and runs the same up with the in-cluster builder and with docker. The first round only fills their
// caches.
func (t stackTools) measureRebuilds(ctx context.Context, files, rounds int) (figures.Rebuilds, error) {
	folder, project := filepath.Join(t.platform.Plane.Dir(), "built"+strconv.Itoa(files)), sourceFiles(files)
	project["compose.yaml"] = "services: {app: {build: .}}"
	project["Dockerfile"] = strings.ReplaceAll(builtFile, "IMAGE", t.image)
	if err := writeFiles(folder, project); err != nil {
		return figures.Rebuilds{}, err
	}
	// Let docker use its own BuildKit, which also caches the build context. The docker client that came with the daemon can use BuildKit
	// without buildx.
	tool := &stackTool{program: t.ours.program, env: slices.Concat(t.ours.env, []string{"DOCKER_BUILDKIT=1", "PATH=/usr/bin"})}
	measured, took := figures.Rebuilds{Files: files}, map[string][]time.Duration{}
	for round := range rounds + 1 {
		for _, builder := range []string{"cluster", "docker"} {
			if err := writeFiles(folder, map[string]string{"main": builder + strconv.Itoa(round)}); err != nil {
				return measured, err
			}
			began := time.Now()
			said, err := tool.command(ctx, folder, buildOnly+" --platform linux/"+runtime.GOARCH+" --builder "+builder).CombinedOutput()
			if err != nil {
				return measured, fmt.Errorf("cannot build by %s: %w: %s", builder, err, said)
			}
			took[builder] = append(took[builder], time.Since(began))
			say("%s: %d files are built and pushed after %.2fs", builder, files, time.Since(began).Seconds())
			if found := sentFiles.FindSubmatch(said); found != nil {
				measured.Sent, _ = strconv.Atoi(string(found[1])) // The match contains only digits.
			}
		}
	}
	measured.Took = figures.LatencyOf(0, took["cluster"][1:], took["docker"][1:])
	return measured, nil
}
