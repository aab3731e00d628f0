package helm

import (
	"context"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"helm.sh/helm/v3/pkg/action"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/kubernetes"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
	"k8s.io/client-go/rest"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/render"
)

// A Client runs Helm for one release, one operation at a time.
type Client struct {
	cfg *action.Configuration
	// renderer runs each chart in a child process.
	renderer *render.Renderer
	// rest is the REST config for Helm's template function "lookup". If it is nil, that function finds nothing.
	rest *rest.Config
	name string
	// live reads existing objects, to check their owner.
	live live
	// failures records transient request failures. May be nil.
	failures *failureRecorder
	// recordSecrets holds the Secrets in which cfg stores the records. May be nil.
	recordSecrets corev1client.SecretInterface
	// rereads caches the API responses during an upgrade.
	rereads *readCache
	// manifests holds the manifests that have been parsed.
	manifests manifestCache
	// prefetch is nil for a component.
	prefetch prefetch
	// beforeUpdate is set by [Client.BeforeUpdate].
	beforeUpdate func() error
	// cluster is used to check the deployer's permissions, and to retain volumes. May be nil.
	cluster kubernetes.Interface
	// detached is the context of the requests that accompany a Helm operation. Like Helm, they rely on the timeout of each request.
	detached context.Context //nolint:containedctx // Helm's operations take no context.
	// wait configures the wait for hooks. failedHook holds the error of a failed hook.
	wait       HookWait
	failedHook error
	// keepSecrets is true if the Secrets of hooks, and during an uninstall all Secrets, must not be deleted, because a volume may have been
	// initialized with a generated password.
	keepSecrets bool
	// stopping is true during an upgrade that stops a running release.
	stopping bool
	// quick is set by [Client.KeepQuickPods].
	quick map[string]string
	// retained is set by [Client.Retain].
	retained []int64
	stamp
}

// New returns a Client that accesses the cluster only through cfg, and therefore never detects objects of another release. Use [Connect]
// for a real cluster.
func New(p v1alpha1.ReleaseParameters, r *render.Renderer, m meta.RESTMapper, cfg *action.Configuration) *Client {
	none := func(*unstructured.Unstructured) (metav1.Object, error) { return nil, nil } //nolint:nilnil // Nil means not found.
	return &Client{cfg: cfg, renderer: r, name: p.ReleaseName, live: none, rereads: &readCache{}, manifests: manifestCache{}, stamp: stampOf(p, m)}
}

// BeforeUpdate registers a function that an upgrade calls before it changes any object. Helm has already written its record at that point,
// so an upgrade that is interrupted after the call is repeated later.
func (c *Client) BeforeUpdate(first func() error) { c.beforeUpdate = first }

// OperationTimeout limits the duration of one Helm operation, not counting its hooks.
const OperationTimeout = 5 * time.Minute

// ImageOf returns the image that a revision was deployed with.
func (c *Client) ImageOf(revision int64) (string, error) {
	r, err := c.cfg.Releases.Get(c.name, int(revision))
	if err != nil {
		return "", errors.Wrapf(err, "cannot read revision %d of Helm release %s", revision, c.name)
	}
	image, _ := r.Config["image"].(string)
	return image, nil
}
