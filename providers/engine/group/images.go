package group

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"
	utilcache "k8s.io/apimachinery/pkg/util/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/engine/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/providers/engine"
	"github.com/steading-dev/steading/providers/engine/node"
	"github.com/steading-dev/steading/providers/engine/pull"
	"github.com/steading-dev/steading/providers/internal/framework"
)

// images pre-pulls a group's images, and prunes unused images.
type images struct {
	client  client.Client
	engines *node.Engines
	pulls   *pull.Pulls
	now     func() time.Time
	// unused records, for each image of a node, when it was first seen unused. It is held only in memory, so a restart of the provider
	// delays pruning.
	unused *utilcache.Expiring
}

func pruneAfter(g *v1alpha1.EngineGroup) time.Duration {
	return time.Duration(g.Spec.ForProvider.PruneImagesAfterSeconds) * time.Second
}

func (i *images) keep(ctx context.Context, g *v1alpha1.EngineGroup, n *v1alpha1.EngineNode) error {
	if (len(g.Spec.ForProvider.Images) == 0 && pruneAfter(g) == 0) || !managed.NewManagementPoliciesResolver(true, g.GetManagementPolicies()).ShouldUpdate() {
		return nil
	}
	on, err := i.engines.Of(ctx, n)
	if err != nil {
		return err
	}
	logins := func() (engine.Logins, error) {
		config, err := node.ConfigOf(ctx, i.client, n)
		if err != nil {
			return nil, err
		}
		return pull.Logins(ctx, i.client, names.SystemNamespace, config.RegistrySecret)
	}
	for _, image := range g.Spec.ForProvider.Images {
		err = cmp.Or(err, i.pulls.Ensure(ctx, on, pull.Request{For: client.ObjectKeyFromObject(g), Node: n.Name, Image: image}, logins))
	}
	if pruneAfter(g) == 0 {
		return err
	}
	return cmp.Or(err, i.prune(ctx, on, n, pruneAfter(g)))
}

func (i *images) prune(ctx context.Context, on engine.Images, n *v1alpha1.EngineNode, after time.Duration) error {
	all, err := on.ListImages(ctx)
	if err != nil {
		return err
	}
	needed, err := i.needed(ctx, on, n)
	if err != nil {
		return err
	}
	for _, image := range all {
		key := n.Name + "/" + image.ID
		seen, _ := i.unused.Get(key)
		switch since, known := seen.(time.Time); {
		case needed[image.ID]:
			i.unused.Delete(key)
		case !known:
			i.unused.Set(key, i.now(), after+time.Hour)
		case i.now().Sub(since) >= after:
			i.unused.Delete(key)
			err = cmp.Or(err, remove(ctx, on, image))
		}
	}
	return err
}

// needed returns the IDs of the images that a node's groups and Workloads name.
func (i *images) needed(ctx context.Context, on engine.Images, n *v1alpha1.EngineNode) (map[string]bool, error) {
	var named []string
	for _, r := range framework.Requests(n.Spec.ForProvider.Groups...) {
		g := &v1alpha1.EngineGroup{}
		if err := i.client.Get(ctx, r.NamespacedName, g); client.IgnoreNotFound(err) != nil {
			return nil, errors.Wrap(err, "cannot read the node's groups")
		}
		named = append(named, g.Spec.ForProvider.Images...)
	}
	return i.engines.NeededImages(ctx, on, n.Name, named)
}

// remove removes an image, unless another container uses it.
func remove(ctx context.Context, on engine.Images, image engine.Image) error {
	for _, name := range slices.Concat(image.Names, []string{image.ID}) {
		if err := on.RemoveImage(ctx, name); err != nil && !errors.Is(err, engine.ErrConflict) && !errors.Is(err, engine.ErrNotFound) {
			return err
		}
	}
	return nil
}
