package caller

import (
	"cmp"
	"context"
	"io"

	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/terminal"
)

// PersonOf returns the user whose environment it is, or "".
func PersonOf(e *steading.Environment) string {
	return cmp.Or(e.Spec.Person, e.Annotations[names.AnnotationUpBy])
}

// Sign notes on a new environment that it is the caller's.
func (c *Caller) Sign(ctx context.Context, e *steading.Environment) {
	if user := c.UserName(ctx); user != "" {
		metav1.SetMetaDataAnnotation(&e.ObjectMeta, names.AnnotationUpBy, user)
	}
}

// CreateOwn calls create, which sends a new environment. If a member is refused, it names the member as its person and calls create
// again. An owner's environment thus names nobody, and costs no further request.
func (c *Caller) CreateOwn(ctx context.Context, e *steading.Environment, create func() error) error {
	err := create()
	if !kerrors.IsForbidden(err) || !c.InTeam(ctx, e.Namespace) {
		return err
	}
	e.Spec.Person = c.UserName(ctx)
	return create()
}

// Colleague returns the user whose environment it is, or "" if it is the caller's or nobody's.
func (c *Caller) Colleague(ctx context.Context, e *steading.Environment) string {
	if person := PersonOf(e); person != "" && person != c.UserName(ctx) {
		return person
	}
	return ""
}

// Announce says whose environment the caller is about to change, if it is a colleague's.
func (c *Caller) Announce(ctx context.Context, to io.Writer, e *steading.Environment) {
	if colleague := c.Colleague(ctx, e); colleague != "" {
		terminal.Sayf(to, "%s belongs to %s.", NameOf(e), colleague)
	}
}
