package recovery

import (
	"context"
	"errors"
	"fmt"
	"reflect"
	"time"

	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/wait"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/bundle"
)

// A Recovery creates a kit's objects on a platform that was installed anew. It changes none that exists, so it may run again.
type Recovery struct {
	Client Cluster
	// Backups are those in the bucket. They are nil if the platform has none.
	Backups *Backups
	// Patience is how long to wait for a tenant's namespace.
	Patience time.Duration
	// Say gets a line for each object, except for the records of usage.
	Say func(string)
}

// Run continues after a failure, and returns all errors. It does not wait for environments.
func (r Recovery) Run(ctx context.Context, k *Kit) error {
	var failures []error
	ready := map[string]bool{"": true, names.SystemNamespace: true}
	for _, item := range k.Items {
		namespace := item.GetNamespace()
		if _, awaited := ready[namespace]; !awaited {
			err := awaitNamespace(ctx, r.Client, namespace, r.Patience)
			ready[namespace], failures = err == nil, append(failures, err)
		}
		if ctx.Err() != nil {
			return ctx.Err()
		}
		if !ready[namespace] {
			continue
		}
		switch outcome, err := r.create(ctx, item.DeepCopy()); {
		case err != nil:
			failures = append(failures, fmt.Errorf("%s: %w", describe(item), err))
		case item.GetKind() != eventKind && item.GetKind() != dayKind:
			r.Say(describe(item) + ": " + outcome)
		}
	}
	return errors.Join(failures...)
}

func awaitNamespace(ctx context.Context, c Cluster, namespace string, patience time.Duration) error {
	err := wait.PollUntilContextTimeout(ctx, time.Second, patience, true, func(ctx context.Context) (bool, error) {
		_, err := c.Get(ctx, corev1.SchemeGroupVersion.WithKind("Namespace"), "", namespace)
		if kerrors.IsNotFound(err) {
			return false, nil
		}
		return true, err
	})
	if err != nil {
		return fmt.Errorf("namespace %s has not come: see the conditions of its Tenant, and run this again: %w", namespace, err)
	}
	return nil
}

func (r Recovery) create(ctx context.Context, o *unstructured.Unstructured) (outcome string, _ error) {
	switch existing, err := r.Client.Get(ctx, o.GroupVersionKind(), o.GetNamespace(), o.GetName()); {
	case err == nil:
		return compare(o, existing)
	case !kerrors.IsNotFound(err):
		return "", err
	}
	outcome = "created"
	if spec, ok := o.Object["spec"].(map[string]any); ok && o.GetKind() == steading.EnvironmentKind && text(o, "spec", "type") == "runtime" {
		switch has, err := r.hasBundle(ctx, o); {
		case err != nil:
			return "", err
		case has:
			spec["from"] = newestGood()
			outcome = "created; keeps its data, or else gets its newest good bundle"
		case spec["from"] != nil:
			outcome = "created; keeps its data, or else gets the bundle that it first came from"
		default:
			outcome = "created; has no good bundle, and starts empty if its data is gone"
		}
	}
	_, err := r.Client.in(o.GroupVersionKind(), o.GetNamespace()).Create(ctx, o, metav1.CreateOptions{})
	return outcome, err
}

func compare(wanted, existing *unstructured.Unstructured) (outcome string, _ error) {
	if uid := wanted.GetAnnotations()[names.AnnotationAdoptFrom]; uid != "" && existing.GetAnnotations()[names.AnnotationAdoptFrom] != uid {
		return "", fmt.Errorf("it exists without the annotation %s: %s, and so adopts nothing; see docs/reference/recovery.md", names.AnnotationAdoptFrom, uid)
	}
	if !reflect.DeepEqual(wanted.Object["data"], existing.Object["data"]) {
		return "exists with other data than the kit's, and is left so", nil
	}
	if wanted.GetKind() == configKind && !reflect.DeepEqual(wanted.Object["spec"], existing.Object["spec"]) {
		return "exists with other settings than the kit's, and is left so", nil // The chart may have made it.
	}
	return "exists", nil
}

// hasBundle ignores bundles that are older than the claim: they are of an earlier environment with its name.
func (r Recovery) hasBundle(ctx context.Context, claim *unstructured.Unstructured) (bool, error) {
	if r.Backups == nil {
		return false, nil
	}
	tenant, _ := names.TenantOf(claim.GetNamespace())
	switch b, _, err := r.Backups.choose(ctx, tenant, claim.GetName()); {
	case err == nil:
		return !b.CreatedAt.Before(claim.GetCreationTimestamp().Time), nil
	case bundle.ReasonOf(err) == "":
		return false, err
	default: // A refused bundle keeps the environment from starting empty, and its claim then says why.
		return bundle.ReasonOf(err) != bundle.BundleNotFound, nil
	}
}
