package main

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strings"
	"time"

	"github.com/steading-dev/steading/test/suites"
)

const (
	module  = "github.com/steading-dev/steading/"
	timeout = 45 * time.Minute
)

// platforms are the suites that start whole platforms, the longest first.
var platforms = []string{
	"test/acceptance", "test/backups", "test/security", "test/faults", "test/runners", "test/kubectl", "cluster/install", "test/crossplane",
	"local/cli", "test/docs",
}

// nodePrograms are what a real node takes from the system.
var nodePrograms = []string{"/usr/bin/containerd", "/usr/sbin/runc", "/usr/sbin/iptables", "/usr/sbin/ip", "/usr/lib/cni/ptp", "/usr/lib/cni/host-local"}

// group returns the suites of a group.
func group(ctx context.Context, goCommand, name string) ([]suites.Suite, error) {
	switch name {
	case "unit":
		return unit(ctx, goCommand)
	case "suites":
		var all []suites.Suite
		for _, dir := range platforms {
			all = append(all, suites.Suite{Dir: dir, Timeout: timeout, Platform: true, OwnTestsOnly: true})
		}
		return all, nil
	case "node", "upgrade", "firsthour":
		return []suites.Suite{{Dir: "test/" + name, Tags: "node", Timeout: time.Hour, Platform: true, OwnTestsOnly: true, SystemPrograms: nodePrograms}}, nil
	case "process":
		return []suites.Suite{{Dir: "test/process", Tags: "node", Timeout: time.Hour, Platform: true, OwnTestsOnly: true, SystemPrograms: []string{"/usr/bin/qemu-system-x86_64"}}}, nil
	case "engine":
		programs := append([]string{"/usr/sbin/dockerd"}, nodePrograms...)
		return []suites.Suite{
			{Dir: "test/engine", Tags: "node", Timeout: timeout, Platform: true, OwnTestsOnly: true, SystemPrograms: programs},
			{Dir: "test/machines", Tags: "node", Timeout: timeout, Platform: true, OwnTestsOnly: true, SystemPrograms: programs},
		}, nil
	case "recipes":
		programs := []string{"/usr/lib/postgresql/15/bin/postgres", "/usr/sbin/mariadbd", "/usr/bin/doveadm", "/usr/bin/age"}
		return []suites.Suite{{Dir: "providers/backup/recipe/servers", Tags: "node", Timeout: timeout, SystemPrograms: programs}}, nil
	case "git":
		return []suites.Suite{
			{Dir: "agent/clone", Tags: "node", Timeout: timeout, SystemPrograms: []string{"/usr/sbin/sshd"}},
			{Dir: "agent/session", Tags: "node", Timeout: timeout, SystemPrograms: []string{"/usr/bin/ssh", "/usr/bin/rsync"}},
		}, nil
	case "page":
		return []suites.Suite{{Dir: "test/page", Tags: "node", Timeout: timeout, Platform: true, OwnTestsOnly: true, SystemPrograms: []string{"/usr/lib/chromium/chromium"}}}, nil
	case "long":
		return long(), nil
	default:
		return nil, fmt.Errorf("there is no group %q: name unit, suites, node, firsthour, engine, process, recipes, git, page, upgrade or long", name)
	}
}

// unit is every package with tests that is in no other group.
func unit(ctx context.Context, goCommand string) ([]suites.Suite, error) {
	cmd := exec.CommandContext(ctx, goCommand, "list", "-e", "-f", "{{if or .TestGoFiles .XTestGoFiles}}{{.ImportPath}}{{end}}", "./...")
	cmd.Stderr = os.Stderr
	out, err := cmd.Output()
	if err != nil {
		return nil, fmt.Errorf("cannot list packages: %w", err)
	}
	var all []suites.Suite
	for pkg := range strings.FieldsSeq(string(out)) {
		if dir := strings.TrimPrefix(pkg, module); !slices.Contains(platforms, dir) {
			all = append(all, suites.Suite{Dir: dir, Timeout: timeout})
		}
	}
	return all, nil
}
