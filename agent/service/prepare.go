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
	"github.com/steading-dev/steading/agent/volumeusage"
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

// Run executes the plan. It runs as root in the service's image. If the image has VOLUMEs that the pod does not mount, Run reports them and
// does nothing else.
func (p Plan) Run(ctx context.Context, pod Pod) (report imagevolumes.Report, err error) {
	image := imagevolumes.Job{Mounts: pod.Mounts, Log: pod.Log}
	if p.Kept != nil {
		if missing := image.Unmounted(*p.Kept); len(missing) > 0 {
			return imagevolumes.Report{Missing: missing}, nil
		}
	}
	cloned := filepath.Join(pod.Home, OwnFolder, "cloned")
	if err := p.announceClone(cloned); err != nil {
		return report, err
	}
	report.Outdated, err = p.prepareVolumes(ctx, image)
	if err != nil {
		return report, err
	}
	if p.Clone != "" {
		_, _ = fmt.Fprintln(pod.Log, "waiting for the clone")
		if err := until(ctx, func() bool { return fileEquals(cloned, p.Clone) || isReadOnly(cloned) }); err != nil {
			return report, err
		}
	}
	if err := pod.DNS.Await(ctx, p.Wait, pod.Log); err != nil {
		return report, err
	}
	return report, p.awaitAliases(ctx, pod)
}

// announceClone writes the marker file for which the services that mount the clone wait.
func (p Plan) announceClone(marker string) error {
	if p.Cloned == "" || fileEquals(marker, p.Cloned) || isReadOnly(marker) {
		return nil
	}
	if err := os.MkdirAll(filepath.Dir(marker), 0o755); err != nil { //nolint:gosec // Subdirectories may belong to any user.
		return err
	}
	// Overwrite the file before truncating it, so that an existing marker needs no new block.
	f, err := os.OpenFile(marker, os.O_WRONLY|os.O_CREATE, 0o600) //nolint:gosec // The agent chooses this path.
	if err != nil {
		return err
	}
	_, err = f.WriteString(p.Cloned)
	return errors.Join(err, f.Truncate(int64(len(p.Cloned))), f.Close())
}

// isReadOnly reports whether a marker file exists on a read-only volume, where neither the marker nor the clone can change.
func isReadOnly(marker string) bool { return volumeusage.Measure([]string{marker})[marker].ReadOnly }

// prepareVolumes fills and updates the volumes. It returns a message about the directories that could not be updated.
func (p Plan) prepareVolumes(ctx context.Context, image imagevolumes.Job) (outdated string, _ error) {
	arrived := func() bool {
		return !slices.ContainsFunc(p.Sent, func(s Sent) bool { return !filesync.Arrived(s.Volume, s.SubPath) })
	}
	if !arrived() {
		_, _ = fmt.Fprintln(image.Log, "waiting for the project's files from kubectl steading up or kubectl steading sync")
		if err := until(ctx, arrived); err != nil {
			return "", err
		}
	}
	var steps []func() error
	for _, f := range p.Fill {
		steps = append(steps, func() error { return image.Fill(f) })
	}
	for _, f := range p.Follow {
		steps = append(steps, func() error { return image.Follow(f) })
	}
	for _, d := range p.Deliver {
		steps = append(steps, func() error { return d.Run(image.Log) })
	}
	var notes []string
	for _, step := range steps {
		switch err := step(); {
		case errors.As(err, new(imagevolumes.OutdatedError)):
			_, _ = fmt.Fprintln(image.Log, err)
			notes = append(notes, err.Error())
		case err != nil:
			return "", err
		}
	}
	return strings.Join(notes, "; "), nil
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
