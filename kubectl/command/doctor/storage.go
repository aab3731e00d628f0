package doctor

import (
	"context"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
)

type storageClass struct {
	metav1.ObjectMeta    `json:"metadata"`
	Provisioner          string            `json:"provisioner"`
	AllowVolumeExpansion bool              `json:"allowVolumeExpansion"`
	VolumeBindingMode    string            `json:"volumeBindingMode"`
	Parameters           map[string]string `json:"parameters"`
}

const (
	defaultClass  = "storageclass.kubernetes.io/is-default-class"
	noProvisioner = "kubernetes.io/no-provisioner"
)

var storageClasses = client.NewRef("storage.k8s.io", "v1", "storageclasses")

// ProvisionsVolumes reports whether the cluster has a default StorageClass that can provision volumes.
func ProvisionsVolumes(ctx context.Context, caller *client.Client) bool {
	all, _ := client.List[storageClass](ctx, caller, storageClasses) // The check Storage reports the error.
	chosen := defaultOf(all)
	return chosen != nil && chosen.Provisioner != noProvisioner && cluster{Caller: caller}.csiDrivers(ctx).missingFor(*chosen) == ""
}

// defaultOf returns the default class, or nil.
func defaultOf(all []storageClass) (chosen *storageClass) {
	for _, s := range all {
		isDefault := s.Annotations[defaultClass] == "true" || s.Annotations["storageclass.beta.kubernetes.io/is-default-class"] == "true"
		if isDefault && (chosen == nil || chosen.CreationTimestamp.Before(&s.CreationTimestamp)) { // Kubernetes uses the newest of several default classes.
			chosen = &s
		}
	}
	return chosen
}

func (c cluster) checkStorage(ctx context.Context) finding {
	all, err := client.List[storageClass](ctx, c.Caller, storageClasses)
	if err != nil {
		return readFailed("StorageClasses", err)
	}
	var others []string
	chosen := defaultOf(all)
	drivers := c.csiDrivers(ctx)
	for _, s := range all {
		if drivers.missingFor(s) == "" {
			others = append(others, s.Name)
		}
	}
	switch {
	case len(all) == 0:
		return broken("there is no StorageClass, so environments on this cluster cannot get a home volume: install a volume provisioner")
	case chosen == nil && len(others) == 0:
		return broken("no StorageClass is the default, and %s. Then run kubectl annotate storageclass %s %s=true", drivers.missingFor(all[0]), all[0].Name, defaultClass)
	case chosen == nil:
		return broken("no StorageClass is the default. Choose among %s, and run kubectl annotate storageclass NAME %s=true", strings.Join(others, ", "), defaultClass)
	case drivers.missingFor(*chosen) != "":
		return broken("the default class %s. Alternatively, make another class the default", drivers.missingFor(*chosen))
	case chosen.Provisioner == noProvisioner:
		return warning("the default class %s does not provision volumes: each environment waits until you create a PersistentVolume", chosen.Name)
	case chosen.VolumeBindingMode != "WaitForFirstConsumer" && c.hasZones(ctx):
		return warning("the default class %s may put an environment's volumes into different zones: use a StorageClass with volumeBindingMode: WaitForFirstConsumer", chosen.Name)
	}
	return c.checkVolumes(ctx, *chosen)
}

// checkVolumes reports the limits of the default class's volumes.
func (c cluster) checkVolumes(ctx context.Context, class storageClass) finding {
	const advice = "add an entry with \"minVolumeSize: %s\" to \"classes\" in the settings, and name that entry in each Tenant's classes.default"
	limit := c.attachLimit(ctx, class)
	if !c.raisesVolumes(ctx) {
		if strings.HasPrefix(class.Parameters["type"], "hyperdisk") {
			return warning("the default class %s cannot provision volumes below 4Gi, but environments request 2Gi: "+advice+"%s", class.Name, "4Gi", limit)
		}
		if size := c.roundedSize(ctx, class); size != nil {
			return warning("the default class %s rounds volumes up to %s, but quotas count the requested sizes: "+advice+"%s", class.Name, size, size, limit)
		}
	}
	if !class.AllowVolumeExpansion {
		return good("the default class is %s; its volumes cannot be expanded%s", class.Name, limit)
	}
	return good("the default class is %s%s", class.Name, limit)
}

// hasZones reports whether the nodes span several zones. It returns false if the nodes cannot be listed, because checkNodes reports that
// error.
func (c cluster) hasZones(ctx context.Context) bool {
	all, _ := c.nodes(ctx)
	return len(all.values(corev1.LabelTopologyZone)) > 1
}

// raisesVolumes reports whether any entry in spec.classes of provider-runtime's ClusterProviderConfig sets minVolumeSize. It returns false
// before Steading is installed.
func (c cluster) raisesVolumes(ctx context.Context) bool {
	s, err := client.Get[runtimev1.ClusterProviderConfig](ctx, c.Caller, settingsRef())
	return err == nil && slices.ContainsFunc(s.Spec.Classes, func(c runtimev1.Class) bool { return c.MinVolumeSize != "" })
}
