package node

import (
	"errors"
	"fmt"

	"github.com/steading-dev/steading/apis/engine/v1alpha1"
	"github.com/steading-dev/steading/providers/engine"
)

// maxID limits the length of an ID in the status, because data from a tenant's machine is untrusted.
const maxID = 128

var (
	errOtherMachine = errors.New("the new endpoint leads to another machine")
	errUnverified   = errors.New("the node's new endpoint has not been verified yet")
)

// unverified reports whether a node's endpoint was changed, and has not been accepted yet. Until then, only the node's controller may
// connect to the new endpoint.
func unverified(n *v1alpha1.EngineNode) bool {
	inUse := n.Status.AtProvider.Endpoint
	return inUse != "" && inUse != n.Spec.ForProvider.Endpoint
}

// acceptEndpoint records the node's endpoint and the ID of the machine there. It rejects a new endpoint of another machine while the node
// has workloads, whose containers and volumes would be left behind. Another ID at an unchanged endpoint is a reinstalled machine, on which
// the workloads report their lost volumes.
func acceptEndpoint(n *v1alpha1.EngineNode, seen engine.Node, workloads int) error {
	o, id := &n.Status.AtProvider, fmt.Sprintf("%.*s", maxID, seen.ID)
	if unverified(n) && workloads > 0 && o.MachineID != "" && id != o.MachineID {
		return fmt.Errorf("%w than %s, where the containers and their volumes are stored: correct the endpoint, or register the other machine under another name",
			errOtherMachine, o.Endpoint)
	}
	if id != o.MachineID {
		o.PulledImages = nil // On another machine, the same images may belong to its owner.
	}
	o.Endpoint = n.Spec.ForProvider.Endpoint
	o.MachineID = id
	return nil
}
