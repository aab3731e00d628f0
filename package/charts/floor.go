package charts

import (
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/floor"
)

// RuntimeFloor returns the smallest quota in which the runtime can run.
func RuntimeFloor(docker bool) (steading.Resources, error) {
	c, err := Runtime()
	if err != nil {
		return steading.Resources{}, err
	}
	return floor.Of(c, docker)
}
