package draft

import (
	"cmp"
	"maps"
	"slices"
	"strconv"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
)

// retainedSizes returns the sizes in bytes of the volumes that stored would retain after a change to e. It returns nil if the change
// requests no further storage, because a ResourceQuota rejects only new requests.
func retainedSizes(stored, e *steading.Environment) (all []string) {
	existing, wanted := volumeSizes(stored), volumeSizes(e)
	for _, name := range stored.Status.UncreatedVolumes {
		delete(existing, names.VolumeClaim(client.TenantOf(e), name))
	}
	for _, v := range stored.Status.KeptVolumes {
		if returns := hasComponent(e, v.Component) && !hasComponent(stored, v.Component); !returns {
			existing[v.Name] = v.Size.Value()
		}
	}
	grows := homeSize(e) > homeSize(stored) ||
		slices.ContainsFunc(e.Spec.Components, func(c steading.Component) bool { return !hasComponent(stored, c.Name) })
	for name, size := range wanted {
		grows = grows || size > existing[name]
		delete(existing, name)
	}
	if !grows {
		return nil
	}
	for _, size := range slices.Sorted(maps.Values(existing)) {
		all = append(all, strconv.FormatInt(size, 10))
	}
	return all
}

// volumeSizes maps the PersistentVolumeClaims of spec.volumes to their sizes in bytes.
func volumeSizes(e *steading.Environment) map[string]int64 {
	sizes := map[string]int64{}
	for _, v := range e.Spec.Volumes {
		sizes[names.VolumeClaim(client.TenantOf(e), v.Name)] = cmp.Or(v.Size.Quantity(), steading.DefaultVolumeSize.Quantity()).Value()
	}
	return sizes
}

// homeSize returns the requested size of the home volume in bytes, or 0.
func homeSize(e *steading.Environment) int64 {
	if r := e.Spec.Runtime; r != nil && r.Home != nil && r.Home.Size != nil {
		return r.Home.Size.Value()
	}
	return 0
}

func hasComponent(e *steading.Environment, name string) bool {
	return slices.ContainsFunc(e.Spec.Components, func(c steading.Component) bool { return c.Name == name })
}
