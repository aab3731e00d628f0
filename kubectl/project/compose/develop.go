package compose

import (
	"bytes"
	"cmp"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"
	"github.com/moby/patternmatcher/ignorefile"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/project/syncdir"
)

// A Reaction is the action that a develop.watch rule takes in addition to syncing files.
type Reaction int

// Reactions to an edit.
const (
	Restart Reaction = iota + 1
	Exec
	Rebuild
)

var reactions = map[types.WatchAction]Reaction{
	types.WatchActionRestart: Restart, types.WatchActionSyncRestart: Restart, types.WatchActionSyncExec: Exec, types.WatchActionRebuild: Rebuild,
}

// A Trigger describes a develop.watch rule that restarts, runs a command or rebuilds when a file changes.
type Trigger struct {
	// Service is the service's name in the claim.
	Service  string
	Reaction Reaction
	// Command is the command for [Exec].
	Command []string
	// Source describes the watched files. Sent is true if they are also synced. Otherwise Source.To is only a label, and not a real path on
	// the synced volume.
	Source syncdir.Source
	Sent   bool
}

// develop translates develop.watch. At each target it mounts a directory of the synced volume that merges the synced files with the
// image's, so that the synced files outlive the container.
func (s *service) develop() {
	if s.in.Develop == nil {
		return
	}
	if !s.project.binding.Synced {
		s.changed("develop", "has no effect here, since no files are sent")
		return
	}
	// Sort outer targets first, because their mounts contain the inner targets.
	rules := slices.SortedStableFunc(slices.Values(s.in.Develop.Watch), func(a, b types.Trigger) int { return cmp.Compare(len(s.targetOf(a)), len(s.targetOf(b))) })
	for _, rule := range rules {
		t := Trigger{Service: s.out.Name, Reaction: reactions[rule.Action], Command: rule.Exec.Command, Source: s.watched(rule)}
		switch {
		case s.onVolume(rule.Path) == "":
			s.changed("develop", "%s is outside the repository, and is not watched", s.project.displayPath(rule.Path))
			continue
		case sendsFiles(rule):
			if t.Sent = s.sendWatched(&t.Source, s.targetOf(rule)); !t.Sent {
				continue
			}
		default:
			t.Source.To = "rule-" + strconv.Itoa(len(s.sync().Triggers))
		}
		if hook := rule.Exec; hook.User != "" || hook.WorkingDir != "" || hook.Privileged || len(hook.Environment) > 0 {
			s.changed("develop", "the \"exec\" command runs with the service's own user, working directory and variables")
		}
		if t.Reaction != 0 {
			s.sync().Triggers = append(s.sync().Triggers, t)
		}
	}
}

// isWatchTarget reports whether an anonymous volume is mounted at the target of a develop.watch rule that syncs files. The rule's mount
// then replaces the volume, and also persists what is written there. It returns false if the volume already exists in the environment, or
// if other services may share it through volumes_from.
func (s *service) isWatchTarget(mount types.ServiceVolumeConfig) bool {
	binding := s.project.binding
	shared := slices.ContainsFunc(s.project.running(), func(other types.ServiceConfig) bool { return len(other.VolumesFrom) > 0 })
	if s.in.Develop == nil || !binding.Synced || shared || slices.Contains(binding.Volumes, names.ComposeVolume(mount.Source)) {
		return false
	}
	return slices.ContainsFunc(s.in.Develop.Watch, func(rule types.Trigger) bool {
		return sendsFiles(rule) && s.onVolume(rule.Path) != "" && s.targetOf(rule) == mount.Target
	})
}

func sendsFiles(rule types.Trigger) bool {
	return strings.HasPrefix(string(rule.Action), string(types.WatchActionSync))
}

func (s *service) targetOf(rule types.Trigger) string {
	if path.IsAbs(rule.Target) {
		return path.Clean(rule.Target)
	}
	return path.Join(s.in.WorkingDir, rule.Target)
}

func (s *service) watched(rule types.Trigger) syncdir.Source {
	local := resolved(rule.Path)
	return syncdir.Source{
		Local: local, Named: true, OverImage: true,
		Ignore: s.matcher(s.in.Name, "develop", append(s.dockerIgnores(local), rule.Ignore...)), Include: s.matcher(s.in.Name, "develop", rule.Include),
	}
}

// dockerIgnores returns the patterns of the build's .dockerignore, rewritten relative to a directory in the build context.
func (s *service) dockerIgnores(local string) (patterns []string) {
	if s.in.Build == nil {
		return nil
	}
	within, err := filepath.Rel(resolved(s.in.Build.Context), local)
	if err != nil || !filepath.IsLocal(within) {
		return nil
	}
	all, _ := ignorefile.ReadAll(bytes.NewReader(readRegular(filepath.Join(s.in.Build.Context, ".dockerignore")))) // The build reports an unreadable file.
	for _, written := range all {
		pattern := strings.TrimPrefix(written, "!")
		if rest, ok := strings.CutPrefix(pattern, filepath.ToSlash(within)+"/"); ok {
			patterns = append(patterns, written[:len(written)-len(pattern)]+rest)
		} else if within == "." || strings.HasPrefix(pattern, "**/") {
			patterns = append(patterns, written)
		}
	}
	return patterns
}

// sendWatched sets source.To to the path on the synced volume, and mounts that path at target if needed. It reports whether the service
// will see the synced files at target.
func (s *service) sendWatched(source *syncdir.Source, target string) bool {
	if !mountPath.MatchString(target) {
		s.changed("develop", "nothing is sent to %q: write the absolute path of a directory or file as the target", target)
		return false
	}
	if isFile(source.Local) && filepath.Base(source.Local) != path.Base(target) && path.Ext(target) == "" && path.Ext(source.Local) != "" {
		s.changed("develop", "%s is synced as the file %s; if the target is a directory, append the file name to it", s.project.displayPath(source.Local), target)
	}
	source.To = path.Join(servicesFolder, s.in.Name, target)
	var outer steading.Mount
	for _, m := range s.out.Mounts {
		if below(target, m.Path) && len(m.Path) > len(outer.Path) {
			outer = m
		}
	}
	reached := outer.SubPath + target[len(outer.Path):]
	switch synced := outer.Volume == names.ProjectVolume; {
	case outer.Path == "" && s.free("develop", target):
		s.mountSynced("develop", steading.Mount{Path: target, SubPath: source.To, FollowsImage: !isFile(source.Local)})
	case synced && reached == source.To:
	case synced && reached == s.onVolume(source.Local): // A bind mount already provides these files.
		source.To = reached
		return true
	default:
		s.changed("develop", "nothing is sent to %s, because it belongs to another mount. The rule has no effect, and its \"exec\" command does not run; use a bind mount for that path", target)
		return false
	}
	s.Sync.Add(*source)
	return true
}
