// Package cache manages the cache server of a pool in its job namespace: a Secret, a volume, a Deployment and a Service.
//
// Objects are never updated. An object that was created from different settings is deleted and recreated. Recreating the volume empties the
// cache. The Secret is created first and deleted last, so if a sweep finds no Secret, none of the other objects is left.
package cache

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/forgejo/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/providers/forgejo/runnerobjects"
	"github.com/steading-dev/steading/providers/internal/ensure"
	"github.com/steading-dev/steading/providers/internal/framework"
)

// A Cache is the cache of one pool in one namespace.
type Cache struct {
	Client client.Client
	// Uncached reads the objects directly from the API server. An informer cache cannot be used, because the provider's permissions are per
	// namespace.
	Uncached  client.Reader
	Pool      *v1alpha1.Runner
	Namespace string
}

// Ensure creates the missing objects of the cache that a config specifies, and reports whether its server is running.
func (c Cache) Ensure(ctx context.Context, config v1alpha1.RunnerConfig) (ready bool, _ error) {
	pod, err := runnerobjects.CachePod(c.Pool.Name, config)
	if err != nil {
		return false, err
	}
	secret, err := c.put(ctx, c.secret(config), config.Forge().Kind)
	if err != nil {
		return false, err
	}
	size := config.Pod.Cache.Size
	volume, err := c.put(ctx, c.volume(size), size.Value())
	if err != nil {
		return false, err
	}
	if volume.GetDeletionTimestamp() != nil {
		return false, c.remove(ctx, &appsv1.Deployment{ObjectMeta: c.meta()}) // Delete the Deployment: its pod holds the old volume.
	}
	if _, err := c.put(ctx, c.service()); err != nil {
		return false, err
	}
	deployment, inputs := c.deployment(pod), []any{pod, secret.GetUID(), volume.GetUID()}
	if config.Restriction != nil { // The pool chooses the server's image, which could otherwise forward the traffic of jobs.
		deployment.Spec.Template.Labels[names.LabelRestricted] = c.Pool.Name
		inputs = append(inputs, names.LabelRestricted)
	}
	server, err := c.put(ctx, deployment, inputs...)
	d, ok := server.(*appsv1.Deployment)
	return ok && d.Status.AvailableReplicas > 0, err
}

// terminationTimeout is how long a deleted pod of the server counts as running. A pod on a failed node is never removed.
const terminationTimeout = time.Minute

// IsRestricted reports whether the server runs, or may start, with the label that exempts it from the job namespace's network policy.
func (c Cache) IsRestricted(ctx context.Context, now time.Time) (bool, error) {
	d, found, err := ensure.Find(ctx, c.Uncached, &appsv1.Deployment{ObjectMeta: c.meta()})
	if err != nil || found && d.Spec.Template.Labels[names.LabelRestricted] != "" {
		return found, err
	}
	pods := &corev1.PodList{}
	err = c.Uncached.List(ctx, pods, client.InNamespace(c.Namespace), client.MatchingLabels{names.LabelRunnerCache: c.Pool.Name, names.LabelRestricted: c.Pool.Name})
	return slices.ContainsFunc(pods.Items, func(pod corev1.Pod) bool {
		return pod.DeletionTimestamp == nil || now.Sub(pod.DeletionTimestamp.Time) < terminationTimeout
	}), errors.Wrap(err, "cannot list the pods of the cache server")
}

// Remove deletes the cache with its entries.
func (c Cache) Remove(ctx context.Context) error {
	for _, o := range []client.Object{
		&appsv1.Deployment{ObjectMeta: c.meta()},
		&corev1.Service{ObjectMeta: c.meta()},
		&corev1.PersistentVolumeClaim{ObjectMeta: c.meta()},
		&corev1.Secret{ObjectMeta: c.secretMeta()},
	} {
		if err := c.remove(ctx, o); err != nil {
			return err
		}
	}
	return nil
}

// put creates an object, unless one exists that was created from the same inputs. It returns the existing object, which may be an outdated
// one that is still being deleted.
func (c Cache) put(ctx context.Context, want client.Object, inputs ...any) (client.Object, error) {
	raw, err := json.Marshal(inputs)
	if err != nil {
		return nil, err
	}
	digest := fmt.Sprintf("%x", sha256.Sum256(raw))
	have, found, err := c.find(ctx, want)
	if found && have.GetAnnotations()[names.AnnotationCacheInputs] != digest {
		if err := ensure.Delete(ctx, c.Client, have); err != nil {
			return nil, err
		}
		have, found, err = c.find(ctx, want)
	}
	if found || err != nil {
		return have, err
	}
	framework.Stamp(want, c.Pool.Spec.ForProvider.Identity)
	want.GetAnnotations()[names.AnnotationCacheInputs] = digest
	return want, ensure.Change{Want: want}.Write(ctx, c.Client)
}

// find reads the stored object that has the given object's name, and fails if that object does not belong to this pool.
func (c Cache) find(ctx context.Context, like client.Object) (client.Object, bool, error) {
	have, found, err := ensure.Find(ctx, c.Uncached, like)
	if found && !c.ours(have) {
		return nil, false, errors.Errorf("%s exists and is not this pool's cache: delete it", ensure.Describe(like))
	}
	return have, found, err
}

// remove deletes an object if it exists and is this pool's.
func (c Cache) remove(ctx context.Context, like client.Object) error {
	have, found, err := ensure.Find(ctx, c.Uncached, like)
	if !found || !c.ours(have) {
		return err
	}
	return ensure.Delete(ctx, c.Client, have)
}

func (c Cache) ours(o client.Object) bool {
	return framework.Stamped(o, c.Pool.Spec.ForProvider.Identity)
}
