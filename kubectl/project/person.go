package project

import (
	"context"
	"fmt"
	"strings"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/client"
)

// checkRecipient keeps the caller's Secrets out of an environment that names another person, who could read them. An invitation is no
// exception: a member who has taken a name first can also invite whoever comes next.
func (t Target) checkRecipient(ctx context.Context, c *client.Client, e *steading.Environment) error {
	if !t.GetsSecrets || t.Force || e.Spec.Person == "" || e.Spec.Person == c.UserName(ctx) {
		return nil
	}
	return fmt.Errorf("%s belongs to %s, who could then read your secret values and files: give another name, or pass --force",
		client.NameOf(e), e.Spec.Person)
}

// handedOver returns the project's environment that somebody else has created and that is now the caller's, or nil.
func handedOver(ctx context.Context, c *client.Client, scope client.Scope, project string) (*steading.Environment, error) {
	all, err := c.Claims(ctx, scope, client.Environments, "")
	if err != nil {
		return nil, err
	}
	var found *steading.Environment
	var given []string
	for _, claim := range all {
		e, ok := claim.(*steading.Environment)
		if ok && e.Annotations[names.AnnotationProject] == project && wasHandedTo(e, c.UserName(ctx)) {
			found = e
			given = append(given, client.NameOf(e))
		}
	}
	if len(given) > 1 {
		return nil, fmt.Errorf("several environments of this project were handed to you: name one of %s", strings.Join(given, ", "))
	}
	return found, nil
}

func wasHandedTo(e *steading.Environment, user string) bool {
	return user != "" && e.Spec.Person == user && e.Annotations[names.AnnotationUpBy] != user && e.DeletionTimestamp == nil
}
