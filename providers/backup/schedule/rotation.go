package schedule

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/clockskew"
	"github.com/steading-dev/steading/internal/retention"
	"github.com/steading-dev/steading/providers/backup/policy"
)

// keptFailures is how many failed scheduled exports are kept for each environment, for debugging.
const keptFailures = 3

// unselected returns the scheduled backups that spec.backup.keep does not select, and the first record after each drop in size. The policy
// is applied separately to bundles with database dumps and to bundles with only volume copies, because they differ greatly in size. It is
// also applied separately for each kind of flaw, so that flawed bundles do not displace better ones.
func unselected(settings steading.TenantBackup, s *retention.State) (candidates []retention.Backup, shrunk []record) {
	zone, err := time.LoadLocation(settings.TimeZone)
	if err != nil || settings.Keep == nil {
		return nil, nil
	}
	type series struct {
		name, flaw string
		uid        types.UID
		dumps      bool
	}
	all, byBundle, failures := map[series][]policy.Backup{}, map[string]record{}, map[string]int{}
	for _, b := range s.Backups {
		r := record{b}
		switch _, twice := byBundle[r.Bundle]; {
		case !r.Scheduled || !r.Phase.Final() || clockskew.InFuture(r.Began(), s.Now):
		case !r.hasFiles():
			failures[r.Name]++
			if failures[r.Name] > keptFailures {
				candidates = append(candidates, b)
			}
		case !twice:
			of := series{r.Name, r.flaw(), s.Owner(b), r.hasDumps()}
			byBundle[r.Bundle], all[of] = r, append(all[of], policy.Backup{
				ID: r.Bundle, Time: r.Began(), Size: cmp.Or(r.WholeSize, r.Size), Scheduled: true, Verified: r.VerifiedAt != nil,
				SizeAccepted: r.Export.Annotations[names.AnnotationSizeAccepted] == "true", Legacy: r.Obsolescence == nil,
			})
		}
	}
	k := settings.Keep
	tiers := policy.Keep{Last: int(k.Last), Daily: int(k.Daily), Weekly: int(k.Weekly), Monthly: int(k.Monthly), Yearly: int(k.Yearly)}
	for _, backups := range all {
		d := tiers.Decide(backups, zone)
		if d.Shrunk != "" {
			shrunk = append(shrunk, byBundle[d.Shrunk])
		}
		for _, id := range d.Expired {
			candidates = append(candidates, byBundle[id].Backup)
		}
	}
	slices.SortFunc(shrunk, func(a, b record) int { return strings.Compare(a.Export.Name, b.Export.Name) })
	return candidates, shrunk
}

// decidingBundles returns the bundles of the scheduled backups to which the same retention applies as to one of the backups in gone.
func decidingBundles(s *retention.State, gone []retention.Backup) (ids []string) {
	for _, b := range s.Backups {
		sameRetention := func(g retention.Backup) bool { return g.Name == b.Name && s.Owner(g) == s.Owner(b) }
		if b.Scheduled && slices.ContainsFunc(gone, sameRetention) {
			ids = append(ids, b.Bundle)
		}
	}
	return ids
}
