package doctor

import (
	"fmt"
	"strings"

	"github.com/steading-dev/steading/internal/bytesize"
	"github.com/steading-dev/steading/internal/retention"
)

// adviseDeleting returns the command that deletes superseded backups. It first names those backups that somebody may miss.
func adviseDeleting(state *retention.State, chosen []retention.Backup, size int64) string {
	var ids []string
	byWorth := map[retention.Worth][]string{}
	for _, b := range chosen {
		ids = append(ids, b.Bundle)
		worth := state.WorthOf(b)
		byWorth[worth] = append(byWorth[worth], b.Bundle)
	}
	advice := fmt.Sprintf("You can instead permanently delete %s of older backups. Each has a newer good backup that expires no earlier, and that the same keys can decrypt. ", bytesize.Format(size))
	if named := byWorth[retention.Requested]; len(named) > 0 {
		advice += "Users have requested these: " + strings.Join(named, ", ") + ". "
	}
	if named := byWorth[retention.BeforeLoss]; len(named) > 0 {
		advice += "These have data that newer backups do not have, and that may have been lost: " + strings.Join(named, ", ") + ". "
	}
	return advice + "To delete the older backups, run kubectl steading bundles delete " + strings.Join(ids, " ")
}
