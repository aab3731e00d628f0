package contexts

import (
	"context"
	"fmt"
	"slices"
	"strings"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
)

// checkEmpty returns an error with the commands that empty a Context, if environments remain on it. It ignores environments that are being
// deleted, because the Context's deletion waits for them.
func checkEmpty(ctx context.Context, platform *client.Client, claim *steading.Context) error {
	all, err := client.List[*steading.Environment](ctx, platform, client.Ref{Resource: client.Environments, Namespace: claim.Namespace})
	if err != nil {
		return err
	}
	all = slices.DeleteFunc(all, func(e *steading.Environment) bool {
		return e.Status.Context == nil || e.Status.Context.Name != claim.Name || e.DeletionTimestamp != nil && exists(claim)
	})
	if len(all) == 0 {
		return nil
	}
	contexts, err := client.List[steading.Context](ctx, platform, client.Ref{Resource: client.Contexts, Namespace: claim.Namespace})
	if err != nil {
		return err
	}
	target := steading.PlatformContext
	if i := slices.IndexFunc(contexts, func(c steading.Context) bool {
		return c.Name != claim.Name && c.Spec.Machine == nil && c.Status.Phase == steading.ContextRunning
	}); i >= 0 {
		target = contexts[i].Name
	}
	var commands []string
	if exists(claim) && !claim.Spec.Drain {
		commands = append(commands, fmt.Sprintf(`kubectl patch -n %s context.%s/%s --type merge -p '{"spec": {"drain": true}}'`, claim.Namespace, steading.Group, claim.Name))
	}
	for _, e := range all {
		command := fmt.Sprintf("kubectl steading move %s --on %s", client.NameOf(e), target)
		if e.Spec.Builder != nil {
			command = fmt.Sprintf("kubectl steading delete %s # A builder has only a cache.", client.NameOf(e))
		}
		commands = append(commands, command)
	}
	return fmt.Errorf("environments remain on the Context %s. To move them with their data, run:\n  %s", nameOf(claim), strings.Join(commands, "\n  "))
}
