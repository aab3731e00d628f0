package doctor

import (
	"context"
	"fmt"
	"slices"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/urlaccess"
)

// checkAccess checks for public URLs that an upgrade closes, and for copies that are more open than their sources.
func (c cluster) checkAccess(ctx context.Context) finding {
	s, err := readExposure(ctx, c.Caller)
	if err != nil {
		return readFailed("Environments and their routes", err)
	}
	return adviceOr(slices.Concat(s.closing(), s.openCopies()), good("no URL is public by default, and no copy is more open than its source by default"))
}

// openCopies describes the copies with URLs whose access was never compared with their source's restriction. They are older than v0.11.0,
// or their source was public when they were created.
func (s *exposureState) openCopies() (lines []string) {
	for _, e := range s.environments {
		from := e.Spec.From
		if from == nil || from.Tenant != "" || e.Status.InheritedAccess != "" || len(e.Status.Addresses) == 0 {
			continue
		}
		t := slices.IndexFunc(s.tenants, func(t steading.Tenant) bool { return t.Name == client.TenantOf(e) })
		i := slices.IndexFunc(s.environments, func(o *steading.Environment) bool { return o.Namespace == e.Namespace && o.Name == from.Environment })
		if t < 0 || i < 0 {
			continue
		}
		policy := urlaccess.PolicyOf(s.tenants[t].Spec)
		limit := urlaccess.Source{urlaccess.Current(s.environments[i], policy)}.Limit(e.Spec.Expose.Routes)
		if urlaccess.IsWider(urlaccess.Effective(e, policy), limit) {
			lines = append(lines, fmt.Sprintf(`%s is more open than its source %s. To restrict it, run kubectl patch environment %s -n %s --type merge -p '{"spec":{"expose":{"access":"%s"}}}'`,
				client.NameOf(e), from.Environment, e.Name, e.Namespace, limit))
		}
	}
	return lines
}
