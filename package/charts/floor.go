package charts

import (
	"encoding/json"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/minresources"
)

// RuntimeFloor returns the smallest quota in which the runtime can run.
func RuntimeFloor(docker bool) (steading.Resources, error) {
	c, err := Runtime()
	if err != nil {
		return steading.Resources{}, err
	}
	pods, err := forPods(c)
	if err != nil {
		return steading.Resources{}, err
	}
	raw, err := minresources.Values(pods, docker)
	if err != nil {
		return steading.Resources{}, err
	}
	var values map[string]any
	if err := json.Unmarshal(raw, &values); err != nil {
		return steading.Resources{}, err
	}
	objects, err := Render(c, minresources.Release, minresources.Namespace, values)
	if err != nil {
		return steading.Resources{}, err
	}
	return minresources.Sum(objects)
}
