package stackpods

import (
	"slices"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// follow makes each pod's revision depend on the revisions of its leaders (see findLeaders), so that one deployment replaces a pod together
// with its leaders.
func follow(all []*pod) {
	own := map[string]string{}
	for _, p := range all {
		own[p.Name] = p.revision + p.env.Renewals[p.Name]
	}
	for _, p := range all {
		var revisions []string
		for _, name := range p.leaders {
			revisions = append(revisions, own[name])
		}
		if len(revisions) > 0 {
			p.followed = Digest(revisions, p.env.Renewals[p.Name])
			p.revision = Digest(p.revision, p.followed)
		}
	}
}

// findLeaders returns the container's leaders. A leader is a container whose replacement requires replacing this pod too, because this pod
// has resolved the leader's IP address or has written data to the leader.
func (p *pod) findLeaders() []string {
	restarts := func(d steading.Dependency) bool { return d.Restart }
	all := p.env.transitiveDependencies(p.Container, restarts)
	if p.isOneOff() {
		_, forgetful := p.env.dataOf(p.Container)
		for _, name := range forgetful {
			all = slices.Concat(all, []string{name}, p.env.transitiveDependencies(p.env.container(name), restarts))
		}
	}
	return distinct(all)
}

// transitiveDependencies returns the containers that a container depends on, directly or transitively. It follows only the dependencies
// for which the given function returns true.
func (b builder) transitiveDependencies(from steading.Container, counts func(steading.Dependency) bool) (all []string) {
	for queue := slices.Clone(from.DependsOn); len(queue) > 0; queue = queue[1:] {
		if d := queue[0]; counts(d) && !slices.Contains(all, d.Service) {
			all = append(all, d.Service)
			queue = append(queue, b.container(d.Service).DependsOn...)
		}
	}
	return all
}
