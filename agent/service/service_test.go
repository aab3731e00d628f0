//go:build linux

package service

import (
	"context"
	"errors"
	"io"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/steading-dev/steading/agent/volumes"
)

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// zone answers for its names, and tells of each question first.
type zone struct {
	names map[string]string
	asked func(name string)
}

func (z zone) LookupHost(_ context.Context, host string) ([]string, error) {
	if z.asked != nil {
		z.asked(host)
	}
	return strings.Fields(z.names[host]), nil
}

func (z zone) LookupSRV(ctx context.Context, _, _, name string) (string, []*net.SRV, error) {
	found, err := z.LookupHost(ctx, name)
	return "", make([]*net.SRV, len(found)), err
}

func TestAServiceWaitsForHealthBeforeItAsksForTheName(t *testing.T) {
	var asked []string
	z := zone{names: map[string]string{"db.ns.": "10.0.0.1"}}
	z.asked = func(name string) {
		if asked = append(asked, name); len(asked) == 2 {
			z.names["healthy.ns."] = "10.0.0.1"
		}
	}
	check(t, DNS{z, ".ns."}.Await(t.Context(), []Wait{{Host: "db", Healthy: "healthy"}}, io.Discard))
	if want := []string{"healthy.ns.", "healthy.ns.", "db.ns."}; !slices.Equal(asked, want) {
		t.Errorf("asked %q, want %q", asked, want)
	}
}

func TestNamesAreThoseOfTheOwnNamespace(t *testing.T) {
	for settings, want := range map[string]string{
		"nameserver 10.0.0.10\nsearch acme-dev.svc.cluster.local svc.cluster.local corp.example\n": ".acme-dev.svc.cluster.local.",
		"search corp.example\n": "", "search\n": "",
	} {
		if got := suffixIn(settings); got != want {
			t.Errorf("%q: %q, want %q", settings, got, want)
		}
	}
}

func TestAliasesFollowTheirServiceAndOutlastItsAbsence(t *testing.T) {
	hosts := Hosts{Kubelet: filepath.Join(t.TempDir(), "hosts"), Own: filepath.Join(t.TempDir(), "hosts")}
	check(t, os.WriteFile(hosts.Kubelet, []byte("127.0.0.1\tlocalhost\n"), 0o600))
	for _, step := range [][2]string{{"10.0.0.100", "10.0.0.100"}, {"10.0.0.2", "10.0.0.2"}, {"", "10.0.0.2"}} {
		dns := DNS{Resolver: zone{names: map[string]string{"db": step[0]}}}
		check(t, Link{Aliases: map[string][]string{"db": {"root_db", "db.local"}}}.WriteHosts(t.Context(), dns, hosts))
		got, err := os.ReadFile(hosts.Own)
		if want := "127.0.0.1\tlocalhost\n" + step[1] + "\troot_db db.local"; err != nil || strings.TrimSpace(string(got)) != want {
			t.Fatalf("with the address %q: %q, %v", step[0], got, err)
		}
	}
}

func TestAServiceStartsWithTheAliasesOfWhatItAwaited(t *testing.T) {
	z, answers := zone{names: map[string]string{}}, []string{"10.0.0.1", "", "10.0.0.1"}
	z.asked = func(name string) { z.names[name], answers = answers[0], answers[1:] }
	pod := Pod{DNS: DNS{Resolver: z}, Log: io.Discard, Hosts: Hosts{Kubelet: os.DevNull, Own: filepath.Join(t.TempDir(), "hosts")}}
	_, err := Plan{Wait: []Wait{{Host: "db"}}, Link: Link{Aliases: map[string][]string{"db": {"root_db"}}}}.Run(t.Context(), pod)
	check(t, err)
	if got, err := os.ReadFile(pod.Hosts.Own); !strings.Contains(string(got), "10.0.0.1\troot_db\n") {
		t.Errorf("the hosts file has %q, %v", got, err)
	}
}

func TestALocalPortCarriesBothHalves(t *testing.T) {
	server, err := net.Listen("tcp", "127.0.0.1:0")
	check(t, err)
	defer server.Close() //nolint:errcheck // A test.
	go func() {
		if c, err := server.Accept(); err == nil {
			question, _ := io.ReadAll(c)
			_, _ = c.Write(append(question, '!'))
			_ = c.Close()
		}
	}()
	local, err := net.Listen("tcp", "127.0.0.1:0")
	check(t, err)
	go forward(t.Context(), local, server.Addr().String())
	c, err := net.DialTCP("tcp", nil, net.TCPAddrFromAddrPort(local.Addr().(*net.TCPAddr).AddrPort())) //nolint:forcetypeassert // It is TCP.
	check(t, err)
	defer c.Close() //nolint:errcheck // A test.
	_, err = c.Write([]byte("hello"))
	check(t, errors.Join(err, c.CloseWrite()))
	if answer, err := io.ReadAll(c); string(answer) != "hello!" {
		t.Errorf("%q, %v", answer, err)
	}
}

func TestOnceRunsUntilItSucceedsAndAgainForAChange(t *testing.T) {
	folder := t.TempDir()
	for i, step := range []struct {
		change string
		code   int
		runs   bool
	}{{"a", 3, true}, {"a", 0, true}, {"a", 0, false}, {"b", 1, true}, {"a", 0, false}, {"b", 0, true}} {
		ran := false
		code, err := Once(folder, step.change, io.Discard, func() (int, error) { ran = true; return step.code, nil })
		if err != nil || code != step.code || ran != step.runs {
			t.Fatalf("step %d: ran %t, code %d, %v", i, ran, code, err)
		}
	}
}

func TestACheckNamesOnlyListedVariables(t *testing.T) {
	t.Setenv(ExpandVariable, "A")
	t.Setenv("A", "$(A) secret")
	t.Setenv("B", "other")
	if got := Expand([]string{"-p$(A)", "$(B) $A"}); !slices.Equal(got, []string{"-p$(A) secret", "$(B) $A"}) {
		t.Errorf("%q", got)
	}
}

func TestASourceIsAwaitedAndAnUnmountedVolumeReported(t *testing.T) {
	pod := Pod{Home: t.TempDir(), Log: io.Discard, Mounts: volumes.Mounts{Passing: []string{"/data", "/logs"}}}
	over, cancel := context.WithCancel(t.Context())
	cancel()
	if missing, err := (Plan{Kept: &[]string{"/data"}, Clone: "new"}).Run(over, pod); err != nil || !slices.Equal(missing, []string{"/logs"}) {
		t.Errorf("missing %q, %v", missing, err)
	}
	for cloned, waits := range map[string]bool{"old": true, "new": false} {
		_, err := Plan{Cloned: cloned}.Run(over, pod)
		check(t, err)
		if _, err := (Plan{Clone: "new"}).Run(over, pod); (err != nil) != waits {
			t.Errorf("with the clone %s: %v", cloned, err)
		}
	}
}
