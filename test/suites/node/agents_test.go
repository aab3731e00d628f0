//go:build node

package node

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
	"testing"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/test/harness"
)

// in adds an environment to the arguments of a tool.
func in(environment string, arguments harness.Arguments) harness.Arguments {
	arguments["environment"] = environment
	return arguments
}

// requestFromProxy is a Perl script that sends an HTTP request to the pod's name server, which is its egress proxy. The request names the
// proxy's own loopback address, so that it stays on the node even if the proxy fails to refuse it.
const requestFromProxy = `open(F, "/etc/resolv.conf"); @ip = map { /^nameserver (\d+).(\d+).(\d+).(\d+)/ } <F>;
socket(S, 2, 1, 0); connect(S, pack("SnC4x8", 2, 80, @ip)) or die $!; syswrite(S, "GET / HTTP/1.0\r\nHost: 127.0.0.1\r\n\r\n"); print <S>`

// testCodingAgent simulates an AI coding agent that works in an ordinary image through kubectl steading mcp.
func testCodingAgent(t *testing.T) {
	suite.NewTenant(t, "robot", steading.TenantSpec{Owners: []steading.Subject{{Kind: "User", Name: "rob"}}})
	owner, e := suite.PluginUser(t, "rob"), harness.Environment("robot", "box")
	agent := owner.Agent(t, "--cpu", "300m", "--memory", "256Mi", "--stop-after-idle", "10m", "--allow-host", "none")
	run := func(command string, phrases ...string) {
		t.Helper()
		agent.Want(t, "run_command", in("box", harness.Arguments{"command": command, "wait_seconds": 600}), phrases...)
	}
	start := func(command string) harness.Arguments {
		t.Helper()
		return harness.Arguments{"handle": agent.Want(t, "run_command", in("box", harness.Arguments{"command": command, "wait_seconds": 0}))["handle"]}
	}
	agent.Want(t, "create_environment", harness.Arguments{
		"name": "box", "image": pushDebian(t), "command": []string{"perl", "-le", `$| = 1; print "up"; sleep`}, "variables": map[string]string{"GREETING": "hi"},
	})

	run("echo $GREETING $PWD; echo wrong >&2; echo again; exit 3", `"output":"hi /home/steading\nwrong\nagain\n"`, `"exit_code":3`)
	run(`perl -e 'print "first", "x" x 5e6, "last"'`, `"firstx`, "4967241 bytes cut", `xlast"`, `"exit_code":0`)
	agent.Want(t, "read_logs", in("box", harness.Arguments{}), `"up`)

	harness.Eventually(t, "a result reports the refusal", func(context.Context) error { // A slow proxy's refusal is reported by a later call.
		result := agent.Want(t, "run_command", in("box", harness.Arguments{"command": "perl -e '" + requestFromProxy + "'", "wait_seconds": 600}), "403 Forbidden")
		if refused := fmt.Sprint(result["refused"]); !strings.HasPrefix(refused, "The environment's allowlist refused 127.0.0.1:80") {
			return fmt.Errorf("got %s", refused)
		}
		return nil
	})

	const odd = "it's a $folder"
	agent.Want(t, "write_file", in("box", harness.Arguments{"path": odd + "/serve", "content": "#!/usr/bin/perl\n", "executable": true}))
	agent.Want(t, "write_file", in("box", harness.Arguments{"path": odd + "/serve", "content": webServer, "append": true}))
	agent.Want(t, "run_command", in("box", harness.Arguments{"folder": odd, "command": "read word; echo $word >page", "input": "Grüße\n"}), `"exit_code":0`)
	agent.Want(t, "read_file", in("box", harness.Arguments{"path": odd + "/page"}), `"content":"Grüße\n"`)
	agent.Want(t, "edit_file", in("box", harness.Arguments{"path": odd + "/serve", "old": "#!/usr/bin/perl\n", "new": "#!/usr/bin/perl\n\n"}))
	agent.Want(t, "read_file", in("box", harness.Arguments{"path": odd}), `"content":"page\nserve\n"`)
	agent.Want(t, "read_file", in("box", harness.Arguments{"path": "/usr/bin/git"}), `"base64":true`, `"next_offset"`)
	agent.WantRefusal(t, "read_file", in("box", harness.Arguments{"path": "missing"}), "/home/steading/missing", "does not exist")
	agent.WantRefusal(t, "read_file", in("box", harness.Arguments{"path": "/dev/zero"}), "a device")
	agent.WantRefusal(t, "write_file", in("box", harness.Arguments{"path": "/usr/bin/git", "content": ""}), "permission denied")

	agent.Want(t, "get_address", in("box", harness.Arguments{"port": 3000}), `"listening":false`)
	server := start("cd it* && ./serve")
	wantServed(t, fmt.Sprint(agent.Want(t, "get_address", in("box", harness.Arguments{"port": 3000}))["url"]), "hi 1000 Grüße\n")
	agent.Want(t, "list_environments", nil, fmt.Sprint(server["handle"]), "cd it* && ./serve")
	suite.WaitFor(t, e, "kept awake", func(e *steading.Environment) bool {
		return slices.Contains(e.Status.KeptAwakeBy, steading.SignSessions)
	})
	agent.Want(t, "stop_command", server, `"exit_code"`)

	waiter := start(`perl -e 'select(undef, undef, undef, 0.1) until -e "go"; print "went"'`)
	run(": >go")
	agent.Want(t, "read_output", harness.Arguments{"handle": waiter["handle"], "wait_seconds": 600}, `"output":"went"`, `"exit_code":0`)
	stubborn := start(`trap '' TERM; : >deaf; perl -e sleep; :`)
	run(`perl -e 'select(undef, undef, undef, 0.1) until -e "deaf"'`)
	agent.Want(t, "stop_command", stubborn, `"exit_code":137`)

	run("echo kept >note; echo lost >/dev/shm/note")
	owner.Want(t, "restart box", 0, "restarted")
	run("read word <note; echo $word /dev/shm/*", `"output":"kept /dev/shm/*\n"`)

	start(`trap 'echo gone >caller' HUP; : >ready; perl -e sleep & wait`)
	run(`perl -e 'select(undef, undef, undef, 0.1) until -e "ready"'`)
	if err := agent.Close(); err != nil {
		t.Errorf("the server ended with %v", err)
	}
	agent = owner.Agent(t)
	run(`perl -e 'select(undef, undef, undef, 0.1) until -s "caller"'`, `"exit_code":0`)
	agent.Want(t, "delete_environment", in("box", harness.Arguments{}))
	suite.WantGone(t, e)

	suite.PluginUser(t, "root", "system:masters").Want(t, "version", 0, "provider-runtime v", "✓ Packages", "✓ Plugin")
	if out := owner.Want(t, "version", 0, "Platform v", "- Packages"); strings.Contains(out, "✗") {
		t.Error("something does not fit")
	}
}

func wantServed(t *testing.T, url, want string) {
	t.Helper()
	harness.Eventually(t, url+" answers", func(context.Context) error {
		answer, err := http.Get(url)
		if err != nil {
			return err
		}
		body, err := io.ReadAll(answer.Body)
		if err := errors.Join(err, answer.Body.Close()); err != nil || string(body) != want {
			return fmt.Errorf("got %q: %w", body, err)
		}
		return nil
	})
}
