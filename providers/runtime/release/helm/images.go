package helm

import (
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"

	"github.com/steading-dev/steading/providers/internal/imagerepo"
	"github.com/steading-dev/steading/providers/runtime/render"
)

// maxRepositories is the maximum number of repositories that RepositoriesOf returns. It limits the size of the Release's status.
const maxRepositories = 128

// RepositoriesOf returns the repositories of the images in a revision's workloads and hooks, sorted. The result is never nil.
func (c *Client) RepositoriesOf(revision int64) ([]string, error) {
	r, err := c.cfg.Releases.Get(c.name, int(revision))
	if err != nil {
		return nil, errors.Wrapf(err, "cannot read revision %d of Helm release %s", revision, c.name)
	}
	manifests, all := []string{r.Manifest}, []string{}
	for _, h := range r.Hooks {
		manifests = append(manifests, h.Manifest)
	}
	for _, m := range manifests {
		objs, _ := render.Objects([]byte(m)) // Ignore the error: this package wrote the manifest.
		for _, obj := range objs {
			pod := podIn(obj)
			for _, container := range slices.Concat(mapsAt(pod, "initContainers"), mapsAt(pod, "containers")) {
				image, _ := container["image"].(string)
				if name, valid := imagerepo.Of(image); valid {
					all = append(all, name)
				}
			}
		}
	}
	slices.Sort(all)
	all = slices.Compact(all)
	return all[:min(len(all), maxRepositories)], nil
}
