package doctor

import (
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/internal/retention"
	bundles "github.com/steading-dev/steading/providers/backup/cli"
)

// history returns a TenantExport for each line, the oldest first, and the bundles that are in the store. A line has the bundle's ID,
// followed by its differences from a scheduled full backup of 10 bytes.
func history(lines ...string) (all []backupv1.TenantExport, stored map[string]bool) {
	stored = map[string]bool{}
	for i, line := range lines {
		words := strings.Fields(line)
		x, e := backupv1.TenantExport{}, backupv1.EnvironmentExport{Name: "dev", Scheduled: true, Size: 10, WholeSize: 10}
		e.Bundle, e.Phase, e.StartedAt = words[0], backupv1.Complete, new(metav1.NewTime(time.Unix(int64(i), 0)))
		e.Stores = make([]backupv1.StoreProgress, 1)
		stored[e.Bundle] = true
		for _, word := range words[1:] {
			switch word {
			case "requested":
				e.Scheduled = false
			case "safety":
				e.Scheduled, e.SafetyOf = false, "restore"
			case "defective":
				e.Defect = &backupv1.Defect{}
			case "large":
				e.WholeSize = 20
			case "omits":
				e.NotIncluded = []runtimev1.Omission{{Name: "Secret key", Reason: "NotFound"}}
			case "files":
				x.Spec.Files = true
			case "recreated":
				e.UID = "new"
			case "foreign":
				x.Namespace = "tenant-other"
			case "running":
				e.Phase = backupv1.Running
				delete(stored, e.Bundle)
			case "expiring":
				e.ExpiresAt = new(metav1.NewTime(time.Unix(1<<32, 0)))
			case "passphrase":
				e.Encryption = &backupv1.Encryption{Recipients: []string{"age1"}}
			case "period":
				e.Obsolescence = &backupv1.Obsolescence{Period: "30d"}
			case "unlisted":
				delete(stored, e.Bundle)
			case "deleted":
				e.MissingSince = e.StartedAt
				delete(stored, e.Bundle)
			default:
				e.Stores[0].Base = strings.TrimPrefix(word, "base=")
			}
		}
		x.Status.Environments = []backupv1.EnvironmentExport{e}
		all = append(all, x)
	}
	return all, stored
}

// stateOf returns the state of a platform on which nothing needs a backup.
func stateOf(exports []backupv1.TenantExport) *retention.State {
	return retention.ForAdvice(time.Now(), exports, retention.DependentsOf(nil, nil, nil, nil))
}

func TestOnlySupersededBackupsAreSuggestedForDeletion(t *testing.T) {
	for name, tc := range map[string]struct {
		backups []string
		wanted  int64
		want    string
	}{
		"OldestFirstUntilEnoughIsFree":           {[]string{"a", "b", "c", "d"}, 20, "a b"},
		"AnOmissionSupersedesOnlyItsLike":        {[]string{"a", "b", "c omits", "d omits", "e omits"}, 100, "a d"},
		"NewestStays":                            {[]string{"a", "b"}, 100, "a"},
		"NewestGoodBackupStays":                  {[]string{"a", "b", "c defective", "d safety"}, 100, "a"},
		"DeletedBundleSupersedesNothing":         {[]string{"a deleted", "b", "c", "d deleted"}, 100, "b"},
		"EachSeriesKeepsItsNewest":               {[]string{"a files", "b foreign", "c", "d recreated"}, 100, ""},
		"RequestedAndLargerBackupsGoLast":        {[]string{"a requested", "b large", "c safety", "d", "e"}, 100, "d a b"},
		"BaseOfTheNewestStays":                   {[]string{"a", "b base=a", "c base=a"}, 100, "b"},
		"BaseOfARunningBackupStays":              {[]string{"a", "b", "c running base=a"}, 100, ""},
		"BaseGoesWithAllDependents":              {[]string{"a", "b base=a", "c base=b", "d", "e"}, 1, "a b c"},
		"DeletedDependentProtectsNothing":        {[]string{"a", "b deleted base=a", "c"}, 100, "a"},
		"UnlistedDependentProtectsItsBase":       {[]string{"a", "b unlisted base=a", "c"}, 100, ""},
		"ExpiringBackupSupersedesOnlyItsLike":    {[]string{"a", "b expiring", "c expiring"}, 100, "b"},
		"PassphraseSupersedesNothing":            {[]string{"a", "b", "c passphrase"}, 100, "a"},
		"RotatingBackupSupersedesNoPermanentOne": {[]string{"a requested", "b period", "c period"}, 100, "b"},
	} {
		exports, stored := history(tc.backups...)
		chosen, size := stateOf(exports).FreeSpace(stored, tc.wanted)
		var ids []string
		for _, b := range chosen {
			ids = append(ids, b.Bundle)
		}
		if got := strings.Join(ids, " "); got != tc.want || size != int64(10*len(ids)) {
			t.Errorf("%s: chose %q with %d bytes, want %q", name, got, size, tc.want)
		}
	}
}

func TestNearlyFullStoreIsDescribedWithItsRemedies(t *testing.T) {
	exports, stored := history("a", "b", "c", "d", "e")
	store := &bundles.Store{Bundles: stored}
	store.Capacity, store.Free = 100, 15
	store.Limit, store.Remedy = "the limit", "enlarge the disk"
	store.Folders = map[string]int64{"acme": 20, "globex": 60, "owners_downloads": 5}
	if got, want := describeSpace(store), "85% full, with 15B of 100B free: the limit; backups by tenant: globex 60B, acme 20B"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
	if got := adviseOnSpace(store, stateOf(exports)); !strings.HasSuffix(got, "run kubectl steading bundles delete a b c") || !strings.Contains(got, "enlarge the disk") {
		t.Errorf("got %q, want the command that leads to 60%%, and advice on the disk", got)
	}
	if got := adviseOnSpace(store, stateOf(exports[:1])); strings.Contains(got, "bundles delete") || !strings.Contains(got, "enlarge the disk") {
		t.Errorf("got %q, want no deletion of the only backup, and advice on the disk", got)
	}
}

func TestRequestedAndLargerBackupsAreNamedSeparately(t *testing.T) {
	exports, stored := history("archive requested", "before large", "nightly", "newest")
	store := &bundles.Store{Bundles: stored}
	store.Capacity, store.Free = 100, 15
	store.Folders = map[string]int64{"acme": 40}
	got := adviseOnSpace(store, stateOf(exports))
	for _, want := range []string{"Users have requested these: archive. ", "may have been lost: before. ", "bundles delete nightly archive before"} {
		if !strings.Contains(got, want) {
			t.Errorf("got %q, want it to contain %q", got, want)
		}
	}
}
