// Package clustersupport checks whether a cluster provides the RuntimeClass, StorageClass and nodes that a class needs.
package clustersupport

import (
	"context"
	"fmt"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	corev1 "k8s.io/api/core/v1"
	nodev1 "k8s.io/api/node/v1"
	storagev1 "k8s.io/api/storage/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/class"
)

// Find returns the overhead and tolerations that a cluster adds to the pods of a class. The error describes what the cluster is missing, or
// what could not be read.
func Find(ctx context.Context, cluster client.Reader, c v1alpha1.Class) (v1alpha1.RuntimeClassEffects, error) {
	runtime := &nodev1.RuntimeClass{}
	if err := get(ctx, cluster, "RuntimeClass", c.RuntimeClassName, runtime); err != nil {
		return v1alpha1.RuntimeClassEffects{}, err
	}
	if err := get(ctx, cluster, "StorageClass", c.StorageClassName, &storagev1.StorageClass{}); err != nil {
		return v1alpha1.RuntimeClassEffects{}, err
	}
	if c.ScalesFromZero {
		return effectsOf(runtime), nil
	}
	return effectsOf(runtime), findNode(ctx, cluster, c.ClassSettings, runtime)
}

// get reads an object, if the class names one.
func get(ctx context.Context, cluster client.Reader, kind, name string, into client.Object) error {
	if name == "" {
		return nil
	}
	err := cluster.Get(ctx, client.ObjectKey{Name: name}, into)
	if kerrors.IsNotFound(err) {
		return fmt.Errorf("the cluster has no %s %s", kind, name)
	}
	return errors.Wrapf(err, "cannot read %s %s", kind, name)
}

func effectsOf(runtime *nodev1.RuntimeClass) v1alpha1.RuntimeClassEffects {
	effects := v1alpha1.RuntimeClassEffects{}
	if runtime.Overhead != nil {
		if cpu, set := runtime.Overhead.PodFixed[corev1.ResourceCPU]; set {
			effects.OverheadCPU = &cpu
		}
		if memory, set := runtime.Overhead.PodFixed[corev1.ResourceMemory]; set {
			effects.OverheadMemory = &memory
		}
	}
	if runtime.Scheduling != nil {
		for _, t := range runtime.Scheduling.Tolerations {
			effects.AddedTolerations = append(effects.AddedTolerations, class.FormatToleration(t))
		}
	}
	return effects
}
