package recovery

import (
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/providers/backup/bundle"
	"github.com/steading-dev/steading/test/fakes/s3memory"
)

// backupObjects returns provider-backup's config with the given fields, a Secret with new keys, and the credential of [newBucket].
// The chart has set the config's destinations, and its other fields are defaults.
func backupObjects(keys, fields string) string {
	return fmt.Sprintf(`
- apiVersion: backup.steading.dev/v1alpha1
  kind: ClusterProviderConfig
  metadata: {name: default, managedFields: [{manager: steading-chart, fieldsV1: {"f:spec": {"f:destination": {}, "f:objectStore": {}}}}]}
  spec: {keysSecretRef: {name: %s}, %s}
- {apiVersion: v1, kind: Secret, metadata: {name: %[1]s, namespace: steading-system}, data: %[3]s}
- {apiVersion: v1, kind: Secret, metadata: {name: credential, namespace: steading-system}, data: {accessKeyID: aWQ=, secretAccessKey: c2VjcmV0}}`,
		keys, fields, must(json.Marshal(must(bundle.GenerateKeys()))))
}

func newBucket(t *testing.T) string {
	t.Helper()
	return fmt.Sprintf("{endpoint: %q, bucket: %s, credentialsSecretRef: {name: credential}}", s3memory.Start(t, nil).Endpoint, s3memory.Name)
}

// lostStore is an object store that no longer responds.
const lostStore = "objectStore: {endpoint: 'http://127.0.0.1:0', bucket: lost, credentialsSecretRef: {name: credential}}"

func TestRecoveryAddsTheKitsKeysAndDestinationToANewInstallation(t *testing.T) {
	for name, tc := range map[string]struct{ keys, fields string }{
		"KitOfV0.7.0":   {"backup-keys", ""},
		"OtherKeysName": {"own-keys", ""},
		"KitWithAStore": {"backup-keys", lostStore},
	} {
		t.Run(name, func(t *testing.T) {
			kit := must(throughAFile(&Kit{Version: 1, Items: parse(backupObjects(tc.keys, "maxPause: 1m, destination: "+newBucket(t)+", "+tc.fields))}))
			c := cluster(backupObjects("backup-keys", "maxPause: 10m, objectStore: "+newBucket(t)))
			old := must(OpenDestination(t.Context(), kit, ""))
			seal(t, old, "before", time.February)
			seal(t, must(OpenDestination(t.Context(), c, "")), "after", time.March)

			var lines []string
			r := Recovery{Client: c, Backups: must(Surviving(t.Context(), kit, c, "")), Say: func(line string) { lines = append(lines, line) }}
			must(0, r.Run(t.Context(), kit))
			d := must(OpenDestination(t.Context(), c, ""))
			for _, environment := range []string{"before", "after"} {
				if _, _, err := must(d.Backups(t.Context(), "")).choose(t.Context(), "acme", environment, func(*bundle.Bundle) error { return nil }); err != nil {
					t.Errorf("cannot open the backup from %s the installation: %v", environment, err)
				}
			}
			if d.InCluster || d.Keys.Recipient() != old.Keys.Recipient() || d.Keys.PublicKey() != old.Keys.PublicKey() {
				t.Error("new backups do not use the kit's bucket and keys")
			}
			if got := text(must(c.Get(t.Context(), backupConfigKind, "", "default")), "spec", "maxPause"); got != "1m" {
				t.Errorf("maxPause is %s, want the kit's 1m", got)
			}

			lines = nil
			must(0, r.Run(t.Context(), kit))
			if slices.ContainsFunc(lines, func(line string) bool { return !strings.HasSuffix(line, ": exists") }) {
				t.Errorf("a second run printed %q, want no change", lines)
			}
		})
	}
}

func TestRecoveryUsesOnlyTheNewPlatformsObjectStore(t *testing.T) {
	kit := &Kit{Items: parse(backupObjects("backup-keys", lostStore))}
	reinstalled := cluster(backupObjects("backup-keys", "objectStore: "+newBucket(t)))
	seal(t, must(OpenDestination(t.Context(), reinstalled, "")), "dev", time.March)
	if ids := must(must(Surviving(t.Context(), kit, reinstalled, "")).newestFirst(t.Context(), "acme")); len(ids) != 1 {
		t.Errorf("found the bundles %q, want the one in the kept volume", ids)
	}

	without := cluster("[]")
	must(0, Recovery{Client: without, Say: func(string) {}}.Run(t.Context(), kit))
	if _, err := readConfig(t.Context(), without); !errors.Is(err, ErrNoDestination) {
		t.Errorf("got %v, want no config on a platform without a store", err)
	}
}

// recoverInto runs a recovery, and returns its output.
func recoverInto(t *testing.T, c Cluster, k *Kit) string {
	t.Helper()
	var out strings.Builder
	if err := (Recovery{Client: c, Say: func(line string) { out.WriteString(line + "\n") }}).Run(t.Context(), k); err != nil {
		t.Fatal(err)
	}
	return out.String()
}

func wantSpec(t *testing.T, o *unstructured.Unstructured, spec string) {
	t.Helper()
	want := parse("- {apiVersion: v1, kind: K, spec: " + spec + "}")[0]
	if diff := cmp.Diff(string(must(yaml.Marshal(want.Object["spec"]))), string(must(yaml.Marshal(o.Object["spec"])))); diff != "" {
		t.Errorf("-want, +got:\n%s", diff)
	}
}

func TestSettingsAreMergedWithThoseOfTheNewInstallation(t *testing.T) {
	const (
		tenant  = "apiVersion: steading.dev/v1alpha1, kind: Tenant, metadata: {name: acme, namespace: steading-system"
		runtime = "apiVersion: runtime.steading.dev/v1alpha1, kind: ClusterProviderConfig, metadata: {name: default"
		backup  = "apiVersion: backup.steading.dev/v1alpha1, kind: ClusterProviderConfig, metadata: {name: other"
		bucket  = "endpoint: 'https://s3.test', bucket: backups"

		byInstall = `managedFields: [{manager: kubectl-steading, fieldsV1: {"f:spec": {".": {}, "f:backup": {}, "f:quota": {}, "f:docker": {}}}}`
	)
	for name, tc := range map[string]struct{ object, saved, liveMetadata, live, want, prints string }{
		"TenantOfInstall": {
			object:       tenant,
			saved:        "{owners: [{kind: User, name: ada}], members: [{kind: User, name: ben}], quota: {maxEnvironments: 30}, docker: Allowed, backup: {keep: {monthly: 12}}}",
			liveMetadata: byInstall + "]",
			live:         "{owners: [{kind: Group, name: ada}], quota: {maxEnvironments: 10}, docker: Denied, backup: {keep: {daily: 7}, keepObsolete: 30d}, resourceRef: {name: x}}",
			want: "{owners: [{kind: User, name: ada}, {kind: Group, name: ada}], members: [{kind: User, name: ben}], quota: {maxEnvironments: 30}, docker: Allowed, " +
				"backup: {keep: {monthly: 12}}, resourceRef: {name: x}}",
			prints: "spec.members, spec.owners, spec.quota.maxEnvironments; these settings are not in the kit, and were removed: spec.backup.keep.daily, " +
				"spec.backup.keepObsolete; these settings differ from the kit, and are left unchanged: spec.owners\n",
		},
		"TenantWithoutBackups": {
			object: tenant, saved: "{builds: {}}", liveMetadata: byInstall + "]", live: "{backup: {schedule: '@daily', keepObsolete: 30d}}",
			want: "{builds: {}, backup: {schedule: '@daily'}}", prints: "left unchanged: spec.backup\n",
		},
		"TenantThatAnOperatorHasEdited": {
			object: tenant, saved: "{quota: {maxEnvironments: 30, perPerson: {maxEnvironments: 2}}, backup: {keepObsolete: 90d}}",
			liveMetadata: byInstall + `, {manager: kubectl-edit, fieldsV1: {"f:spec": {"f:quota": {"f:maxEnvironments": {}}}}}]`,
			live:         "{quota: {maxEnvironments: 5}, backup: {keepObsolete: 30d}}",
			want:         "{quota: {maxEnvironments: 5, perPerson: {maxEnvironments: 2}}, backup: {keepObsolete: 90d}}", prints: "left unchanged: spec.quota.maxEnvironments\n",
		},
		"TenantAnnotatedByHand": {
			object: tenant, saved: "{members: [{kind: User, name: ben}]}", live: "{}", want: "{members: [{kind: User, name: ben}]}", prints: "added: spec.members\n",
			liveMetadata: `annotations: {steading.dev/adopt-from: lost}, managedFields: [{manager: kubectl-annotate, fieldsV1: {"f:metadata": {"f:annotations": {}}}}]`,
		},
		"TenantThatV0.8.0Recovered": {
			object: tenant, saved: "{members: [{kind: User, name: ben}]}", liveMetadata: "annotations: {steading.dev/adopt-from: lost}", live: "{}", want: "{}",
			prints: "left unchanged: spec.members\n",
		},
		"ConfigFromWhichTheKitWasWritten": {
			object: backup, saved: "{recipients: [age1revoked]}", liveMetadata: "creationTimestamp: '2025-01-01T00:00:00Z'", live: "{}", want: "{}",
			prints: "left unchanged: spec.recipients\n",
		},
		"SameBucket": {
			object: backup, saved: "{destination: {" + bucket + ", credentialsSecretRef: {name: old}, lock: {period: 30d}}, recoveryKit: {recipients: [age1kit]}, objectStore: {}}",
			live: "{destination: {" + bucket + ", podIdentity: true}, recoveryKit: {recipients: [age1new]}}",
			want: "{destination: {" + bucket + ", podIdentity: true, lock: {period: 30d}}, recoveryKit: {recipients: [age1kit, age1new]}}", prints: "added: spec.destination.lock",
		},
		"AnotherFolder": {
			object: backup, saved: "{destination: {" + bucket + ", prefix: old}, earlierDestinations: [{" + bucket + "}]}", live: "{destination: {" + bucket + "}}",
			want: "{destination: {" + bucket + "}, earlierDestinations: [{" + bucket + ", prefix: old}]}", prints: "left unchanged: spec.destination.prefix\n",
		},
		"RuntimeSettings": {
			object: runtime, saved: "{runtimeChart: {version: 0.8.0}, classes: [{name: gpu}], gate: {loginURL: 'https://old.test'}, platformCluster: {exposure: {zone: old.test, port: 1}}}",
			live: "{runtimeChart: {version: 0.9.0}, keepUsageEvents: 90d, platformCluster: {exposure: {zone: new.test}}}",
			want: "{runtimeChart: {version: 0.9.0}, classes: [{name: gpu}], platformCluster: {exposure: {zone: new.test}}}", prints: "spec.runtimeChart.version\n",
		},
	} {
		t.Run(name, func(t *testing.T) {
			saved := parse("- {" + tc.object + ", creationTimestamp: '2025-01-01T00:00:00Z'}, spec: " + tc.saved + "}")[0]
			if tc.object == tenant {
				annotate(saved, names.AnnotationAdoptFrom, "lost")
			}
			c := cluster("- {" + tc.object + ", " + tc.liveMetadata + "}, spec: " + tc.live + "}")
			if out := recoverInto(t, c, &Kit{Items: []*unstructured.Unstructured{saved}}); !strings.Contains(out, tc.prints) {
				t.Errorf("got %q, want %q in it", out, tc.prints)
			}
			live := must(c.Get(t.Context(), saved.GroupVersionKind(), saved.GetNamespace(), saved.GetName()))
			wantSpec(t, live, tc.want)
			if got, want := live.GetAnnotations()[names.AnnotationAdoptFrom], saved.GetAnnotations()[names.AnnotationAdoptFrom]; got != want {
				t.Errorf("the object adopts %q, want %q", got, want)
			}
		})
	}
}

func TestALaterRunBringsBackNothingThatWasRevoked(t *testing.T) {
	const tenant = "\n- {apiVersion: steading.dev/v1alpha1, kind: Tenant, metadata: {name: acme, namespace: steading-system}, spec: {%s}}"
	destination := "destination: " + newBucket(t)
	kit := &Kit{Items: parse(backupObjects("backup-keys", destination+", recoveryKit: {recipients: [age1kit]}") + fmt.Sprintf(tenant, "members: [{kind: User, name: ben}]"))}
	for name, installed := range map[string]string{"NewObjects": "[]", "ExistingObjects": backupObjects("backup-keys", destination) + fmt.Sprintf(tenant, "")} {
		t.Run(name, func(t *testing.T) {
			c := cluster(installed)
			recoverInto(t, c, kit)
			if must(c.Get(t.Context(), backupConfigKind, "", "default")).GetAnnotations()[AnnotationFinishedAt] == "" {
				t.Error("the end of the recovery is not recorded")
			}
			revoked := parse(backupObjects("backup-keys", destination) + fmt.Sprintf(tenant, ""))
			for _, o := range revoked {
				o.SetAnnotations(must(c.Get(t.Context(), o.GroupVersionKind(), o.GetNamespace(), o.GetName())).GetAnnotations())
				must(c.in(o.GroupVersionKind(), o.GetNamespace()).Update(t.Context(), o, metav1.UpdateOptions{}))
			}
			out := recoverInto(t, c, kit)
			for _, want := range []string{"exists without the kit's keys", "left unchanged: spec.recoveryKit\n", "left unchanged: spec.members\n"} {
				if !strings.Contains(out, want) {
					t.Errorf("want %q in:\n%s", want, out)
				}
			}
			for _, o := range revoked {
				if diff := cmp.Diff(o, must(c.Get(t.Context(), o.GroupVersionKind(), o.GetNamespace(), o.GetName()))); diff != "" {
					t.Errorf("the later run changed %s:\n%s", describe(o), diff)
				}
			}
		})
	}
}

func TestATenantAdoptsAllOfItsPredecessors(t *testing.T) {
	kit := must(Collect(t.Context(), cluster(`
- {apiVersion: steading.dev/v1alpha1, kind: XTenant, metadata: {name: acme-x, uid: second}}
- apiVersion: steading.dev/v1alpha1
  kind: Tenant
  metadata: {name: acme, namespace: steading-system, annotations: {steading.dev/adopt-from: first, steading.dev/recovered-at: "2025-01-01T00:00:00Z"}}
  spec: {resourceRef: {kind: XTenant, name: acme-x}}`), AsAdministrator))
	if diff := cmp.Diff(map[string]string{names.AnnotationAdoptFrom: "second,first"}, kit.Items[0].GetAnnotations()); diff != "" {
		t.Errorf("-want, +got:\n%s", diff)
	}
	d := newDestination(t)
	seal(t, d, "dev", time.February, ofTenant("first"))
	i := newImport(d, "")
	recoverInto(t, i.Client, kit)
	i.wantSaid(t, "Tenant steading-system/acme: exists", "Environment tenant-acme/dev: created from backup february, with data as of 2025-02-01T00:00:00Z")
}
