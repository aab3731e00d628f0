package secrets

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/transfer/reconciliation"
	"github.com/steading-dev/steading/providers/internal/ensure"
)

// keysOf returns the keys of an object that a claim refers to by name, sorted. A reference to the whole object names no key: adding a key
// for such a reference would change the variables of every other environment that uses the object.
func keysOf(claim *steading.Environment, obj *saved) (keys []string) {
	add := func(kind, name, key string) {
		if kind == obj.GetKind() && name == obj.GetName() {
			keys = append(keys, key)
		}
	}
	addReference := func(from *steading.KeyReference) {
		if from != nil {
			add(from.Kind, from.Name, from.Key)
		}
	}
	for _, c := range claim.Spec.Containers() {
		for _, v := range c.Env {
			addReference(v.From)
		}
		for _, f := range c.Files {
			addReference(f.From)
		}
	}
	for _, h := range cmp.Or(claim.Spec.Network.GetEgress(), &steading.Egress{}).Hosts {
		if h.Credential != nil {
			add("Secret", h.Credential.SecretKeyRef.Name, h.Credential.SecretKeyRef.Key)
		}
	}
	for _, c := range claim.Spec.Components {
		for _, from := range c.ValuesFrom {
			add(from.Kind, from.Name, cmp.Or(from.Key, "values.yaml"))
		}
	}
	slices.Sort(keys)
	return slices.Compact(keys)
}

// restoreKeys adds the keys that the Environment refers to, and that are missing from an existing object, from the bundle's copy of that
// object. It never changes an existing value, because other environments may use it.
func restoreKeys(ctx context.Context, r *reconciliation.Run, backup *saved) error {
	keys := keysOf(r.Claim, backup)
	if len(keys) == 0 {
		return nil
	}
	live := emptyObject(backup.GetKind(), backup.GetName())
	if err := r.Uncached.Get(ctx, client.ObjectKey{Namespace: r.Claim.Namespace, Name: backup.GetName()}, live); err != nil {
		return err
	}
	before := live.DeepCopy()
	var missing, changed []string
	for _, key := range keys {
		field, value := valueOf(backup, key)
		switch liveField, liveValue := valueOf(live, key); {
		case field == "":
		case liveField == "":
			missing = append(missing, key)
			if err := unstructured.SetNestedField(live.Object, value, field, key); err != nil {
				return err
			}
		case liveValue != value:
			changed = append(changed, key)
		}
	}
	if len(changed) > 0 {
		r.Status.Note("%s keeps its current value of %s, but the data was written with another", ensure.Describe(backup), strings.Join(changed, ", "))
	}
	if len(missing) == 0 {
		return nil
	}
	if live.Object["immutable"] == true {
		r.Status.Note("%s is immutable, so it did not get %s from the backup. Delete it, and restore again", ensure.Describe(backup), strings.Join(missing, ", "))
		return nil
	}
	// The lock protects a value that a user has just written.
	if err := r.Client.Patch(ctx, live, client.MergeFromWithOptions(before, client.MergeFromWithOptimisticLock{})); err != nil {
		return err
	}
	r.Status.Note("%s got the missing %s from the backup", ensure.Describe(backup), strings.Join(missing, ", "))
	return nil
}

// valueOf returns the value of a key, and the field of the object that contains it. The field is empty if the object has no such key.
func valueOf(obj *saved, key string) (field, value string) {
	for _, field := range []string{"data", "binaryData"} {
		if values, _ := obj.Object[field].(map[string]any); values != nil {
			if value, found := values[key]; found {
				text, _ := value.(string) // An empty value may be encoded as null.
				return field, text
			}
		}
	}
	return "", ""
}
