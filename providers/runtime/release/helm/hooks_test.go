package helm

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/release/rollout"
)

const (
	server = `{apiVersion: apps/v1, kind: Deployment, metadata: {name: server}, spec: {selector: {matchLabels: {a: b}},
template: {metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: i}]}}}}`
	// gated prevents KWOK from completing a pod.
	gated = "schedulingGates: [{name: test}]"
)

func jobWith(name, annotations, pod string) string {
	return fmt.Sprintf(`{apiVersion: batch/v1, kind: Job, metadata: {name: %s, annotations: {%s}}, spec: {backoffLimit: 0,
template: {spec: {restartPolicy: Never, containers: [{name: c, image: "{{ .Values.image }}"}], %s}}}}`, name, annotations, pod)
}

var withHooks = []string{
	server,
	`{apiVersion: v1, kind: ConfigMap, metadata: {name: settings, annotations: {helm.sh/hook: pre-install}}, data: {text: "{{ print "{{" }} fail }}"}}`,
	jobWith("migrate", "helm.sh/hook: 'pre-install, pre-upgrade', helm.sh/hook-weight: '5'", ""),
	jobWith("setup", "helm.sh/hook: pre-install, helm.sh/hook-delete-policy: hook-succeeded", ""),
	`{apiVersion: v1, kind: Pod, metadata: {name: announce, annotations: {helm.sh/hook: 'post-install,post-upgrade'}}, spec: {containers: [{name: c, image: i}]}}`,
	jobWith("leave", "helm.sh/hook: pre-delete", ""),
}

// wantHooks checks that an operation runs the hook Jobs in want. A plus sign marks the Jobs that run while the chart's server is scaled up.
func (s site) wantHooks(t *testing.T, want string, operation func() error) {
	t.Helper()
	var ran []string
	plain, _ := s.cfg.KubeClient.(guardedClient)
	noting := plain
	noting.await = func(job string) error {
		ran = append(ran, job)
		if d, err := s.admin.AppsV1().Deployments(s.namespace).Get(t.Context(), "server", metav1.GetOptions{}); err == nil && *d.Spec.Replicas > 0 {
			ran[len(ran)-1] += "+"
		}
		return plain.await(job)
	}
	s.cfg.KubeClient = noting
	must(t, operation())
	s.cfg.KubeClient = plain
	if got := strings.Join(ran, " "); got != want {
		t.Errorf("ran %q, want %q", got, want)
	}
}

func (s site) deploying(t *testing.T, version string, power steading.Power) func() error {
	d := of(version, withHooks...)
	d.Content, d.Labels[LabelPower], s.stopped = version, string(power), power == steading.PowerStopped
	return func() error { return s.Deploy(t.Context(), d) }
}

func hooksRunInOrder(t *testing.T, s site) {
	s.wantHooks(t, "setup migrate announce+", s.deploying(t, "1", steading.PowerRunning))
	if s.exists(t, withHooks[3]) || !s.exists(t, withHooks[2]) {
		t.Error("the delete policies were not followed")
	}
	settings, err := s.admin.CoreV1().ConfigMaps(s.namespace).Get(t.Context(), "settings", metav1.GetOptions{})
	if err != nil || settings.Data["text"] != "{{ fail }}" {
		t.Errorf("got %v, %v, want the hook rendered once", settings.Data, err)
	}
	s.wantHooks(t, "migrate+ announce+", s.deploying(t, "2", steading.PowerRunning))
	s.wantHooks(t, "", func() error { return s.Rollback(1, map[string]string{}, "") })
	s.wantHooks(t, "leave+", s.Uninstall)
	if s.exists(t, withHooks[2]) || s.exists(t, "{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}}") {
		t.Error("hooks are left")
	}
}

func hooksWaitForAStart(t *testing.T, s site) {
	s.wantHooks(t, "", s.deploying(t, "1", steading.PowerStopped))
	s.wantHooks(t, "setup migrate announce+", s.deploying(t, "1", steading.PowerRunning))
	s.wantHooks(t, "", s.deploying(t, "1", steading.PowerStopped))
	s.wantHooks(t, "", s.deploying(t, "1", steading.PowerRunning))
	s.wantHooks(t, "", s.deploying(t, "2", steading.PowerStopped))
	s.wantHooks(t, "migrate+ announce+", s.deploying(t, "2", steading.PowerRunning))
}

func failedHookSaysWhy(t *testing.T, s site) {
	const hook = "helm.sh/hook: post-install, helm.sh/hook-delete-policy: hook-succeeded"
	const failed = `{"status": {"phase": "Failed", "containerStatuses": [{"name": "c", "state": {"terminated": {"exitCode": 3, "message": "no such table"}}}]}}`
	d := of("1", server, jobWith("seed", hook, gated))
	d.Wait.Progress = func(rollout.Progress) bool {
		pods := s.admin.CoreV1().Pods(s.namespace)
		l, err := pods.List(t.Context(), metav1.ListOptions{LabelSelector: "job-name=seed"})
		if err == nil && len(l.Items) > 0 {
			_, err = pods.Patch(t.Context(), l.Items[0].Name, types.MergePatchType, []byte(failed), metav1.PatchOptions{}, "status")
		}
		return err == nil
	}
	err := s.Deploy(t.Context(), d)
	wantError(t, err, `cannot install Helm release acme-db: hook Job "seed" failed`, "exit code 3: no such table")
	if !errors.As(err, new(*HookError)) || s.exists(t, server) {
		t.Errorf("got %v, want a hook's error and no Deployment", err)
	}
	s.wantHooks(t, "seed+", func() error { return s.Deploy(t.Context(), of("2", server, jobWith("seed", hook, ""))) })
}

func endlessHookIsEnded(t *testing.T, s site) {
	job := jobWith("wait", "helm.sh/hook: pre-install", gated)
	d := of("1", job)
	for says, wait := range map[string]HookWait{"did not finish within 1s": {Timeout: time.Second}, "interrupted": {Progress: func(rollout.Progress) bool { return false }}} {
		d.Wait = wait
		wantError(t, s.Deploy(t.Context(), d), says)
		if s.exists(t, job) {
			t.Errorf("%s, and the Job goes on", says)
		}
	}
}

// hookTakesNothingOfOthers checks that other releases' objects survive, although Helm deletes any object with a hook's name.
func hookTakesNothingOfOthers(t *testing.T, s site) {
	const shared = "{apiVersion: v1, kind: ConfigMap, metadata: {name: shared, annotations: {%s}}}"
	must(t, s.Deploy(t.Context(), of("1", fmt.Sprintf(shared, ""))))
	s.name = "acme-other"
	wantError(t, s.Deploy(t.Context(), of("1", fmt.Sprintf(shared, "helm.sh/hook: pre-install"))), "already exists")
	// A failing delete hook does not block the uninstall.
	must(t, s.Deploy(t.Context(), of("2", fmt.Sprintf(shared, "helm.sh/hook: pre-delete"))))
	must(t, s.Uninstall())
	if !s.exists(t, fmt.Sprintf(shared, "")) || len(s.records(t)) > 0 {
		t.Error("want the first release's object kept, and the second release gone")
	}
}
