package main

import (
	"time"

	"github.com/steading-dev/steading/test/suites"
)

// long returns the suites of make test-long, the longest first. Where the tag only adds tests to a package, these run alone.
func long() []suites.Suite {
	const simulated, onNode = "long", "long,node"
	all := []suites.Suite{
		{Dir: "test/node", Tags: onNode},
		{Dir: "test/argocd", Tags: onNode},
		{Dir: "test/backups", Tags: simulated},
		{Dir: "test/faults", Tags: simulated},
		{Dir: "test/acceptance", Tags: simulated, Flags: []string{"-run=TestRoomForOne|TestContextByExternalSecret"}},
		{Dir: "test/process", Tags: onNode, Flags: []string{"-run=TestThroughTheProvider"}},
		{Dir: "test/upgrade", Tags: "node", Flags: []string{"-rollback"}},
		{Dir: "test/upgrade", Tags: "node", Flags: []string{"-first"}},
		{Dir: "test/release", Tags: onNode},
		{Dir: "test/firsthour", Tags: onNode, Flags: []string{"-run=TestTheTutorial"}},
		{Dir: "test/machines", Tags: onNode, Flags: []string{"-run=TestUpdatesOnAMachine"}},
		{Dir: "test/security", Tags: simulated, Flags: []string{"-run=TestChartsThatExhaust"}},
		{Dir: "test/kubectl/scale", Tags: onNode},
		{Dir: "providers/backup/recipe/servers", Tags: onNode, Flags: []string{"-run=TestMySQL|TestOpenFGA|TestOpenBao"}},
		{Dir: "providers/runtime/placement", Tags: simulated},
		{Dir: "providers/runtime/usage/podmetrics", Tags: simulated},
		{Dir: "kubectl/build", Tags: onNode},
		{Dir: "kubectl/compose", Tags: simulated},
		{Dir: "kubectl/devcontainer", Tags: simulated},
		// Last, since its compilers would starve the platforms.
		{Dir: "package/build", Tags: simulated, Flags: []string{"-run=TestTwoClonesMakeTheSamePackages"}},
	}
	for i := range all {
		all[i].Timeout, all[i].Platform = 4*time.Hour, true
		if all[i].Tags != simulated {
			all[i].SystemPrograms = nodePrograms
		}
	}
	return all
}
