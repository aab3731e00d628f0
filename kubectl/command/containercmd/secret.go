package containercmd

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/generatedsecrets"
	"github.com/steading-dev/steading/kubectl/cli/cmdline"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
	"github.com/steading-dev/steading/kubectl/project/compose"
)

func secretCommand(c *client.Client) *cobra.Command {
	return &cobra.Command{
		Use:   "secret [ENVIRONMENT] [NAME]",
		Short: "Print a generated secret, or list their names",
		Example: `  # Print the value of STEADING_SECRET_DB
  kubectl steading secret shop DB`,
		Args:              environmentAndPart,
		ValidArgsFunction: cmdline.CompleteEnvironment(c),
		RunE: func(cmd *cobra.Command, args []string) error {
			s, err := subjectWithPart(cmd, c, args)
			if err != nil {
				return err
			}
			t, err := c.Target(s.Environment, client.Selector{}, cmd.ErrOrStderr())
			if err != nil {
				return err
			}
			inside, err := t.NamespaceClient(cmd.Context())
			if err != nil {
				return err
			}
			values, err := readGenerated(cmd.Context(), inside, t.Namespace())
			if err != nil {
				return err
			}
			name := strings.Join(s.Rest, " ")
			if warning := unusedWarning(s.Environment, values, name); warning != "" {
				terminal.Say(cmd.ErrOrStderr(), warning)
			}
			text, err := formatGenerated(values, client.NameOf(s.Environment), name)
			if err != nil {
				return err
			}
			_, err = fmt.Fprintln(cmd.OutOrStdout(), text)
			return err
		},
	}
}

func secretVariable(name string) string {
	return generatedsecrets.Prefix + strings.TrimPrefix(name, generatedsecrets.Prefix)
}

// unusedWarning returns a warning if the environment does not use the generated value with the given name, or "".
func unusedWarning(e *steading.Environment, values generatedsecrets.Values, name string) string {
	switch variable, use := secretVariable(name), compose.SecretUseOf(e); {
	case slices.Contains(use.Supplied, variable):
		return fmt.Sprintf("Warning: the services do not use a generated value for %s. Another value was supplied from .env or the shell when the environment was last deployed.", variable)
	case len(values[variable]) > 0 && !slices.Contains(use.Generated, variable):
		return fmt.Sprintf("Warning: the claim does not refer to %s. Unless one of its Secrets does, this value is not in use.", variable)
	default:
		return ""
	}
}

// formatGenerated returns the value with the given name, whose prefix is optional. For an empty name, it returns the list of names.
func formatGenerated(values generatedsecrets.Values, environment, name string) (string, error) {
	value, found := values[secretVariable(name)]
	switch {
	case len(values) == 0:
		return "", fmt.Errorf("environment %s has no generated secrets: write ${STEADING_SECRET_NAME} in its compose file, or $(STEADING_SECRET_NAME) in its claim", environment)
	case name == "":
		return strings.Join(values.Variables(), "\n"), nil
	case !found:
		return "", fmt.Errorf("environment %s has no generated secret %s: choose one of %s", environment, name, strings.Join(values.Variables(), ", "))
	default:
		return string(value), nil
	}
}

func readGenerated(ctx context.Context, c *client.Client, namespace string) (generatedsecrets.Values, error) {
	ref := client.Ref{Resource: corev1.SchemeGroupVersion.WithResource("secrets"), Namespace: namespace, Name: names.GeneratedSecrets}
	switch secret, err := client.Get[corev1.Secret](ctx, c, ref); {
	case kerrors.IsNotFound(err):
		return generatedsecrets.Values{}, nil
	case err != nil:
		return nil, fmt.Errorf("cannot read the generated secrets: %w", err)
	default:
		return secret.Data, nil
	}
}
