package release

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/framework"
)

// droppedNulls returns a warning about null values that were in the applied manifest but are missing from a component's values. A
// client-side kubectl apply drops them.
func (e *external) droppedNulls(ctx context.Context, p v1alpha1.ReleaseParameters) string {
	claim := framework.Metadata(steading.GroupVersion.WithKind(steading.EnvironmentKind))
	if p.Component == nil || e.boundaries.Get(ctx, client.ObjectKey{Namespace: p.Claim.Namespace, Name: p.Claim.Name}, claim) != nil {
		return ""
	}
	var applied struct {
		Spec struct {
			Components []steading.Component `json:"components"`
		} `json:"spec"`
	}
	if json.Unmarshal([]byte(appliedWithNull(claim)), &applied) != nil {
		return ""
	}
	for _, c := range applied.Spec.Components {
		if c.Name != p.Component.Name {
			continue
		}
		if paths := dropped("values", decoded(c.Values), decoded(p.Values)); len(paths) > 0 {
			return fmt.Sprintf("kubectl apply dropped the null value of %s, so the chart's default applies: set the null value in a ConfigMap, and reference the ConfigMap in valuesFrom", strings.Join(distinct(paths), ", "))
		}
	}
	return ""
}

func dropped(path string, applied, stored any) (paths []string) {
	const longest = 256
	written, _ := applied.(map[string]any)
	kept, ok := stored.(map[string]any)
	if !ok || len(path) > longest {
		return nil
	}
	for key, value := range written {
		if inner, has := kept[key]; has {
			paths = append(paths, dropped(path+"."+key, value, inner)...)
		} else if value == nil {
			paths = append(paths, path+"."+key)
		}
	}
	return paths
}

// appliedWithNull returns the manifest that kubectl last applied, if it contains a null.
func appliedWithNull(claim client.Object) string {
	if applied := claim.GetAnnotations()[corev1.LastAppliedConfigAnnotation]; strings.Contains(applied, ":null") {
		return applied
	}
	return ""
}

func nullsChanged(before, now client.Object) bool {
	return appliedWithNull(before) != appliedWithNull(now)
}

// componentOf reports whether a Release is a component of the given Environment.
func componentOf(mg *v1alpha1.Release, claim client.Object) bool {
	p := mg.Spec.ForProvider
	return p.Component != nil && p.Claim.Namespace == claim.GetNamespace() && p.Claim.Name == claim.GetName()
}
