package platform

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"github.com/google/go-containerregistry/pkg/name"
	"github.com/google/go-containerregistry/pkg/v1/remote"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/local"
	"github.com/steading-dev/steading/package/build"
)

// serialFile contains the patch version that a durable platform has published last.
const serialFile = "serial"

// restartTimeout is how long the pods of a resumed platform may take to be ready again.
const restartTimeout = 3 * time.Minute

// resumesEdge reports whether the edge cluster has run before. It then starts with the platform, because Contexts refer to it.
func (p *Platform) resumesEdge() bool {
	return p.options.Resume && local.HasStarted(filepath.Join(p.dir, "edge"))
}

// startsEdgeFirst reports whether [Start] starts the edge cluster, and not [Platform.Complete].
func (p *Platform) startsEdgeFirst() bool {
	return p.options.Edge && (!p.options.Gradual || p.resumesEdge())
}

// publishFirst publishes the source tree during a start. A resumed platform keeps its version if its registry has the same artifacts.
func (p *Platform) publishFirst(ctx context.Context) (err error) {
	p.base, err = p.Registry.PushPrograms(ctx, p.logDetail, "local/base:1")
	if err != nil {
		return err
	}
	text, _ := os.ReadFile(filepath.Join(p.dir, serialFile)) // The file is missing at the first start.
	p.serial, _ = strconv.Atoi(string(text))
	if p.serial > 0 {
		p.logDetail("checking whether the packages, charts or images have changed")
		a, err := build.All(ctx, p.buildOptions())
		if err != nil {
			return fmt.Errorf("cannot publish: %w", err)
		}
		if isPushed(ctx, a) {
			p.published = a
			return nil
		}
	}
	_, err = p.PublishPackages(ctx)
	return err
}

// isPushed reports whether each tag of the artifacts has their digest.
func isPushed(ctx context.Context, all *build.Artifacts) bool {
	for _, a := range all.All() {
		for _, tag := range a.Tags {
			ref, err := name.NewTag(a.Repository + ":" + tag)
			if err != nil {
				return false
			}
			if has, err := remote.Head(ref, remote.WithContext(ctx)); err != nil || has.Digest.String() != a.Digest {
				return false
			}
		}
	}
	return true
}

// awaitFirstPods waits until the pods that serve the examples' URLs have restarted. Until then, the claims have their status from before
// the platform stopped.
func (p *Platform) awaitFirstPods(ctx context.Context, claims []Claim) bool {
	namespaces := []string{metav1.NamespaceSystem, names.GateNamespace}
	for _, c := range claims {
		if tenant, ok := strings.CutPrefix(c.Namespace, names.TenantNamespace("")); ok {
			namespaces = append(namespaces, names.EnvironmentNamespace(tenant, c.Name))
		}
	}
	return len(p.Plane.WaitRestarted(ctx, restartTimeout, namespaces...)) == 0
}

// awaitAllPods waits until all pods have restarted. A late pod is only a warning, because it may belong to a user's broken environment.
func (p *Platform) awaitAllPods(ctx context.Context) {
	const reportEvery = 10 * time.Second
	var late []string
	for range restartTimeout / reportEvery {
		late = p.Plane.WaitRestarted(ctx, reportEvery)
		if len(late) == 0 || ctx.Err() != nil {
			return
		}
		p.logDetail("waiting for these pods to start again: " + strings.Join(late, ", "))
	}
	p.announce("Warning: these pods were ready before the platform stopped, and are not ready yet: " + strings.Join(late, ", ") +
		". Run `kubectl steading status` to see why.")
}
