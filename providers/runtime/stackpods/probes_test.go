package stackpods

import (
	"testing"

	"github.com/steading-dev/steading/agent/process"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/providers/runtime/imageconfig"
)

func TestOnlyARuntimeThatIdlesIsReadyAtOnce(t *testing.T) {
	for name, tc := range map[string]struct {
		image, command []string
		oldChart       bool
		want           int32
	}{
		"the image's shell":           {image: []string{"bash"}},
		"the prompt of Node.js":       {image: []string{"docker-entrypoint.sh", "node"}},
		"a dev container":             {image: []string{"serve"}, command: process.IdleCommand()},
		"a server":                    {image: []string{"node", "server.js"}, want: 5},
		"an entrypoint script":        {image: []string{"/setup.sh", "bash"}, want: 5},
		"a shell that may be missing": {image: []string{"sh"}, command: []string{"bash"}, want: 5},
		"an unknown command":          {want: 5},
		"the chart of an old release": {image: []string{"bash"}, oldChart: true, want: 5},
	} {
		in := shop()
		in.DelayIdle = tc.oldChart
		in.Workspace.Runtime.Command = tc.command
		in.Facts[names.RuntimeContainer] = imageconfig.Facts{Image: "app:1", Cmd: tc.image}
		v, err := Build(in)
		if err != nil {
			t.Fatal(err)
		}
		if got := v.Workloads[len(v.Workloads)-1].Spec.MinReadySeconds; got != tc.want {
			t.Errorf("%s: the delay is %d seconds, want %d", name, got, tc.want)
		}
	}
}
