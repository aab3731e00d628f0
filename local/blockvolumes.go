package local

import (
	"context"
	"fmt"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/local/blockvolumes"
)

// disksFolder is the directory of the node that holds its block volumes.
const disksFolder = "disks"

// startBlockVolumes attaches the node's block volumes, and provisions further ones until the plane stops. It must precede the kubelet.
func (p *Plane) startBlockVolumes(ctx context.Context) error {
	watcher, err := client.NewWithWatch(p.config, client.Options{Scheme: scheme})
	if err != nil {
		return fmt.Errorf("cannot create a client: %w", err)
	}
	if err := client.IgnoreAlreadyExists(p.client.Create(ctx, blockvolumes.StorageClass(blockvolumes.ClassName, blockvolumes.Ext4, ""))); err != nil {
		return fmt.Errorf("cannot create StorageClass %s: %w", blockvolumes.ClassName, err)
	}
	p.disks, err = blockvolumes.Open(p.nodeFile(disksFolder))
	if err != nil {
		return fmt.Errorf("cannot attach the node's block volumes: %w", err)
	}
	p.work(ctx, blockvolumes.Provisioner{Client: watcher, Disks: p.disks, Node: NodeName, Dir: nodeMountPoint + "/" + disksFolder, Log: p.progress}.Run)
	return nil
}
