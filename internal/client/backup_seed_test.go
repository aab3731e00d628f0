package client

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"path"
	"strings"
	"sync/atomic"
	"testing"

	"k8s.io/client-go/rest"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

func TestDataFromReportsWhetherANewerBackupExists(t *testing.T) {
	ofDev := func(e *backupv1.EnvironmentExport) { e.UID = dev.UID }
	files, nightly := export("files", 30, ofDev), export("nightly", 5, ofDev)
	files.Spec = backupv1.TenantExportSpec{Trigger: backupv1.TriggerRequest, Files: true}
	nightly.Spec.Trigger = backupv1.TriggerSchedule
	corrected := export("corrected", 10, ofDev)
	corrected.Spec.Trigger = backupv1.TriggerRequest
	seed := dev.DeepCopy()
	seed.Spec.Backup = &steading.EnvironmentBackup{Files: true}
	retains := &steading.Tenant{Spec: steading.TenantSpec{Backup: &steading.TenantBackup{KeepObsolete: "30d"}}}
	type objects = map[string]any
	list := func(all ...backupv1.TenantExport) any { return backupv1.TenantExportList{Items: all} }
	for name, tc := range map[string]struct {
		objects      objects
		export, note string
	}{
		"the seed's field":  {objects{"dev": seed, "tenantexports": list(files, nightly)}, "files", "exists: backup nightly of "},
		"a later request":   {objects{"dev": seed, "tenantexports": list(files, corrected)}, "corrected", "This is the newest backup"},
		"no newer backup":   {objects{"dev": seed, "tenantexports": list(files)}, "files", "dev has no newer backup"},
		"no files backup":   {objects{"dev": seed, "tenantexports": list(nightly)}, "nightly", "run: kubectl steading backup acme/dev --files"},
		"only keepObsolete": {objects{"dev": dev, "acme": retains, "tenantexports": list(files, nightly)}, "nightly", ""},
		"a deleted seed":    {objects{"acme": retains, "tenantexports": list(files, nightly)}, "nightly", ""},
	} {
		t.Run(name, func(t *testing.T) {
			server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				object, found := tc.objects[path.Base(r.URL.Path)]
				if !found {
					http.NotFound(w, r)
				} else if err := json.NewEncoder(w).Encode(object); err != nil {
					t.Error(err)
				}
			}))
			defer server.Close()
			b, err := For(&rest.Config{Host: server.URL}, dev.Namespace).ChooseSeedBackup(t.Context(), dev.Namespace, "dev")
			if err != nil || b.Export != tc.export || !strings.Contains(b.Note, tc.note) || tc.note == "" && b.Note != "" {
				t.Errorf("got %s with the note %q, %v; want %s with %q", b.Export, b.Note, err, tc.export, tc.note)
			}
		})
	}
}

func TestDataFromWaitsForARequestedBackup(t *testing.T) {
	var requests atomic.Int32
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		x := export("corrected", 0, nil)
		x.Status.Phase = backupv1.Complete
		if requests.Add(1) < 3 {
			x.Status.Phase = backupv1.Running
			x.Status.Environments[0].Phase = backupv1.Running
		}
		if err := json.NewEncoder(w).Encode(backupv1.TenantExportList{Items: []backupv1.TenantExport{x}}); err != nil {
			t.Error(err)
		}
	}))
	defer server.Close()
	var progress strings.Builder
	err := For(&rest.Config{Host: server.URL}, dev.Namespace).AwaitSeedBackups(t.Context(), dev.Namespace, "dev", &progress)
	if err != nil || requests.Load() != 3 || !strings.Contains(progress.String(), "waiting for backup corrected of dev") {
		t.Errorf("returned %v after %d requests: %s", err, requests.Load(), &progress)
	}
}

func TestTheBackupForACloneIsMarkedAndObeysFiles(t *testing.T) {
	for _, files := range []bool{false, true} {
		created := make(chan backupv1.TenantExport, 1)
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			x := export("copy", 0, nil)
			if r.Method == http.MethodPost && path.Base(r.URL.Path) == "tenantexports" {
				if err := json.NewDecoder(r.Body).Decode(&x); err != nil {
					t.Error(err)
				}
				created <- x
			}
			if r.URL.Query().Has("watch") {
				http.NotFound(w, r)
			} else if err := json.NewEncoder(w).Encode(x); err != nil {
				t.Error(err)
			}
		}))
		t.Cleanup(server.Close)
		source := dev.DeepCopy()
		source.Spec.Backup = &steading.EnvironmentBackup{Files: files}
		if _, err := For(&rest.Config{Host: server.URL}, dev.Namespace).Clone(t.Context(), source, "twin", CloneOptions{Progress: t.Output()}); err != nil {
			t.Fatal(err)
		}
		if x := <-created; x.Spec.Files != files || x.Annotations[backupv1.AnnotationForClone] == "" {
			t.Errorf("with files %t, the TenantExport has %+v and the annotations %v", files, x.Spec, x.Annotations)
		}
	}
}
