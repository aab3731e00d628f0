package kubectl

import (
	"context"
	"fmt"

	authenticationv1 "k8s.io/api/authentication/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/caller"
	"github.com/steading-dev/steading/kubectl/power"
)

// target returns the environment of a folder as it is stored, or an empty one without a UID.
func (o *up) target(ctx context.Context, src *source, args []string) (*steading.Environment, error) {
	name, named := names.ComposeEnvironment(src.name), len(args) > 0
	if named {
		name = args[0]
	}
	empty, err := newEnvironment(ctx, o.caller, name)
	if err != nil || o.dryRun == dryRunClient || o.secretOnly {
		return empty, err
	}
	e, err := caller.Get[steading.Environment](ctx, o.caller, caller.RefOf(empty))
	switch {
	case kerrors.IsNotFound(err):
		return empty, nil
	case err != nil:
		return nil, err
	case o.force:
		return e, nil
	}
	project, by := e.Annotations[names.AnnotationProject], e.Annotations[names.AnnotationUpBy]
	switch full := caller.TenantOf(e) + "/" + e.Name; {
	case power.TrackedByArgo(e):
		return nil, fmt.Errorf("git has %s, and Argo CD would undo a change: commit it, give another name, or pass --force", full)
	case project == "", project != src.name && !named:
		return nil, fmt.Errorf("%s exists, and does not come from this project: give another name, or pass --force", full)
	case !named && by != "" && by != o.userName(ctx): // A team's checkouts all have the same name.
		return nil, fmt.Errorf("%s was created by %s: give a name of your own, such as %s-mine, or write %[1]s to share it", full, by, e.Name)
	default:
		return e, nil
	}
}

// userName is empty if the API server does not say it.
func (o *up) userName(ctx context.Context) string {
	review := &authenticationv1.SelfSubjectReview{}
	_ = o.caller.Create(ctx, caller.Ref{Resource: authenticationv1.SchemeGroupVersion.WithResource("selfsubjectreviews")}, review)
	return review.Status.UserInfo.Username
}
