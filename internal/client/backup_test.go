package client

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client/display"
)

var dev = &steading.Environment{ObjectMeta: metav1.ObjectMeta{Namespace: "tenant-acme", Name: "dev", UID: "1"}}

// export returns a complete TenantExport of the environment dev, built from provider-backup's API types.
func export(name string, hoursAgo int, edit func(*backupv1.EnvironmentExport)) backupv1.TenantExport {
	e := backupv1.EnvironmentExport{Name: "dev", Size: 2048, Progress: backupv1.Progress{
		Phase: backupv1.Complete, Bundle: "acme/" + strings.Split(name, ".")[0] + "/dev.1",
		StartedAt: new(metav1.NewTime(time.Now().Add(-time.Duration(hoursAgo) * time.Hour))),
	}}
	if edit != nil {
		edit(&e)
	}
	x := backupv1.TenantExport{ObjectMeta: metav1.ObjectMeta{Namespace: dev.Namespace, Name: name}}
	x.Status.Environments = []backupv1.EnvironmentExport{e}
	if strings.Contains(name, ".") {
		x.Spec.Trigger = backupv1.TriggerFound
	}
	return x
}

func platformWith(t *testing.T, exports ...backupv1.TenantExport) *Client {
	t.Helper()
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		if err := json.NewEncoder(w).Encode(backupv1.TenantExportList{Items: exports}); err != nil {
			t.Error(err)
		}
	}))
	t.Cleanup(server.Close)
	return For(&rest.Config{Host: server.URL}, dev.Namespace)
}

func lost(e *backupv1.EnvironmentExport) {
	e.Defect = &backupv1.Defect{Reason: "BundleNotFound", Message: "its files have left the bucket"}
	e.Phase, e.Message = backupv1.Failed, e.Defect.Message
}

func TestALostBackupIsNotOffered(t *testing.T) {
	c := platformWith(t, export("first", 1, lost))
	all, err := c.ListBackups(t.Context(), Scope{Namespaces: []string{dev.Namespace}}, "dev")
	if err != nil {
		t.Fatal(err)
	}
	if have := LastBackup(all); have != "none; first is lost: its files have left the bucket" {
		t.Errorf("the last backup is %q", have)
	}
	if b, err := c.NewestBackup(t.Context(), dev.Namespace, "dev"); err == nil {
		t.Errorf("the newest is %s", b)
	}
	if _, err := c.Clone(t.Context(), dev, "twin", CloneOptions{Export: "first"}); !strings.Contains(fmt.Sprint(err), "first is lost") {
		t.Errorf("a clone gives %v", err)
	}
}

func TestABackupFromTheFutureIsChosenLast(t *testing.T) {
	for want, exports := range map[string][]backupv1.TenantExport{
		"past":   {export("future", -48, nil), export("past", 9, nil)},
		"future": {export("future", -48, nil), export("past", 9, lost)},
	} {
		if b, err := platformWith(t, exports...).NewestBackup(t.Context(), dev.Namespace, "dev"); b.Export != want {
			t.Errorf("the newest backup is %q (%v), want %q", b.Export, err, want)
		}
	}
}

func TestTheBackupsOfAnEarlierEnvironmentWithTheSameNameAreNotOwn(t *testing.T) {
	all := BackupsOf([]backupv1.TenantExport{
		export("own", 2, func(e *backupv1.EnvironmentExport) { e.UID = dev.UID }),
		export("earlier", 1, func(e *backupv1.EnvironmentExport) { e.UID = "earlier" }),
	}, "dev")
	if b, err := NewestOf(OwnBackups(all, dev), dev); b.Export != "own" {
		t.Errorf("the newest own backup is %q (%v)", b.Export, err)
	}
	recreated := dev.DeepCopy()
	recreated.Spec.From = &steading.BackupSource{}
	if own := OwnBackups(all, recreated); len(own) != 2 {
		t.Errorf("a recreated environment owns %d backups, want both", len(own))
	}
}

func TestTheNewestGoodBackupIsChosen(t *testing.T) {
	c := platformWith(t,
		export("good", 9, nil), export("older", 10, nil),
		export("broken", 4, func(e *backupv1.EnvironmentExport) {
			e.Defect = &backupv1.Defect{Reason: steading.ReasonServerBroken, Message: "it has no dump"}
		}),
		export("lost", 5, lost),
		export("before-undo-0a1b2.0123abcd", 3, nil), // A safety copy from an earlier version, without safetyOf.
		export("safety.89abcdef", 2, func(e *backupv1.EnvironmentExport) { e.SafetyOf = "undo" }),
		export("failed", 1, func(e *backupv1.EnvironmentExport) { e.Phase, e.Message = backupv1.Failed, "no room" }),
		export("other", 0, func(e *backupv1.EnvironmentExport) { e.Name = "other" }),
	)
	for from, want := range map[string]string{
		"": "good", "broken": "broken", "lost": "lost", "safety": "safety.89abcdef", "unlisted": "unlisted", "failed": "backup failed is Failed: no room",
	} {
		var said strings.Builder
		b, err := c.ChooseBackup(t.Context(), dev, from, &said)
		if err != nil {
			b.Export = err.Error()
		}
		if b.Export != want || strings.Contains(said.String(), "because broken is incomplete") != (from == "") {
			t.Errorf("--from %q: have %q and %q, want %q", from, b.Export, &said, want)
		}
	}
	all, err := c.ListBackups(t.Context(), Scope{Namespaces: []string{dev.Namespace}}, "dev")
	if line := LastBackup(all); err != nil || !strings.HasSuffix(line, "good, 2.0Ki; failed has failed: no room") {
		t.Errorf("the last backup is %q (%v)", line, err)
	}
}

func TestCloneRunsAndDropsItsSourcesOwnership(t *testing.T) {
	c := platformWith(t, export("first", 1, func(e *backupv1.EnvironmentExport) {
		e.Claim = fmt.Sprintf(`{apiVersion: steading.dev/v1alpha1, kind: Environment, spec: {type: runtime, version: "1", state: Stopped},
metadata: {name: dev, labels: {team: shop, %s: a, app.kubernetes.io/instance: b}, annotations: {%s: c}}}`, names.LabelAgent, names.AnnotationAdoptFrom)
	}))
	have, err := c.Clone(t.Context(), dev, "twin", CloneOptions{Export: "first"})
	if err != nil {
		t.Fatal(err)
	}
	want := &steading.Environment{
		ObjectMeta: metav1.ObjectMeta{Namespace: dev.Namespace, Name: "twin", Labels: map[string]string{"team": "shop"}, Annotations: map[string]string{}},
		Spec:       steading.EnvironmentSpec{Type: steading.TypeRuntime, Version: "1", From: &steading.BackupSource{Export: "first", Environment: "dev"}},
	}
	if diff := cmp.Diff(want, have.Environment); diff != "" {
		t.Error(diff)
	}
}

func TestCloneKeepsItsProject(t *testing.T) {
	source := &steading.Environment{}
	source.UID, source.Annotations = "1", map[string]string{names.AnnotationProject: "shop", names.AnnotationSendIgnored: "true", names.AnnotationUpBy: "ada"}
	e, err := claimOfCopy(source, Backup{}, "copy")
	if err != nil {
		t.Fatal(err)
	}
	if len(e.Annotations) != 2 || e.Annotations[names.AnnotationProject] != "shop" || e.Annotations[names.AnnotationSendIgnored] != "true" {
		t.Errorf("got the annotations %v, want only those of the project", e.Annotations)
	}
}

// backupsWithEachEnd returns one complete backup of environment dev for each way in which a backup can end.
func backupsWithEachEnd(now time.Time) map[string]Backup {
	all := map[string]Backup{}
	for name, e := range map[string]backupv1.EnvironmentExport{
		"Requested":        {},
		"Last":             {ExpiresAt: new(metav1.NewTime(now.AddDate(0, 0, 7)))},
		"Scheduled":        {Scheduled: true, Obsolescence: &backupv1.Obsolescence{Period: "30d"}},
		"Obsolete":         {Scheduled: true, Obsolescence: &backupv1.Obsolescence{Period: "10d", Since: new(metav1.NewTime(now))}},
		"FieldRemoved":     {Scheduled: true, Obsolescence: &backupv1.Obsolescence{MinPeriod: "30d"}},
		"UnresolvedSafety": {SafetyOf: "restore", Obsolescence: &backupv1.Obsolescence{Period: "90d"}},
	} {
		e.Name, e.UID, e.Phase = "dev", "uid", backupv1.Complete
		all[name] = BackupsOf([]backupv1.TenantExport{{Status: backupv1.TenantExportStatus{Environments: []backupv1.EnvironmentExport{e}}}}, "dev")[0]
	}
	return all
}

func TestEachBackupShowsItsEnd(t *testing.T) {
	now := time.Now() // Summary compares the expiry with the real clock.
	all := backupsWithEachEnd(now)
	for name, want := range map[string]string{
		"Requested":        "does not expire",
		"Last":             "expires " + display.Date(now.AddDate(0, 0, 7)),
		"Scheduled":        "rotates, and expires 30d after its environment is deleted",
		"Obsolete":         "expires " + display.Date(now.AddDate(0, 0, 10)),
		"FieldRemoved":     "rotates, and stays after its environment is deleted",
		"UnresolvedSafety": "expires 90d after its restore is resolved",
	} {
		if got := all[name].Summary().Notes; len(got) != 1 || got[0] != want {
			t.Errorf("%s: the notes are %q, want %q", name, got, want)
		}
	}
}

func TestBackupsEndAfterTheirEnvironmentIsDeleted(t *testing.T) {
	now := time.Date(2027, 1, 1, 12, 0, 0, 0, time.UTC)
	all, week := backupsWithEachEnd(now), now.AddDate(0, 0, 7)
	for name, tc := range map[string]struct {
		end      time.Time
		outlasts bool
	}{
		"Last":             {week, false},
		"Scheduled":        {now.AddDate(0, 0, 30), true},
		"Obsolete":         {now.AddDate(0, 0, 10), true},
		"Requested":        {time.Time{}, true},
		"UnresolvedSafety": {now.AddDate(0, 0, 90), false},
	} {
		end, outlasts := all[name].EndAfterDeletion(now), AnyOutlasts([]Backup{all[name]}, week, now)
		if !end.Equal(tc.end) || outlasts != tc.outlasts {
			t.Errorf("%s: got %s, %t, want %s, %t", name, end, outlasts, tc.end, tc.outlasts)
		}
	}
}
