package build

import (
	"context"
	"errors"
	"fmt"
	"io"
	"sync"
	"time"

	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/kubectl/command/containercmd"
)

// keepUnused is how long a builder's cache is retained after the builder's last start.
const keepUnused = 30 * 24 * time.Hour

// A Cluster is one user's builder on the platform. It is created and started on demand.
type Cluster struct {
	Caller *client.Client
	// Namespace is the tenant's namespace.
	Namespace string
	// Person is the caller's user name. Scope distinguishes that user's builders.
	Person, Scope string
	// Network and Context are spec.network and spec.contextRef of the environment that the images are for. Either may be nil.
	Network *steading.Network
	Context *steading.ContextReference
	// Registry is the tenant's registry prefix. An isolated builder may connect to it to pull base images.
	Registry string
	// Untrusted withholds secrets and SSH agents from the builds.
	Untrusted bool
	// WithoutGit omits every file named .git from the build contexts. It is for a checkout whose git directory is outside the checkout.
	WithoutGit bool
	// WithoutDocker is true if the command has no --builder flag. Error messages then do not suggest --builder docker.
	WithoutDocker bool
	// Timeout bounds the wait for the builder. Zero is no limit.
	Timeout time.Duration
	// Log receives progress messages while waiting for the builder.
	Log io.Writer

	// mu guards the fields below, which concurrent builds share.
	mu    sync.Mutex
	claim *steading.Environment
	stack *containercmd.Stack
	pod   *containercmd.BuilderPod
}

// Repository returns the repository to which the platform pushes an image, given the tenant's registry prefix.
func (c *Cluster) Repository(prefix, image string) string {
	tenant, _ := names.TenantOf(c.Namespace)
	return names.BuilderRepository(prefix, tenant, c.Person, c.Scope, image)
}

func (c *Cluster) ref() client.Ref {
	return client.Ref{Resource: client.Environments, Namespace: c.Namespace, Name: names.Builder(c.Person, c.Scope)}
}

// ownClaim returns the builder's claim as it was last read. It creates the claim if it is missing, and replaces it if it has expired.
func (c *Cluster) ownClaim(ctx context.Context) (*steading.Environment, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.claim != nil {
		return c.claim, nil
	}
	err := client.Await(ctx, c.Timeout, func(ctx context.Context) (bool, error) {
		e, err := client.Get[steading.Environment](ctx, c.Caller, c.ref())
		if kerrors.IsNotFound(err) {
			e, err = c.create(ctx)
		}
		switch {
		case kerrors.IsAlreadyExists(err), client.QuotaIsBusy(err):
			return false, nil
		case err != nil:
			return false, err
		case e.Spec.Builder == nil || e.Spec.Builder.Scope != c.Scope || e.Spec.Person != c.Person:
			return false, errors.New("another environment has the builder's name: ask an owner of the tenant to delete that environment")
		case e.DeletionTimestamp != nil:
			return false, nil
		case e.Status.Phase == steading.EnvironmentExpired:
			return false, c.Caller.Delete(ctx, client.Ref{Resource: client.Environments, Namespace: e.Namespace, Name: e.Name, UID: e.UID})
		}
		c.claim = e
		return true, nil
	})
	if err == nil && c.claim.Spec.State == steading.StateStopped {
		err = c.awaitImage(ctx)
	}
	if err != nil {
		c.claim = nil
		return nil, fmt.Errorf("cannot get builder %s: %w", c.ref().Name, err)
	}
	return c.claim, nil
}

func (c *Cluster) create(ctx context.Context) (*steading.Environment, error) {
	e := &steading.Environment{
		TypeMeta:   metav1.TypeMeta{APIVersion: steading.GroupVersion.String(), Kind: steading.EnvironmentKind},
		ObjectMeta: metav1.ObjectMeta{Namespace: c.Namespace, Name: c.ref().Name},
		Spec: steading.EnvironmentSpec{
			Type: steading.TypeRuntime, Builder: &steading.Builder{Scope: c.Scope}, People: steading.People{Person: c.Person},
			Network: c.Network, ContextRef: c.Context, ExpireAt: nextExpiry(),
		},
	}
	if pending, _ := c.pendingImage(ctx); pending != nil { // Create the builder stopped: its image does not exist yet.
		e.Spec.State = steading.StateStopped
	}
	return e, c.Caller.Create(ctx, c.ref(), e)
}

func nextExpiry() *metav1.Time { return &metav1.Time{Time: time.Now().Add(keepUnused)} }
