// Package share implements the share and hand-over commands, which change who may use an environment. The API server's admission policies
// decide who may make these changes.
package share

import (
	"context"
	"fmt"
	"slices"

	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/client-go/util/retry"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/kubectl/cli/applyenv"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
)

// Share holds the options of the share command.
type Share struct {
	applyenv.Writer
	Name          string
	Users, Groups []string
	// May is the permission to give the users and groups. If it is empty, they are removed from spec.sharedWith.
	May steading.Permission
}

// Run changes the environment's spec.sharedWith.
func (o *Share) Run(ctx context.Context) error {
	if len(o.Users)+len(o.Groups) == 0 {
		return terminal.UsageError("specify a user with --with or a group with --with-group; kubectl steading status shows who has access")
	}
	e, err := o.Caller.Environment(ctx, o.Name)
	if err != nil {
		return err
	}
	o.Caller.Announce(ctx, o.Err, e)
	if o.May != "" {
		o.Users = identify(ctx, &o.Writer, e, o.May, o.Users...)
	}
	e, err = write(ctx, &o.Writer, e, o.edit)
	switch {
	case err != nil:
		return err
	case o.May == "":
		return o.Report(e, "configured")
	case o.May == steading.MayWork:
		terminal.Sayf(o.Err, "If these users are members of %s, they can work in the environment, and so read its files and all Secrets that it references.", client.TenantOf(e))
	case o.May == steading.MayCopy:
		terminal.Sayf(o.Err, "If these users are members of %s, they can read the environment's future backups.", client.TenantOf(e))
	case o.May == steading.MayLogs:
		terminal.Sayf(o.Err, "If these users are members of %s, they can read the environment's logs. This replaces their previous access.", client.TenantOf(e))
	default:
		terminal.Sayf(o.Err, "If these users are members or viewers of %s, they can sign in to the environment's URLs.", client.TenantOf(e))
	}
	return o.Report(e, "shared")
}

func (o *Share) edit(p *steading.People) error {
	for _, c := range slices.Concat(o.colleagues(rbacv1.UserKind, o.Users), o.colleagues(rbacv1.GroupKind, o.Groups)) {
		i := indexOf(p.SharedWith, c.Kind, c.Name)
		if o.May == "" && i < 0 && c.Kind == rbacv1.UserKind { // Accept the unprefixed name, as when sharing.
			i = indexOf(p.SharedWith, c.Kind, names.AccountUser(c.Name))
		}
		switch {
		case o.May == "" && i < 0: // Fail, so that a misspelled name does not look like a success.
			return fmt.Errorf("the environment is not shared with %s %s: kubectl steading status %s shows who has access", c.Kind, c.Name, o.Name)
		case o.May == "":
			p.SharedWith = slices.Delete(p.SharedWith, i, i+1)
		case i < 0:
			p.SharedWith = append(p.SharedWith, c)
		default:
			p.SharedWith[i] = c
		}
	}
	return nil
}

func indexOf(all []steading.Colleague, kind, name string) int {
	return slices.IndexFunc(all, func(c steading.Colleague) bool { return c.Kind == kind && c.Name == name })
}

func (o *Share) colleagues(kind string, named []string) (all []steading.Colleague) {
	for _, name := range named {
		all = append(all, steading.Colleague{Kind: kind, Name: name, May: o.May})
	}
	return all
}

// write edits an environment's spec.person and spec.sharedWith. After a conflict it reads the environment again, so that it does not
// restore a user who was removed concurrently.
func write(ctx context.Context, w *applyenv.Writer, e *steading.Environment, edit func(*steading.People) error) (*steading.Environment, error) {
	ref, before := client.RefOf(e), e.Spec.Invited()
	err := retry.RetryOnConflict(retry.DefaultBackoff, func() (err error) {
		e, err = client.Get[steading.Environment](ctx, w.Caller, ref)
		if err != nil {
			return err
		}
		if err := edit(&e.Spec.People); err != nil || w.DryRun == client.DryRunClient {
			return err
		}
		spec := map[string]any{"sharedWith": e.Spec.SharedWith}
		if e.Spec.Person != "" {
			spec["person"] = e.Spec.Person
		}
		return w.Caller.Patch(ctx, w.Ref(e), map[string]any{"metadata": map[string]any{"resourceVersion": e.ResourceVersion}, "spec": spec})
	})
	lost := func(c steading.Colleague) bool {
		return c.May == steading.MayWork && !slices.Contains(e.Spec.Invited(), c)
	}
	if err == nil && e.Status.Namespace != "" && slices.ContainsFunc(before, lost) {
		terminal.Say(w.Err, "If this change revokes a member's access, all users' ssh, exec and sync connections to the environment close in 30 seconds. Reconnect afterwards.")
	}
	return e, err
}
