package volumehealth

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"path"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/agent"
	"github.com/steading-dev/steading/agent/volumeusage"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/internal/diskspace"
)

// A site is a container in which volumes can be measured.
type site struct {
	container string
	// agent is the path of the in-pod agent, or "" if the container has none, as in a component.
	agent string
	// paths maps the name of each PersistentVolumeClaim that the container mounts to its mount points.
	paths map[string][]string
	// failures counts the consecutive rounds in which the site was needed and gave no result.
	failures int
}

// After maxFailures, a site is tried only in every retryEvery-th round. An image without stat, or the agent of an earlier release, would
// otherwise cause a failed exec each minute.
const maxFailures, retryEvery = 3, 15

// sitesOf returns the containers of a pod that mount PersistentVolumeClaims.
func sitesOf(pod *corev1.Pod) (all []*site) {
	claims := map[string]string{}
	for _, v := range pod.Spec.Volumes {
		if v.PersistentVolumeClaim != nil {
			claims[v.Name] = v.PersistentVolumeClaim.ClaimName
		}
	}
	for _, c := range slices.Concat(pod.Spec.Containers, pod.Spec.InitContainers) {
		s := &site{container: c.Name, paths: map[string][]string{}}
		if pod.Labels[names.LabelService] == names.SyncService {
			s.agent = agent.PathInAgentImage
		}
		for _, m := range c.VolumeMounts {
			if m.MountPath == path.Dir(agent.Path) {
				s.agent = agent.Path
			}
			if claim := claims[m.Name]; claim != "" {
				s.paths[claim] = append(s.paths[claim], m.MountPath)
			}
		}
		if len(s.paths) > 0 {
			all = append(all, s)
		}
	}
	return all
}

// measure returns the usage of the given PersistentVolumeClaims by name. It returns nil if the measurement fails.
func (s *site) measure(ctx context.Context, exec Exec, pod *corev1.Pod, claims []string) map[string]diskspace.Usage {
	s.failures++
	if s.failures > maxFailures && s.failures%retryEvery != 0 {
		return nil
	}
	var paths []string
	for _, claim := range claims {
		paths = append(paths, s.paths[claim][0])
	}
	report, err := s.query(ctx, exec, pod, paths)
	if err != nil {
		return nil
	}
	s.failures = 0
	all := map[string]diskspace.Usage{}
	for i, claim := range claims {
		if u, found := report[paths[i]]; found {
			all[claim] = u
		}
	}
	return all
}

// statFormat prints the block size, three counts of blocks and two counts of inodes. The stat of both coreutils and BusyBox supports it.
const statFormat = "%S %b %f %a %c %d"

func (s *site) query(ctx context.Context, exec Exec, pod *corev1.Pod, paths []string) (report volumeusage.Report, _ error) {
	command := []string{s.agent, volumeusage.Command}
	if s.agent == "" {
		command = []string{"stat", "-f", "-c", statFormat}
	}
	out, err := exec(ctx, pod.Namespace, pod.Name, s.container, append(command, paths...))
	switch {
	case err != nil:
		return nil, err
	case s.agent == "":
		return parseStat(string(out), paths)
	default:
		err = json.Unmarshal(out, &report)
		return report, err
	}
}

// parseStat parses one line in statFormat for each path. The format cannot show that a file system is read-only.
func parseStat(out string, paths []string) (volumeusage.Report, error) {
	lines, report := strings.Split(strings.TrimSpace(out), "\n"), volumeusage.Report{}
	if len(lines) != len(paths) {
		return nil, errors.New("stat has not measured every path")
	}
	for i, line := range lines {
		var block, blocks, free, available, inodes, freeInodes int64
		if _, err := fmt.Sscan(line, &block, &blocks, &free, &available, &inodes, &freeInodes); err != nil {
			return nil, err
		}
		report[paths[i]] = diskspace.Usage{
			Bytes: blocks * block, FreeBytes: available * block, ReservedBytes: (free - available) * block, Inodes: inodes, FreeInodes: freeInodes,
		}
	}
	return report, nil
}
