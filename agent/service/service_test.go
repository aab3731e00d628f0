//go:build linux

package service

import (
	"context"
	"errors"
	"io"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/steading-dev/steading/agent/imagevolumes"
)

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// zone is a fake resolver for a set of names. It reports each query before it responds.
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
	found, err := z.LookupHost(ctx, strings.SplitN(name, ".", 3)[2])
	var records []*net.SRV
	for _, address := range found {
		records = append(records, &net.SRV{Target: address + ".pod"})
	}
	return "", records, err
}

func TestServiceWaitsForHealthBeforeResolvingTheHostname(t *testing.T) {
	var asked []string
	z := zone{names: map[string]string{"db.ns.": "10.0.0.1"}}
	z.asked = func(name string) {
		if asked = append(asked, name); len(asked) == 2 {
			z.names["healthy.ns."] = "10.0.0.1"
		}
	}
	check(t, DNS{Resolver: z, Suffix: ".ns."}.Await(t.Context(), []Wait{{Host: "db", Healthy: "healthy"}}, io.Discard))
	if want := []string{"healthy.ns.", "healthy.ns.", "10.0.0.1.pod", "db.ns."}; !slices.Equal(asked, want) {
		t.Errorf("asked %q, want %q", asked, want)
	}
}

// cachingZone has no SRV records before a given time, and caches each negative response.
type cachingZone struct {
	zone
	ttl time.Duration
	// served matches the SRV names that the server accepts.
	served  *regexp.Regexp
	healthy time.Time
	expiry  map[string]time.Time
}

func (z cachingZone) LookupSRV(ctx context.Context, port, proto, name string) (string, []*net.SRV, error) {
	switch now := time.Now(); {
	case now.Before(z.expiry[name]):
	case now.Before(z.healthy), !z.served.MatchString(name):
		z.expiry[name] = now.Add(z.ttl)
	default:
		return z.zone.LookupSRV(ctx, port, proto, name)
	}
	return "", nil, &net.DNSError{IsNotFound: true}
}

func TestADNSCacheDoesNotDelayTheStartOrder(t *testing.T) {
	const coreDNS, standard = `^_?p(1?\d|2[0-3])\.(_?tcp|_)\.`, `^_p(1?\d|2[0-3])\._tcp\.`
	for name, tc := range map[string]struct {
		served     string
		ttl, limit time.Duration
	}{
		"CoreDNS":              {coreDNS, 30 * time.Second, pollInterval},
		"StandardWithoutCache": {standard, 0, pollInterval},
		"StandardWithCache":    {standard, 30 * time.Second, 1500 * time.Millisecond},
	} {
		for startup := time.Second; startup < time.Minute; startup += 1100 * time.Millisecond {
			synctest.Test(t, func(t *testing.T) {
				z := cachingZone{
					zone: zone{names: map[string]string{"db": "10.0.0.1", "healthy": "10.0.0.1"}},
					ttl:  tc.ttl, served: regexp.MustCompile(tc.served), healthy: time.Now().Add(startup), expiry: map[string]time.Time{},
				}
				check(t, DNS{Resolver: z}.Await(t.Context(), []Wait{{Host: "db", Healthy: "healthy"}}, io.Discard))
				if late := time.Since(z.healthy); late > tc.limit {
					t.Errorf("%s: the service starts %s after a dependency that took %s", name, late, startup)
				}
			})
		}
	}
}

func TestDNSSuffixComesFromTheNamespaceSearchDomain(t *testing.T) {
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

func TestServiceStartsWithTheAliasesOfItsDependencies(t *testing.T) {
	z, answers := zone{names: map[string]string{}}, []string{"10.0.0.1", "", "10.0.0.1"}
	z.asked = func(name string) { z.names[name], answers = answers[0], answers[1:] }
	pod := Pod{DNS: DNS{Resolver: z}, Log: io.Discard, Hosts: Hosts{Kubelet: os.DevNull, Own: filepath.Join(t.TempDir(), "hosts")}}
	_, err := Plan{Wait: []Wait{{Host: "db"}}, Link: Link{Aliases: map[string][]string{"db": {"root_db"}}}}.Run(t.Context(), pod)
	check(t, err)
	if got, err := os.ReadFile(pod.Hosts.Own); !strings.Contains(string(got), "10.0.0.1\troot_db\n") {
		t.Errorf("the hosts file has %q, %v", got, err)
	}
}

func TestLocalPortForwardsAHalfClose(t *testing.T) {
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

func TestCompletedTaskRerunsOnlyAfterAChangeOrDataLoss(t *testing.T) {
	folder := t.TempDir()
	check(t, os.WriteFile(filepath.Join(folder, "done"), []byte("a"), 0o600)) // The format of an earlier agent.
	for _, step := range []struct {
		why  string
		task Task
		code int
		runs bool
	}{
		{"an upgrade", Task{Change: "a", Data: "db"}, 0, false},
		{"a change that fails", Task{Change: "b", Data: "db"}, 3, true},
		{"the change before", Task{Change: "a", Data: "db"}, 0, false},
		{"a change", Task{Change: "b", Data: "db"}, 0, true},
		{"a stop", Task{Change: "b", Data: "db"}, 0, false},
		{"a rollback", Task{Change: RolledBack("a"), Data: "other"}, 0, false},
		{"a rollback to what never ran", Task{Change: RolledBack(RolledBack("c"))}, 0, false},
		{"a rollback to what has completed", Task{Change: RolledBack("a"), MayLast: true}, 0, false},
		{"a rollback to a server", Task{Change: RolledBack("c"), MayLast: true}, 143, true},
		{"a mended change", Task{Change: "b", Data: "db"}, 0, false},
		{"a new volume", Task{Change: "b", Data: "db new"}, 0, true},
		{"a volume less", Task{Change: "b", Data: "new"}, 0, false},
		{"a restart", Task{Change: "b", Restart: "1"}, 0, true},
		{"a stop after that", Task{Change: "b", Restart: "1"}, 0, false},
		{"a clone", Task{Change: "b"}, 0, false},
		{"a database in memory", Task{Change: "b", Data: Unkept}, 0, true},
		{"its next pod", Task{Change: "b", Data: Unkept}, 0, true},
	} {
		ran := false
		step.task.Folder, step.task.Log, step.task.Flush = folder, io.Discard, noFlush
		code, err := step.task.Run(func() (int, error) { ran = true; return step.code, nil })
		if err != nil || code != step.code || ran != step.runs {
			t.Fatalf("after %s: ran %t, code %d, %v", step.why, ran, code, err)
		}
	}
}

func TestATaskThatWasRestartedUnderChart030DoesNotRunAgain(t *testing.T) {
	task, runs := Task{Folder: t.TempDir(), Change: "4b3216bbd99e35a8adb5442e", Flush: noFlush, Log: io.Discard}, 0
	check(t, os.WriteFile(filepath.Join(task.Folder, "done"), []byte("faa06538907b7e39539cb2af"), 0o600)) // That change, restarted at "noon".
	for i, restart := range []string{"noon", "noon", "night"} {
		task.Restart = restart
		_, err := task.Run(func() (int, error) { runs++; return 0, nil })
		if want := i / 2; err != nil || runs != want {
			t.Fatalf("start %d: the task ran %d times, want %d: %v", i+1, runs, want, err)
		}
	}
}

func noFlush(time.Time) error { return nil }

func TestATaskIsRecordedOnlyAfterItsFilesAreFlushed(t *testing.T) {
	task, runs, failure := Task{Folder: t.TempDir(), Change: "a", Log: io.Discard}, 0, errors.New("the disk has failed")
	run := func() (int, error) { runs++; return 0, nil }
	task.Flush = func(time.Time) error { return failure }
	if _, err := task.Run(run); !errors.Is(err, failure) || task.hasCompleted() {
		t.Fatalf("after a failed flush: got %v, and completed is %t", err, task.hasCompleted())
	}
	task.Flush = noFlush
	if _, err := task.Run(run); err != nil || runs != 2 || !task.hasCompleted() {
		t.Errorf("after the next attempt: got %v after %d runs, and completed is %t", err, runs, task.hasCompleted())
	}
}

func TestARolledBackTaskRunsOnceAfterItsRecordIsDeleted(t *testing.T) {
	task, runs := Task{Folder: t.TempDir(), Change: RolledBack("a"), Flush: noFlush, Log: io.Discard}, 0
	for range 2 {
		_, err := task.Run(func() (int, error) { runs++; return 0, nil })
		check(t, err)
	}
	if runs != 1 {
		t.Errorf("the task ran %d times", runs)
	}
}

func TestAHoldLastsWhileACommandRuns(t *testing.T) {
	h := Hold{Since: time.Now().Format(time.RFC3339Nano), Folder: t.TempDir(), Grace: time.Nanosecond, Log: io.Discard}
	over, cancel := context.WithCancel(t.Context())
	cancel()
	visitor := exec.Command("cat")
	input, err := visitor.StdinPipe()
	check(t, errors.Join(err, visitor.Start()))
	check(t, os.WriteFile(filepath.Join(h.Folder, oneOffMarkerPrefix+strconv.Itoa(visitor.Process.Pid)), nil, 0o600))
	patient := h
	patient.Grace = time.Hour
	if patient.Await(over) == nil || countOneOffs(h.Folder) != 1 {
		t.Error("the hold has ended beside a command")
	}
	check(t, errors.Join(input.Close(), visitor.Wait()))
	check(t, h.Await(t.Context()))
	check(t, patient.Await(over)) // No second hold after the command crashes.
	patient.Since = time.Now().Add(-2 * HoldExpiry).Format(time.RFC3339)
	check(t, patient.Await(over))
}

func TestDependentWaitsUntilDNSResolvesToTheNewPod(t *testing.T) {
	z, lookups := zone{names: map[string]string{"app": "10.0.0.1", "healthy": "10.0.0.2", "10.0.0.2.pod": "10.0.0.2"}}, 0
	z.asked = func(name string) {
		if name == "app" {
			if lookups++; lookups == 2 {
				z.names["app"] = "10.0.0.2"
			}
		}
	}
	check(t, DNS{Resolver: z}.Await(t.Context(), []Wait{{Host: "app", Healthy: "healthy"}}, io.Discard))
	if lookups != 2 {
		t.Errorf("it has started after %d lookups", lookups)
	}
}

func TestProbeCommandExpandsOnlyListedVariables(t *testing.T) {
	t.Setenv(ExpandVariable, "A")
	t.Setenv("A", "$(A) secret")
	t.Setenv("B", "other")
	if got := Expand([]string{"-p$(A)", "$(B) $A"}); !slices.Equal(got, []string{"-p$(A) secret", "$(B) $A"}) {
		t.Errorf("%q", got)
	}
}

func TestASourceIsAwaitedAndAnUnmountedVolumeReported(t *testing.T) {
	pod := Pod{Home: t.TempDir(), Log: io.Discard, Mounts: imagevolumes.Mounts{Passing: []string{"/data", "/logs"}}}
	over, cancel := context.WithCancel(t.Context())
	cancel()
	if report, err := (Plan{Kept: &[]string{"/data"}, Clone: "new"}).Run(over, pod); err != nil || !slices.Equal(report.Missing, []string{"/logs"}) {
		t.Errorf("missing %q, %v", report.Missing, err)
	}
	for cloned, waits := range map[string]bool{"old": true, "new": false} {
		_, err := Plan{Cloned: cloned}.Run(over, pod)
		check(t, err)
		if _, err := (Plan{Clone: "new"}).Run(over, pod); (err != nil) != waits {
			t.Errorf("with the clone %s: %v", cloned, err)
		}
	}
}
