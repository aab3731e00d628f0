package launch

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/steading-dev/steading/local/hostcheck"
)

func TestWhereThePlatformRuns(t *testing.T) {
	works := func() error { return nil }
	cases := map[string]struct {
		node string
		// has modifies the default machine: Ubuntu without docker, with an unprivileged user who declines sudo.
		has  func(*machine)
		want runMode
		said string
	}{
		"root":                               {"auto", func(m *machine) { m.privileged = true }, withContainers, ""},
		"sudo before docker":                 {"auto", func(m *machine) { m.docker, m.agreesToSudo = works, func() bool { return true } }, withSudo, ""},
		"sudo declined":                      {"auto", func(m *machine) { m.docker = works }, inDocker, ""},
		"another Linux is not asked":         {"auto", func(m *machine) { m.hasPackages, m.docker, m.agreesToSudo = false, works, nil }, inDocker, ""},
		"the last resort":                    {"auto", func(*machine) {}, simulated, "simulated: real containers need root or sudo; also, no docker"},
		"containerd is consent":              {"containerd", func(m *machine) { m.agreesToSudo = nil }, withSudo, "runs sudo"},
		"containerd without sudo":            {"containerd", func(m *machine) { m.hasSudo = false }, 0, "try NODE=docker"},
		"kwok asks nothing":                  {"kwok", func(m *machine) { m.agreesToSudo, m.docker = nil, nil }, simulated, ""},
		"a Mac":                              {"auto", func(m *machine) { m.linux, m.docker = false, works }, inDocker, ""},
		"a Mac without docker":               {"auto", func(m *machine) { m.linux = false }, 0, "in docker: no docker"},
		"a Mac cannot simulate":              {"kwok", func(m *machine) { m.linux = false }, 0, "needs Linux"},
		"a second up asks nothing":           {"auto", func(m *machine) { m.runsHere, m.agreesToSudo = true, nil }, updateRunning, ""},
		"a second up stays in docker":        {"containerd", func(m *machine) { m.runsInDocker = true }, inDocker, ""},
		"no silent switch from docker":       {"kwok", func(m *machine) { m.runsInDocker = true }, 0, "`make down` first"},
		"no silent switch to docker":         {"docker", func(m *machine) { m.runsHere = true }, 0, "`make down` first"},
		"a stopped platform needs sudo":      {"auto", func(m *machine) { m.stopped, m.docker, m.agreesToSudo = "containerd", works, nil }, withSudo, "runs sudo"},
		"a stopped platform stays simulated": {"auto", func(m *machine) { m.stopped, m.privileged = "kwok", true }, simulated, ""},
		"a stopped platform stays in docker": {"auto", func(m *machine) { m.stopped, m.privileged, m.docker = "docker", true, works }, inDocker, ""},
		"no switch from a stopped platform":  {"kwok", func(m *machine) { m.stopped = "containerd" }, 0, "erases all environments, volumes and backups"},
		"a misspelt node":                    {"dokcer", func(*machine) {}, 0, "choose auto, containerd, docker or kwok"},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			said := ""
			m := machine{
				linux: true, hasPackages: true, hasSudo: true, agreesToSudo: func() bool { return false }, say: func(line string) { said += line },
				docker: func() error { return errors.New("no docker") },
			}
			tc.has(&m)
			got, err := m.choose(tc.node)
			if err != nil {
				said = err.Error()
			}
			if got.mode != tc.want || !strings.Contains(said, tc.said) || (said == "") != (tc.said == "") {
				t.Errorf("got way %d and %q, want %d and %q", got.mode, said, tc.want, tc.said)
			}
		})
	}
}

func TestAnUnsuitableMachineUsesTheNextMode(t *testing.T) {
	const reason = "the cache is on overlayfs"
	cases := map[string]struct {
		node   string
		docker error
		want   []plan
		said   string
	}{
		"docker works": {node: nodeAuto, want: []plan{{mode: withSudo}, {mode: inDocker}}, said: "cannot run directly on this machine: " + reason},
		"no docker": {
			node: nodeAuto, docker: errors.New("no docker"), said: "simulated: " + reason,
			want: []plan{{mode: withSudo}, {mode: simulated, whySimulated: reason + "; also, no docker"}},
		},
		"the user has selected the mode": {node: nodeContainerd, want: []plan{{mode: withSudo}}, said: reason + "\nTry NODE=docker"},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			var said string
			var started []plan
			m := machine{
				linux: true, hasPackages: true, hasSudo: true, agreesToSudo: func() bool { return true },
				docker: func() error { return tc.docker }, say: func(line string) { said += line },
			}
			err := m.up(tc.node, func(p plan) error {
				started = append(started, p)
				if p.mode == withSudo {
					return &hostcheck.UnsuitableError{Reason: reason}
				}
				return nil
			})
			if err != nil {
				said += err.Error()
			}
			if !slices.Equal(started, tc.want) || !strings.Contains(said, tc.said) || (err == nil) != (tc.node == nodeAuto) {
				t.Errorf("started %v with the output %q and the error %v, want %v and %q", started, said, err, tc.want, tc.said)
			}
		})
	}
}

func TestTheReasonOfThePrivilegedProcessReachesItsParent(t *testing.T) {
	bin := t.TempDir()
	const sudo = "#!/bin/sh\nfor report; do :; done\nprintf 'cgroups are read-only' >\"$report\"\n"
	if err := os.WriteFile(filepath.Join(bin, "sudo"), []byte(sudo), 0o700); err != nil {
		t.Fatal(err)
	}
	t.Setenv("PATH", bin)
	if got, ok := errors.AsType[*hostcheck.UnsuitableError](upWithSudo()); !ok || got.Reason != "cgroups are read-only" {
		t.Errorf("got %v", got)
	}
}

func TestPromptAcceptsOnlyYesOrEnter(t *testing.T) {
	for answer, want := range map[string]bool{"\n": true, "y\n": true, " YES\n": true, "n\n": false, "yes, but\n": false} {
		if isYes(answer) != want {
			t.Errorf("%q: want %t", answer, want)
		}
	}
}

func TestSudoKeepsSettingsAndShowsNoProxy(t *testing.T) {
	got := sudoArguments([]string{"PATH=/go/bin", "HOME=/home/a b", "https_proxy=http://a:secret@proxy", "GOFLAGS=-trimpath", "AWS_KEY=k"}, "/launch", []string{"down"})
	want := []string{"--preserve-env=https_proxy,GOFLAGS", "env", "PATH=/go/bin:/usr/sbin:/sbin", "HOME=/home/a b", "/launch", asCaller, "down"}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestLauncherImportsNoOtherModule(t *testing.T) {
	out, err := exec.Command("go", "list", "-deps", "-f", "{{with .Module}}{{if not .Main}}{{.Path}}{{end}}{{end}}", "../cmd/launch").CombinedOutput()
	if err != nil || strings.TrimSpace(string(out)) != "" {
		t.Errorf("got error %v and the modules:\n%s", err, out)
	}
}
