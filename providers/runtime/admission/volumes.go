package admission

import (
	"cmp"
	"fmt"

	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

func minVolumeOf(c *v1alpha1.GrantedClass) steading.Bytes {
	return cmp.Or(c, &v1alpha1.GrantedClass{}).MinVolumeSize
}

// volumeSize returns the requested volume size, raised to the minimum volume size of the applicant's class.
func (a Applicant) volumeSize(asked resource.Quantity) resource.Quantity {
	if floor := a.minVolume.Quantity(); floor != nil && floor.Cmp(asked) > 0 {
		return *floor
	}
	return asked
}

// volumesStorage returns the total storage of spec.volumes, with each volume raised to the class's minimum size. It adds the increases to
// the precomputed sum instead of adding up VolumeSizes, because a request written by an earlier release contains only the sum.
func (a Applicant) volumesStorage() resource.Quantity {
	sum := a.requestedServices().Storage.DeepCopy()
	for _, size := range a.requestedServices().VolumeSizes {
		if asked := size.Quantity(); asked != nil {
			sum.Add(minus(a.volumeSize(*asked), *asked))
		}
	}
	return sum
}

// retained returns the storage of the retained volumes that a dry run names. A real request has none: the namespace's quota counts them.
func (a Applicant) retained() (sum steading.Resources) {
	for _, size := range a.Request.RetainedVolumes {
		sum.Storage.Add(a.volumeSize(*resource.NewQuantity(size, resource.BinarySI)))
	}
	return sum
}

// storageAdvice returns sentences about how to need less storage, to append to a refusal for the given resource. It returns "" for another
// resource, or if there are no volumes.
func (a Applicant) storageAdvice(resource string) (advice string) {
	if resource != "storage" {
		return ""
	}
	if len(a.Request.RetainedVolumes) > 0 {
		advice = ". To free a retained volume's storage, purge the volume once its removal has been deployed"
	}
	if n := len(a.requestedServices().VolumeSizes); n > 0 {
		advice += fmt.Sprintf(". The environment has %s, and a volume without a size takes %s; to need less storage, set a smaller spec.volumes[].size for each new volume",
			count(n, "volume"), steading.DefaultVolumeSize)
	}
	return advice
}
