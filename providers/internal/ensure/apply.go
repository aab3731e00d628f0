package ensure

import (
	"context"
	"encoding/json"
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// Apply force-applies an object that Steading owns, except for its status. It then removes what other field managers added outside the
// metadata, such as an extra network policy rule or quota limit. The object's apiVersion and kind must be set. Its UID, if set, is a
// precondition.
func Apply(ctx context.Context, c client.Client, obj client.Object, owner string) error {
	content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(obj)
	if err != nil {
		return errors.Wrapf(err, "cannot encode %s", Describe(obj))
	}
	u := &unstructured.Unstructured{Object: content}
	unstructured.RemoveNestedField(u.Object, "status")
	unstructured.RemoveNestedField(u.Object, "metadata", "creationTimestamp")
	wanted := u.DeepCopy()
	if err := c.Apply(ctx, client.ApplyConfigurationFromUnstructured(u), client.FieldOwner(owner), client.ForceOwnership); err != nil {
		return errors.Wrapf(err, "cannot apply %s", Describe(obj))
	}
	restore, err := foreignFieldsPatch(u, wanted, owner)
	if err != nil || restore == nil {
		return errors.Wrapf(err, "cannot determine the fields that other field managers added to %s", Describe(obj))
	}
	return errors.Wrapf(c.Patch(ctx, u, client.RawPatch(types.JSONPatchType, restore), client.FieldOwner(owner)), "cannot remove the fields that other field managers added to %s", Describe(obj))
}

// An operation is one entry of a JSON patch.
type operation struct {
	Op    string `json:"op"`
	Path  string `json:"path"`
	Value any    `json:"value"`
}

// foreignFieldsPatch returns a JSON patch that resets each top-level section of wanted (such as spec) in which another field manager owns
// fields. It returns nil if there is no such section. Server-side apply alone would leave those fields in place.
func foreignFieldsPatch(have, wanted *unstructured.Unstructured, owner string) ([]byte, error) {
	theirs := map[string]bool{}
	for _, m := range have.GetManagedFields() {
		if m.Subresource != "" || m.FieldsV1 == nil || m.Manager == owner && m.Operation == "Apply" {
			continue
		}
		fields := map[string]json.RawMessage{}
		if err := json.Unmarshal(m.FieldsV1.GetRawBytes(), &fields); err != nil {
			return nil, err
		}
		for f := range fields {
			theirs[f] = true
		}
	}
	var sections []string
	for section := range wanted.Object {
		if section != "metadata" && theirs["f:"+section] {
			sections = append(sections, section)
		}
	}
	if len(sections) == 0 {
		return nil, nil
	}
	slices.Sort(sections)
	patch := []operation{{Op: "test", Path: "/metadata/resourceVersion", Value: have.GetResourceVersion()}}
	for _, section := range sections {
		patch = append(patch, operation{Op: "add", Path: "/" + section, Value: wanted.Object[section]})
	}
	return json.Marshal(patch)
}
