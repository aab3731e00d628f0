package containercmd

import (
	"encoding/json"
	"errors"
	"fmt"
	"path/filepath"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clientauthv1 "k8s.io/client-go/pkg/apis/clientauthentication/v1"
	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/client-go/tools/clientcmd/api"

	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/credential"
)

// credentialCommand returns the hidden command credential. The kubeconfig that connect generates runs it as an exec plugin to get each
// token.
func credentialCommand(c *client.Client) *cobra.Command {
	return &cobra.Command{
		Use:    "credential ENVIRONMENT UID",
		Short:  "Print a token of an environment as an ExecCredential",
		Hidden: true,
		Args:   cobra.ExactArgs(2),
		RunE: func(cmd *cobra.Command, args []string) error {
			env, err := c.Environment(cmd.Context(), args[0])
			if err != nil {
				return err
			}
			v, err := new(choice).visitOf(c, env, cmd.ErrOrStderr())
			if err != nil {
				return err
			}
			t, err := v.RenewToken(cmd.Context(), args[1])
			if err != nil {
				return err
			}
			return json.NewEncoder(cmd.OutOrStdout()).Encode(clientauthv1.ExecCredential{
				TypeMeta: metav1.TypeMeta{APIVersion: clientauthv1.SchemeGroupVersion.String(), Kind: "ExecCredential"},
				Status:   &clientauthv1.ExecCredentialStatus{Token: t.Bearer, ExpirationTimestamp: &metav1.Time{Time: time.Now().Add(client.TokenRenewal)}},
			})
		},
	}
}

// A pinnedLogin holds what is needed to run this binary later with the caller's current credentials, even if KUBECONFIG or the current
// context changes.
type pinnedLogin struct {
	program string
	// files are the kubeconfig files.
	files, flags []string
}

func pinLogin(cmd *cobra.Command, c *client.Client) (pinnedLogin, error) {
	self, err := credential.Program()
	if err != nil {
		return pinnedLogin{}, err
	}
	raw, err := c.Kubeconfig().RawConfig()
	if err != nil {
		return pinnedLogin{}, err
	}
	login := pinnedLogin{program: self}
	for _, file := range c.Kubeconfig().ConfigAccess().GetLoadingPrecedence() {
		login.files = append(login.files, absolute(file))
	}
	if !cmd.Flags().Changed(clientcmd.FlagContext) {
		login.flags = []string{"--context=" + raw.CurrentContext}
	}
	flags, err := loginFlags(cmd.InheritedFlags())
	login.flags = append(login.flags, flags...)
	return login, err
}

func (v *visit) execConfig(cmd *cobra.Command) (*api.ExecConfig, error) {
	login, err := pinLogin(cmd, v.Client)
	return &api.ExecConfig{
		APIVersion: clientauthv1.SchemeGroupVersion.String(), InteractiveMode: api.IfAvailableExecInteractiveMode, Command: login.program,
		Args: append([]string{"credential", v.Name(), string(v.Env.UID)}, login.flags...),
		Env:  []api.ExecEnvVar{{Name: clientcmd.RecommendedConfigPathEnvVar, Value: strings.Join(login.files, string(filepath.ListSeparator))}},
	}, err
}

func absolute(file string) string {
	if abs, err := filepath.Abs(file); err == nil && file != "" {
		return abs
	}
	return file
}

// loginFlags returns the kubectl flags that the caller has set, as command-line arguments.
func loginFlags(flags *pflag.FlagSet) (args []string, err error) {
	flags.VisitAll(func(f *pflag.Flag) {
		if !f.Changed {
			return
		}
		values := []string{f.Value.String()}
		if list, ok := f.Value.(pflag.SliceValue); ok {
			values = list.GetSlice()
		}
		switch f.Name {
		case clientcmd.FlagBearerToken, clientcmd.FlagPassword:
			err = errors.Join(err, fmt.Errorf("--%s would be exposed in a file or on a command line: set the value in your kubeconfig instead", f.Name))
		case clientcmd.RecommendedConfigPathFlag, clientcmd.FlagCertFile, clientcmd.FlagKeyFile, clientcmd.FlagCAFile:
			values[0] = absolute(values[0])
		}
		for _, value := range values {
			args = append(args, "--"+f.Name+"="+value)
		}
	})
	return args, err
}
