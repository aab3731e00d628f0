package backups

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/kubectl/cli/cmdline"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
	"github.com/steading-dev/steading/kubectl/project"
)

func purgeCommand(c *client.Client) *cobra.Command {
	return project.InFolder(c, &cobra.Command{
		Use:   "purge [[TENANT/]NAME] COMPONENT|VOLUME...",
		Short: "Delete persistent volumes that were kept after a change removed them from the environment",
		Example: `  # Delete all volumes of the removed component db; status lists the kept volumes
  kubectl steading purge web db`,
		Args: func(cmd *cobra.Command, args []string) error {
			if len(args) < 2 {
				return usageError(cmd, "name an environment, and then a removed component or a kept volume")
			}
			return nil
		},
		ValidArgsFunction: cmdline.CompleteEnvironment(c),
		RunE: func(cmd *cobra.Command, args []string) error {
			e, err := c.Environment(cmd.Context(), args[0])
			if err != nil {
				return err
			}
			doomed, err := keptVolumes(e, args[1:])
			if err != nil {
				return err
			}
			if err := purge(cmd.Context(), c, e, doomed); err != nil {
				return err
			}
			for _, v := range doomed {
				if v.Component == "" {
					terminal.Sayf(cmd.OutOrStdout(), "Volume %s is deleted", v.Name)
					continue
				}
				terminal.Sayf(cmd.OutOrStdout(), "Volume %s of component %s is deleted", v.Name, v.Component)
			}
			return nil
		},
	})
}

// keptVolumes returns the retained volumes that match the given volume or component names. Each name must match at least one volume,
// and none that is in use.
func keptVolumes(e *steading.Environment, words []string) (found []steading.KeptVolume, _ error) {
	var all []string
	unused := slices.Clone(words)
	tenant, _ := names.TenantOf(e.Namespace)
	for _, v := range e.Status.KeptVolumes {
		all = append(all, strings.TrimSuffix(v.Name+" of "+v.Component, " of "))
		meant := func(word string) bool {
			return word != "" && (word == v.Name || word == v.Component || v.Component == "" && names.VolumeClaim(tenant, word) == v.Name)
		}
		if !slices.ContainsFunc(words, meant) {
			continue
		}
		if v.InUse {
			return nil, fmt.Errorf("volume %s may still be mounted, because the change that removes it has not been deployed. "+
				"Wait for that change. If it has failed, correct it or stop the environment: kubectl steading why %s", v.Name, client.NameOf(e))
		}
		found, unused = append(found, v), slices.DeleteFunc(unused, meant)
	}
	switch {
	case len(all) == 0:
		return nil, fmt.Errorf("environment %s has no kept volumes to purge", e.Name)
	case len(unused) > 0:
		return nil, fmt.Errorf("environment %s has no kept volume or removed component named %s; you can purge %s", e.Name, unused[0], strings.Join(all, ", "))
	default:
		return found, nil
	}
}

func purge(ctx context.Context, c *client.Client, e *steading.Environment, doomed []steading.KeptVolume) error {
	var uids []string
	for _, v := range doomed {
		uids = append(uids, string(v.UID))
	}
	annotate := func(value any) error {
		return c.Patch(ctx, client.RefOf(e), map[string]any{"metadata": map[string]any{"annotations": map[string]any{names.AnnotationPurgeVolumes: value}}})
	}
	if err := annotate(strings.Join(uids, ",")); err != nil {
		return err
	}
	const limit = 5 * time.Minute
	err := client.Await(ctx, limit, func(ctx context.Context) (bool, error) {
		now, err := client.Get[steading.Environment](ctx, c, client.RefOf(e))
		return err == nil && !slices.ContainsFunc(now.Status.KeptVolumes, func(v steading.KeptVolume) bool { return slices.Contains(uids, string(v.UID)) }), err
	})
	if errors.Is(err, client.ErrTimeout) {
		return fmt.Errorf("the volumes are still not deleted after %s; the platform keeps trying. To see the cause: kubectl steading why %s", limit, client.NameOf(e))
	}
	if err != nil {
		return err
	}
	return annotate(nil)
}
