package runnerobjects

import (
	"slices"

	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/discovery"

	"github.com/steading-dev/steading/apis/forgejo/v1alpha1"
)

// MachineResources lists the KubeVirt resources that a runner in a virtual machine needs.
var MachineResources = []string{"virtualmachines", "virtualmachineinstances"}

// Kinds checks for KubeVirt's kinds, which not every cluster has.
type Kinds struct {
	Discovery discovery.ServerResourcesInterface
}

// Defined returns the names of the CRDs that a config needs.
func (Kinds) Defined(c v1alpha1.RunnerConfig) []string {
	if c.VM == nil {
		return nil
	}
	all := make([]string, 0, len(MachineResources))
	for _, r := range MachineResources {
		all = append(all, r+"."+VirtualMachine.Group)
	}
	return all
}

// Served reports whether the API server serves the kinds that a config needs. It returns true if discovery fails.
func (k Kinds) Served(c v1alpha1.RunnerConfig) bool {
	if c.VM == nil {
		return true
	}
	l, err := k.Discovery.ServerResourcesForGroupVersion(VirtualMachine.GroupVersion().String())
	if err != nil {
		return !kerrors.IsNotFound(err)
	}
	return !slices.ContainsFunc(MachineResources, func(want string) bool {
		return !slices.ContainsFunc(l.APIResources, func(r metav1.APIResource) bool { return r.Name == want })
	})
}
