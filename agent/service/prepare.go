//go:build linux

package service

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/steading-dev/steading/agent/filesync"
	"github.com/steading-dev/steading/agent/imagevolumes"
)

// A Pod holds the paths, DNS resolver and log that [Plan.Run] uses.
type Pod struct {
	// Home is where the home's whole volume is mounted.
	Home   string
	Mounts imagevolumes.Mounts
	Hosts  Hosts
	DNS    DNS
	Log    io.Writer
}

// Run executes the plan. It runs as root in the service's image. If the image has VOLUMEs that the pod does not mount, Run returns them and
// does nothing else.
func (p Plan) Run(ctx context.Context, pod Pod) (missing []string, _ error) {
	image := imagevolumes.Job{Mounts: pod.Mounts, Log: pod.Log}
	if p.Kept != nil {
		if missing = image.Unmounted(*p.Kept); len(missing) > 0 {
			return missing, nil
		}
	}
	cloned := filepath.Join(pod.Home, OwnFolder, "cloned")
	if p.Cloned != "" {
		if err := os.MkdirAll(filepath.Dir(cloned), 0o755); err != nil { //nolint:gosec // Subdirectories may belong to any user.
			return nil, err
		}
		if err := os.WriteFile(cloned, []byte(p.Cloned), 0o600); err != nil {
			return nil, err
		}
	}
	if err := p.prepareVolumes(ctx, image); err != nil {
		return nil, err
	}
	if p.Clone != "" {
		_, _ = fmt.Fprintln(pod.Log, "waiting for the clone")
		if err := until(ctx, func() bool { return fileEquals(cloned, p.Clone) }); err != nil {
			return nil, err
		}
	}
	if err := pod.DNS.Await(ctx, p.Wait, pod.Log); err != nil {
		return nil, err
	}
	return nil, p.awaitAliases(ctx, pod)
}

func (p Plan) prepareVolumes(ctx context.Context, image imagevolumes.Job) error {
	arrived := func() bool {
		return !slices.ContainsFunc(p.Sent, func(s Sent) bool { return !filesync.Arrived(s.Volume, s.SubPath) })
	}
	if !arrived() {
		_, _ = fmt.Fprintln(image.Log, "waiting for the project's files from kubectl steading up or kubectl steading sync")
		if err := until(ctx, arrived); err != nil {
			return err
		}
	}
	for _, f := range p.Fill {
		if err := image.Fill(f); err != nil {
			return err
		}
	}
	for _, f := range p.Follow {
		if err := image.Follow(f); err != nil {
			return err
		}
	}
	return nil
}

// awaitAliases rewrites the hosts file until it contains the aliases of all services in p.Wait. One attempt is not enough, because a busy
// DNS server may drop a query.
func (p Plan) awaitAliases(ctx context.Context, pod Pod) error {
	var failure error
	err := until(ctx, func() bool {
		failure = p.Link.WriteHosts(ctx, pod.DNS, pod.Hosts)
		written, _ := os.ReadFile(pod.Hosts.Own) // The file is missing if there are no aliases.
		return failure != nil || !slices.ContainsFunc(p.Wait, func(w Wait) bool {
			return len(p.Link.Aliases[w.Host]) > 0 && !strings.Contains(string(written), p.Link.afterAddress(w.Host))
		})
	})
	return errors.Join(failure, err)
}

func fileEquals(file, text string) bool {
	content, err := os.ReadFile(file) //nolint:gosec // The agent chooses this path.
	return err == nil && string(content) == text
}

// Filled returns the paths at which the image has files for the plan's volumes.
func (p Plan) Filled() []string {
	var paths []string
	for _, f := range p.Fill {
		paths = append(paths, f.Path)
	}
	return imagevolumes.Filled(paths)
}
