//go:build node

package upgrade

import (
	"context"
	"fmt"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/local"
	"github.com/steading-dev/steading/local/platform"
	"github.com/steading-dev/steading/package/build"
	"github.com/steading-dev/steading/test/harness"
)

var thisVersion, installed *build.Artifacts

// published returns this version, and publishes it at the first call.
func published(t *testing.T) *build.Artifacts {
	t.Helper()
	if thisVersion == nil {
		source, err := local.ModuleDir(t.Context())
		must(t, err)
		thisVersion, err = suite.PublishSource(t.Context(), source)
		must(t, err)
	}
	return thisVersion
}

// install a version, and wait until no pod of another is left. All that happens afterwards is this version's work.
func install(t *testing.T, a *build.Artifacts) {
	t.Helper()
	if a != installed {
		installed = nil // A failure leaves neither version.
		must(t, suite.InstallRelease(t.Context(), a))
		installed = a
	}
	for _, process := range platform.Processes() {
		pkg, ok := a.Packages[process]
		if !ok {
			continue // A provider that came after the release.
		}
		harness.Eventually(t, "only "+pkg.Tagged()+" runs", func(ctx context.Context) error {
			pods := &corev1.PodList{}
			if err := suite.Admin.List(ctx, pods, client.InNamespace(local.CrossplaneNamespace), client.MatchingFields{"spec.serviceAccountName": process}); err != nil {
				return err
			}
			if len(pods.Items) == 0 {
				return fmt.Errorf("%s has no pod", process)
			}
			for _, p := range pods.Items {
				if image := p.Spec.Containers[0].Image; image != pkg.Tagged() {
					return fmt.Errorf("pod %s runs %s", p.Name, image)
				}
			}
			return nil
		})
	}
}
