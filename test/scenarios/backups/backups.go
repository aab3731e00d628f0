// Package backups contains the end-to-end tests of exports and restores, on a whole platform with a real S3 server. KWOK simulates the
// pods. The mover of each backup step runs locally, with a directory for each volume. The round trip test in test/suites/node uses the same
// helpers.
package backups

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/local/platform"
	"github.com/steading-dev/steading/test/harness"
)

// A Destination runs exports and restores against the store that a suite's platform backs up to.
type Destination struct {
	// Keys is the platform's Secret with the backup keys.
	Keys  *corev1.Secret
	suite *harness.Suite
}

// Started returns the Destination of a platform that is already configured for backups.
func Started(t *testing.T, s *harness.Suite) Destination {
	t.Helper()
	keys := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: names.SystemNamespace, Name: platform.BackupKeys}}
	return Destination{Keys: harness.Get(t, s, keys), suite: s}
}

// NewExport returns a TenantExport of one environment.
func NewExport(name string, e *steading.Environment) *backupv1.TenantExport {
	return &backupv1.TenantExport{ObjectMeta: metav1.ObjectMeta{Namespace: e.Namespace, Name: name}, Spec: backupv1.TenantExportSpec{Environments: []string{e.Name}}}
}

// NewRestore returns a TenantRestore that restores an environment from one of its exports.
func NewRestore(name, export string, e *steading.Environment) *backupv1.TenantRestore {
	return &backupv1.TenantRestore{
		ObjectMeta: metav1.ObjectMeta{Namespace: e.Namespace, Name: name},
		Spec:       backupv1.TenantRestoreSpec{Environment: e.Name, EnvironmentUID: e.UID, From: steading.BackupSource{Export: export}},
	}
}

// ClaimOf returns the Environment claim that an export offers for its first environment.
func ClaimOf(t *testing.T, export *backupv1.TenantExport) *steading.Environment {
	t.Helper()
	e := &steading.Environment{}
	if err := yaml.UnmarshalStrict([]byte(export.Status.Environments[0].Claim), e); err != nil {
		t.Fatal(err)
	}
	return e
}

// Run creates an export, a restore or an environment, and waits until it has finished.
func (d Destination) Run(t *testing.T, obj client.Object, want backupv1.Phase, words ...string) {
	t.Helper()
	d.suite.Create(t, obj)
	d.Await(t, obj, want, words...)
}

// Await expects the object to finish in the given phase, with these words in its message. Each new message extends the timeout.
func (d Destination) Await(t *testing.T, obj client.Object, want backupv1.Phase, words ...string) {
	t.Helper()
	var phase backupv1.Phase
	var message string
	for began, said := time.Now(), map[string]bool{}; !phase.Final(); said[message] = true {
		if time.Since(began) > 4*harness.Within {
			t.Fatalf("%s does not end: %s", obj.GetName(), message)
		}
		harness.Eventually(t, obj.GetName()+" goes on", func(ctx context.Context) error {
			err := d.suite.Reload(ctx, obj)
			if phase, message = progress(obj); err == nil && said[message] && !phase.Final() {
				err = fmt.Errorf("%s: %s", phase, message)
			}
			return err
		})
		t.Logf("%5.1fs %s %s: %s", time.Since(began).Seconds(), obj.GetName(), phase, message)
	}
	if phase != want || slices.ContainsFunc(words, func(w string) bool { return !strings.Contains(message, w) }) {
		t.Fatalf("%s is %s: %s; want %s with %q", obj.GetName(), phase, message, want, words)
	}
}

func progress(obj client.Object) (backupv1.Phase, string) {
	switch o := obj.(type) {
	case *backupv1.TenantExport:
		return o.Status.Phase, o.Status.Message
	case *backupv1.TenantRestore:
		return o.Status.Phase, o.Status.Message
	case *steading.Environment:
		switch restored := o.Status.GetCondition(steading.ConditionRestored); {
		case harness.Ready(o):
			return backupv1.Complete, restored.Message
		case restored.Reason == steading.ReasonBundleRefused || restored.Reason == steading.ReasonRestoreFailed:
			return backupv1.Failed, restored.Message
		}
		return backupv1.Running, o.Status.Message
	}
	return backupv1.Failed, "it has no phase"
}

// AwaitResumed waits until an environment has no Task object and no resources left by one, and until its workloads match its claim.
func (d Destination) AwaitResumed(t *testing.T, e *steading.Environment) {
	t.Helper()
	namespace, cluster := e.Status.Namespace, d.clusterOf(t, e)
	d.suite.WantGone(t, &runtimev1.Task{ObjectMeta: metav1.ObjectMeta{Namespace: names.SystemNamespace, Name: namespace}})
	d.suite.WaitFor(t, e, "resumed", func(e *steading.Environment) bool {
		return harness.Ready(e) && e.Status.GetCondition(steading.ConditionPaused).Status != corev1.ConditionTrue
	})
	harness.Eventually(t, "nothing is left of the Task", func(ctx context.Context) error {
		for _, kind := range []string{"apps/v1 Deployment", "apps/v1 StatefulSet", "batch/v1 CronJob", "batch/v1 Job", "v1 Secret", "v1 ResourceQuota", "networking.k8s.io/v1 NetworkPolicy"} {
			version, kind, _ := strings.Cut(kind, " ")
			l := &unstructured.UnstructuredList{Object: map[string]any{"apiVersion": version, "kind": kind + "List"}}
			if err := cluster.List(ctx, l, client.InNamespace(namespace)); err != nil {
				return err
			}
			for _, o := range l.Items {
				replicas, scaled, _ := unstructured.NestedInt64(o.Object, "spec", "replicas")
				cpu, limited, _ := unstructured.NestedString(o.Object, "spec", "hard", "limits.cpu")
				if strings.Contains(o.GetName(), "-step-") || o.GetAnnotations()[names.AnnotationBeforeHold] != "" ||
					scaled && (replicas == 0) != (e.Spec.State == steading.StateStopped) || limited && cpu != e.Status.Caps.CPU.String() {
					return fmt.Errorf("%s %s: %v", kind, o.GetName(), o.Object["spec"])
				}
			}
		}
		return nil
	})
}

func (d Destination) clusterOf(t *testing.T, e *steading.Environment) client.Client {
	t.Helper()
	if e.Status.Context.Name == steading.PlatformContext {
		return d.suite.Admin
	}
	return d.suite.EdgeClient(t)
}
