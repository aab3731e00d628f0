//go:build node

package upgrade

import (
	"flag"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/steading-dev/steading/local"
	"github.com/steading-dev/steading/test/harness"
)

var rollback = flag.Bool("rollback", false, "also go back to the release, and upgrade again")

// A story is a scenario for one feature that is in use while the platform is upgraded. The scenarios run in parallel.
type story interface {
	// create sets the scenario up with the release.
	create(t *testing.T, release version)
	// check verifies that the scenario works with the version that was just installed. It changes nothing that is [stored].
	check(t *testing.T, installed version)
	// change modifies the scenario's objects with this tree's version.
	change(t *testing.T, ours version)
}

// stories holds the scenarios by name.
type stories map[string]story

// together runs one step of every scenario. The test stops if that fails, because each step depends on the previous ones.
func (all stories) together(t *testing.T, name string, step func(story, *testing.T, version), v version) {
	t.Helper()
	inTurn(t, name, func(t *testing.T) {
		for name, s := range all {
			t.Run(name, func(t *testing.T) {
				t.Parallel()
				step(s, t, v)
			})
		}
	})
}

func inTurn(t *testing.T, name string, step func(*testing.T)) {
	t.Helper()
	if !t.Run(name, step) {
		t.FailNow()
	}
}

// TestUpgrade checks that everything the release created keeps working under this version. No container is restarted, no one-off service is
// run again, no chart is redeployed outside the namespaces in [closing], no grant is changed and no usage is recorded. Finally, this version
// changes all objects, and is uninstalled. The upgrade from [oldest] restarts the environments, which must keep their data.
func TestUpgrade(t *testing.T) {
	harness.Keep(t)
	source, err := local.ModuleDir(t.Context())
	must(t, err)
	release, ours, ci := version{Artifacts: suite.Published(), tree: oldTree}, version{tree: source}, startForge(t)
	ours.owner = suite.PluginUser(t, "gina", "globex-admins")
	release.owner = withReleasedPlugin(t, ours.owner)
	all := stories{
		"Examples": examples{}, "Sealed": sealed{}, "Job": ci, "Images": newOwnImages(),
		"Stack": &stack{dir: t.TempDir()}, "Bundles": &bundles{}, "Usage": &usage{},
	}
	must(t, suite.Registry.PushBusybox(t.Context(), func(line string) { t.Log(line) }))
	if fromPrevious() {
		ours.member = suite.PluginUser(t, memberName)
		release.member = release.on(ours.member)
		all["Member"], all["Gitea"] = checkout{dir: t.TempDir()}, giteaPool{}
		all["Manifest"], all["ObjectStore"] = committedManifest{dir: t.TempDir()}, &objectStore{dir: t.TempDir()}
		ours.operator = suite.PluginUser(t, "opal", "system:masters")
		release.operator = release.on(ours.operator)
		startLogin(t, release)
		useFakeBuildKit(t)
		all["Team"], all["Builder"] = newTeam(t), builder{}
	}

	all.together(t, "Release", story.create, release)
	before := settled(t, ci.runner)
	before.wantKinds(t, "Environment", "Grant", "UsageEvent", "UsageDay", "Container", "Volume", "Revision", "RunnerInstance", "RunnerPod", "ComposeSecret")
	ours.Artifacts = publish(t, ours.tree, release.Artifacts)

	switchTo := func(name string, v version) {
		inTurn(t, name, func(t *testing.T) {
			install(t, v)
			all.together(t, "Check", story.check, v)
			if diff := cmp.Diff(before.lasting(), settled(t, ci.runner).lasting()); diff != "" {
				t.Errorf("-under the release, +now:\n%s", diff)
			}
		})
	}
	switchTo("Upgrade", ours)
	if *rollback {
		switchTo("Back", release)
		switchTo("Again", ours)
	}
	all.together(t, "Change", story.change, ours)
	t.Run("Uninstall", uninstallAsDocumented)
}
