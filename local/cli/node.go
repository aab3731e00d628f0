package cli

import (
	"context"
	"fmt"

	"github.com/steading-dev/steading/local"
	"github.com/steading-dev/steading/local/container"
	"github.com/steading-dev/steading/local/hostcheck"
)

// autoNode lets chooseNode select a real or a simulated node. A platform that is already running keeps its node type.
const autoNode local.Node = "auto"

// chooseNode returns the node for a new platform. If its pods are simulated, why gives the reason.
func chooseNode(ctx context.Context, wanted local.Node, progress func(string)) (node local.Node, why string, err error) {
	if wanted == local.NodeKWOK {
		return wanted, "selected by NODE=kwok", nil
	}
	if wanted == local.NodeContainerd {
		return wanted, "", local.CanRunExamples(ctx, progress)
	}
	obstacle := hostcheck.CanRunContainers(ctx)
	if obstacle == nil {
		obstacle = local.CanRunExamples(ctx, progress)
	}
	if obstacle == nil {
		return local.NodeContainerd, "", nil
	}
	return local.NodeKWOK, obstacle.Error(), ctx.Err()
}

// describeNode returns a message for the user that explains what runs the pods.
func describeNode(node local.Node, why string) string {
	if outside, inside := container.ReadHostMachine(); inside {
		return "Pods run in real containers, inside the docker container " + outside.Container + ". Pods on the edge cluster are simulated."
	}
	if node == local.NodeContainerd {
		return "Pods run in real containers on this machine. Pods on the edge cluster are simulated."
	}
	return fmt.Sprintf("Pods are simulated, so there are no logs, shells or backups (%s).\n"+
		"For real containers, run `make down`, which erases all environments, volumes and backups, and then `make up`. They need either sudo (on Debian or Ubuntu) or docker (on any system).", why)
}
