package installation

import (
	"fmt"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/test/fakes/s3memory"
)

const (
	namespaces = "namespaces"
	secrets    = "secrets"
	configMaps = "configmaps"
	pods       = "pods"
	volumes    = "persistentvolumes"
	tenants    = "tenants.steading.dev"
	composites = "xtenants.steading.dev"
	homes      = "homes.runtime.steading.dev"

	storageClass = "local-path"
)

// The objects that tests change or compare.
var (
	BackupConfig  = Key{"clusterproviderconfigs.backup.steading.dev", "", names.DefaultProviderConfig}
	RuntimeConfig = Key{"clusterproviderconfigs.runtime.steading.dev", "", names.DefaultProviderConfig}
	Tenant        = Key{tenants, names.SystemNamespace, "acme"}
	Environment   = Key{"environments.steading.dev", names.TenantNamespace(Tenant.Name), "dev"}
	StoreClaim    = Key{"persistentvolumeclaims", names.SystemNamespace, names.ObjectStore}
	StorePod      = Key{pods, names.SystemNamespace, names.ObjectStore}

	storeDeployment = Key{"deployments.apps", names.SystemNamespace, names.ObjectStore}
)

// Secret returns the key of a Secret in Steading's namespace.
func Secret(name string) Key { return Key{secrets, names.SystemNamespace, name} }

// delete deletes an object with its dependents. A claim remains for as long as its pod exists.
func (c *Cluster) delete(k Key) {
	if o := c.objects[k]; k == StoreClaim && o != nil {
		o.SetDeletionTimestamp(new(metav1.NewTime(c.clock.Now())))
		return
	}
	delete(c.objects, k)
	switch k.Resource {
	case namespaces:
		maps.DeleteFunc(c.objects, func(other Key, _ *unstructured.Unstructured) bool { return other.Namespace == k.Name })
	case tenants:
		c.delete(Key{composites, "", k.Name})
		c.delete(Key{homes, k.Namespace, names.Home(k.Name)})
		c.delete(Key{namespaces, "", names.TenantNamespace(k.Name)})
	}
}

func (c *Cluster) reconcile() {
	for _, k := range c.keysOf(tenants) {
		c.reconcileTenant(k)
	}
	c.reconcileVolumes()
	c.reconcileStore()
	for _, k := range c.keysOf(pods) {
		c.set(c.objects[k], string(corev1.PodRunning), "status", "phase")
	}
}

func (c *Cluster) reconcileTenant(k Key) {
	composite := c.ensure(Key{composites, "", k.Name}, "metadata: {labels: {crossplane.io/claim-name: "+k.Name+"}}")
	c.ensure(Key{homes, k.Namespace, names.Home(k.Name)}, fmt.Sprintf("spec: {forProvider: {identity: {tenant: %s, uid: %s}}}", k.Name, composite.GetUID()))
	c.ensure(Key{namespaces, "", names.TenantNamespace(k.Name)}, "{}")
	c.ensure(Key{"resourcequotas", names.TenantNamespace(k.Name), names.Quota}, "{}")
	c.set(c.objects[k], map[string]any{"kind": "XTenant", "name": k.Name}, "spec", "resourceRef")
	c.set(c.objects[k], []any{map[string]any{"type": "Ready", "status": "True"}}, "status", "conditions")
}

// reconcileVolumes releases, deletes, binds and provisions the volumes of the object store's claim.
func (c *Cluster) reconcileVolumes() {
	if o := c.objects[StoreClaim]; o != nil && o.GetDeletionTimestamp() != nil && c.objects[StorePod] == nil {
		delete(c.objects, StoreClaim)
	}
	claim := c.objects[StoreClaim]
	for _, k := range c.keysOf(volumes) {
		v := c.objects[k]
		switch uid := text(v, "spec", "claimRef", "uid"); {
		case uid == "":
			c.set(v, string(corev1.VolumeAvailable), "status", "phase")
		case uid == text(claim, "metadata", "uid"):
		case text(v, "spec", "persistentVolumeReclaimPolicy") == string(corev1.PersistentVolumeReclaimDelete):
			delete(c.objects, k)
		default:
			c.set(v, string(corev1.VolumeReleased), "status", "phase")
		}
	}
	if claim != nil && text(claim, "spec", "volumeName") == "" {
		c.bind(claim)
	}
}

func (c *Cluster) bind(claim *unstructured.Unstructured) {
	size := resource.MustParse(text(claim, "spec", "resources", "requests", "storage"))
	all := c.keysOf(volumes)
	k := Key{volumes, "", "pv-" + string(claim.GetUID())[:8]}
	if i := slices.IndexFunc(all, func(k Key) bool {
		return text(c.objects[k], "spec", "claimRef", "uid") == "" && size.Cmp(resource.MustParse(text(c.objects[k], "spec", "capacity", "storage"))) <= 0
	}); i >= 0 {
		k = all[i]
	} else {
		c.disks[k.Name] = s3memory.Start(c.t, nil)
	}
	v := c.ensure(k, fmt.Sprintf("spec: {persistentVolumeReclaimPolicy: Delete, storageClassName: %s, capacity: {storage: %s}}", storageClass, &size))
	c.set(v, map[string]any{"namespace": claim.GetNamespace(), "name": claim.GetName(), "uid": string(claim.GetUID())}, "spec", "claimRef")
	c.set(v, string(corev1.VolumeBound), "status", "phase")
	c.set(claim, k.Name, "spec", "volumeName")
	c.set(claim, storageClass, "spec", "storageClassName")
}

// reconcileStore starts the object store's pod once its claim and its Secret exist.
func (c *Cluster) reconcileStore() {
	d, claim := c.objects[storeDeployment], c.objects[StoreClaim]
	if d == nil {
		delete(c.objects, StorePod)
		return
	}
	if claim != nil && claim.GetDeletionTimestamp() == nil && c.objects[Secret(names.ObjectStore)] != nil {
		c.ensure(StorePod, "metadata: {labels: {app.kubernetes.io/name: "+names.ObjectStore+"}}")
	}
	delete(d.Object, "status")
	if c.objects[StorePod] != nil {
		c.set(d, map[string]any{"updatedReplicas": int64(1), "readyReplicas": int64(1)}, "status")
	}
}

// StoreVolume returns the name of the volume of the object store's claim, or "".
func (c *Cluster) StoreVolume() string { return text(c.Get(StoreClaim), "spec", "volumeName") }
