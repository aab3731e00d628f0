package client

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"path"
	"time"

	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"

	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/quotaerror"
)

// Resources that several commands read.
var (
	Environments   = steading.GroupVersion.WithResource("environments")
	RunnerPools    = steading.GroupVersion.WithResource("runnerpools")
	Contexts       = steading.GroupVersion.WithResource("contexts")
	Tenants        = steading.GroupVersion.WithResource("tenants")
	AccessRequests = runtimev1.GroupVersion.WithResource("accessrequests")
	Pods           = corev1.SchemeGroupVersion.WithResource("pods")
	Events         = corev1.SchemeGroupVersion.WithResource("events")
	Quotas         = corev1.SchemeGroupVersion.WithResource("resourcequotas")
)

// A Ref identifies one API object. If Name is empty, it identifies all objects that match its selectors.
type Ref struct {
	Resource        schema.GroupVersionResource
	Namespace, Name string
	// Subresource of the named object, such as status.
	Subresource string
	// Labels and Fields are selectors.
	Labels, Fields string
	// DryRun has the API server check a write without storing it.
	DryRun bool
	// UID, if set, is a precondition for deletion, so that a recreated object with the same name is not deleted.
	UID types.UID
	// ResourceVersion, if set together with UID, is a further precondition, so that an object that has changed is not deleted.
	ResourceVersion string
	// Foreground selects foreground deletion: the object remains until its dependents are deleted.
	Foreground bool

	// fieldManager replaces the default field manager of a write.
	fieldManager string
}

// NewRef returns the Ref of all objects of a resource.
func NewRef(group, version, resource string) Ref {
	return Ref{Resource: schema.GroupVersionResource{Group: group, Version: version, Resource: resource}}
}

// Named returns the Ref with a namespace and a name. Either may be empty.
func (r Ref) Named(namespace, name string) Ref {
	r.Namespace, r.Name = namespace, name
	return r
}

// AsList returns a Ref that selects the same objects, and that can be listed and watched.
func (r Ref) AsList() Ref {
	if r.Name == "" {
		return r
	}
	return Ref{Resource: r.Resource, Namespace: r.Namespace, Fields: "metadata.name=" + r.Name}
}

// Path returns the URL path on the API server, without the selectors.
func (r Ref) Path() string {
	root, namespace := "/api", ""
	if r.Resource.Group != "" {
		root = "/apis/" + r.Resource.Group
	}
	if r.Namespace != "" {
		namespace = "namespaces/" + r.Namespace
	}
	return path.Join(root, r.Resource.Version, namespace, r.Resource.Resource, r.Name, r.Subresource)
}

// Create creates an object, and decodes the response into object.
func (c *Client) Create(ctx context.Context, ref Ref, object any) error {
	ref.Name = ""
	return c.do(ctx, http.MethodPost, ref, object, object)
}

// Replace overwrites an object regardless of its current content, and decodes the response into object.
func (c *Client) Replace(ctx context.Context, ref Ref, object any) error {
	return c.do(ctx, http.MethodPut, ref, object, object)
}

// Patch sends a JSON merge patch. For a claim that git manages, it applies the rules of package gitops, except in a dry run.
func (c *Client) Patch(ctx context.Context, ref Ref, patch any) error {
	return c.PatchInto(ctx, ref, patch, nil)
}

// PatchInto is like [Client.Patch], and decodes the patched object into result, unless that is nil.
func (c *Client) PatchInto(ctx context.Context, ref Ref, patch, result any) error {
	if !ref.DryRun {
		switch claim, err := c.managedByGit(ctx, ref); {
		case err != nil:
			return err
		case claim != nil:
			return c.patchManaged(ctx, ref, claim, patch, result)
		}
	}
	return c.do(ctx, http.MethodPatch, ref, patch, result)
}

// Delete deletes one object. It is not an error if the object does not exist. It rejects a claim that git manages.
func (c *Client) Delete(ctx context.Context, ref Ref) error {
	if ref.Name == "" { // Without a name, the API server would delete the whole collection.
		return fmt.Errorf("cannot delete %s without a name", ref.Resource.Resource)
	}
	if err := c.guardDelete(ctx, ref); err != nil {
		return err
	}
	var options any
	if ref.UID != "" || ref.Foreground {
		only := &metav1.DeleteOptions{}
		if ref.UID != "" {
			only = metav1.NewPreconditionDeleteOptions(string(ref.UID))
		}
		if ref.UID != "" && ref.ResourceVersion != "" {
			only.Preconditions.ResourceVersion = &ref.ResourceVersion
		}
		if ref.Foreground {
			only.PropagationPolicy = new(metav1.DeletePropagationForeground)
		}
		if ref.DryRun { // Set DryRun in the body too, because the API server ignores the query if the request has a body.
			only.DryRun = []string{metav1.DryRunAll}
		}
		options = only
	}
	if err := c.do(ctx, http.MethodDelete, ref, options, nil); !kerrors.IsNotFound(err) {
		return err
	}
	return nil
}

func (c *Client) request(method string, ref Ref) (*rest.Request, error) {
	client, err := c.REST()
	if err != nil {
		return nil, err
	}
	r := client.Verb(method).AbsPath(ref.Path())
	if ref.Labels != "" {
		r.Param("labelSelector", ref.Labels)
	}
	if ref.Fields != "" {
		r.Param("fieldSelector", ref.Fields)
	}
	if ref.DryRun {
		r.Param("dryRun", metav1.DryRunAll)
	}
	if ref.fieldManager != "" {
		r.Param("fieldManager", ref.fieldManager)
	}
	return r, nil
}

func (c *Client) do(ctx context.Context, method string, ref Ref, body, answer any) error {
	r, err := c.request(method, ref)
	if err != nil {
		return err
	}
	if body != nil {
		raw, err := json.Marshal(body)
		if err != nil {
			return err
		}
		contentType := runtime.ContentTypeJSON
		if method == http.MethodPatch {
			contentType = string(types.MergePatchType)
		}
		// Use strict validation, so that an older platform rejects an unknown field instead of dropping it.
		r.Body(raw).SetHeader("Content-Type", contentType).Param("fieldValidation", metav1.FieldValidationStrict)
	}
	result := r.Do(ctx)
	if cache, cached := ctx.Value(cacheKey{}).(*Cache); cached && method != http.MethodGet { // A watch delivers the write only later.
		cache.evict(func(m *mirror) bool { return m.ref.Resource == ref.Resource })
	}
	raw, err := result.Raw()
	if err != nil || answer == nil {
		return result.Error() // Unlike err, this includes the API server's message.
	}
	return json.Unmarshal(raw, answer)
}

// QuotaIsBusy reports whether err is a transient quota error: requests conflict on the namespace's quota, or the quota has not computed its
// usage yet after an installation.
func QuotaIsBusy(err error) bool {
	return kerrors.IsConflict(err) || kerrors.IsForbidden(err) && quotaerror.Uncounted(err.Error())
}

// Discard deletes an object that is no longer needed, even if ctx is canceled.
func (c *Client) Discard(ctx context.Context, ref Ref) error {
	return c.discardWithin(ctx, ref, 10*time.Second)
}

func (c *Client) discardWithin(ctx context.Context, ref Ref, timeout time.Duration) error {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), timeout)
	defer cancel()
	return c.Delete(ctx, ref)
}
