package doctor

import (
	"fmt"
	"strings"

	"github.com/steading-dev/steading/internal/client/display"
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
	advice := fmt.Sprintf("You can instead permanently delete %s of older backups. Each has a newer good backup that expires no earlier, and that the same keys can decrypt. ", display.Bytes(size))
	if named := byWorth[retention.Requested]; len(named) > 0 {
		advice += "Users have requested these: " + strings.Join(named, ", ") + ". "
	}
	if named := byWorth[retention.BeforeShrink]; len(named) > 0 {
		advice += "These are from before the backups shrank by half, so they may hold data that has since been lost: " + strings.Join(named, ", ") + ". "
	}
	return advice + "To delete the older backups, run kubectl steading bundles delete " + strings.Join(ids, " ")
}
