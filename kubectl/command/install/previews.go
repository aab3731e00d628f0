package install

import (
	"cmp"
	"slices"

	storagev1 "k8s.io/api/storage/v1"

	"github.com/steading-dev/steading/kubectl/project/build"
)

// nodeDiskProvisioners create each volume as a directory on the node's own disk.
var nodeDiskProvisioners = []string{"rancher.io/local-path", "microk8s.io/hostpath", "k8s.io/minikube-hostpath", "docker.io/hostpath", "openebs.io/local"}

// warnOfPreviewRisks warns if the previews of a new tenant can fill the object store's disk, or if the pushes of built images may be refused.
func (o *Install) warnOfPreviewRisks(p *plan) {
	has := p.at.tenant(o.Team.Name)
	if store := p.values.ObjectStore; o.Team.Name != "" && has == nil && store.on() && p.at.sharesDiskWithEnvironments(store.StorageClassName) {
		p.warn("Disk", "previews and other environments share the node's disk with the built-in store, and the tenant's quota does not reflect "+
			"the disk's size. If they fill the disk, backups fail: lower the Tenant's spec.quota.total.storage, or pass --bucket")
	}
	prefix := o.Team.Builds
	if has != nil && has.Spec.Registry != nil {
		prefix = cmp.Or(prefix, has.Spec.Registry.Prefix)
	}
	if marked := has != nil && has.Spec.Registry != nil && has.Spec.Registry.Public; !marked && build.OnDockerHub(prefix) {
		p.warn("Registry", build.PublicByDefault)
	}
}

// sharesDiskWithEnvironments reports whether a StorageClass and the default class both use the node's disk. An empty name is the default
// class.
func (at *cluster) sharesDiskWithEnvironments(class string) bool {
	usesNodeDisk := func(name string) bool {
		return slices.ContainsFunc(at.storageClasses, func(c storagev1.StorageClass) bool {
			isDefault := c.Annotations["storageclass.kubernetes.io/is-default-class"] == "true"
			return (c.Name == name || name == "" && isDefault) && slices.Contains(nodeDiskProvisioners, c.Provisioner)
		})
	}
	return usesNodeDisk("") && usesNodeDisk(class)
}
