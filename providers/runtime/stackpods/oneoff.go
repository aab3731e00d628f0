package stackpods

import (
	"path"
	"slices"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/agent/process"
	"github.com/steading-dev/steading/agent/service"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/imageconfig"
)

// earlierChangeKey is the key of a service's Secret that holds the value of [service.EarlierChangeVariable].
const earlierChangeKey = "earlier-change"

// isOneOff reports whether the container's command is expected to complete, in which case the in-pod agent records its completion.
func (p *pod) isOneOff() bool { return p.Once || finishes(p.Container, p.facts) }

// finishes reports whether the command runs to completion in the pod's main container, wrapped by the in-pod agent. It returns false if the
// command is unknown or has to be the container's first process, because the agent cannot wrap such a command.
func finishes(c steading.Container, facts imageconfig.Facts) bool {
	line := facts.CommandOf(c.Service)
	return c.Restart == steading.RestartOnFailure && !c.Once && len(line) > 0 && !process.IsInit(line)
}

// oneOffVariables returns the environment variables from which the in-pod agent decides whether to run a one-off command.
func (p *pod) oneOffVariables() []corev1.EnvVar {
	p.data[service.ChangeKey] = []byte(p.changeDigest(p.settings))
	all := []corev1.EnvVar{p.fromSecret(service.ChangeVariable, service.ChangeKey)}
	if p.hasNoSettings() {
		p.data[earlierChangeKey] = []byte(p.changeDigest(Settings{Variables: map[string][]byte{}, Files: map[string][]byte{}}))
		all = append(all, p.fromSecret(service.EarlierChangeVariable, earlierChangeKey))
	}
	if p.Retries != nil {
		all = append(all, corev1.EnvVar{Name: service.RetriesVariable, Value: strconv.Itoa(int(*p.Retries))})
	}
	switch kept, forgetful := p.env.dataOf(p.Container); {
	case len(forgetful) > 0:
		all = append(all, corev1.EnvVar{Name: service.DataVariable, Value: service.Unkept})
	case len(kept) > 0:
		all = append(all, corev1.EnvVar{Name: service.DataVariable, Value: digests(kept)})
	}
	return all
}

// requireOwnSecret makes a one-off container depend on a key that only the Secret of the pod's revision has. Helm updates the Secret before
// the Deployment, and a reboot may come between the two. The old container would then start with the new change, run the old command, and
// record that change as completed, so that the new command would never run.
func (p *pod) requireOwnSecret() {
	key := "revision." + p.revision
	for _, containers := range [][]corev1.Container{p.spec.InitContainers, p.spec.Containers} {
		for i, c := range containers {
			if slices.ContainsFunc(c.Env, func(v corev1.EnvVar) bool { return v.Name == service.ChangeVariable }) {
				p.data[key] = []byte(p.revision)
				containers[i].Env = append(slices.Clone(c.Env), p.fromSecret(service.RevisionVariable, key))
			}
		}
	}
}

func digests(of []string) string {
	var all []string
	for _, one := range distinct(of) {
		all = append(all, Digest(one)[:8])
	}
	return strings.Join(all, " ")
}

// dataOf describes where the services that a one-off service depends on store their data. The result "kept" lists their persistent
// locations. The result "forgetful" lists the services that lose their data with their pod. A service without any volume counts as
// forgetful only if no other dependency has a volume, because that service is then the only place where the one-off command can store its
// results.
func (b builder) dataOf(oneOff steading.Container) (kept, forgetful []string) {
	var lasting []string
	for _, name := range b.transitiveDependencies(oneOff, func(steading.Dependency) bool { return true }) {
		other := b.container(name)
		if other.Once {
			continue
		}
		lasting = append(lasting, name)
		kept = append(kept, b.placesOf(other)...)
		if slices.ContainsFunc(other.Mounts, func(m steading.Mount) bool { return m.Temporary && !isScratch(m.Path) }) {
			forgetful = append(forgetful, name)
		}
	}
	if len(kept) == 0 {
		return nil, lasting
	}
	return kept, forgetful
}

// placesOf returns identifiers for a container's writable volumes, including its image's VOLUMEs. The synced project directory is excluded,
// because it holds no application data.
func (b builder) placesOf(c steading.Container) (all []string) {
	if c.IsRuntime() {
		all = append(all, homeVolume)
	}
	for _, m := range c.Mounts {
		if m.Volume != "" && !m.ReadOnly && !b.isSynced(m.Volume) {
			all = append(all, path.Join("volume", m.Volume, m.SubPath))
		}
	}
	for _, at := range b.Facts[c.Name].Volumes {
		if !slices.ContainsFunc(c.Mounts, func(m steading.Mount) bool { return m.Path == at }) {
			all = append(all, path.Join("service", c.Name, at))
		}
	}
	return all
}

// isScratch reports whether a directory is for temporary files, which applications expect to be empty at startup.
func isScratch(folder string) bool {
	return slices.ContainsFunc(strings.Split(folder, "/"), func(part string) bool {
		return slices.Contains([]string{"tmp", "run", "dev", "cache", "log", "logs"}, part)
	})
}
