//go:build node

package upgrade

import (
	"context"
	"fmt"
	"slices"
	"testing"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/local"
	"github.com/steading-dev/steading/local/platform"
	"github.com/steading-dev/steading/package/build"
	"github.com/steading-dev/steading/test/harness"
)

// A version describes one side of the upgrade: the release, or this source tree.
type version struct {
	*build.Artifacts
	// owner is an owner of the tenant globex, with this version's plugin.
	owner harness.PluginUser
	// member is a member of globex, with this version's plugin. It is unset in the upgrade from [oldest].
	member harness.PluginUser
	// operator is an operator of the platform, with this version's plugin. It is unset in the upgrade from [oldest].
	operator harness.PluginUser
	// tree is the absolute path of the version's source tree.
	tree string
}

// on returns a user with this version's plugin.
func (v version) on(u harness.PluginUser) harness.PluginUser {
	u.Program = v.owner.Program
	return u
}

// publish publishes this source tree, and expects its packages and its chart to differ from the release's, so that an upgrade replaces all
// of them.
func publish(t *testing.T, source string, release *build.Artifacts) *build.Artifacts {
	t.Helper()
	ours, err := suite.PublishSource(t.Context(), source)
	must(t, err)
	for name, pkg := range release.Packages {
		if pkg.Digest == ours.Packages[name].Digest {
			t.Fatalf("%s has the release's digest, so Crossplane would keep its revision", name)
		}
	}
	if release.Chart.Tagged() == ours.Chart.Tagged() {
		t.Fatalf("%s has replaced the release's chart", ours.Chart.Tagged())
	}
	return ours
}

// install installs a version, and waits until no pod of another version is left, so that everything afterwards is done by this version.
func install(t *testing.T, v version) {
	t.Helper()
	a := v.Artifacts
	must(t, suite.InstallRelease(t.Context(), a))
	for _, process := range platform.Processes() {
		if pkg, ok := a.Packages[process]; ok { // Some providers were added after the first release.
			awaitOnly(t, pkg.Tagged(), client.InNamespace(local.CrossplaneNamespace), client.MatchingFields{"spec.serviceAccountName": process})
		}
	}
	awaitOnly(t, a.Gate.Tagged(), client.InNamespace(names.GateNamespace))
	if fromPrevious() {
		startLogin(t, v)
	} else {
		awaitMoves(t, v)
	}
}

// awaitMoves waits until every environment has been deployed with a version's runtime chart.
func awaitMoves(t *testing.T, v version) {
	t.Helper()
	harness.Eventually(t, "every environment has moved to "+v.Chart.Tagged(), func(context.Context) error {
		for _, r := range list(t, suite.Admin, &runtimev1.ReleaseList{}).Items {
			p, ready := r.Spec.ForProvider, r.GetCondition(xpv2.TypeReady)
			moved := p.Chart.Version == v.Chart.Tags[0] && ready.Status == corev1.ConditionTrue && ready.ObservedGeneration == r.Generation
			if p.Component == nil && !moved {
				return fmt.Errorf("%s has chart %s, and the condition %+v", r.Name, p.Chart.Version, ready)
			}
		}
		return nil
	})
}

// startLogin runs a version's login service as make up does, in place of any other version's.
func startLogin(t *testing.T, v version) {
	t.Helper()
	suite.UseSource(v.tree)
	must(t, suite.StartLogin(t.Context()))
}

// awaitOnly waits until all selected pods are ready and run the given image.
func awaitOnly(t *testing.T, image string, chosen ...client.ListOption) {
	t.Helper()
	harness.Eventually(t, "only "+image+" runs", func(ctx context.Context) error {
		pods := &corev1.PodList{}
		if err := suite.Admin.List(ctx, pods, chosen...); err != nil {
			return err
		}
		if len(pods.Items) == 0 {
			return fmt.Errorf("no pod has %v", chosen)
		}
		for _, p := range pods.Items {
			ready := slices.ContainsFunc(p.Status.ContainerStatuses, func(c corev1.ContainerStatus) bool { return c.Ready })
			if has := p.Spec.Containers[0].Image; has != image || !ready {
				return fmt.Errorf("pod %s has %s, and is %s", p.Name, has, p.Status.Phase)
			}
		}
		return nil
	})
}
