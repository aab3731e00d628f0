package enter

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/caller"
)

// environmentAndPart accepts an environment, and one more word such as a service.
func environmentAndPart(cmd *cobra.Command, args []string) error {
	if len(args) == 1 || len(args) == 2 {
		return nil
	}
	return fmt.Errorf("name one environment: kubectl steading %s", cmd.Use)
}

// explainService helps those who name only a service, as they would with docker compose. Other errors stay as they are.
func explainService(ctx context.Context, c *caller.Caller, command string, err error) error {
	var missing *caller.NotFoundError
	if !errors.As(err, &missing) {
		return err
	}
	var claims []caller.Claim
	if scope, failure := c.ScopeOf(ctx, missing.Name.Tenant); failure == nil {
		claims, _ = c.Claims(ctx, scope, caller.Environments, "") // Without them there is only no hint.
	}
	if lines := commandsFor(claims, command, missing.Name.Name); len(lines) > 0 {
		return fmt.Errorf("%s is a service: name its environment first, as in %s", missing.Name.Name, strings.Join(lines[:min(len(lines), 3)], ", or "))
	}
	return err
}

// commandsFor returns the command line for each environment that has a service.
func commandsFor(claims []caller.Claim, command, service string) (lines []string) {
	for _, claim := range claims {
		if env, ok := claim.(*steading.Environment); ok && len(env.Spec.Services) > 0 {
			if _, found := memberCalled(env, service); found {
				lines = append(lines, fmt.Sprintf("kubectl steading %s %s/%s %s", command, caller.TenantOf(env), env.Name, service))
			}
		}
	}
	return lines
}
