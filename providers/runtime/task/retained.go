package task

import (
	"context"
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"helm.sh/helm/v3/pkg/kube"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/chartsecrets"
	"github.com/steading-dev/steading/providers/internal/class"
)

// This file carries retained volumes through a move. No chart of the new environment creates them.

// describeRetained returns the description of a PersistentVolumeClaim that is labeled for retention, or nil.
func describeRetained(c corev1.PersistentVolumeClaim) *v1alpha1.RetainedVolume {
	if c.Labels[names.LabelKept] == "" {
		return nil
	}
	return &v1alpha1.RetainedVolume{
		Name: c.Name, Component: c.Labels[names.LabelComponent], Volume: c.Labels[names.LabelVolume], Unused: c.Labels[names.LabelKept] == names.KeptUnused,
		Size: *c.Spec.Resources.Requests.Storage(), AccessModes: c.Spec.AccessModes,
	}
}

// createRetained creates the retained volumes that do not exist, with the Secrets of their removed components, and adds them to in.claims.
func (e *external) createRetained(ctx context.Context, in *contents) error {
	for _, v := range e.want.Retained {
		if slices.ContainsFunc(in.claims, func(c corev1.PersistentVolumeClaim) bool { return c.Name == v.Name }) {
			continue
		}
		if err := e.createRetainedSecrets(ctx, v); err != nil { // They come first, because an existing volume is skipped.
			return err
		}
		claim := e.retainedClaim(v)
		if err := e.deployer.Create(ctx, claim); err != nil {
			return errors.Wrapf(err, "cannot create the retained volume %s", v.Name)
		}
		in.claims = append(in.claims, *claim)
	}
	return nil
}

func (e *external) retainedClaim(v v1alpha1.RetainedVolume) *corev1.PersistentVolumeClaim {
	claim := &corev1.PersistentVolumeClaim{ObjectMeta: e.retainedMeta(v.Name, v)}
	claim.Spec.Resources.Requests = corev1.ResourceList{corev1.ResourceStorage: v.Size}
	claim.Spec.AccessModes = v.AccessModes
	if len(v.AccessModes) == 0 {
		claim.Spec.AccessModes = []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOnce}
	}
	if name, _ := class.Volume(e.boundary.Class, ""); name != "" { // Only a requested storage class can cause an error.
		claim.Spec.StorageClassName = &name
	}
	return claim
}

// retainedMeta returns the metadata with which an object is listed as retained, and with which Helm adopts it if a chart declares it again.
func (e *external) retainedMeta(name string, v v1alpha1.RetainedVolume) metav1.ObjectMeta {
	id, component := e.want.Identity, names.RuntimeContainer
	all := labels.Set{
		names.LabelKept: "true", names.LabelManagedBy: "Helm",
		names.LabelTenant: id.Tenant, names.LabelEnvironment: id.Environment, names.LabelComposite: string(id.UID),
	}
	if v.Unused {
		all[names.LabelKept] = names.KeptUnused
	}
	if v.Volume != "" {
		all[names.LabelVolume] = v.Volume
	}
	if v.Component != "" {
		component = v.Component
		all[names.LabelComponent] = component
	}
	return metav1.ObjectMeta{Namespace: e.boundary.Namespace, Name: name, Labels: all, Annotations: map[string]string{
		kube.ResourcePolicyAnno:     kube.KeepPolicy,
		"meta.helm.sh/release-name": names.ComponentRelease(id.Tenant, component), "meta.helm.sh/release-namespace": e.boundary.Namespace,
	}}
}

// createRetainedSecrets restores the Secrets of a removed component, which may have the password of the volume's data. The Release of an
// installed component restores its Secrets itself.
func (e *external) createRetainedSecrets(ctx context.Context, v v1alpha1.RetainedVolume) error {
	if v.Component == "" || v.Unused {
		return nil
	}
	saved, err := chartsecrets.Read(ctx, e.system, names.OriginSecrets(string(e.want.Identity.UID)))
	if err != nil {
		return errors.Wrap(err, "cannot read the backup's Secrets")
	}
	for _, s := range saved.Of(v.Component) {
		s.ObjectMeta = e.retainedMeta(s.Name, v)
		if err := e.deployer.Create(ctx, &s); client.IgnoreAlreadyExists(err) != nil {
			return errors.Wrapf(err, "cannot restore Secret %s", s.Name)
		}
	}
	return nil
}
