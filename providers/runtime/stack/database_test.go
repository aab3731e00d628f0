package stack

import (
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/agent/probe"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/imagefacts"
)

// podsBeforeAndAfter returns a container's pod with the chart 0.4.0, and with a chart that has FeatureComposeLike.
func podsBeforeAndAfter(t *testing.T, in Input, service string) (before, after corev1.PodSpec) {
	t.Helper()
	build := func(features ...v1alpha1.ChartFeature) corev1.PodSpec {
		in.Chart.Features = features
		v, err := Build(in)
		if err != nil {
			t.Fatal(err)
		}
		return v.Workloads[slices.IndexFunc(v.Workloads, func(w Workload) bool { return w.Service == service })].Spec.Template.Spec
	}
	return build(v1alpha1.FeatureWorkloads), build(v1alpha1.FeatureWorkloads, FeatureComposeLike)
}

func TestOnlyADatabasesCheckWaitsForItsEntrypoint(t *testing.T) {
	for _, tc := range []struct {
		image, cmd, command, args string
		want                      bool
	}{
		{image: "postgres:17", want: true},
		{image: "mirror.example:5000/library/mysql:8@sha256:aa", args: "--skip-log-bin", want: true},
		{image: "shop-db:1", cmd: "postgres", want: true},
		{image: "shop-db:1", args: "mariadbd --port=3307", want: true},
		{image: "postgres:17", command: "docker-entrypoint.sh", args: "postgres", want: true},
		{image: "postgres:17", cmd: "postgres", command: "sh /report.sh"},
		{image: "postgres:17", cmd: "postgres", args: "psql"},
		{image: "app:1", cmd: "/start.sh"},
	} {
		in := shop()
		db := &in.Workspace.Stack.Services[0]
		db.Image, db.Command, db.Args = tc.image, strings.Fields(tc.command), strings.Fields(tc.args)
		db.Ready = &steading.ReadyCheck{Command: []string{"check"}}
		in.Facts["db"] = imagefacts.Facts{Image: tc.image, Cmd: strings.Fields(tc.cmd)}
		waits := func(pod corev1.PodSpec) bool {
			return slices.Contains(pod.Containers[0].ReadinessProbe.Exec.Command, probe.DatabaseFlag)
		}
		if before, after := podsBeforeAndAfter(t, in, "db"); waits(before) || waits(after) != tc.want {
			t.Errorf("%+v: the check waits with the earlier chart: %t, and with this one: %t", tc, waits(before), waits(after))
		}
	}
}

func TestTheRuntimeKeepsItsHostNameThroughAStop(t *testing.T) {
	if before, after := podsBeforeAndAfter(t, shop(), ""); before.Hostname != "" || after.Hostname != "devops" {
		t.Errorf("the host name is %q with the earlier chart, and %q with this one", before.Hostname, after.Hostname)
	}
}
