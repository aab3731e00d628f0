package project

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"

	kerrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/argocd"
	"github.com/steading-dev/steading/kubectl/client"
)

// A Target says which environment a command in a project's folder means.
type Target struct {
	// Project and Folder are the project's. They may be empty if Name is set.
	Project, Folder string
	// Name is the environment as the caller has named it. Default: the one that the checkout remembers, or else it is called as the
	// project, and a member's also as the member.
	Name string
	// Force takes the environment even if git, another project or a colleague has made it.
	Force bool
	// GetsSecrets is true for a command that sends the project's secret values.
	GetsSecrets bool
	// IsMember tells members from owners, for a command that can do so without a further request. Default: an access review.
	IsMember func(context.Context, *steading.Environment) bool
}

// Empty returns the environment without a spec and a UID. It does not look whether the environment exists.
func (t Target) Empty(ctx context.Context, c *client.Client) (*steading.Environment, error) {
	if t.Name == "" {
		t.Name = t.recalled(ctx, c)
	}
	return c.NewEnvironment(ctx, t.name())
}

// locate is [Target.Empty], but a caller with several tenants need not name the one in which their environment of the project is.
func (t Target) locate(ctx context.Context, c *client.Client) (*steading.Environment, error) {
	empty, err := c.NewEnvironment(ctx, t.name())
	if !errors.Is(err, client.ErrWhichTenant) {
		return empty, err
	}
	scope, failure := c.Scope(ctx)
	if failure != nil {
		return nil, failure
	}
	candidates := []string{t.name()}
	if t.Name == "" {
		candidates = append(candidates, names.PersonalEnvironment(t.Project, c.UserName(ctx)))
	}
	for _, name := range candidates {
		namesakes, _ := c.Claims(ctx, scope, client.Environments, name) // Without them the caller names the tenant.
		namesakes = slices.DeleteFunc(namesakes, func(claim client.Claim) bool {
			e, ok := claim.(*steading.Environment)
			return !ok || e.Annotations[names.AnnotationProject] != t.Project || c.Colleague(ctx, e) != ""
		})
		if len(namesakes) == 1 {
			return c.NewEnvironment(ctx, "environment/"+client.TenantOf(namesakes[0])+"/"+name)
		}
	}
	if t.Name == "" {
		if given, _ := handedOver(ctx, c, scope, t.Project); given != nil {
			return c.NewEnvironment(ctx, client.ArgumentFor(given))
		}
	}
	return nil, err
}

func (t Target) name() string { return cmp.Or(t.Name, names.ComposeEnvironment(t.Project)) }

// Lookup returns the environment as it is stored, or else without a spec and a UID.
func (t Target) Lookup(ctx context.Context, c *client.Client) (*steading.Environment, error) {
	empty, e, err := t.read(ctx, c)
	if empty != nil && kerrors.IsNotFound(err) {
		return empty, nil
	}
	return e, err
}

// read returns the environment without a spec, if it can be named, and as it is stored.
func (t Target) read(ctx context.Context, c *client.Client) (empty, stored *steading.Environment, err error) {
	if t.Name == "" {
		t.Name = t.recalled(ctx, c)
	}
	empty, err = t.locate(ctx, c)
	if err != nil {
		return nil, nil, err
	}
	stored, err = t.find(ctx, c, empty)
	return empty, stored, err
}

// ToChange is [Target.Lookup], and refuses an environment that is not the caller's to change.
func (t Target) ToChange(ctx context.Context, c *client.Client) (*steading.Environment, error) {
	e, err := t.Lookup(ctx, c)
	if err != nil || e.UID == "" || t.Force {
		return e, err
	}
	project := e.Annotations[names.AnnotationProject]
	switch full, named := client.NameOf(e), t.Name != ""; {
	case argocd.Tracks(e):
		return nil, fmt.Errorf("git has %s, and Argo CD would undo a change: commit it, give another name, or pass --force", full)
	case project == "", project != t.Project && !named:
		return nil, fmt.Errorf("%s exists, and does not come from this project: give another name, or pass --force", full)
	default:
		return e, t.checkPerson(ctx, c, e)
	}
}

// ForSecrets returns [Target.Empty], for a command that writes only the Secrets. The claim may be git's, or not exist yet, but a
// colleague's has to be named.
func (t Target) ForSecrets(ctx context.Context, c *client.Client, notes io.Writer) (*steading.Environment, error) {
	switch empty, e, err := t.read(ctx, c); {
	case empty == nil:
		return nil, err
	case kerrors.IsNotFound(err), kerrors.IsForbidden(err): // A CI job may have rights to Secrets alone.
		return empty, nil
	case err != nil:
		return nil, err
	default:
		if err := t.checkPerson(ctx, c, e); err != nil {
			return nil, err
		}
		c.Announce(ctx, notes, e)
		return empty, nil
	}
}

// find reads the environment. For a member who has named none, it renames empty to the member's own default, unless the
// environment with the project's name is that member's, or the member has only one that was handed over.
func (t Target) find(ctx context.Context, c *client.Client, empty *steading.Environment) (*steading.Environment, error) {
	e, err := client.Get[steading.Environment](ctx, c, client.RefOf(empty))
	if t.Name != "" || err != nil && !kerrors.IsNotFound(err) || isOwn(ctx, c, e) || !t.isMember(ctx, c, empty) {
		return e, err
	}
	empty.Name = names.PersonalEnvironment(t.Project, c.UserName(ctx))
	e, err = client.Get[steading.Environment](ctx, c, client.RefOf(empty))
	if !kerrors.IsNotFound(err) {
		return e, err
	}
	given, ambiguous := handedOver(ctx, c, client.Scope{Namespaces: []string{empty.Namespace}}, t.Project)
	if given == nil {
		return nil, cmp.Or(ambiguous, err)
	}
	empty.Name = given.Name
	return given, nil
}

func (t Target) isMember(ctx context.Context, c *client.Client, e *steading.Environment) bool {
	if t.IsMember != nil {
		return t.IsMember(ctx, e)
	}
	return c.InTeam(ctx, e.Namespace)
}

func isOwn(ctx context.Context, c *client.Client, e *steading.Environment) bool {
	return e != nil && client.PersonOf(e) == c.UserName(ctx)
}

// checkPerson refuses a colleague's environment unless the caller has named it, since a team's checkouts all have the same name.
func (t Target) checkPerson(ctx context.Context, c *client.Client, e *steading.Environment) error {
	if t.Name != "" || t.Force {
		return t.checkRecipient(ctx, c, e)
	}
	switch by := c.Colleague(ctx, e); by {
	case "":
		return nil
	case e.Spec.Person: // It may have been handed over, and naming it grants nothing.
		return fmt.Errorf("%s belongs to %s: give a name of your own, such as %s-mine", client.NameOf(e), by, t.Project)
	default:
		return fmt.Errorf("%s was created by %s: give a name of your own, such as %s-mine, or write %[1]s to share it", client.NameOf(e), by, e.Name)
	}
}
