package helm

import (
	"context"
	"slices"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"helm.sh/helm/v3/pkg/storage/driver"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/databases"
	"github.com/steading-dev/steading/providers/runtime/skipinit"
)

// A DatabaseGuard lets the caller hold back a deployment that changes the image of a known database. The zero value holds nothing back.
type DatabaseGuard struct {
	// Revision is the revision whose images have written the data.
	Revision int64
	// Allow is called before such a deployment changes anything. The deployment returns its error.
	Allow func(context.Context) error
}

// guardDatabases calls the guard if the objects change the image of a database.
func (c *Client) guardDatabases(ctx context.Context, guard DatabaseGuard, from origin, objs []*unstructured.Unstructured) error {
	if guard.Allow == nil || from.succeeded == nil {
		return nil
	}
	working := from.succeeded
	if int64(working.Version) != guard.Revision {
		earlier, err := c.cfg.Releases.Get(c.name, int(guard.Revision))
		if err == nil {
			working = earlier
		} else if !errors.Is(err, driver.ErrReleaseNotFound) {
			return errors.Wrapf(err, "cannot read revision %d of Helm release %s", guard.Revision, c.name)
		}
	}
	before, err := c.manifests.objects(working.Manifest)
	if err != nil {
		return errors.Wrapf(err, "cannot read the manifest of revision %d of Helm release %s", working.Version, c.name)
	}
	if after := serversIn(objs); !changesDatabase(unpinned(before, after), after) {
		return nil
	}
	return guard.Allow(ctx)
}

// serversIn returns the images of the long-running containers, by workload and container.
func serversIn(objs []*unstructured.Unstructured) map[string]string {
	images := map[string]string{}
	for _, obj := range objs {
		for _, container := range mapsAt(podIn(obj), "containers") {
			name, _ := container["name"].(string)
			if image, _ := container["image"].(string); isLongRunning(obj) {
				images[describe(obj)+name] = image
			}
		}
	}
	return images
}

// unpinned is like [serversIn], but omits the digest that a quick start has added to a tag which stays the same in after.
func unpinned(objs []*unstructured.Unstructured, after map[string]string) map[string]string {
	images := serversIn(objs)
	quick := slices.DeleteFunc(slices.Clone(objs), func(obj *unstructured.Unstructured) bool { return !skipinit.SkipsInitContainers(obj) })
	for container, image := range serversIn(quick) {
		if strings.HasPrefix(image, after[container]+"@") {
			images[container] = after[container]
		}
	}
	return images
}

// changesDatabase reports whether a database's container gets another image. A container that is gone counts too if a database with a new
// image appears, because the change may have renamed it.
func changesDatabase(before, after map[string]string) bool {
	var earlier []string
	removed := false
	for container, image := range before {
		if !isDatabase(image) {
			continue
		}
		now, stays := after[container]
		if stays && now != image && !strings.HasPrefix(now, image+"@") { // An update policy pins the running tag to its digest.
			return true
		}
		earlier = append(earlier, image)
		removed = removed || !stays
	}
	for container, image := range after {
		if removed && before[container] == "" && isDatabase(image) && !slices.Contains(earlier, image) {
			return true
		}
	}
	return false
}

// isDatabase reports whether an image is that of a known server with data on disk.
func isDatabase(image string) bool {
	known := databases.OfImage(image)
	return known.Data != "" || known.Share == steading.ShareLarge
}
