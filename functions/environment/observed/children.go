package observed

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/functions/compose"
)

// Crossplane identifies children by these names. Renaming one deletes and recreates the resource.
const (
	ChildOrigin      = "origin"
	ChildFinalExport = "final-export"
	ChildPlacement   = "placement"
	ChildBoundary    = "boundary"
	ChildRelease     = "release"
	ChildEdge        = "edge"
	ChildUpdater     = "updater"
	ChildWorkload    = "workload"

	componentPrefix = "component-"
)

// ChildOf returns the name of a component's child.
func ChildOf(component string) string { return componentPrefix + component }

// TypeMeta returns the type of a kind in a group.
func TypeMeta(group schema.GroupVersion, kind string) metav1.TypeMeta {
	return metav1.TypeMeta{APIVersion: group.String(), Kind: kind}
}

// ChildMeta returns the metadata for a kind of child that exists once per environment.
func (e *Environment) ChildMeta() metav1.ObjectMeta {
	return compose.ObjectMeta(names.Environment(e.ID.Tenant, e.ID.Environment), e.ID)
}

// Add emits a child with the desired object. The child is ready if the parameter good is true and the existing object is ready with the
// desired spec. existing is a typed nil if the child does not exist.
func (e *Environment) Add(out *compose.Output, name string, desired, existing compose.Conditioned, good bool) (err error) {
	child := compose.Child{Object: desired}
	if _, exists := e.Input.Children[name]; exists && good {
		child.Ready, err = compose.Satisfied(e.Input, name, existing, desired)
	}
	out.Add(name, child)
	return err
}

// Keep emits an existing child unchanged. Callers use it when the child's desired state is unknown.
func (e *Environment) Keep(out *compose.Output, name string, existing compose.Conditioned) error {
	if _, exists := e.Input.Children[name]; !exists {
		return nil
	}
	kept, err := compose.Keep(existing)
	if err != nil {
		return err
	}
	out.Add(name, compose.Child{Object: kept, Ready: compose.IsReady(existing)})
	return nil
}

// HaveReported reports whether the providers of these children have all reported on the specs in out.
func (e *Environment) HaveReported(out compose.Output, children ...string) (bool, error) {
	for _, name := range children {
		if answered, err := compose.HasReported(e.Input, name, out.Children[name].Object); err != nil || !answered {
			return false, err
		}
	}
	return true, nil
}
