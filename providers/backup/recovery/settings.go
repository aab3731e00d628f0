package recovery

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/types"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/providers/internal/adoption"
)

// The annotations in which a recovery records its progress, as times in RFC 3339.
const (
	// AnnotationRecoveredAt on a Tenant or a ClusterProviderConfig records that it has received the settings of a kit.
	AnnotationRecoveredAt = "steading.dev/recovered-at"
	// AnnotationFinishedAt on provider-backup's ClusterProviderConfig records that a recovery has created all objects.
	AnnotationFinishedAt = "steading.dev/recovery-finished-at"
)

var specPath = []string{"spec"}

// addSettings recovers a Tenant or a config, which the new installation may have created already.
func (r Recovery) addSettings(ctx context.Context, k *Kit, saved *unstructured.Unstructured) (outcome string, _ error) {
	live, err := r.Client.Get(ctx, saved.GroupVersionKind(), saved.GetNamespace(), saved.GetName())
	if kerrors.IsNotFound(err) {
		return r.createSettings(ctx, saved)
	}
	if err == nil && saved.GroupVersionKind() == backupConfigKind {
		err = r.fitDestinations(ctx, k, saved, live)
	}
	if err != nil {
		return "", err
	}
	before := live.Object["spec"]
	if awaitsSettings(saved, live) {
		live.Object["spec"] = merge(specPath, saved.Object["spec"], before, defaultsOf(live))
		annotate(live, AnnotationRecoveredAt, now())
		annotate(live, names.AnnotationAdoptFrom, adoption.Join(saved.GetAnnotations()[names.AnnotationAdoptFrom], live.GetAnnotations()[names.AnnotationAdoptFrom]))
		_, err = r.Client.in(live.GroupVersionKind(), live.GetNamespace()).Update(ctx, live, metav1.UpdateOptions{})
	} else {
		_, err = compare(saved, live)
	}
	return describeMerge(saved, live, before), err
}

// createSettings creates a Tenant or a config. The kit's spec.objectStore is never used, because it describes the lost cluster.
func (r Recovery) createSettings(ctx context.Context, saved *unstructured.Unstructured) (outcome string, _ error) {
	if saved.GroupVersionKind() == backupConfigKind {
		unstructured.RemoveNestedField(saved.Object, "spec", "objectStore")
		if text(saved, "spec", "destination", "bucket") == "" {
			return "skipped, because it names only the object store, which this platform does not have", nil
		}
	}
	annotate(saved, AnnotationRecoveredAt, now())
	_, err := r.Client.in(saved.GroupVersionKind(), saved.GetNamespace()).Create(ctx, saved, metav1.CreateOptions{})
	return "created", err
}

// awaitsSettings reports whether a live object has never had the kit's settings. Any other object may have lost a setting on purpose.
func awaitsSettings(saved, live *unstructured.Unstructured) bool {
	created := saved.GetCreationTimestamp()
	isOriginal := !created.IsZero() && created.Equal(new(live.GetCreationTimestamp()))
	// A Tenant that v0.8.0 has recovered has only the adoption annotation. If an operator has set it by hand, the recovery is still to come.
	adopted := live.GetAnnotations()[names.AnnotationAdoptFrom] != "" &&
		!slices.Contains(managersOf(live, "metadata", "annotations", names.AnnotationAdoptFrom), annotateManager)
	return live.GetAnnotations()[AnnotationRecoveredAt] == "" && !isOriginal && !adopted
}

// describeMerge names the fields in which the live spec differs from its earlier value, and from the kit.
func describeMerge(saved, live *unstructured.Unstructured, before any) string {
	var added, removed []string
	for _, path := range differences(specPath, before, live.Object["spec"]) {
		if _, found, _ := unstructured.NestedFieldNoCopy(live.Object, strings.Split(path, ".")...); found {
			added = append(added, path)
		} else {
			removed = append(removed, path)
		}
	}
	outcome := "exists"
	if len(added) > 0 {
		outcome = "the kit's settings were added: " + strings.Join(added, ", ")
	}
	if len(removed) > 0 {
		outcome += "; these settings are not in the kit, and were removed: " + strings.Join(removed, ", ")
	}
	if differing := differences(specPath, saved.Object["spec"], live.Object["spec"]); len(differing) > 0 {
		outcome += "; these settings differ from the kit, and are left unchanged: " + strings.Join(differing, ", ")
	}
	return outcome
}

// finish records the end of the first complete run, so that provider-backup writes a kit of the recovered platform.
func (r Recovery) finish(ctx context.Context) error {
	config, err := r.Client.Get(ctx, backupConfigKind, "", names.DefaultProviderConfig)
	switch {
	case kerrors.IsNotFound(err):
		return nil
	case err == nil && config.GetAnnotations()[AnnotationRecoveredAt] != "" && config.GetAnnotations()[AnnotationFinishedAt] == "":
		patch := fmt.Appendf(nil, `{"metadata": {"annotations": {%q: %q}}}`, AnnotationFinishedAt, now())
		_, err = r.Client.in(backupConfigKind, "").Patch(ctx, config.GetName(), types.MergePatchType, patch, metav1.PatchOptions{})
	}
	if err != nil {
		return fmt.Errorf("cannot record the end of the recovery; run this command again: %w", err)
	}
	return nil
}

// annotate sets an annotation, unless the value is empty.
func annotate(o *unstructured.Unstructured, key, value string) {
	if value != "" {
		o.SetAnnotations(labels.Merge(o.GetAnnotations(), map[string]string{key: value}))
	}
}

func now() string { return time.Now().UTC().Format(time.RFC3339) }
