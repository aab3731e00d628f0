package stackpods

import (
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/agent/probe"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/imageconfig"
)

// podOf returns the pod of a service, or of the runtime if service is "".
func podOf(t *testing.T, in Input, service string) corev1.PodSpec {
	t.Helper()
	v, err := Build(in)
	if err != nil {
		t.Fatal(err)
	}
	return v.Workloads[slices.IndexFunc(v.Workloads, func(w Workload) bool { return w.Service == service })].Spec.Template.Spec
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
		in.Facts["db"] = imageconfig.Facts{Image: tc.image, Cmd: strings.Fields(tc.cmd)}
		check := podOf(t, in, "db").Containers[0].ReadinessProbe.Exec.Command
		if slices.Contains(check, probe.DatabaseFlag) != tc.want {
			t.Errorf("%+v: the check is %q", tc, check)
		}
	}
}

func TestTheRuntimeKeepsItsHostNameThroughAStop(t *testing.T) {
	if got := podOf(t, shop(), "").Hostname; got != "devops" {
		t.Errorf("the host name is %q", got)
	}
}
