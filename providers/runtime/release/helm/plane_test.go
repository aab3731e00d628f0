package helm

import (
	"context"
	"fmt"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/local"
	"github.com/steading-dev/steading/providers/runtime/clusterclient"
	"github.com/steading-dev/steading/providers/runtime/release/internal/fixture"
	"github.com/steading-dev/steading/providers/runtime/render"
	"github.com/steading-dev/steading/test/harness"
	"github.com/steading-dev/steading/test/harness/slow"
)

// A site is a namespace on a real control plane, in which Helm acts as a deployer with the production permissions.
type site struct {
	*Client
	admin kubernetes.Interface
	// target has the provider's clients.
	target *clusterclient.Cluster
}

func TestChartsOnAControlPlane(t *testing.T) { //nolint:tparallel // The package's other tests should not compete with a control plane.
	slow.Test(t)
	p, err := local.Start(t.Context(), local.Options{Name: "release", Progress: func(line string) { t.Log(line) }})
	must(t, err)
	t.Cleanup(func() {
		if err := p.Stop(); err != nil {
			t.Error(err)
		}
	})
	must(t, p.ApplyFiles(t.Context(), "../../../../cluster/install/base/20-clusterrole-environment-deployer.yaml"))
	clusterSet := clusterclient.New()
	must(t, clusterSet.Add("platform", clusterclient.Platform, p.Config()))
	go func() { _ = clusterSet.Start(t.Context()) }()
	var cluster *clusterclient.Cluster
	harness.Eventually(t, "the cluster is known", func(ctx context.Context) (err error) {
		cluster, err = clusterSet.Get(ctx, "platform")
		return err
	})
	for name, test := range map[string]func(*testing.T, site){
		"rollback": rollbackLeavesNothing, "hooks": hooksRunInOrder, "stopped": hooksWaitForAStart, "failing": failedHookSaysWhy,
		"endless": endlessHookIsEnded, "foreign": hookTakesNothingOfOthers, "cleanup": failedInstallIsCleanedUp, "job": changedJobIsReplaced,
		"refusals": allReasonsAtOnce, "typical": typicalChartIsDeployed,
		"restored": restoredDataIsMigratedAndNotSeeded, "retried": retriedInstallKeepsDataAndPassword,
		"rejected-volume": rejectedVolumeDoesNotPreventAStop, "anti-affinity": rejectedAntiAffinityIsOmitted,
		"renamed": renamedVolumeIsRetainedAndReturns, "existing-claim": existingClaimIsNotDeleted, "unbound": unboundVolumeIsNotRetained,
		"removed": removedComponentGetsItsDataBack, "stateful": volumesOfStatefulSetsAreRetained, "no-room": changeWithoutRoomIsRefused,
		"docker": dockerVolumeIsRetained, "forged": forgedRecordsAreIgnored, "panic": panicInHelmsGoroutineIsAnError,
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			test(t, siteOn(t, p, cluster, name))
		})
	}
}

func siteOn(t *testing.T, plane *local.Plane, cluster *clusterclient.Cluster, namespace string) site {
	t.Helper()
	deployer := metav1.ObjectMeta{Namespace: namespace, Name: names.Deployer}
	for _, obj := range []client.Object{
		&corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: namespace}},
		&corev1.ServiceAccount{ObjectMeta: deployer},
		&rbacv1.RoleBinding{
			ObjectMeta: deployer, RoleRef: rbacv1.RoleRef{Kind: "ClusterRole", Name: names.EnvironmentDeployerRole},
			Subjects: []rbacv1.Subject{{Kind: rbacv1.ServiceAccountKind, Name: names.Deployer}},
		},
	} {
		must(t, cluster.Client.Create(t.Context(), obj))
	}
	p := fixture.Component("1")
	p.Namespace, p.ReleaseName = namespace, "acme-db"
	harness.Eventually(t, "the deployer has its rights", func(ctx context.Context) error {
		_, err := ReadHistory(ctx, cluster, testKey, p)
		return err
	})
	e, err := Connect(t.Context(), cluster, render.New(render.Limits{}), testKey, p)
	must(t, err)
	return site{e, kubernetes.NewForConfigOrDie(plane.Config()), cluster}
}

// exists reports whether the manifest's object exists.
func (s site) exists(t *testing.T, manifest string) bool {
	t.Helper()
	objs, err := render.Objects([]byte(manifest))
	must(t, err)
	objs[0].SetNamespace(s.namespace)
	found, err := s.live(objs[0])
	must(t, err)
	return found != nil && found.GetDeletionTimestamp() == nil
}

func wantError(t *testing.T, err error, parts ...string) {
	t.Helper()
	for _, part := range parts {
		if err == nil || !strings.Contains(err.Error(), part) {
			t.Errorf("got %v, want an error with %q", err, part)
		}
	}
}

// halfway returns a chart that fails at its last object, a CronJob, if the schedule is invalid.
func halfway(schedule, env string) string {
	return fmt.Sprintf(`apiVersion: apps/v1
kind: Deployment
metadata: {name: a}
spec:
  selector: {matchLabels: {app: a}}
  template: {metadata: {labels: {app: a}}, spec: {containers: [{name: a, image: a, env: [%s]}]}}
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: a}
spec: {schedule: %q, jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: a, image: a}]}}}}}
`, env, schedule)
}

// rollbackLeavesNothing rolls back after two partly applied upgrades.
func rollbackLeavesNothing(t *testing.T, e site) {
	cs := e.admin
	must(t, e.Deploy(t.Context(), of("r1", halfway("0 0 1 1 *", "{name: FIRST, value: a}"))))
	deployment, _, _ := strings.Cut(halfway("", ""), "---")
	more := strings.Replace(deployment, "metadata: {name: a}", "metadata: {name: b}", 1)
	for _, env := range []string{"{name: SECOND, value: b}", "{name: THIRD, value: c}"} {
		if err := e.Deploy(t.Context(), of("r2", halfway("never", env), more)); err == nil || !strings.Contains(err.Error(), "never") {
			t.Fatalf("got %v, want the CronJob refused", err)
		}
	}
	_, err := cs.AppsV1().Deployments(e.namespace).Get(t.Context(), "b", metav1.GetOptions{})
	must(t, err)

	must(t, e.Rollback(1, map[string]string{LabelRequest: "r1", LabelFailed: "r2"}, "r2 failed"))
	a, err := cs.AppsV1().Deployments(e.namespace).Get(t.Context(), "a", metav1.GetOptions{})
	must(t, err)
	wantEnv(t, a, "FIRST")
	if _, err := cs.AppsV1().Deployments(e.namespace).Get(t.Context(), "b", metav1.GetOptions{}); !kerrors.IsNotFound(err) {
		t.Errorf("the Deployment that failed added: %v, want it gone", err)
	}
	c, err := cs.BatchV1().CronJobs(e.namespace).Get(t.Context(), "a", metav1.GetOptions{})
	must(t, err)
	if c.Spec.Schedule != "0 0 1 1 *" {
		t.Errorf("the schedule is %q", c.Spec.Schedule)
	}
}

func wantEnv(t *testing.T, d *appsv1.Deployment, name string) {
	t.Helper()
	if env := d.Spec.Template.Spec.Containers[0].Env; len(env) != 1 || env[0].Name != name {
		t.Errorf("the container has %v, want %s alone", env, name)
	}
}
