package recovery

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"reflect"

	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/providers/backup/bundle"
)

// addKeys adds the kit's backup keys to the keys that the installation has generated. It returns the name of the Secret that holds both, or
// "" if there is nothing to combine.
func (r Recovery) addKeys(ctx context.Context, k *Kit) (secret string, _ error) {
	saved, err := readConfig(ctx, k)
	var live *providerConfig
	if err == nil {
		live, err = readConfig(ctx, r.Client)
	}
	if errors.Is(err, ErrNoDestination) {
		return "", nil
	}
	if err != nil {
		return "", err
	}
	old, current := &corev1.Secret{}, &corev1.Secret{}
	err = errors.Join(readSecret(ctx, k, saved.Spec.KeysSecretRef.Name, old), readSecret(ctx, r.Client, live.Spec.KeysSecretRef.Name, current))
	if kerrors.IsNotFound(err) { // The kit's Secret is created like any other.
		return "", nil
	}
	if err != nil {
		return "", err
	}
	merged, err := bundle.MergeKeys(current.Data, old.Data)
	if err != nil {
		return "", err
	}
	outcome := "exists"
	switch {
	case reflect.DeepEqual(merged, current.Data):
	case live.Metadata.Annotations[AnnotationRecoveredAt] != "": // The kit's keys may have been revoked since the first run.
		outcome = "exists without the kit's keys, and is left unchanged; see docs/reference/recovery.md"
	default:
		outcome = "the kit's keys were added"
		patch, err := json.Marshal(map[string]any{"data": merged})
		if err == nil {
			_, err = r.Client.in(secretKind, names.SystemNamespace).Patch(ctx, current.Name, types.MergePatchType, patch, metav1.PatchOptions{})
		}
		if err != nil {
			return "", err
		}
	}
	r.Say(fmt.Sprintf("Secret %s/%s: %s", names.SystemNamespace, current.Name, outcome))
	return current.Name, nil
}
